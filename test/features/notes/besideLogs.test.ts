import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { entriesIn, formatEntry, separatorAfter } from '../../../server/src/features/notes/entries.ts';
import type { IncidentsAnswer } from '../../../server/src/protocol/incidents.ts';
import { runCli } from '../../support/terminal.ts';
import { NOTES } from './notes.ts';

async function causesIn(input: string): Promise<string[]> {
  const { out } = await runCli(['incidents', '-', '--json'], { input });
  const { incidents, problems } = JSON.parse(out) as IncidentsAnswer;
  return [...new Set([...incidents, ...problems].map(({ cause }) => cause.id))];
}

const withBlock = (...lines: readonly string[]): string =>
  `${NOTES}\nThe other one does not start:\n\n\`\`\`\n${lines.join('\n')}\n\`\`\`\n`;

describe('console output beside the logs in notes', () => {
  const ERROR = "Unrecognized VM option 'UseConcMarkSweepGC'";

  it('is read as its file would be', async () =>
    assert.deepEqual(await causesIn(withBlock('Using config: /conf/zoo.cfg', ERROR)), [
      ...(await causesIn(NOTES)),
      'ended/not-launched',
    ]));

  it("is ignored if it may be another program's", async () =>
    assert.deepEqual(
      await causesIn(withBlock(ERROR, 'Error: Could not create the Java Virtual Machine.')),
      await causesIn(NOTES),
    ));
});

it('a task list and metrics beside the logs in notes add no finding', async () =>
  assert.deepEqual(
    await causesIn(readFileSync(join(import.meta.dirname, '../../fixtures/notes/notes.txt'), 'utf8')),
    ['unknown/lost-connection'],
  ));

describe('a paragraph above an entry without a comment', () => {
  const entry = formatEntry({ comment: '', target: 'a.log', line: 2, quote: ['first'] }, 'server 1');
  const commentsIn = async (notes: string): Promise<string[]> =>
    (await entriesIn(notes)).map(({ comment }) => comment);

  it('is not its comment if Add to Notes wrote the entry', async () => {
    for (const notes of ['# Tuesday\n\nThe ensemble was slow.', 'The ensemble was slow.\n'])
      assert.deepEqual(await commentsIn(notes + (await separatorAfter(notes, false)) + entry), ['']);
  });

  it('is not its comment if it has several lines', async () =>
    assert.deepEqual(await commentsIn(`The ensemble\nwas slow.\n\n${entry}`), ['']));
});
