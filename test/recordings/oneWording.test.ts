// Every view shows a finding's own statements, and none of them twice.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { verdictRows } from '../../client/src/views/pickVerdict.ts';
import { finalCorrelation } from '../../server/src/features/assistants/correlateAnswer.ts';
import { promptOfCorrelation } from '../../server/src/features/assistants/prompt.ts';
import type { ToolContext } from '../../server/src/features/assistants/toolContext.ts';
import { formatEvidence } from '../../server/src/features/correlate/evidence.ts';
import { summaryPage } from '../../server/src/features/page/summaryPage.ts';
import { reportPageOf, reportTicketOf } from '../../server/src/features/report/page.ts';
import { buildReport } from '../../server/src/features/report/report.ts';
import { groupOfFinding } from '../../server/src/findings/groups.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { findingBlock } from '../../server/src/output/findingBlock.ts';
import { outputStyleFor } from '../../server/src/output/incidentBlocks.ts';
import { asMarkdown } from '../../server/src/output/markdown.ts';
import type { Incident, IncidentsAnswer, Problem } from '../../server/src/protocol/incidents.ts';
import { type Statement, textsIn } from '../../server/src/protocol/statements.ts';
import { FileNames } from '../../server/src/workspace/fileNames.ts';
import { listCases, withRecording } from '../support/recordings.ts';
import { runCli } from '../support/terminal.ts';
import { snapshotIn, someRecordings } from './collected.ts';

type Finding = Incident | Problem;

