import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detect } from '../../server/src/formats/detect.ts';
import type { Fields } from '../../server/src/log/record.ts';
import { checkEditorFeatures } from '../properties/logs.ts';
import { SAMPLE_LINES } from '../properties/sampleLines.ts';
import { headOf, sectionOf } from '../support/section.ts';

const DIGITS = '9'.repeat(310);

/** The fields of the second line, in the log that the first one makes. */
function fieldsOf(sound: string, absurd: string): { fields: Fields; message: string } {
  const dialect = detect(headOf(`${sound}\n${sound}`))?.dialect;
  const [, record] = dialect?.read(sectionOf(`${sound}\n${absurd}`)) ?? [];
  assert.ok(record);
  return record;
}

describe('a number of more digits than a number can have', () => {
  it('stays as it is written in an export of tcpmon', () => {
    const line = (value: string): string =>
      `tcp,LocalAddr=10.0.0.1:2888,PeerAddr=10.0.0.2:41168,Hostname=a,Process=cmd:java;pid:1;fd:5 ${value} 1698114751`;
    const { fields, message } = fieldsOf(line('RetransTotal=1'), line(`RTT=${DIGITS}.5`));
    assert.equal(fields['RTT'], `${DIGITS}.5`);
    assert.doesNotMatch(message, /Infinity/);
  });

  it('stays as it is written in the log of tcpmon itself', () => {
    const line = (size: string): string =>
      `{"level":"info","file":"tcpmon-dataf-197","size":${size},"time":"2023-10-17T14:50:48+08:00","caller":"cmd/export2.go:69","message":"x"}`;
    assert.equal(fieldsOf(line('7'), line('1e309')).fields['size'], '1e309');
  });

  it('is never shown as Infinity, wherever it stands', async () => {
    for (const line of Object.values(SAMPLE_LINES).flat())
      for (const { index } of line.matchAll(/\d+/g))
        await checkEditorFeatures(`${line}\n${line.slice(0, index)}${DIGITS}${line.slice(index)}\n`);
  });

  it('is no line of a source', () => {
    const line = (number: string): string =>
      `2023-10-24 10:32:31,666 [myid:8] - INFO  [main:QuorumPeer@${number}] - LOOKING`;
    const { fields } = fieldsOf(line('1400'), line(DIGITS));
    assert.deepEqual(fields, { myid: 8, thread: 'main', class: 'QuorumPeer' });
  });
});
