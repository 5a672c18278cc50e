import type { Diagnosed, ProblemFinding } from '../../diagnosis/rule.ts';
import { isOrdinaryForClients, losesData } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { enclosingSpan } from '../../facts/omissions.ts';
import type { ClientLog } from '../../facts/sessions/clientLogs.ts';
import { MAX_FAILURE_GAP_MS } from '../../facts/sessions/episodes.ts';
import { lossOf } from '../../facts/sessions/witnesses.ts';
import { describedBy } from '../../incidents/statements.ts';
import type { Span } from '../../log/instant.ts';
import { isInPivot, type PivotPlace } from '../../protocol/correlationLayout.ts';
import type { FindingAtLine, Problem, ProblemOccurrence } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { titleIn } from '../../protocol/title.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { costliest, asDisruptedSession } from '../clients/lineDisruption.ts';
import { isShared, type Occasion, withOtherClients } from '../clients/sharedLosses.ts';
import { clientOf, type FoundProblems, toProtocolProblem } from './problems.ts';

/** One occurrence of a problem of the list, which may have many over weeks. */
export interface Occurrence {
  readonly incident: FindingAtLine;
  /** When the logs show it to be present. */
  readonly present: readonly Span[];
  /** When it began, or ended a session. Empty if it is routine by now. */
  readonly onsets: readonly number[];
  /** The time in which its client had no connection, unless that is routine. */
  readonly loss?: Span | undefined;
  /** Whether the pivot is one of its lines. */
  readonly hasPivot?: boolean;
  readonly client?: ClientLog | undefined;
  readonly session?: bigint | undefined;
}

/** What happened this often in the hour before is routine. */
const MIN_ROUTINE_COUNT = 3;
const ROUTINE_MS = 3_600_000;

const moment = (at: number): Span => ({ from: at, to: at });

/** The time between a pivot and a span. 0 if they overlap. */
export const distanceTo = ({ instant, resolutionMs = 0 }: PivotPlace, { from, to }: Span): number =>
  Math.max(0, from - instant - resolutionMs, instant - to);

/** Returns the row of the list that has a problem: its own, or that of the incident that covers it. */
export function listedAs(
  problem: Problem,
  { covered }: FoundProblems,
): Required<Pick<FindingAtLine, 'listedAs'>> {
  const incident = covered.get(problem);
  return {
    listedAs: incident
      ? { is: 'incident', began: incident.from, ensemble: incident.ensemble }
      : { is: 'problem', began: problem.from, title: problem.title },
  };
}

/** Finds each problem's occurrence that is nearest to a pivot. Rejects with the signal's reason. */
export function occurrencesAt(
  pivot: PivotPlace,
  found: FoundProblems,
  cluster: Cluster,
  control: TaskControl,
): Promise<Occurrence[]> {
  const { findings, disruptions } = found;
  const problems = [...found.problems, ...found.covered.keys()];
  // An expiry that only a server logged explains the lines of its own session, and no others.
  const hasContext = (problem: Problem): boolean =>
    disruptions.get(problem)?.some(([{ client }]) => client !== undefined) ?? true;
  return mapConcurrently(problems.filter(hasContext), 1, async (problem) => {
    const finding = findings.get(problem);
    const group = disruptions.get(problem);
    const nearest = group
      ? await nearestDisruption(group, pivot, cluster)
      : finding && (await nearestRun(finding, pivot, cluster, control));
    const times = [problem.from, problem.to, ...problem.lines.map(({ instant }) => instant)];
    // Lost data stays lost between the lines that show it.
    const spans = losesData(problem.cause) && problem.count === 1 ? [problem] : times.map(moment);
    const occurrence = nearest ?? {
      incident: asOccurrence(problem),
      present: (group ?? finding?.occurrences) ? [] : spans,
      onsets: [problem.from],
    };
    return { ...occurrence, incident: { ...occurrence.incident, ...listedAs(problem, found) } };
  });
}

/** Returns the index of the nearest span, or -1 if all are far away. Of two similar ones, the earlier wins. */
function indexOfNearest(spans: readonly Span[], pivot: PivotPlace): number {
  const costs = spans.map((span) => distanceTo(pivot, span) * (span.from > pivot.instant ? 2 : 1));
  return costs.indexOf(costs.reduce((least, cost) => Math.min(least, cost), MAX_FAILURE_GAP_MS));
}

const isRoutine = (all: readonly Span[], { from }: Span): boolean =>
  all.filter(({ to }) => from - ROUTINE_MS <= to && to < from).length >= MIN_ROUTINE_COUNT;

