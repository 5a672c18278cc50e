import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { recurrencePage, summaryPage } from '../../../server/src/features/page/summaryPage.ts';
import { htmlBody } from '../../../server/src/output/html.ts';
import { outputStyleFor } from '../../../server/src/output/incidentBlocks.ts';
import type { Statement } from '../../../server/src/protocol/statements.ts';
import { answerForViews, follows, runs, starts } from '../../support/diagnosis.ts';
import { timeAt, dropsOut, logsWith, notesWithCommand } from '../../support/recurringDropouts.ts';

const NOTES = { 'notes.md': notesWithCommand(2_000, 'Upgrade', 'rpm -Uvh zookeeper.rpm') };
const RESTART = [runs(timeAt(3_000)), starts(timeAt(3_002)), follows(timeAt(3_004))];

async function pageFor(lines: readonly string[]): Promise<string> {
  const answer = await answerForViews({ ...logsWith(lines, 3_600), ...NOTES });
  const page = summaryPage(
    answer,
    'UTC',
    outputStyleFor('UTC', (uri) => uri),
  );
  return htmlBody(page, { toLocation: () => undefined, toCopy: () => '#', toPage: ({ is }) => is });
}

describe('the summary page', () => {
  it('has the worst finding whole, and links each block to its page', async () => {
    const html = await pageFor([...[400, 1_100, 1_400].map(dropsOut), ...RESTART]);
    assert.equal(
      html.match(/(?<=<\/span> <a href=")\w+|(?<=<th scope="row">)(?:When|Evidence|What to do)/g)?.join(),
      'recurrence,When,Evidence,What to do,incident,Evidence,What to do',
    );
  });

  it('begins with what happened, and has the state of the quorum in the impact', async () => {
    const answer = await answerForViews(logsWith(RESTART, 3_600));
    const statements: Statement[] = [
      { role: 'state', text: 'ZooKeeper kept its quorum.', writes: 'yes', isContext: true },
      { role: 'headline', text: 'It stopped.' },
      { role: 'impact', text: 'It rejoined.' },
    ];
    const incidents = answer.incidents.map((incident) => ({ ...incident, statements }));
    const [, first] = summaryPage({ ...answer, incidents }, 'UTC', outputStyleFor('UTC', String)).blocks;
    const { headline, fields } = first && 'entry' in first ? first.entry : assert.fail();
    assert.equal(headline, 'It stopped.');
    assert.deepEqual(fields[0], { label: 'Impact', text: 'ZooKeeper kept its quorum. It rejoined.' });
  });

  it('names a change that did not help below the recurrence', async () =>
    assert.match(
      await pageFor([400, 800, 1_200, 1_600, 2_100, 2_400, 2_700, 3_000, 3_300].map(dropsOut)),
      />Went on after<\/th><td>Upgrade</,
    ));

  it('names the day once, and leaves out a change without a verdict', async () => {
    const html = await pageFor([dropsOut(400)]);
    assert.match(html, /<p>2026-03-02 · times in UTC[^]*>#1 {2}10:06:40</);
    assert.doesNotMatch(html, /Upgrade/);
  });
});

describe('the page of a recurrence', () => {
  it('links the number of each incident, and no number of its time', async () => {
    const answer = await answerForViews(logsWith([400, 1_100, 1_400].map(dropsOut), 3_600));
    const style = outputStyleFor('UTC', (uri) => uri);
    const links = { toLocation: () => undefined, toCopy: () => '#', toPage: ({ is }: { is: string }) => is };
    const html = htmlBody(recurrencePage(answer, 0, style), links);
    assert.deepEqual(html.match(/(?<=href="incident">)#\d+/g), ['#1', '#2', '#3']);
  });
});
