import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { summaryPage } from '../../server/src/features/page/summaryPage.ts';
import { htmlBody } from '../../server/src/features/render/html.ts';
import { outputStyleFor } from '../../server/src/features/render/incidentBlocks.ts';
import { diagnose, follows, runs, starts } from '../support/diagnosis.ts';
import { timeAt, dropsOut, logsWith, notesWithCommand } from '../support/recurringDropouts.ts';

const NOTES = { 'notes.md': notesWithCommand(2_000, 'Upgrade', 'rpm -Uvh zookeeper.rpm') };
const RESTART = [runs(timeAt(3_000)), starts(timeAt(3_002)), follows(timeAt(3_004))];

/** The headings of the summary page, with `▸` before each collapsed section. */
async function headingsFor(lines: readonly string[]): Promise<string[]> {
  const answer = await diagnose({ ...logsWith(lines, 3_600), ...NOTES });
  const layout = outputStyleFor('UTC', (uri) => uri);
  const html = htmlBody(summaryPage(answer, 'UTC', layout));
  return [...html.matchAll(/<(h[23]|summary)>([^<·]*)/g)]
    .map(([, tag, text = '']) => `${tag === 'summary' ? '▸ ' : ''}${text.trim()}`)
    .filter((text) => !['What repeats', 'Notes'].includes(text));
}

describe('the summary page', () => {
  it("has the operator's changes directly below the recurring incidents, and the evidence collapsed", async () =>
    assert.deepEqual(await headingsFor([...[400, 1_100, 1_400].map(dropsOut), ...RESTART]), [
      'Since 2026-03-02 10:06:40',
      '▸ Evidence of incident 1',
      'Changes',
      'Other incidents',
      '4. 2026-03-02 10:50:00',
      '▸ Evidence',
      'What to record',
    ]));

  it("has the operator's changes after the incidents if nothing recurs", async () =>
    assert.deepEqual(await headingsFor([dropsOut(400)]), [
      '1. 2026-03-02 10:06:40',
      '▸ Evidence',
      'Changes',
      'What to record',
    ]));
});
