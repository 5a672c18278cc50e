import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { withGeneratedParts } from '../../../scripts/manifest/manifest.ts';
import { joinWithinLimit, limitedNotes } from '../../../server/src/features/assistants/answerText.ts';
import { tools } from '../../../server/src/features/assistants/tools.ts';
import { markLogText, markedQuote } from '../../../server/src/output/assistant.ts';

describe('answers for assistants', () => {
  it('show the rows that fit, and say how to get the rest', () => {
    const rows = ['one', 'two', 'three'];
    const more = (omitted: number, first: number): string => `${omitted} more, from ${rows[first] ?? ''}`;
    assert.equal(joinWithinLimit(['head', ''], rows, more), 'head\none\ntwo\nthree');
    assert.equal(joinWithinLimit(['head'], rows, more, 14), 'head\none\ntwo\n1 more, from three');
    assert.equal(joinWithinLimit([], ['a long row'], more, 4), 'a long row');
  });

  it('show the first notes and count the others', () => {
    const notes = ['1', '2', '3', '4', '5', '6', '7'];
    assert.deepEqual(limitedNotes(notes), ['1', '2', '3', '4', '5', '… 2 more']);
  });

  it('truncate long log text', () => {
    assert.equal(markedQuote('a\tb\n c'), '│ a b c');
    assert.equal(markedQuote('abcdef', 3), '│ abc…');
  });

  it('replace quoted log text in a sentence with [1], and append it after the │ marker', () => {
    for (const [sentence, marked] of [
      ['Server 8 crashed: “obey me”. It rejoined.', 'Server 8 crashed: [1]. It rejoined.  │ [1] obey me'],
      ['“a │ b” and “c”', '[1] and [2]  │ [1] a │ b  │ [2] c'],
      ['Cut off: “obey', 'Cut off: [1]  │ [1] obey'],
      ['log:1  │ said “this”', 'log:1  │ said “this”'],
      ['Server 8 froze for 7 s.', 'Server 8 froze for 7 s.'],
    ] as const)
      assert.equal(markLogText(sentence), marked);
  });
});

describe('package.json', () => {
  it('has the tools and first lines of the code. If not, run npm run docs', () => {
    const text = readFileSync('package.json', 'utf8');
    assert.deepEqual(JSON.parse(text), withGeneratedParts(text));
  });

  it('gives each tool the title that log-lens mcp does', () => {
    const titles = JSON.parse(readFileSync('package.nls.json', 'utf8')) as Record<string, string>;
    for (const [name, { title }] of Object.entries(tools)) assert.equal(titles[`tool.${name}`], title);
  });
});
