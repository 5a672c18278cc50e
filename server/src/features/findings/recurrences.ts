import { t } from '@vscode/l10n';
import { advise } from '../../advice/advise.ts';
import { recordNextTime } from '../../advice/collect.ts';
import { isStandalone } from '../../advice/deployment.ts';
import { sentences } from '../../advice/step.ts';
import { isUnexplainedFreeze, lacksRootCause, mayBePlanned } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { outagesOf } from '../../facts/outages/outages.ts';
import { countTables } from '../../facts/routine/tables.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { cached } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { listsBy } from '../../log/listsBy.ts';
import { isPlannedWork, isUnknownCause } from '../../protocol/causeTraits.ts';
import type {
  Incident,
  IncidentCause,
  IncidentsAnswer,
  Recurrence,
  ServerName,
} from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { findCommonTraits } from './commonTraits.ts';
import { repeatKey, mostHarmful, onlyWitnessOf } from './harm.ts';
import { recurrenceTexts } from './recurrenceTexts.ts';
import { findRuledOut } from './ruledOut.ts';

const MIN_OCCURRENCES = 3;
const CERTAINTIES = ['possible', 'likely', 'proven'];

/** Finds the causes that recur on one server among the incidents of an ensemble, the most frequent first. */
export function findRecurrences(
  all: readonly Incident[],
  { cluster, serverIncidents, totalOutages }: ClusterIncidents,
  requestedSpan: Span,
): Recurrence[] {
  const diagnosed = new Map(
    serverIncidents.map((found) => [`${found.from} ${found.primary.server.node}`, found]),
  );
  const requested = serverIncidents.filter(
    ({ from, to }) => from <= requestedSpan.to && to >= requestedSpan.from,
  );
  return [...listsBy(all.keys(), (index) => repeatKey(all[index] as Incident)).values()]
    .filter(
      (indexes) => indexes.length >= MIN_OCCURRENCES && !isPlannedWork(all[indexes[0] ?? 0] as Incident),
    )
    .sort((a, b) => b.length - a.length)
    .map((indexes) => {
      const incidents = indexes.map((index) => all[index] as Incident);
      const example = exampleOf(incidents);
      const found = incidents.flatMap(({ from, first }) => diagnosed.get(`${from} ${first.node}`) ?? []);
      const faults = found.flatMap(({ primary, outages }) =>
        [...new Set([primary, ...outages])].filter(
          (outage) => outage === primary || (outage.isOwnFault && outage.cause.id === primary.cause.id),
        ),
      );
      const pausesMs = faults
        .filter(({ server }) => server.node === example.first.node)
        .flatMap(({ cause: { pause } }) => {
          return pause ? pause.to - pause.from : [];
        });
      const count = found.reduce((sum, { dropoutCount = 1 }) => sum + dropoutCount - 1, incidents.length);
      return {
        cause: example.cause,
        incidents: indexes,
        example: all.indexOf(example),
        ...recurrenceTexts({
          incidents,
          example,
          count,
          servers: [...new Set(faults.map(({ server }) => server))],
          stalledServers: [...new Set(found.flatMap(({ stalledServers = [] }) => stalledServers))],
          droppedOthers: isUnknownCause(example.cause)
            ? countDroppedBy(onlyWitnessOf(example) ?? example.first, requested)
            : 0,
          pausesMs: pausesMs.length === count ? pausesMs : undefined,
          totalOutages:
            totalOutages === undefined ? undefined : outageCount(incidents, all, cluster, requestedSpan),
        }),
        inCommon: [],
        ruledOut: [],
      };
    });
}

/** Counts the unexplained dropouts that a server logged as the leader. Either end of the link may be at fault. */
const countDroppedBy = ({ node }: ServerName, incidents: ClusterIncidents['serverIncidents']): number =>
  incidents.filter(
    ({ primary: { server, cause, lostConnections = [] } }) =>
      server.node !== node &&
      isUnknownCause(cause) &&
      lostConnections.some(({ leaderLines }) => leaderLines.some((line) => line.node === node)),
  ).length;

/** Only this many of the most frequent recurrences are searched for common traits. */
const MAX_COMPARED = 3;

/**
 * Adds what the occurrences have in common and what is ruled out. `notes` say if some were not compared.
 * Rejects with the signal's reason.
 */
