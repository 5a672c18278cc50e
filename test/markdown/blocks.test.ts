import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { markdownBlocks } from '../../server/src/markdown/blocks.ts';

const FENCE = '```';

/** Describes each block as `kind@firstLine: line|line`, and checks its columns. */
async function blocksOf(...lines: string[]): Promise<string[]> {
  const blocks = await markdownBlocks(lines);
  for (const { firstLine, columns, lines: texts } of blocks)
    for (const [index, text] of texts.entries())
      assert.ok(lines[firstLine + index]!.startsWith(text, columns[index]), text);
  return blocks.map(({ kind, firstLine, lines: texts }) => `${kind}@${firstLine}: ${texts.join('|')}`);
}

describe('the blocks of Markdown', () => {
  it('are headings, paragraphs and code', async () => {
    assert.deepEqual(
      await blocksOf(
        '## Day 1 ##',
        'one',
        '  two',
        '',
        FENCE,
        ' a',
        '',
        FENCE,
        '',
        '    b',
        '     c',
        '',
        'End',
        '===',
      ),
      ['heading@0: Day 1', 'paragraph@1: one|two', 'code@5:  a|', 'code@9: b| c', 'heading@12: End'],
    );
  });

  it('lose the marks of lists and quotes, but keep the indent of code', async () => {
    assert.deepEqual(
      await blocksOf(
        `- ${FENCE}`,
        '  a',
        '  \tat b',
        `  ${FENCE}`,
        '> 1. one',
        '>    two',
        '>',
        `> ${FENCE}`,
        '> > c',
        '>',
      ),
      ['code@1: a|\tat b', 'paragraph@4: one|two', 'code@8: > c|'],
    );
  });

  it('tell an unclosed fence', async () => {
    const blocks = await markdownBlocks(['~~~~ text', FENCE, '~~~~', FENCE, 'a']);
    assert.deepEqual(
      blocks.map(({ fence, lines }) => [fence, lines]),
      [
        [{ marks: '~~~~', isClosed: true }, [FENCE]],
        [{ marks: FENCE, isClosed: false }, ['a']],
      ],
    );
  });

  it("take grep's separator for no underline", async () => {
    assert.deepEqual(await blocksOf('a', '--', 'b'), ['paragraph@0: a|--', 'paragraph@2: b']);
  });

  it('find a fence directly below HTML', async () => {
    assert.deepEqual(await blocksOf('<details>', FENCE, 'a', FENCE), ['paragraph@0: <details>', 'code@2: a']);
  });

  it('stop nesting at a limit', async () => {
    for (const mark of ['- ', '>', '1. ']) {
      const [block] = await markdownBlocks([`${mark.repeat(100_000)}a`]);
      assert.ok(block!.columns[0]! < 100, mark);
    }
  });
});
