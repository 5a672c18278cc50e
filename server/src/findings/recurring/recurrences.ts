import { t } from '#translate';
import { advise } from '../../advice/advise.ts';
import { recordNextTime } from '../../advice/collect.ts';
import { isStandalone } from '../../advice/deployment.ts';
import { sentences } from '../../advice/step.ts';
import { isUnexplainedFreeze, lacksRootCause, mayBePlanned } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { shortMessage } from '../../facts/routine/shortMessage.ts';
import { countTables } from '../../facts/routine/tables.ts';
import { outagesOf } from '../../facts/state/outages/outages.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { cached } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { isNetworkFault, isPlannedWork, isUnknownCause } from '../../protocol/causeTraits.ts';
import type {
  Incident,
  IncidentCause,
  IncidentsAnswer,
  Problem,
  Recurrence,
  ServerName,
  Step,
} from '../../protocol/incidents.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { faultsOf, networkVerdict } from '../causeTexts.ts';
import { findLinkSeries, type LinkSeries, linkSeriesSteps, pointsToNetwork } from '../failedLinks.ts';
import { countDropouts, mostHarmful, onlyWitnessOf } from '../harm.ts';
import { withChecksFirst } from '../verdict/fittingActions.ts';
import { mayExplain } from './chronic.ts';
import { findCommonTraits } from './commonTraits.ts';
import { aggravationOf, recurrenceTexts } from './recurrenceTexts.ts';
import {
  causeKey,
  commonServersOf,
  failedServersOf,
  groupRepeats,
  hasServer,
  MIN_OCCURRENCES,
} from './repeats.ts';
import { gcRuledOutText } from './ruledOut.ts';

const CERTAINTIES = ['possible', 'likely', 'proven'];

/** Finds the causes that recur on one server among the incidents of an ensemble, the most frequent first. */
export function findRecurrences(
  all: readonly Incident[],
  { cluster, serverIncidents, totalOutages }: ClusterIncidents,
  requestedSpan: Span,
): Promise<Recurrence[]> {
  const diagnosed = new Map(
    serverIncidents.map((found) => [`${found.from} ${found.primary.server.node}`, found]),
  );
  const requested = serverIncidents.filter(
    ({ from, to }) => from <= requestedSpan.to && to >= requestedSpan.from,
  );
  const indexes = new Map(all.map((incident, index) => [incident, index]));
  const links = findLinkSeries(all);
  const linked = new Set(links.flatMap(({ incidents }) => incidents));
  const groups: LinkSeries[] = [
    ...links,
    ...groupRepeats(all.filter((incident) => !linked.has(incident))).map((incidents) => ({ incidents })),
  ]
    .filter(({ incidents }) => incidents.length >= MIN_OCCURRENCES && !incidents.some(isPlannedWork))
    .sort((a, b) => b.incidents.length - a.incidents.length);
  return mapConcurrently(groups, 1, async (group) => {
    const { incidents, host } = group;
    const { example, cause, verdict } = links.includes(group)
      ? await judgeLinks(group, cluster)
      : judgeByExample(incidents);
    const named = commonServersOf(incidents);
    const found = incidents.flatMap(({ from, first }) => diagnosed.get(`${from} ${first.node}`) ?? []);
    const faults = found.flatMap(({ primary, outages }) =>
      [...new Set([primary, ...outages])].filter(
        (outage) => outage === primary || (outage.isOwnFault && outage.cause.id === primary.cause.id),
      ),
    );
    const pausesMs = faults
      .filter(({ server: { node } }) => hasServer(named, { node }))
      .flatMap(({ cause: { pause, longerPause: longest = pause } }) =>
        longest ? longest.to - longest.from : [],
      );
    return {
      cause,
      ...(host && { host }),
      incidents: incidents.map((incident) => indexes.get(incident) ?? -1),
      example: all.indexOf(example),
      ...recurrenceTexts({
        incidents,
        example,
        host,
        verdict,
        mayBeMore: !host && named.some((server) => mayHaveFailedMore(server, incidents, all, cluster)),
        servers: [...new Set(faults.map(({ server }) => server))],
        stalledServers: [...new Set(found.flatMap(({ stalledServers = [] }) => stalledServers))],
        droppedOthers:
          !host && isUnknownCause(example.cause)
            ? countDroppedBy(onlyWitnessOf(example) ?? example.first, requested)
            : 0,
        pausesMs:
          named.length > 0 && pausesMs.length === countDropouts(incidents) * named.length
            ? pausesMs
            : undefined,
        totalOutages:
          totalOutages === undefined || host
            ? undefined
            : outageCount(incidents, all, cluster, requestedSpan),
      }),
      inCommon: [],
      ruledOut: [],
    };
  });
}

