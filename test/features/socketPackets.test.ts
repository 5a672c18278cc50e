import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import { captureOf } from '../support/captureFile.ts';
import { type TestEditor, openEditor } from '../support/testEditor.ts';
import { readCapture } from '../support/packetText.ts';

const editors: TestEditor[] = [];
after(() => editors.forEach(({ client }) => client.dispose()));

const LEARNER = '10.0.0.3:43002';

/** Opens a leader's log in +08:00, and a packet capture of its connection to a learner that it drops. */
async function editor(): Promise<TestEditor> {
  const { lines } = await readCapture(
    captureOf(`
      00:50:09.069000 10.0.0.5:2888 > ${LEARNER} [P.] seq 1 PING 0x1
      00:50:09.070000 ${LEARNER} > 10.0.0.5:2888 [P.] seq 1 PING 0x1
      00:50:10.070000 10.0.0.5:2888 > ${LEARNER} [P.] seq 21 PING 0x1
      00:50:10.110000 ${LEARNER} > 10.0.0.5:2888 [.] seq 21
      00:50:11.070000 10.0.0.5:2888 > ${LEARNER} [P.] seq 41 PING 0x1
      00:50:11.110000 ${LEARNER} > 10.0.0.5:2888 [.] seq 21 win 0
      00:50:11.570000 10.0.0.5:2888 > ${LEARNER} [P.] seq 41 PING 0x1
      00:50:22.118000 ${LEARNER} > 10.0.0.5:2888 [P.] seq 21 PING 0x1
      00:50:22.118100 10.0.0.5:2888 > ${LEARNER} [R.] seq 61`),
  );
  const created = await openEditor(
    {
      'zk-5/zookeeper.log': `2026-12-18 08:50:15,098 [myid:5] - WARN  [LearnerHandler-/${LEARNER}:LearnerHandler@737] - ******* GOODBYE /${LEARNER} ********\n`,
      'zk-5/trace.txt': `${lines.join('\n')}\n`,
    },
    { clientCommands: true },
  );
  editors.push(created);
  return created;
}

describe('an endpoint in a server log', () => {
  it('shows from a capture which side stopped sending, whose kernel sent ACKs, and who closed', async () => {
    const text = await (await editor()).hover('zk-5/zookeeper.log', 0, LEARNER);
    const rows = text.split('\n').filter((row) => /^(?:Packets|Closed|Captured|Connection)/.test(row));
    assert.deepEqual(rows, [
      `Packets from ${LEARNER} | last data 6.028 s earlier, at 08:50:09.070 +08:00 · TCP ACKs since then: 2 (1 with zero window) · next data 7.02 s later`,
      'Packets from 10.0.0.5:2888 | last data 4.028 s earlier, at 08:50:11.070 +08:00 · no data captured in the next 10 s · 1 retransmitted',
      'Closed | by 10.0.0.5:2888 (RST at 08:50:22.118 +08:00)',
      'Captured in | zk-5/trace.txt',
    ]);
  });

  it('offers a Wireshark filter for a single packet', async () => {
    const text = await (await editor()).hover('zk-5/trace.txt', 3, LEARNER);
    assert.match(text, /Copy filter for packet 4/);
  });

  it('is found in packet captures by Find All References', async () => {
    const found = await (await editor()).references('zk-5/zookeeper.log', 0, LEARNER);
    assert.equal(found.filter((location) => location.startsWith('zk-5/trace.txt')).length, 9);
  });
});
