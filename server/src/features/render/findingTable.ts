import { t } from '@vscode/l10n';
import {
  categoryOf,
  explainsErrors,
  isOfClients,
  isOnlyProcessEnd,
  namesClient,
} from '../../diagnosis/traits.ts';
import { formatNameList } from '../../facts/names.ts';
import { cached } from '../../log/cached.ts';
import { listsBy, only } from '../../log/listsBy.ts';
import { isPlannedWork, isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Incident, IncidentCause, Problem, Recurrence, ServerName } from '../../protocol/incidents.ts';
import { pageTargetOf } from '../../protocol/page.ts';
import { formatDuration } from '../../protocol/spans.ts';
import { harmOfIncident, harmOfProblem, mostHarmful } from '../findings/harm.ts';
import { distinctServers, formatServers } from '../findings/repeats.ts';
import type { Cell, OutputBlock } from './blocks.ts';
import { numberOf, recurrenceTarget } from './findingBlocks.ts';
import type { Findings } from './findings.ts';
import type { OutputStyle } from './incidentBlocks.ts';
import { columnTime, countTable, withEnsemble } from './overviewColumns.ts';

type Finding = Incident | Problem;

export const MAX_WITHOUT_TABLE = 3;
const MAX_NAMES = 3;

/** Whether an answer has so many findings that a table describes them better than sentences. */
export const isLongAnswer = ({ incidents, problems, fromExcerpts }: Findings): boolean =>
  !fromExcerpts && incidents.length + problems.length > MAX_WITHOUT_TABLE;

/** The order of the rows. */
const CLASSES = ['ongoing', 'data', 'fault', 'sessions', 'stop', 'other', 'set-up'] as const;

const isIncident = (finding: Finding): finding is Incident => finding.findingType === 'incident';

/** A single server has no quorum to lose. */
const hasLostQuorum = ({ kind, noWrites, ensemble }: Incident, { extents = [] }: Findings): boolean =>
  kind === 'quorum-lost' &&
  !!noWrites?.atLeastMs &&
  extents.some((extent) => extent.ensemble === ensemble && extent.lastLines.length > 1);

export function classOf(finding: Finding): (typeof CLASSES)[number] {
  const { cause } = finding;
  const isSetUp = categoryOf(cause) === 'bind-address' || categoryOf(cause) === 'config-mismatch';
  if (!isIncident(finding)) {
    if (harmOfProblem(finding) === 'data') return 'data';
    if (isSetUp) return 'set-up';
    if (finding.chronic) return 'fault';
    if (
      finding.harm === undefined &&
      cause.servers.length > 0 &&
      !isOfClients(cause) &&
      !isUnknownCause(cause)
    )
      return 'fault';
    return harmOfProblem(finding) === 'clients' ? 'sessions' : 'other';
  }
  const { open, kind } = finding;
  if (open) return 'ongoing';
  if (harmOfIncident(finding) === 'data') return 'data';
  if (kind === 'sessions-expired') return 'sessions';
  if (isSetUp || kind === 'not-joined') return 'set-up';
  return isPlannedWork(finding) || (isOnlyProcessEnd(cause) && !explainsErrors(cause)) ? 'stop' : 'fault';
}

/** Maps each incident to its recurrence. */
const recurrencesOf = cached(
  ({ recurrences, incidents }: Findings) =>
    new Map<Finding | undefined, Recurrence>(
      recurrences.flatMap((recurrence) =>
        recurrence.incidents.map((index) => [incidents[index], recurrence]),
      ),
    ),
);

/** Maps the dropouts that the summary counts together to their title. */
const seriesOf = cached(
  ({ summary, incidents }: Findings) =>
    new Map<Finding | undefined, string | undefined>(
      summary.flatMap((entry) => entry.incidents.map((index) => [incidents[index], entry.title])),
    ),
);

/** Returns a finding's label without a length or count, and its cause. A recurrence is judged as a whole. */
function verdictOn(
  finding: Finding,
  findings: Findings,
): { label: string; cause: IncidentCause; host?: ServerName; series?: string } {
  const judged = (!('open' in finding) && recurrencesOf(findings).get(finding)) || finding;
  const series = isUnknownCause(judged.cause) && seriesOf(findings).get(finding);
  if (series) return { label: t('Dropped out'), cause: judged.cause, series };
  return { label: finding.label, ...judged };
}

/** Groups the findings into rows, the most serious first. What is ongoing has a row of its own. */
function findingGroups(findings: Findings): Finding[][] {
  const { incidents, problems } = findings;
  const keyOf = (finding: Finding): string => {
    const { label, cause, host, series } = verdictOn(finding, findings);
    const unit = isIncident(finding) ? '' : (finding.unit ?? (finding.harm && 'clients'));
    return [finding.ensemble, 'open' in finding, isUnknownCause(cause), unit, label, host?.node, series].join(
      '\n',
    );
  };
  const rankOf = (finding: Finding): number =>
    CLASSES.indexOf(classOf(finding)) + (isUnknownCause(finding.cause) ? 0.5 : 0);
  return Array.from(listsBy([...incidents, ...problems], keyOf).values(), (all) => ({
    all,
    rank: Math.min(...all.map(rankOf)),
  }))
    .sort((a, b) => a.rank - b.rank || b.all.length - a.all.length)
    .map(({ all }) => all);
}

