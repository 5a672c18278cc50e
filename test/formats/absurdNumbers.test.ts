import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detect } from '../../server/src/formats/detect.ts';
import type { Fields } from '../../server/src/log/record.ts';
import { checkEditorFeatures } from '../properties/logs.ts';
import { SAMPLE_LINES } from '../properties/sampleLines.ts';
import { headOf, sectionOf } from '../support/section.ts';

const DIGITS = '9'.repeat(310);

/** Reads both lines as one log, and returns the record of the second. */
function secondRecordOf(valid: string, absurd: string): { fields: Fields; message: string } {
  const dialect = detect(headOf(`${valid}\n${valid}`))?.dialect;
  const [, record] = dialect?.read(sectionOf(`${valid}\n${absurd}`)) ?? [];
  assert.ok(record);
  return record;
}

describe('a number too large for a double', () => {
  it('is kept as text in a tcpmon export', () => {
    const line = (value: string): string =>
      `tcp,LocalAddr=10.0.0.1:2888,PeerAddr=10.0.0.2:41168,Hostname=a,Process=cmd:java;pid:1;fd:5 ${value} 1698114751`;
    const { fields, message } = secondRecordOf(line('RetransTotal=1'), line(`RTT=${DIGITS}.5`));
    assert.equal(fields['RTT'], `${DIGITS}.5`);
    assert.doesNotMatch(message, /Infinity/);
  });

  it("is kept as text in tcpmon's own log", () => {
    const line = (size: string): string =>
      `{"level":"info","file":"tcpmon-dataf-197","size":${size},"time":"2023-10-17T14:50:48+08:00","caller":"cmd/export2.go:69","message":"x"}`;
    assert.equal(secondRecordOf(line('7'), line('1e309')).fields['size'], '1e309');
  });

  it('is never shown as Infinity, wherever it appears', async () => {
    for (const line of Object.values(SAMPLE_LINES).flat())
      for (const { index } of line.matchAll(/\d+/g))
        await checkEditorFeatures(`${line}\n${line.slice(0, index)}${DIGITS}${line.slice(index)}\n`);
  });

  it('is not read as a source line number', () => {
    const line = (number: string): string =>
      `2023-10-24 10:32:31,666 [myid:8] - INFO  [main:QuorumPeer@${number}] - LOOKING`;
    const { fields } = secondRecordOf(line('1400'), line(DIGITS));
    assert.deepEqual(fields, { myid: 8, thread: 'main', class: 'QuorumPeer' });
  });
});
