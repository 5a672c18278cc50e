import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { ZOOKEEPER_QUOTES, GC_QUOTES } from '../formats/investigationLines.ts';
import { dataUrl } from './dataFolder.ts';

const NOTES = dataUrl('seed/incident-notes.md');

describe("an operator's real notes", () => {
  it('have exactly the log lines that the other tests quote', () => {
    const quoted = new Set([...ZOOKEEPER_QUOTES, ...GC_QUOTES].flatMap(({ text }) => text.split('\n')));
    const lines = readFileSync(NOTES, 'utf8').split('\n');
    const logged = lines.filter((line) =>
      /^\d{4}-\d\d-\d\dT[\d:]+(?:,\d{3} \[myid|\.\d{3}\+\d{4}: )/.test(line),
    );
    assert.equal(logged.length, 24);
    assert.deepEqual(
      logged.filter((line) => !quoted.has(line)),
      [],
    );
    assert.deepEqual(
      [...quoted].filter((line) => !lines.includes(line)),
      [],
    );
  });
});