const ROOT = join(import.meta.dirname, '../..');
const FOLDERS = [
  ...['incident', 'kafka', 'kubernetes', 'firewall'].map((name) => `samples/recorded/${name}`),
  ...readdirSync(join(ROOT, 'test/fixtures/incidents'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `test/fixtures/incidents/${name}`),
];
const style = outputStyleFor('UTC', String);

/** Removes each statement once. What is left was reworded or repeated. */
function assertOnlyStatements(shown: readonly string[], statements: readonly Statement[]): void {
  const rest = statements
    .toSorted((a, b) => b.text.length - a.text.length)
    .reduce((left, { text }) => left.replace(text, ''), shown.join(' '));
  assert.equal(rest.trim(), '');
}

/** Drops Markdown's escapes and the breaks of wrapped lines. */
const plain = (text: string): string => text.replaceAll(/[\\`]/g, '').replaceAll(/\s+/g, ' ');

/** Checks that a whole answer has no sentence more often than its findings do. */
function assertNothingTwice(
  view: string,
  shown: string,
  findings: readonly Pick<Finding, 'statements'>[],
): void {
  const sentences = findings.flatMap(({ statements }) => statements.map(({ text }) => plain(text)));
  const [inView, inFindings] = [plain(shown), sentences.join(' ')];
  for (const sentence of new Set(sentences))
    assert.ok(
      inView.split(sentence).length <= inFindings.split(sentence).length,
      `${view} repeats "${sentence}":\n${shown}`,
    );
}

/** Checks the block of a finding, which the page, the report, Copy and the terminal render. */
function checkEntry(finding: Finding): void {
  const entry = findingBlock(groupOfFinding(finding), style);
  const parts = entry.fields.flatMap((field) =>
    ['Why', 'Impact'].includes(field.label) && 'text' in field ? field.text : [],
  );
  for (const shown of [[entry.headline ?? '', ...parts], [finding.words], finding.brief])
    assertOnlyStatements(shown, finding.statements);
}

function checkSummary(answer: IncidentsAnswer): void {
  for (const entry of answer.summary) {
    const [index = -1, second] = entry.incidents;
    const finding = answer.problems[entry.problem ?? -1] ?? answer.incidents[index];
    if (second === undefined && entry.harm !== 'data' && finding)
      assertOnlyStatements(
        entry.statements.map(({ text }) => text),
        finding.statements,
      );
  }
}

/** Correlates the line of a finding's cause, and checks the pick, the terminal, Copy and the prompt. */
async function checkCorrelate(finding: Finding, context: ToolContext): Promise<void> {
  const { at } = finding.cause;
  if (!at || 'undated' in finding || !context.snapshot.logs.some(({ uri }) => uri === at.uri)) return;
  const answer = await finalCorrelation(context, at);
  const { incident } = answer;
  if (!incident) return;
  const isListed =
    incident.outages.length > 0 && incident.from === finding.from && incident.cause.id === finding.cause.id;
  if (isListed)
    assertOnlyStatements(
      textsIn(incident.statements, 'state', 'headline', 'detail', 'impact'),
      finding.statements,
    );
  const rows = verdictRows(answer).filter(({ key }) => key === 'incident');
  assertOnlyStatements(
    rows.flatMap(({ text, rest = [] }) => [text, rest].flat()),
    incident.statements,
  );
  assertNothingTwice('Correlate', formatEvidence(answer, 'text', String), [incident]);
  assertNothingTwice('Copy Evidence', formatEvidence(answer, 'markdown', String), [incident]);
  assertNothingTwice('The prompt', await promptOfCorrelation(answer, context), [incident]);
}

/** Lists the findings, and the recurrences, which have sentences of their own. */
const withRecurrences = ({
  incidents: all,
  problems,
  recurrences,
}: Pick<IncidentsAnswer, 'incidents' | 'problems' | 'recurrences'>): Pick<Finding, 'statements'>[] => [
  ...all,
  ...problems,
  ...recurrences,
];

async function checkViews(folder: string): Promise<void> {
  const snapshot = await snapshotIn(folder);
  const answer = await incidents(snapshot);
  const findings = [...answer.incidents, ...answer.problems];
  const [first] = findings;
  if (!first) return;
  findings.forEach(checkEntry);
  checkSummary(answer);
  assertNothingTwice('Summary', asMarkdown(summaryPage(answer, 'UTC', style)), findings);
  const report = await buildReport(snapshot, { incident: 1 });
  assertNothingTwice('The report', asMarkdown(reportPageOf(report, String)), withRecurrences(report));
  assertNothingTwice('Copy', asMarkdown(reportTicketOf(report, String)), [
    ...report.incidents,
    ...report.problems,
  ]);
  await checkCorrelate(first, { snapshot, names: new FileNames([]), control: {} });
  assertNothingTwice('The terminal', (await runCli(['incidents', folder])).out, withRecurrences(answer));
}

describe('a finding has one wording', () => {
  for (const folder of FOLDERS) it(`in ${folder}`, () => checkViews(join(ROOT, folder)));
  for (const recording of someRecordings(['faults', 'messy', 'kubernetes', 'reports', 'sites'], 12))
    it(`in ${recording.name}`, () => withRecording(recording, checkViews));
});

describe('the answer about the main sample', () => {
  it('begins with the news, and says each finding once', async () => {
    const { out } = await runCli(['incidents', join(ROOT, 'samples/recorded/incident')]);
    assert.match(out, /Server 4 paused for 15\.7 s \(Full GC\)\.\n +Impact +ZooKeeper kept its quorum\. /);
    assert.deepEqual(out.match(/Server 4 (?:paused|was cut off)|15\.8 s|Log lines/g), [
      'Server 4 paused',
      'Server 4 was cut off',
    ]);
  });
});

describe('the report on an incident', () => {
  const reportOn = (name: string): Promise<string> =>
    withRecording(listCases([name])[0]!, async (folder) =>
      asMarkdown(reportPageOf(await buildReport(await snapshotIn(folder), { incident: 1 }), String)),
    );

  it('does not call it the cause of a worse problem in the title', async () => {
    assert.match(await reportOn('messy/digest-mismatch'), /^## \\#1 · .* · Server 1 stopped or crashed/m);
  });
});

it('a stop of minutes is not labelled a restart', () =>
  withRecording(listCases(['sites/hbase-quorum-lost'])[0]!, async (folder) => {
    const answer = await incidents(await snapshotIn(folder));
    assert.deepEqual(
      answer.incidents.map(({ title }) => title),
      ['Stopped · server 1', 'Stopped · server 2'],
    );
  }));
