import assert from 'node:assert/strict';
import type { Dialect } from '../../server/src/log/format.ts';
import { sectionOf, stampsOf } from '../support/section.ts';

/**
 * Asserts that the header finder and the record reader agree on the lines and timestamps of all records.
 * Returns the line numbers of the headers.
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
