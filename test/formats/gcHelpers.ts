import assert from 'node:assert/strict';
import { gc } from '../../server/src/formats/gc/index.ts';
import { UNDATED } from '../../server/src/log/instant.ts';
import { dialectOf, sectionOf, stampsOf } from '../support/section.ts';

/**
 * Asserts that records start on exactly the lines that the header finder reports, and with its timestamps.
 */
export function assertFinderMatchesRecords(text: string, name: string): void {
  const dialect = dialectOf(gc, firstLines(text), name);
  const stamps = stampsOf(dialect, text);
  const records = dialect.read(sectionOf(text));
  const stampByLine = new Map<number, number>();
  for (const { line, endLine, stamp } of records) {
    assert.ok(endLine >= line && endLine < stamps.length, `${name}:${line + 1} ends on ${endLine + 1}`);
    if (!stampByLine.has(line)) stampByLine.set(line, stamp);
  }
  stamps.forEach((stamp, line) => {
    if (Number.isNaN(stamp))
      assert.ok(!stampByLine.has(line), `${name}:${line + 1} starts a record, but is not a header`);
    else assert.equal(stampByLine.get(line), stamp === UNDATED ? NaN : stamp, `${name}:${line + 1}`);
  });
}

export const firstLines = (text: string): string => text.split('\n').slice(0, 400).join('\n');
