import assert from 'node:assert/strict';
import { it } from 'node:test';
import { detect } from '../../server/src/formats/detect.ts';
import { recordAtLine } from '../../server/src/log/lineSource.ts';
import { zookeeperLine } from '../support/lines.ts';

/** The number of stack trace lines of each record. Some far exceed what `recordAtLine` reads at first. */
const TRACE_LENGTHS = [0, 0, 3, 30, 0, 250, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 12, 500, 1];

it('a record and its neighbours are found, however long they are', () => {
  const lines = TRACE_LENGTHS.flatMap((length, second) => [
    zookeeperLine(`10:32:${String(second).padStart(2, '0')},666`, 'Unexpected exception').trimEnd(),
    ...Array.from({ length }, (_, depth) => `\tat org.example.Call.depth(Call.java:${depth})`),
  ]);
  const dialect = detect({ name: '', lines })?.dialect;
  assert.ok(dialect?.headerShape);
  const source = { lineCount: lines.length, lines: (from: number, to: number) => lines.slice(from, to) };
  const all = dialect.read({ firstLine: 0, lines, offsets: lines.map(() => 0) });
  assert.equal(all.length, TRACE_LENGTHS.length);
  all.forEach(({ line, endLine }, index) => {
    for (const requestedLine of new Set([line, Math.floor((line + endLine) / 2), endLine])) {
      const found = recordAtLine(source, dialect, requestedLine);
      assert.deepEqual(
        [found?.previous?.line, found?.record.line, found?.record.endLine],
        [all[index - 1]?.line, line, endLine],
        `of line ${requestedLine}`,
      );
      assert.equal(found?.next?.line, all[index + 1]?.line, `what follows line ${requestedLine}`);
    }
  });
});
