import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { tcpmon } from '../../server/src/formats/tcpmon/index.ts';
import { joinTimeIndexes, resumeAt } from '../../server/src/passes/growth.ts';
import { indexLog, type LogIndex } from '../../server/src/passes/indexLog.ts';
import { type ResumePoint, matchesSeal } from '../../server/src/passes/seal.ts';
import { buildTimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import { dialect, generateLog, sourceOf } from '../reading/generatedLog.ts';
import { dialectOf } from '../support/section.ts';

const indexOf = (bytes: Uint8Array, resume?: ResumePoint): Promise<LogIndex> =>
  indexLog(sourceOf(bytes), dialect, { resume });

describe('the index of a log', () => {
  it('has the same time index as buildTimeIndex', async () => {
    const { bytes } = generateLog({ seed: 61, records: 9_000, disorder: 900 });
    const index = await indexOf(bytes);
    assert.deepEqual(index.timeIndex, await buildTimeIndex(sourceOf(bytes), dialect.headerFinder()));
    assert.match(index.dialect, /log4j/);
  });

  it('is also built for a format whose headers have no fixed shape', async () => {
    const text = readFileSync(new URL('../fixtures/tcpmon/block-disorder.txt', import.meta.url), 'utf8');
    const source = sourceOf(Buffer.from(text));
    const exportDialect = dialectOf(tcpmon, text);
    assert.deepEqual(
      (await indexLog(source, exportDialect)).timeIndex,
      await buildTimeIndex(source, exportDialect.headerFinder()),
    );
  });

  it('resumes when the file has grown, wherever the old end was', async () => {
    const { bytes } = generateLog({ seed: 62, records: 12_000, disorder: 900, lineEnd: '\r\n' });
    for (const share of [0.3, 0.5004, 0.9]) {
      const cut = Math.floor(bytes.length * share);
      const before = await indexOf(bytes.subarray(0, cut));
      const from = { ...resumeAt(before.timeIndex), seal: before.seal };
      assert.ok(from.byte > 0);
      const rest = await indexOf(bytes, from);
      assert.equal(rest.timeIndex.offsets[0], from.byte);
      const whole = await indexOf(bytes);
      assert.deepEqual(joinTimeIndexes(before.timeIndex, rest.timeIndex), whole.timeIndex);
      assert.equal(rest.seal, whole.seal);
    }
  });

  it('is rebuilt from the start if the file was replaced rather than appended to', async () => {
    const { bytes } = generateLog({ seed: 63, records: 6_000 });
    const { timeIndex, seal } = await indexOf(bytes);
    const from = { ...resumeAt(timeIndex), seal };
    assert.equal(await matchesSeal(sourceOf(bytes), seal, from.byte), true);
    assert.equal(await matchesSeal(sourceOf(bytes.subarray(0, from.byte - 1)), seal, from.byte), false);
    for (const position of [10, Math.floor(from.byte / 3) + 10, from.byte - 10]) {
      const other = bytes.slice();
      other[position] = (other[position] ?? 0) ^ 1;
      assert.equal((await indexOf(other, from)).timeIndex.offsets[0], 0, `byte ${position}`);
    }
  });
});
