import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { findingPage } from '../../server/src/features/page/findingPage.ts';
import { groupOfFinding } from '../../server/src/findings/groups.ts';
import {
  asStatements,
  describedBy,
  verdictFrom,
  withHeadline,
} from '../../server/src/incidents/statements.ts';
import { findingBlock } from '../../server/src/output/findingBlock.ts';
import { htmlBody } from '../../server/src/output/html.ts';
import { outputStyleFor } from '../../server/src/output/incidentBlocks.ts';
import { storyOf } from '../../server/src/output/story.ts';
import type { Incident, Problem } from '../../server/src/protocol/incidents.ts';
import type { Report } from '../../server/src/protocol/report.ts';
import { LogFolder } from '../support/logFolder.ts';
import { noisyLogs, ROOT } from '../support/noisyLogs.mjs';
import { runCli } from '../support/terminal.ts';

const PROJECT = join(import.meta.dirname, '..', '..');

async function reportOn(folder: string): Promise<Report> {
  const output = new LogFolder().at('report.json');
  await runCli(['report', folder, '--output', output], { cwd: PROJECT });
  return JSON.parse(readFileSync(output, 'utf8')) as Report;
}

let sample: Promise<Report> | undefined;

const sampleIncident = async (index: number): Promise<Incident> =>
  (await (sample ??= reportOn('samples/recorded/incident'))).incidents[index] ?? assert.fail('no incident');

/** The JSON of a report lacks the statements that a page is laid out from. */
const pageIncident = async (): Promise<Incident> => ({
  ...(await sampleIncident(0)),
  findingType: 'incident',
  ...describedBy([...withHeadline(['Server 4 paused.']), ...asStatements('impact', 'Server 4 rejoined.')]),
  verdict: verdictFrom(withHeadline(['Server 4 paused.'])),
});

const rowsOf = (finding: Incident | Problem): string[] =>
  storyOf(finding).map(({ role, line }) => `${role}: ${line.title ?? line.text}`);

describe('the story of a finding', () => {
  it('goes from the cause to the end', async () => {
    assert.deepEqual(rowsOf({ ...(await sampleIncident(0)), unusual: [] }), [
      'cause: server 4 paused for 15.7 s (Full GC), logged at its end',
      'effect: server 5 (leader) timed out waiting for server 4',
      'end: server 4 rejoined',
    ]);
  });

  it('begins with the trigger in the terminal too', async () => {
    const { out } = await runCli(['incidents', 'samples/recorded/firewall'], { cwd: PROJECT });
    assert.match(out, /Before .*iptables -P INPUT DROP.*\n +Evidence/);
  });

  it('has its own unusual rows, and none of an earlier incident', async () => {
    const [first, second] = [await sampleIncident(0), await sampleIncident(1)];
    assert.equal(first.unusual?.length, 2);
    assert.match(rowsOf(first).join('\n'), /^: closeSession .*\/locks\/backup/m);
    assert.ok(second.unusual?.every(({ instant }) => instant >= second.from));
  });

  it('has what came before an unknown cause, and no cause', async () => {
    const { incidents } = await reportOn(new LogFolder(noisyLogs()).path);
    const rows = incidents.flatMap(rowsOf);
    assert.ok(
      rows.some((row) => row.startsWith('before: ') && row.includes(ROOT)),
      rows.join('\n'),
    );
    assert.doesNotMatch(rows.join('\n'), /cause: /);
  });

  it('does not present an inferred cause as proven', async () => {
    const incident = await sampleIncident(0);
    const roles = (['likely', 'possible'] as const).map(
      (certainty) =>
        storyOf({ ...incident, cause: { ...incident.cause, certainty } }).find(({ isCause }) => isCause)
          ?.role,
    );
    assert.deepEqual(roles, ['probable cause', 'possible cause']);
  });

  it('does not call the start that proves a stop its cause', async () => {
    const { incidents } = await reportOn('test/fixtures/incidents/quorum-lost');
    const causes = incidents.flatMap(rowsOf).filter((row) => row.includes('cause: '));
    assert.ok(incidents.length > 0);
    assert.doesNotMatch(causes.join('\n'), /started/);
  });

  it('ends a rolling restart only once', async () => {
    const { incidents } = await reportOn('test/fixtures/incidents/rolling-restart');
    const rows = incidents.filter(({ kind }) => kind === 'rolling-restart').flatMap(rowsOf);
    assert.equal(rows.filter((row) => row.startsWith('end: ')).length, 1);
  });

  it('has no row for a cause or an end that no line shows', async () => {
    const whole = await sampleIncident(0);
    assert.deepEqual(rowsOf({ ...whole, unusual: [], traffic: [], lines: whole.lines.slice(1, -1) }), [
      'effect: server 5 (leader) timed out waiting for server 4',
    ]);
  });

  it('has no effect after its end', async () => {
    const { incidents } = await reportOn('test/fixtures/incidents/quorum-lost');
    for (const incident of incidents)
      assert.doesNotMatch(rowsOf(incident).join('\n'), /^end: [^]*^effect: /m);
  });

  it('shortens the usual folders in a link, and keeps them in a report', async () => {
    const style = outputStyleFor('UTC', () => 'zk1.tar.gz!/var/log/zookeeper/server.log');
    const page = findingPage(findingBlock(groupOfFinding(await pageIncident()), style), 'today', []);
    const links = { toLocation: () => '#', toCopy: () => '#', toPage: () => '#' };
    assert.match(htmlBody(page, links), /<code>zk1\.tar\.gz!\/…\/server\.log:\d/);
    assert.doesNotMatch(htmlBody(page), /…\/server/);
  });

  it('comes before the advice on a page, and below all of its draft', async () => {
    const entry = findingBlock(groupOfFinding(await pageIncident()), outputStyleFor('UTC', String));
    const page = htmlBody(findingPage(entry, 'today', []));
    const draft = htmlBody(findingPage(entry, 'today', [], true));
    assert.match(page, /Impact[^]*class="story"[^]*What to do/);
    assert.ok(page.startsWith(draft.replace(/<p>Reading logs…<\/p>$/, '')));
  });
});