/** Lays out one row for each label. */
export function findingTable(findings: Findings, style: OutputStyle): OutputBlock[] {
  const { maxRows = Infinity } = style;
  const rows = findingGroups(findings).map((all) => rowOf(all, findings, style));
  return countTable(
    [t('Findings'), t('Count'), t('First'), t('Last'), t('Longest outage'), t('See'), t('Where')],
    rows.slice(0, maxRows).map(({ cells }) => cells),
    rows.slice(maxRows).map(({ name }) => name),
  );
}

function rowOf(
  all: readonly Finding[],
  findings: Findings,
  style: OutputStyle,
): { cells: Cell[]; name: string } {
  const { incidents, problems } = findings;
  const own = all.filter(isIncident);
  const example = own.length > 0 ? mostHarmful(own) : (all.at(-1) as Finding);
  const index = isIncident(example)
    ? incidents.indexOf(example)
    : incidents.length + problems.indexOf(example);
  const number = isIncident(example) || style.numbersProblems ? `#${numberOf(index, findings)}` : '';
  const firstOfRecurrence = incidents[recurrencesOf(findings).get(example)?.incidents[0] ?? -1];
  const { cause, host, label: common } = verdictOn(example, findings);
  const isUnknown = isIncident(example) && isUnknownCause(cause);
  const label = all.length === 1 && countOf(example) === 1 ? (example.fullLabel ?? example.label) : common;
  const isOfClient = !isIncident(example) && example.harm !== undefined && !namesClient(example.cause);
  const named = isUnknown ? t('{0}, cause unknown', label) : isOfClient ? t('Client: {0}', label) : label;
  const lossCount = own.filter((incident) => hasLostQuorum(incident, findings)).length;
  const loss = all.length > 1 ? t('{0}, quorum lost {1}×', named, lossCount) : t('{0}, quorum lost', named);
  const text = lossCount > 0 ? loss : named;
  const times = all.flatMap((finding) => {
    const from = (isIncident(finding) && finding.startFailedAt) || finding.from;
    return 'undated' in finding ? [] : [from, countOf(finding) > 1 ? finding.to : from];
  });
  const timeCell = (at: number): Cell => ({ time: times.length > 0 ? columnTime(findings, style)(at) : '' });
  return {
    name: `${text} ${number}`,
    cells: [
      { text, opens: firstOfRecurrence ? recurrenceTarget(firstOfRecurrence) : pageTargetOf(example) },
      { time: countText(all, findings) },
      timeCell(Math.min(...times)),
      timeCell(Math.max(...times)),
      { time: longestText(own) },
      number,
      withEnsemble(
        host ? formatServers([host]) : (isUnknown && witnessesOf(own)) || subjectsOf(all),
        example,
        findings,
      ),
    ],
  };
}

const countOf = (finding: Finding): number => (isIncident(finding) ? (finding.dropouts ?? 1) : finding.count);

function countText(all: readonly Finding[], { totalOutages }: Findings): string {
  const count = all.reduce((sum, finding) => sum + countOf(finding), 0);
  const isPartial = all.some((finding) =>
    isIncident(finding) ? totalOutages && !finding.open : finding.atLeast,
  );
  const areLines = count > 1 && all.some((finding) => 'unit' in finding);
  return `${isPartial ? '≥ ' : ''}${areLines ? t('{0} lines', count) : `${count}×`}`;
}

/** Bounds that differ by less than this share are shown as one length. */
const SAME_LENGTH_SHARE = 0.05;

function longestText(incidents: readonly Incident[]): string {
  if (incidents.some(({ open }) => open)) return t('ongoing');
  // A server was usually down for another reason before its start failed.
  if (incidents.length === 0 || incidents.some((incident) => classOf(incident) === 'set-up')) return '';
  const atLeastMs = Math.max(...incidents.map(({ longestOutage }) => longestOutage?.atLeastMs ?? 0));
  const atMostMs = Math.max(...incidents.map(({ longestOutage }) => longestOutage?.atMostMs ?? Infinity));
  if (atMostMs === Infinity)
    return atLeastMs >= 1_000 && incidents.every((incident) => classOf(incident) === 'stop')
      ? `≥ ${formatDuration(atLeastMs)}`
      : '';
  return `${atMostMs - atLeastMs > SAME_LENGTH_SHARE * atMostMs ? '≤ ' : ''}${formatDuration(atMostMs)}`;
}

/** Names the servers whose lines show some incidents. Without a cause, no server is known to be at fault. */
function witnessesOf(incidents: readonly Incident[]): string {
  const lines = incidents.flatMap((incident) => incident.lines);
  const servers = distinctServers(
    lines.flatMap(({ node = '', myid }) => (myid === undefined ? [] : { node, myid })),
  );
  return servers.length > 0 ? t('seen by {0}', formatServers(servers)) : '';
}

function subjectsOf(all: readonly Finding[]): string {
  const names = [...new Set(all.map(({ subject = '' }) => subject))];
  return (
    only(names) ??
    (all.every(({ cause }) => cause.servers.length > 0 && !isOfClients(cause))
      ? formatServers(distinctServers(all.flatMap(({ cause }) => cause.servers)))
      : formatNameList(names.filter(Boolean), MAX_NAMES))
  );
}
