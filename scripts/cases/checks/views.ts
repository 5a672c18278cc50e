// Holds the views to the editor's list of findings.
import type { MessageConnection } from 'vscode-languageserver/node';
import {
  type Correlation,
  type IncidentsAnswer,
  type IncidentsWithUnassigned,
  type ListedFinding,
  requests,
  type ServerName,
  type Timeline,
} from '../../../server/src/protocol/index.ts';
import type { LanguageServers } from '../languageServer.ts';
import type { Product } from '../product.ts';
import type { FailedCheck } from '../truth.ts';
import { nodesFaults, sessionFaults, toolFaults } from './detailViews.ts';

type Findings = Partial<Pick<IncidentsAnswer, 'incidents' | 'problems'>>;

/** The sets whose cases also hold the report and the assistants' tools to the list. Those are costly. */
export const SETS_WITH_ALL_VIEWS = [
  'clients',
  'commands',
  'curator-only',
  'dependants',
  'misjudged',
  'partitions',
  'programs',
  'reduced',
  'state',
];

/** Checks that the views have the findings of the list, and with `isThorough` that the costly ones do too. */
export async function judgeViews(
  product: Product,
  editors: LanguageServers,
  isThorough: boolean,
): Promise<FailedCheck[]> {
  const printed = await product.incidents();
  const { incidents = [], problems = [] } = printed;
  if (incidents.length === 0 && problems.every(({ undated }) => undated)) return [];
  const compare = async (server: MessageConnection): Promise<string[]> => {
    const list = await server.sendRequest<IncidentsWithUnassigned>('workspace/executeCommand', {
      command: 'logLens.incidents',
      arguments: [{}],
    });
    return [
      ...rankingFaults(list),
      ...(await timelineFaults(server, list)),
      ...(await nodesFaults(server, list)),
      // The editor has neither the options nor the pipe of a case.
      ...(product.readsWholeFolder ? differences('the terminal', printed, list) : []),
      ...correlateFaults(product, printed),
      ...(isThorough ? [...(await reportFaults(server, list)), ...(await toolFaults(server, list))] : []),
    ];
  };
  const reasons = await editors.use(product.folder, compare).catch((error: unknown) => [String(error)]);
  return reasons.length > 0 ? [{ check: 'views', verdict: 'incomplete', reasons }] : [];
}

const findingsOf = ({ incidents = [], problems = [] }: Findings): ListedFinding[] => [
  ...incidents,
  ...problems,
];

/** Describes a finding by the fields that all views must share. */
function keyOf(finding: ListedFinding): string {
  const counts =
    'outages' in finding
      ? [finding.sessionsExpired, finding.noWritesMs, finding.affectedClients?.length ?? 0]
      : [finding.count];
  return `"${finding.title}" from ${finding.from}, ${finding.cause.id}, counts ${counts.join(' ')}`;
}

function differences(view: string, shown: Findings, listed: Findings): string[] {
  const shownKeys = findingsOf(shown).map(keyOf);
  const listedKeys = findingsOf(listed).map(keyOf);
  return [
    ...listedKeys.filter((key) => !shownKeys.includes(key)).map((key) => `${view} lacks ${key}`),
    ...shownKeys.filter((key) => !listedKeys.includes(key)).map((key) => `only ${view} has ${key}`),
  ];
}

/** Checks that each answer of Correlate that the case asked for leads to a row of the list. */
function correlateFaults(product: Product, listed: Findings): string[] {
  if (product.input !== '.') return [];
  return product.answersSoFar<Correlation>(['correlate', '.', '--at']).flatMap(({ incident }) => {
    const row = incident?.listedAs;
    if (!row) return [];
    const rows = (row.is === 'incident' ? listed.incidents : listed.problems) ?? [];
    const isListed = rows.some((finding) => finding.from === row.began || 'undated' in finding);
    return isListed ? [] : `Correlate puts "${incident.title}" under a row that is not listed`;
  });
}

/** Checks that the list ranks every finding once, and begins with those of the summary. */
function rankingFaults(list: IncidentsWithUnassigned): string[] {
  const { ranking = [], incidents, summary } = list;
  const count = findingsOf(list).length;
  if (ranking.length !== count || new Set(ranking).size !== count)
    return ['the list does not rank each finding once'];
  const [worst] = summary;
  const positions = worst?.problem === undefined ? worst?.incidents : [incidents.length + worst.problem];
  return ranking[0] === undefined || positions?.includes(ranking[0])
    ? []
    : ['the list and the summary begin differently'];
}

/** Checks the counts and the order of a report. It is costly, so only where a problem could be lost or misplaced. */
async function reportFaults(server: MessageConnection, list: IncidentsWithUnassigned): Promise<string[]> {
  const { incidents, problems, ranking = [], servers, ensembles } = list;
  if (problems.length === 0 || ranking.length < 2 || servers === 0 || ensembles.length > 1) return [];
  const report = await server.sendRequest<string>(requests.report, { about: {}, format: 'markdown' });
  const countOf = (noun: string): number => Number(new RegExp(`(\\d+) ${noun}s? · `).exec(report)?.[1] ?? 0);
  const faults: string[] = [];
  if (countOf('incident') !== incidents.length || countOf('problem') !== problems.length)
    faults.push('the report counts other findings than the list');
  // A block of incidents begins with their numbers. Problems have none.
  const [, number] = /^#+ (?:\\?#(\d+)|Problem)/m.exec(report) ?? [];
  const worst = list.summary[0]?.incidents.map((index) => index + 1) ?? [];
  const beginsAlike = number === undefined ? worst.length === 0 : worst.includes(Number(number));
  if (!beginsAlike) faults.push('the report begins with another finding than the list');
  return faults;
}

/** Checks that the timeline draws the dated findings, and has a lane for every server. */
async function timelineFaults(
  server: MessageConnection,
  { incidents, problems, ensembles }: IncidentsAnswer,
): Promise<string[]> {
  const dated = [...incidents, ...problems.filter(({ undated }) => !undated)];
  const faults: string[] = [];
  for (const ensemble of new Set(dated.map((finding) => finding.ensemble))) {
    const timeline = await server.sendRequest<Timeline | null>(requests.timeline, { ensemble });
    const findings = dated.filter((finding) => finding.ensemble === ensemble);
    if (!timeline) {
      faults.push(`no timeline for "${findings[0]?.title}"`);
      continue;
    }
    const listed = {
      incidents: findings.filter((finding) => finding.findingType === 'incident'),
      problems: findings.filter((finding) => finding.findingType === 'problem'),
    };
    faults.push(...differences('the timeline', timeline, listed), ...(await sessionFaults(server, timeline)));
    for (const { from, to, title } of findings)
      if (from < timeline.from || to > timeline.to) faults.push(`the axis does not cover "${title}"`);
    if (timeline.from >= timeline.to) faults.push('the axis has no length');
    const servers = ensembles.find(({ name }) => name === ensemble)?.servers ?? [];
    const named = findings.flatMap((finding): ServerName[] =>
      finding.findingType === 'incident' ? finding.outages : finding.cause.servers,
    );
    // Without a myid, an excerpt may be from any of the other servers, and a GC log from any program.
    const wanted = [...servers, ...named].filter(
      ({ node, myid }) =>
        myid !== undefined || [servers, named].every((list) => list.some((other) => other.node === node)),
    );
    for (const { node } of wanted)
      if (!timeline.lanes.some((lane) => lane.node === node)) faults.push(`no lane for ${node}`);
  }
  return [...new Set(faults)];
}