/** Whether a server's log has a gap between some incidents, or it also had their fault in another server's group. */
function mayHaveFailedMore(
  server: ServerName,
  incidents: readonly Incident[],
  all: readonly Incident[],
  { servers }: Cluster,
): boolean {
  const [first, last] = [incidents[0], incidents.at(-1)] as [Incident, Incident];
  const { periods = [], coverage } = servers.find(({ node }) => node === server.node) ?? {};
  const isShared = (incident: Incident): boolean => {
    const failed = causeKey(incident.cause) === causeKey(first.cause) ? failedServersOf(incident) : [];
    return failed.length > 1 && hasServer(failed, server) && !isPlannedWork(incident);
  };
  return (
    (coverage === 'complete' &&
      periods.some(({ role, from, to }) => role === 'unknown' && from < last.from && to > first.from)) ||
    all.filter(isShared).length > incidents.filter(isShared).length
  );
}

/** The cause of a recurrence. `verdict` is its label, if that is not the example's. */
interface Judgement {
  readonly example: Incident;
  readonly cause: IncidentCause;
  readonly verdict?: string;
}

/** Takes the worst of the least certain incidents, so that its description holds for all of them. */
function judgeByExample(incidents: readonly Incident[]): Judgement {
  const certainty = CERTAINTIES.find((level) => incidents.some(({ cause }) => cause.certainty === level));
  const example = mostHarmful(incidents.filter(({ cause }) => cause.certainty === certainty));
  return { example, cause: example.cause };
}

/** Gives failed links one cause and one block of advice. */
async function judgeLinks(series: LinkSeries, cluster: Cluster): Promise<Judgement> {
  const { incidents, host } = series;
  const isNetwork = pointsToNetwork(incidents);
  const typical = incidents.filter(({ cause }) => isNetworkFault(cause) === isNetwork);
  const strong = typical.filter(({ cause }) => isNetwork && cause.certainty !== 'possible');
  const { example, cause } = judgeByExample(strong.length > 0 ? strong : typical);
  const { label, certainty } = isNetwork
    ? networkVerdict(incidents.flatMap(faultsOf))
    : { ...cause, label: t('Lost connections') };
  const { steps = [] } = isNetwork
    ? (aggravationOf(incidents) ?? incidents.findLast(({ remark }) => remark)?.remark ?? {})
    : cause;
  const judged = { ...cause, certainty, words: label, ...(host && { servers: [host] }) };
  return {
    example,
    verdict: label,
    cause: withSteps(judged, [...(await linkSeriesSteps(series, cluster)), ...steps]),
  };
}

const withSteps = (cause: IncidentCause, steps: Step[]): IncidentCause => ({
  ...cause,
  steps,
  fix: sentences(...steps.map(({ words }) => words)),
});

/**
 * Begins the steps with the check of an action that fits the fault, if it came before the first occurrence. An action
 * before every occurrence replaces the step that looks for one.
 */
function withFirstCheck(cause: IncidentCause, occurrences: readonly Incident[]): IncidentCause {
  const { steps } = cause;
  if (!steps) return cause;
  const checks = occurrences[0]?.cause.steps?.filter(({ checksAction }) => checksAction) ?? [];
  if (checks.length > 0) return withSteps(cause, withChecksFirst(checks, steps));
  const action = actionBeforeEach(occurrences);
  const search = steps.find(({ asksWhatRan, linkToUnusual }) => asksWhatRan && linkToUnusual);
  if (!action || !search) return cause;
  return withSteps(cause, [checkOfRepeated(quoteLog(action)), ...steps.filter((step) => step !== search)]);
}

