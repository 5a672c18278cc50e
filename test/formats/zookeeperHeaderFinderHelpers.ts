import assert from 'node:assert/strict';
import type { Dialect } from '../../server/src/log/format.ts';
import { sectionOf, stampsOf } from '../support/section.ts';

/**
 * Asserts that records start exactly on the lines that the finder reports as headers, with its timestamps.
 */
export function assertFinderMatchesRecords(dialect: Dialect, text: string): number[] {
  const stamps = stampsOf(dialect, text);
  const headers = stamps.flatMap((stamp, line) => (Number.isNaN(stamp) ? [] : [line]));
  const records = dialect.read(sectionOf(text));
  assert.deepEqual(
    records.map(({ line }) => line),
    headers,
  );
  assert.deepEqual(
    records.map(({ endLine }) => endLine + 1),
    headers.map((_, index) => headers[index + 1] ?? stamps.length),
  );
  for (const { line, stamp } of records) assert.equal(stamp, stamps[line], `line ${line + 1}`);
  return headers;
}