export async function withComparisons(
  recurrences: readonly Recurrence[],
  all: readonly Incident[],
  { cluster, snapshot }: { readonly cluster: Cluster; readonly snapshot: Snapshot },
  control: TaskControl,
): Promise<{ recurrences: Recurrence[]; notes: string[] }> {
  const enriched = await mapConcurrently([...recurrences.entries()], 1, async ([rank, recurrence]) => {
    if (rank >= MAX_COMPARED || mayBePlanned(recurrence.cause))
      return { ...recurrence, cause: await withRecordingStep(recurrence.cause, cluster) };
    const occurrences = recurrence.incidents.map((index) => all[index] as Incident);
    const { omitted, ...findings } = await compareOccurrences(
      occurrences,
      all,
      { cluster, snapshot },
      control,
    );
    return {
      ...recurrence,
      cause: await followFindings(recurrence.cause, findings, cluster),
      inCommon: findings.inCommon,
      ...(omitted !== undefined && { inCommonNote: omitted }),
      ruledOut: Object.values(findings.ruledOut).filter((text) => text !== undefined),
    };
  });
  const note = t(
    'Only the {0} most frequent recurrences were searched for what they have in common.',
    MAX_COMPARED,
  );
  return { recurrences: enriched, notes: recurrences.length > MAX_COMPARED ? [note] : [] };
}

/**
 * Fits the advice for an open cause to the comparison. It starts with what came before the occurrences, which
 * replaces the recording, and leaves out what was ruled out.
 */
async function followFindings(
  cause: IncidentCause,
  { inCommon, ruledOut }: Omit<ComparisonResult, 'omitted'>,
  cluster: Cluster,
): Promise<IncidentCause> {
  if (!cause.steps || !lacksRootCause(cause)) return cause;
  const subject = inCommon[0]?.subject;
  const remaining = cause.steps.filter(({ suspect }) => !suspect || !ruledOut[suspect]);
  const steps =
    subject === undefined
      ? remaining
      : [
          {
            words: t(
              '{0} came shortly before, so start there. Find what triggers it, and see whether the incidents stop without it.',
              subject,
            ),
          },
          ...remaining.filter(({ forNextTime }) => !forNextTime),
        ];
  const fitted = { ...cause, steps, fix: sentences(...steps.map(({ words }) => words)) };
  return subject === undefined ? withRecordingStep(fitted, cluster) : fitted;
}

/**
 * Adds advice on capturing the next occurrence, if the cause is a freeze that the logs do not explain. The
 * rules for unknown causes already give this advice.
 */
async function withRecordingStep(cause: IncidentCause, cluster: Cluster): Promise<IncidentCause> {
  if (!isUnexplainedFreeze(cause)) return cause;
  const all = cluster.members;
  const { fix, steps = [] } = await advise(
    (deployment, servers) => !isStandalone(deployment) && recordNextTime(deployment, servers),
    cause.servers.flatMap(({ node }) => all.find((server) => server.node === node) ?? []),
    cluster,
  );
  return { ...cause, fix: sentences(cause.fix, fix), steps: [...(cause.steps ?? []), ...steps] };
}

type ComparisonResult = Pick<Recurrence, 'inCommon'> & {
  readonly ruledOut: Awaited<ReturnType<typeof findRuledOut>>;
  readonly omitted: string | undefined;
};

/**
 * Caches the comparisons, because the tree view, the timeline and the report all ask for the same
 * recurrences.
 */
const comparisons = cached(
  (_cluster: Cluster) => new Map<string, { result: ComparisonResult; tables: number }>(),
);

async function compareOccurrences(
  occurrences: readonly Incident[],
  all: readonly Incident[],
  { cluster, snapshot }: { readonly cluster: Cluster; readonly snapshot: Snapshot },
  control: TaskControl,
): Promise<ComparisonResult> {
  const key = [occurrences[0]?.first.node, occurrences[0]?.from, occurrences.length, all.length].join(' ');
  const otherLogs = cluster.otherLogs ?? (await snapshot.dateOtherLogs());
  const tables = countTables([...cluster.logs, ...otherLogs]);
  const known = comparisons(cluster).get(key);
  if (known && (known.result.omitted === undefined || known.tables === tables)) return known.result;
  const server = cluster.members.find(({ node }) => occurrences.every(({ first }) => first.node === node));
  const { traits, omitted } = await findCommonTraits(
    occurrences,
    all,
    server,
    { cluster, otherLogs },
    control,
  );
  const ruledOut = server ? await findRuledOut(occurrences, server, cluster, control) : {};
  const result = { inCommon: traits, ruledOut, omitted };
  comparisons(cluster).set(key, { result, tables });
  return result;
}

/** Returns the worst of the least certain incidents, so that its description holds for all of them. */
function exampleOf(incidents: readonly Incident[]): Incident {
  const certainty = CERTAINTIES.find((level) => incidents.some(({ cause }) => cause.certainty === level));
  return mostHarmful(incidents.filter(({ cause }) => cause.certainty === certainty));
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