/** Returns the action that came just before every occurrence, or an empty text. */
function actionBeforeEach(occurrences: readonly Incident[]): string {
  const actions = occurrences.map(({ precededBy: [action] = [] }) =>
    shortMessage(action?.lines[0]?.text ?? ''),
  );
  return only([...new Set(actions)]) ?? '';
}

const checkOfRepeated = (action: string): Step => ({
  words: t('Check what {0} does. It ran before each of them.', action),
});

/** Counts the unexplained dropouts that a server logged as the leader. Either end of the link may be at fault. */
const countDroppedBy = ({ node }: ServerName, incidents: ClusterIncidents['serverIncidents']): number =>
  incidents.filter(
    ({ primary: { server, cause, dropouts = [] } }) =>
      server.node !== node &&
      isUnknownCause(cause) &&
      dropouts.some(({ leaderLines }) => leaderLines.some((line) => line.node === node)),
  ).length;

/** Only this many of the most frequent recurrences are searched for common traits. */
const MAX_COMPARED = 3;

/**
 * Adds what the occurrences have in common and what is ruled out. `notes` say if some were not compared.
 * Rejects with the signal's reason.
 */
export async function withComparisons(
  recurrences: readonly Recurrence[],
  { incidents: all, problems }: Pick<IncidentsAnswer, 'incidents' | 'problems'>,
  { cluster, snapshot }: { readonly cluster: Cluster; readonly snapshot: Snapshot },
  control: TaskControl,
): Promise<{ recurrences: Recurrence[]; notes: string[] }> {
  const enriched = await mapConcurrently([...recurrences.entries()], 1, async ([rank, recurrence]) => {
    const occurrences = recurrence.incidents.map((index) => all[index] as Incident);
    const checked = (cause: IncidentCause): IncidentCause => withFirstCheck(cause, occurrences);
    if (rank >= MAX_COMPARED || mayBePlanned(recurrence.cause))
      return {
        ...recurrence,
        cause: checked(await withRecordingStep(recurrence.cause, occurrences, cluster)),
      };
    const { omitted, ...findings } = await compareOccurrences(
      occurrences,
      recurrence.host,
      all,
      { cluster, snapshot },
      control,
    );
    return {
      ...recurrence,
      cause: checked(
        await followFindings(
          recurrence.cause,
          findings,
          problems.find((problem) => mayExplain(problem, occurrences)),
          occurrences,
          cluster,
        ),
      ),
      inCommon: findings.inCommon,
      ...(omitted !== undefined && { inCommonNote: omitted }),
      ruledOut: findings.ruledOut,
    };
  });
  const note = t(
    'Only the {0} most frequent recurrences were searched for what they have in common.',
    MAX_COMPARED,
  );
  return { recurrences: enriched, notes: recurrences.length > MAX_COMPARED ? [note] : [] };
}

/**
 * Fits the advice for an open cause to the comparison. It starts with a chronic `condition`, or else with what came
 * before the occurrences. It then needs no recording, and leaves out what was ruled out.
 */
async function followFindings(
  cause: IncidentCause,
  { inCommon, ruledOut }: Omit<ComparisonResult, 'omitted'>,
  condition: Problem | undefined,
  occurrences: readonly Incident[],
  cluster: Cluster,
): Promise<IncidentCause> {
  if (!cause.steps || !lacksRootCause(cause)) return cause;
  const subject = inCommon[0]?.subject;
  const remaining = cause.steps.filter(({ suspect }) => suspect !== 'gc' || ruledOut.length === 0);
  const [check] = condition?.cause.steps ?? [];
  const immediate = remaining.filter(({ forNextTime }) => !forNextTime);
  if (check)
    return withSteps(cause, [{ ...check, words: sentences(condition?.words, check.words) }, ...immediate]);
  if (!subject) return withRecordingStep(withSteps(cause, remaining), occurrences, cluster);
  // The steps for a measured fault rest on evidence. Only an action before every repeat is more than a coincidence.
  if (isNetworkFault(cause) && cause.certainty === 'proven')
    return withSteps(
      cause,
      actionBeforeEach(occurrences) ? [checkOfRepeated(subject), ...immediate] : immediate,
    );
  const words = t(
    '{0} came shortly before, so start there. Find what triggers it, and see whether the incidents stop without it.',
    subject,
  );
  return withSteps(cause, [{ words }, ...immediate]);
}