async function nearestDisruption(
  occasions: readonly Occasion[],
  pivot: PivotPlace,
  cluster: Cluster,
): Promise<Occurrence | undefined> {
  const group = occasions.map(([main]) => main);
  const nearest = group[indexOfNearest(occasions.map(enclosingSpan), pivot)];
  const simultaneous = nearest
    ? group.filter(({ from, to }) => from <= nearest.to && to >= nearest.from)
    : [];
  const found =
    occasions
      .flatMap((members) => (isShared(members) ? members : members[0]))
      .find(({ cause }) => cause.evidence.some((line) => isInPivot(line, pivot))) ??
    (await costliest(simultaneous, cluster));
  if (!found) return undefined;
  const start = isRoutine(group, found) ? [] : [found.events[0]?.at ?? found.from];
  const occasion = occasions.find((members) => members.includes(found)) ?? [found];
  return {
    incident: await withOtherClients(await asDisruptedSession(found, cluster), found, occasion, cluster),
    present: occasion,
    loss: start.length > 0 && lossOf(found) ? enclosingSpan(occasion) : undefined,
    onsets: found.end ? [...start, found.end.at] : start,
    client: found.client,
    session: found.id,
  };
}

/** Narrows a problem to the lines that follow each other closely around a pivot. */
async function nearestRun(
  finding: Diagnosed<ProblemFinding>,
  pivot: PivotPlace,
  cluster: Cluster,
  control: TaskControl,
): Promise<Occurrence | undefined> {
  const { occurrences: all = [] } = finding;
  const moments = all.map(({ at }) => moment(at));
  const own = all.findIndex((line) => isInPivot(line, pivot));
  const index = own < 0 ? indexOfNearest(moments, pivot) : own;
  const starts = all.flatMap(({ at }, position) => {
    const previous = all[position - 1];
    return !previous || at - previous.at > MAX_FAILURE_GAP_MS ? position : [];
  });
  const start = starts.findLast((position) => position <= index) ?? all.length;
  const run = all.slice(
    start,
    starts.find((position) => position > index),
  );
  const first = run[0];
  const last = run.at(-1);
  const nearest = all[index];
  if (!first || !last || !nearest) return undefined;
  const {
    sentences,
    effects = [],
    fix,
    evidence,
  } = (await finding.describeOccurrence?.(index)) ?? {
    ...finding,
    evidence: finding.evidence.map((line) => {
      if (!line || start === 0 || !isSameLine(line, all[0])) return line;
      const quote = line.quote && { ...line.quote, text: first.text ?? '', instant: first.at };
      return { ...line, uri: first.uri, line: first.line, count: run.length, ...(quote && { quote }) };
    }),
  };
  const span = { from: first.at, to: last.at };
  const narrowed = {
    ...finding,
    sentences,
    effects,
    fix,
    evidence,
    ...(starts.length > 1 && { ...span, count: run.length }),
  };
  // An ordinary failure says something to others only together with the change that caused it.
  const isOrdinary = isOrdinaryForClients(finding) && evidence.length === 1;
  const isSteady = isRoutine(
    starts.flatMap((position) => moments[position] ?? []),
    span,
  );
  const ownOnsets = isOrdinary || isSteady ? [] : [first.at];
  return {
    incident: asOccurrence(await toProtocolProblem(narrowed, cluster, control)),
    present: [moment(nearest.at)],
    onsets: finding.affectsOthers ? [nearest.at] : ownOnsets,
    // Only a part of the lines may have been counted.
    ...((own >= 0 || !finding.atLeast) && { hasPivot: own >= 0 }),
    client: clientOf(finding, cluster),
  };
}

/** Gives a problem the form of an incident, in which every view of a correlation shows it. */
export const asOccurrence = ({
  ensemble,
  from,
  to,
  count,
  atLeast,
  cause,
  statements,
  verdict,
  precededBy,
  lines,
  ...problem
}: Problem): ProblemOccurrence => ({
  findingType: 'occurrence',
  ensemble,
  from,
  to,
  cause,
  ...describedBy(statements),
  ...(verdict && { verdict }),
  ...(precededBy && { precededBy }),
  ...titleIn(problem),
  lines,
  kind: 'problem',
  first: cause.servers[0] ?? { node: lines[0]?.node ?? '' },
  alsoSeen: [],
  outages: [],
  noWritesMs: 0,
  quorumUnknown: true,
  sessionsExpired: 0,
  effect: count > 1 ? `${atLeast ? '≥ ' : ''}${count}×` : '',
});
