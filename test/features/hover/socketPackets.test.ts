import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import { captureOf } from '../../support/captureFile.ts';
import { readCapture } from '../../support/packetText.ts';
import { type TestEditor, openEditor } from '../../support/testEditor.ts';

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
    assert.deepEqual(text.split('\n').slice(1, 5), [
      'server 5 → the follower | 1 TCP retransmission · last data at 08:50:11.070 · zero window at 08:50:11.110',
      'Retransmitted | at 08:50:11.570',
      'the follower → server 5 | last data at 08:50:09.070 · only ACKs until 08:50:11.110',
      'Closed by | server 5: RST at 08:50:22.118',
    ]);
  });

  it('offers a Wireshark filter for a single packet', async () => {
    const text = await (await editor()).hover('zk-5/trace.txt', 3, LEARNER);
    assert.match(text, /Copy filter for packet 4/);
  });

  it('has no ordinary packets among its references but the first of each end', async () => {
    const found = await (await editor()).references('zk-5/zookeeper.log', 0, LEARNER);
    assert.deepEqual(
      found.filter((location) => location.startsWith('zk-5/trace.txt')),
      [0, 1, 5, 6, 8].map((line) => `zk-5/trace.txt:${line}`),
    );
  });
});