/**
 * Adds advice on capturing the next occurrence, if the cause is a freeze that the logs do not explain. The
 * rules for unknown causes already give this advice.
 */
async function withRecordingStep(
  cause: IncidentCause,
  occurrences: readonly Incident[],
  cluster: Cluster,
): Promise<IncidentCause> {
  if (!isUnexplainedFreeze(cause) || occurrences.some(({ capturedOn }) => capturedOn)) return cause;
  const all = cluster.members;
  const { steps = [] } = await advise(
    (deployment, servers) => !isStandalone(deployment) && recordNextTime(deployment, servers),
    cause.servers.flatMap(({ node }) => all.find((server) => server.node === node) ?? []),
    cluster,
  );
  return withSteps(cause, [...(cause.steps ?? []), ...steps]);
}

type ComparisonResult = Pick<Recurrence, 'inCommon' | 'ruledOut'> & { readonly omitted: string | undefined };

/**
 * Caches the comparisons, because the tree view, the timeline and the report all ask for the same
 * recurrences.
 */
const comparisons = cached(
  (_cluster: Cluster) => new Map<string, { result: ComparisonResult; tables: number }>(),
);

async function compareOccurrences(
  occurrences: readonly Incident[],
  host: ServerName | undefined,
  all: readonly Incident[],
  { cluster, snapshot }: { readonly cluster: Cluster; readonly snapshot: Snapshot },
  control: TaskControl,
): Promise<ComparisonResult> {
  const key = [occurrences[0]?.first.node, occurrences[0]?.from, occurrences.length, all.length].join(' ');
  const otherLogs = cluster.otherLogs ?? (await snapshot.dateOtherLogs());
  const tables = countTables([...cluster.logs, ...otherLogs]);
  const known = comparisons(cluster).get(key);
  if (known && (known.result.omitted === undefined || known.tables === tables)) return known.result;
  const suspect = host ?? only(commonServersOf(occurrences));
  const server = cluster.members.find(({ node }) => node === suspect?.node);
  const { traits, omitted } = await findCommonTraits(
    occurrences,
    all,
    server,
    { cluster, otherLogs },
    control,
  );
  // One server's GC log says nothing about the pauses of another.
  const notGc =
    server &&
    !host &&
    !occurrences.some(onlyWitnessOf) &&
    (await gcRuledOutText(occurrences, server, control));
  const result = { inCommon: traits, ruledOut: notGc ? [notGc] : [], omitted };
  comparisons(cluster).set(key, { result, tables });
  return result;
}

/**
 * Counts all outages of the recurring server, including older ones that were not analysed. Undefined if its
 * listed outages have other causes too.
 */
function outageCount(
  incidents: readonly Incident[],
  all: readonly Incident[],
  { servers }: Cluster,
  { from, to }: Span,
): number | undefined {
  const server = servers.find(({ node }) => node === incidents[0]?.first.node);
  const listed = all.flatMap(({ outages }) => outages).filter(({ node }) => node === server?.node);
  if (!server || listed.length !== incidents.length) return undefined;
  const count = outagesOf(server).filter((outage) => outage.to >= from && outage.from <= to).length;
  return count > incidents.length ? count : undefined;
}

/** Merges the recurrences of several ensembles. Their indexes then refer to `all`, the combined incidents. */
export function joinRecurrences(
  parts: readonly Pick<IncidentsAnswer, 'incidents' | 'recurrences'>[],
  all: readonly Incident[],
): Recurrence[] {
  const indexes = new Map(all.map((incident, index) => [incident, index]));
  return parts
    .flatMap(({ incidents, recurrences }) => {
      const toJoinedIndex = (index: number): number => indexes.get(incidents[index] as Incident) ?? -1;
      return recurrences.map((recurrence) => ({
        ...recurrence,
        incidents: recurrence.incidents.map(toJoinedIndex),
        example: toJoinedIndex(recurrence.example),
      }));
    })
    .sort((a, b) => b.incidents.length - a.incidents.length);
}
