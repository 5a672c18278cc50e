import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { recurrencePage, summaryPage } from '../../server/src/features/page/summaryPage.ts';
import { htmlBody } from '../../server/src/features/render/html.ts';
import { outputStyleFor } from '../../server/src/features/render/incidentBlocks.ts';
import type { Statement } from '../../server/src/protocol/statements.ts';
import { answerForViews, follows, runs, starts } from '../support/diagnosis.ts';
import { timeAt, dropsOut, logsWith, notesWithCommand } from '../support/recurringDropouts.ts';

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
  it('explains one of many findings, and links each row', async () => {
    const html = await pageFor([...[400, 1_100, 1_400].map(dropsOut), ...RESTART]);
    assert.equal(
      html.match(/(?<=<td><a href="(?:command:logLens\.)?)\w+(?=["?])|Next step|(?<=>)Evidence/g)?.join(),
      'recurrence,Evidence,Next step,recurrence,incident,mergeAround,openEvidence,mergeAround,openEvidence',
    );
  });

  it('begins a long answer with a sentence, also if that finding gets no advice there', async () => {
    const answer = await answerForViews(logsWith([...[400, 1_100].map(dropsOut), ...RESTART], 3_600));
    const stop = answer.summary.find(({ incidents }) => incidents.includes(2)) ?? assert.fail();
    const long = { ...answer, incidents: [...answer.incidents, ...answer.incidents], summary: [stop] };
    const [, first] = summaryPage(long, 'UTC', outputStyleFor('UTC', String)).blocks;
    const [row] = first && 'overview' in first ? first.overview : [];
    assert.match(`${row?.title} ${row?.text}`, /Server \d (?:was|stopped|restarted)/);
    assert.deepEqual(row?.fields, []);
  });

  it('begins with the verdict of a single occurrence, and says nothing twice', async () => {
    const answer = await answerForViews(logsWith(RESTART, 3_600));
    const statements: Statement[] = [
      { role: 'headline', text: 'It stopped.' },
      { role: 'impact', text: 'It rejoined.' },
      { role: 'state', text: 'ZooKeeper kept its quorum.', writes: 'yes' },
      { role: 'before', text: 'It began after a job.' },
    ];
    const entry = { ...(answer.summary[0] ?? assert.fail()), statements };
    const [, first] = summaryPage(
      { ...answer, summary: [entry] },
      'UTC',
      outputStyleFor('UTC', String),
    ).blocks;
    const [row] = first && 'overview' in first ? first.overview : [];
    assert.deepEqual(
      [row?.lead, row?.text],
      [['It stopped.', 'It began after a job.'], 'ZooKeeper kept its quorum. It rejoined.'],
    );
  });

  it('names a change that did not help below the recurrence', async () =>
    assert.match(
      await pageFor([400, 800, 1_200, 1_600, 2_100, 2_400, 2_700, 3_000, 3_300].map(dropsOut)),
      />Went on after<\/th><td>Upgrade</,
    ));

  it('names the day once, and leaves out a change without a verdict', async () => {
    const html = await pageFor([dropsOut(400)]);
    assert.match(html, /<p>2026-03-02 · times in UTC[^]*>10:06:40</);
    assert.doesNotMatch(html, /Upgrade/);
  });
});

describe('the page of a recurrence', () => {
  it('links the number of each incident, and no number of the date after them', async () => {
    const answer = await answerForViews(logsWith([400, 1_100, 1_400].map(dropsOut), 3_600));
    const style = outputStyleFor('UTC', (uri) => uri);
    const links = { toLocation: () => undefined, toCopy: () => '#', toPage: ({ is }: { is: string }) => is };
    const html = htmlBody(recurrencePage(answer, 0, style), links);
    assert.deepEqual(html.match(/(?<=href="incident">)\d+/g), ['1', '2', '3']);
  });
});
