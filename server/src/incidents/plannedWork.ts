import { t } from '#translate';
import { diagnoseRestarts } from '../diagnosis/diagnose.ts';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { endsProcess, isOrderlyStop, mayBePlanned } from '../diagnosis/traits.ts';
import { type Cluster, isVoter, type Server } from '../facts/cluster.ts';
import { serversOfRollout, wasRolledOut } from '../facts/kubernetes/rollouts.ts';
import { capitalised, formatServerList } from '../facts/names.ts';
import { isAmong, quorumsOf } from '../facts/quorum.ts';
import { loggedChanges } from '../facts/setup/loggedChanges.ts';
import { endsWithRemoval } from '../facts/state/history/memberOutages.ts';
import { failedStarts } from '../facts/state/outages/failedStarts.ts';
import { periodsBegunIn, periodsInRole } from '../facts/state/roles/periods.ts';
import { MAX_STEP_GAP_MS } from '../facts/state/roles/staticMembership.ts';
import { witnessAfter } from '../facts/state/roles/witnesses.ts';
import { instant, type Span } from '../log/instant.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { DiagnosedIncident } from './classify.ts';
import { withLaterFailure, withWholeRollout } from './rollouts.ts';

/** Something that an operator does, with the stops that it explains. */
interface Action {
  readonly kind: 'rolling' | 'rollout' | 'full-stop' | 'removed' | 'changed';
  readonly stops: readonly DiagnosedOutage[];
}

/** The longest time between two restarts in turn, if no log shows that they were clean. */
const MAX_UNCLEAR_GAP_MS = 600_000;
/** A script may stop the next server this long before the previous one has rejoined, in ms. */
const EARLY_STOP_MS = 5_000;
/** Servers that end closer together than this were not stopped in turn. */
const MIN_TURN_MS = 1_000;
/** One command restarts a server, or stops all of them, within this time. */
const COMMAND_MS = 120_000;

/**
 * Joins each series of stops that look planned into one incident. Stops with evidence against a plan stay
 * apart, unless one fault explains their whole series. The incidents are in time order, and stay so.
 */
export async function withPlannedWork(
  incidents: readonly DiagnosedIncident[],
  cluster: Cluster,
): Promise<DiagnosedIncident[]> {
  const candidates = cluster.size > 1 ? incidents.filter(isOnlyStops) : [];
  const actions = await findActions(candidates, incidents, cluster);
  const actionOf = new Map(actions.flatMap((action) => action.stops.map((stop) => [stop, action] as const)));
  const actionsIn = (steps: readonly DiagnosedIncident[]): Action[] => [
    ...new Set(steps.flatMap(stopsOf).flatMap((stop) => actionOf.get(stop) ?? [])),
  ];
  const leftDown = incidents
    .flatMap(({ outages }) => outages)
    .filter(({ cause, isOpen, isEndUnknown }) => isOpen && !isEndUnknown && endsProcess(cause));
  const planned = new Set(
    actions.flatMap(({ stops }) =>
      stops.some((stop) => speaksAgainstPlan(stop, leftDown, cluster)) ? [] : stops,
    ),
  );
  const merged: DiagnosedIncident[] = [];
  for (const series of seriesOf(candidates).filter((steps) => actionsIn(steps).length > 0)) {
    const fault = await faultOf(series, cluster);
    if (fault) merged.push(fault);
    else
      for (const steps of seriesOf(series.filter((step) => stopsOf(step).every((stop) => planned.has(stop)))))
        merged.push(withWholeRollout(workOf(steps, actionsIn(steps), cluster), cluster));
  }
  const joined = new Set(merged.flatMap(({ restarts = [] }) => restarts));
  const all = [...incidents.filter((incident) => !joined.has(incident)), ...merged].sort(
    (a, b) => a.from - b.from,
  );
  return all.map((incident) => withLaterFailure(incident, all, cluster));
}

/** Divides incidents where they are too far apart to be one piece of maintenance. */
function seriesOf(steps: readonly DiagnosedIncident[]): DiagnosedIncident[][] {
  const series: DiagnosedIncident[][] = [];
  let end = -Infinity;
  for (const step of steps) {
    if (step.from - end > MAX_STEP_GAP_MS) series.push([]);
    series.at(-1)?.push(step);
    end = Math.max(end, step.to);
  }
  return series;
}

/** Whether a server came back empty, a peer timed out on it, or one that ended around then never came back. */
function speaksAgainstPlan(
  { cause, server, from, to, nextRole }: DiagnosedOutage,
  leftDown: readonly DiagnosedOutage[],
  cluster: Cluster,
): boolean {
  if (cause.plannedRestart === 'no') return true;
  const witness = witnessAfter(nextRole.silentSince ?? from, server, cluster);
  if (witness && witness.trouble.at <= Math.min(to, nextRole.to)) return true;
  return leftDown.some((other) => from - COMMAND_MS <= other.from && other.from <= to + COMMAND_MS);
}

const stopsOf = ({ outages }: DiagnosedIncident): DiagnosedOutage[] =>
  outages.filter(({ isOwnFault }) => isOwnFault);

const isClean = ({ cause }: DiagnosedOutage): boolean => isOrderlyStop(cause);

const lengthOf = (spans: readonly Span[]): number =>
  Math.max(...spans.map(({ to }) => to)) - Math.min(...spans.map(({ from }) => from));

/** Whether servers only ended without an error, and nothing kept any of them from coming back. */
const isOnlyStops = (incident: DiagnosedIncident): boolean =>
  incident.kind !== 'flapping' &&
  mayBePlanned(incident.primary.cause) &&
  stopsOf(incident).every(
    (stop) => mayBePlanned(stop.cause) && !stop.isOpen && failedStarts(stop).length === 0,
  ) &&
  incident.outages.every(
    ({ joinFailure, isStuck, isOpen, isEndUnknown }) =>
      (!joinFailure || joinFailure.isSymptom) && !isStuck && (!isOpen || isEndUnknown),
  );

async function findActions(
  steps: readonly DiagnosedIncident[],
  all: readonly DiagnosedIncident[],
  cluster: Cluster,
): Promise<Action[]> {
  const actions = fullStops(steps, cluster);
  const unexplained = (): DiagnosedOutage[] => {
    const explained = new Set(actions.flatMap(({ stops }) => stops));
    return steps.flatMap(stopsOf).filter((stop) => !explained.has(stop));
  };
  // A server that is removed long after it ended has probably failed.
  for (const stop of unexplained().filter(endsWithRemoval))
    if (cluster.memberSpans?.has(stop.server.myid) && lengthOf([stop]) <= maxGapMs(stop))
      actions.push({ kind: 'removed', stops: [stop] });
  const restarts = steps.flatMap((step) => {
    const stops = stopsOf(step).filter((stop) => !endsWithRemoval(stop));
    if (overlapsWithoutQuorum(step)) return [];
    return stops.length === 1 || stops.every(isClean) ? stops : [];
  });
  const replaced = unexplained().filter(
    (stop) => serversOfRollout(stop, cluster).length > 0 && restarts.includes(stop),
  );
  actions.push(...replaced.map((stop): Action => ({ kind: 'rollout', stops: [stop] })));
  const open = new Set(unexplained());
  actions.push(
    ...rollingRestarts(
      restarts.filter((stop) => open.has(stop)),
      (round) => isSystematic(round, all, cluster),
    ),
  );
  for (const [server, stops] of Map.groupBy(unexplained(), (stop) => stop.server)) {
    // Restarts that return to one server are a fault, such as a container that loses its data each time.
    const [stop] = stops;
    const [start] = stop && stops.length === 1 ? periodsBegunIn(server, 'starting', stop) : [];
    if (!stop || !start || lengthOf(stops) > maxGapMs(stop)) continue;
    if (
      (isClean(stop) || lengthOf(stops) <= COMMAND_MS) &&
      (await loggedChanges({ ...cluster, servers: [server] })).some(({ at }) => at === start.from)
    )
      actions.push({ kind: 'changed', stops });
  }
  return actions;
}

/** Whether a stop cost the quorum for longer than a hasty script explains. Restarting in turn is meant to keep it. */
const overlapsWithoutQuorum = (step: DiagnosedIncident): boolean =>
  step.kind === 'quorum-lost' &&
  stopsOf(step).length + step.stillOut.length > 1 &&
  step.noWrites.atLeastMs > 2 * EARLY_STOP_MS;

const maxGapMs = (stop: DiagnosedOutage): number => (isClean(stop) ? MAX_STEP_GAP_MS : MAX_UNCLEAR_GAP_MS);

/** Finds where all voters were down at once. Unlike in a power cut, they end cleanly, or close their sockets in turn. */
function fullStops(steps: readonly DiagnosedIncident[], cluster: Cluster): Action[] {
  return steps.flatMap((last, index): Action | [] => {
    if (last.kind !== 'quorum-lost') return [];
    const together = steps
      .slice(Math.max(0, index - cluster.size), index + 1)
      .filter(({ to }) => to > last.from);
    const downs = together
      .flatMap(({ outages }) => outages)
      .flatMap((outage) =>
        periodsBegunIn(outage.server, 'starting', outage).map(({ from: to }) => {
          const down = periodsInRole(outage.server, 'down').findLast(({ from }) => from <= to);
          return { outage, from: Math.max(outage.from, down?.from ?? to), to };
        }),
      );
    const allDownAt = Math.max(...downs.map(({ from }) => from));
    const stops = together.flatMap(stopsOf);
    const isFullStop =
      quorumsOf(cluster)
        .votersAt(last.from)
        .every(isAmong(downs.map(({ outage }) => outage.server))) &&
      downs.every(({ to }) => to >= allDownAt) &&
      (stops.every(isClean) ||
        (downs.every(({ from }) => allDownAt - from <= COMMAND_MS) &&
          together.some(({ from }) => allDownAt - from >= MIN_TURN_MS) &&
          stops.some(({ nextRole }) => !nextRole.startsAtLastRecord) &&
          downs.some(({ outage }) => !outage.isOwnFault)));
    return isFullStop ? { kind: 'full-stop', stops } : [];
  });
}

/** Whether restarts in turn follow a plan, and not the leader or chance. */
function isSystematic(
  round: readonly DiagnosedOutage[],
  incidents: readonly DiagnosedIncident[],
  { servers, memberSpans }: Cluster,
): boolean {
  if (round.every(({ lostRole }) => lostRole.role === 'leading')) return false;
  const gaps = round.slice(1).map(({ from }, index) => ({ from: round[index]?.to ?? from, to: from }));
  const isComplete = servers.every(
    (server) =>
      !isVoter(server) ||
      memberSpans?.has(server.myid) === true ||
      round.some((stop) => stop.server === server),
  );
  const isQuick = gaps.every(({ from, to }) => to - from <= COMMAND_MS);
  if (isComplete || (round.every(isClean) && (isQuick || round.length > 2))) return true;
  return (
    isQuick && !incidents.some((other) => gaps.some(({ from, to }) => from < other.from && other.to < to))
  );
}

/** One procedure keeps each server down for a similar time. A stop that took this many times as long is another. */
const MAX_DOWN_RATIO = 5;

/** How long a process was gone, or at least silent. */
const downMs = (stop: DiagnosedOutage): number =>
  (periodsBegunIn(stop.server, 'starting', stop)[0]?.from ?? stop.to) - stop.from;

/** Whether a stop that may be a crash lasted far longer than all others of a round. */
function standsOut(stop: DiagnosedOutage, round: readonly DiagnosedOutage[]): boolean {
  const usualMs = Math.max(...round.filter((other) => other !== stop).map(downMs));
  return !isClean(stop) && downMs(stop) > Math.max(MAX_DOWN_RATIO * usualMs, stop.server.timeoutMs);
}

/** Finds different servers that were restarted in turn: three, or two that stopped cleanly. */
function rollingRestarts(
  all: readonly DiagnosedOutage[],
  looksPlanned: (round: readonly DiagnosedOutage[]) => boolean,
): Action[] {
  const actions: Action[] = [];
  const gapBefore = (index: number): number => (all[index]?.from ?? Infinity) - (all[index - 1]?.to ?? 0);
  const roundFrom = (start: number): DiagnosedOutage[] => {
    const round = all.slice(start, start + 1);
    for (let index = start + 1, next = all[index]; next; next = all[++index]) {
      const { server } = next;
      if (round.some((stop) => stop.server === server) || gapBefore(index) > maxGapMs(next)) break;
      // Overlapping outages that may be crashes are no evidence of a plan.
      if (!isClean(next) && gapBefore(index) < -EARLY_STOP_MS) break;
      round.push(next);
    }
    return round;
  };
  for (let start = 0; start < all.length; start++) {
    const stops = roundFrom(start);
    const laterCount = roundFrom(start + 1).length;
    // The round may begin with the next stop, after an unrelated one.
    const beginsLater =
      laterCount === stops.length && gapBefore(start + 1) > 2 * gapBefore(start + laterCount) + EARLY_STOP_MS;
    const isPair =
      stops.length === 2 &&
      stops.every(isClean) &&
      gapBefore(start + 2) > MAX_UNCLEAR_GAP_MS &&
      (gapBefore(start) > MAX_UNCLEAR_GAP_MS || actions.at(-1)?.stops.at(-1) === all[start - 1]);
    if ((stops.length < 3 && !isPair) || beginsLater || !looksPlanned(stops)) continue;
    if (stops.some((stop) => standsOut(stop, stops))) continue;
    actions.push({ kind: 'rolling', stops });
    start += stops.length - 1;
  }
  return actions;
}

/** Makes one incident of a series of restarts, if a rule finds a fault in it. */
async function faultOf(
  steps: readonly DiagnosedIncident[],
  cluster: Cluster,
): Promise<DiagnosedIncident | undefined> {
  const stops = steps.flatMap(stopsOf);
  const faults = await diagnoseRestarts(stops, cluster);
  if (faults.length === 0) return undefined;
  const repeats = stops.length >= 2 * new Set(stops.map(({ server }) => server)).size;
  const worst = (['quorum-lost', 'leader-lost'] as const).find((kind) =>
    steps.some((step) => step.kind === kind),
  );
  return {
    ...combine(steps),
    kind: repeats ? 'flapping' : (worst ?? 'follower-lost'),
    faults,
    work: faults.map(({ servers, verbPhrase }) => t('{0} {1}.', subjectOf(servers), verbPhrase)),
  };
}

function workOf(
  steps: readonly DiagnosedIncident[],
  actions: readonly Action[],
  cluster: Cluster,
): DiagnosedIncident {
  const combined = combine(steps);
  return {
    ...combined,
    kind: actions.every(({ kind }) => kind === 'rolling' || kind === 'rollout')
      ? 'rolling-restart'
      : 'planned-work',
    work: [
      ...additionSentences(combined, cluster),
      ...[...Map.groupBy(actions, ({ kind }) => kind).values()].map((same) => actionSentence(same, cluster)),
    ],
    looksPlanned: true,
  };
}

/** Adds up the impact of the steps, so that a fault between two of them does not count. */
function combine(steps: readonly DiagnosedIncident[]): DiagnosedIncident {
  const [first] = steps as [DiagnosedIncident];
  const span = { from: first.from, to: instant(first.from + lengthOf(steps)) };
  const sum = (bound: 'atLeastMs' | 'atMostMs'): number =>
    steps.reduce((total, { noWrites }) => total + noWrites[bound], 0);
  const unknown = steps.find(({ isQuorumUnknown }) => isQuorumUnknown);
  return {
    ...first,
    ...span,
    restarts: steps,
    outages: steps.flatMap(({ primary, outages }) => [...new Set([primary, ...outages])]),
    noWrites: { atLeastMs: sum('atLeastMs'), atMostMs: sum('atMostMs') },
    noWritesMs: unknown ? 0 : sum('atMostMs'),
    isQuorumUnknown: unknown !== undefined,
    missingWitness: unknown?.missingWitness,
    isQuorumLostLater: steps.some(({ isQuorumLostLater }) => isQuorumLostLater),
  };
}

const subjectOf = (servers: readonly Server[]): string => capitalised(formatServerList(servers));

function additionSentences({ from, to }: Span, { members, memberSpans }: Cluster): string[] {
  const added = members.filter(({ myid }) => {
    const at = memberSpans?.get(myid)?.from;
    return at !== undefined && from - MAX_STEP_GAP_MS <= at && at <= to + MAX_STEP_GAP_MS;
  });
  if (added.length === 0) return [];
  if (added.length > 1) return [t('{0} were added.', subjectOf(added))];
  return [
    added.every(isVoter)
      ? t('{0} was added.', subjectOf(added))
      : t('{0} was added as an observer.', subjectOf(added)),
  ];
}

/** Describes all actions of one kind. */
function actionSentence(actions: readonly Action[], cluster: Cluster): string {
  const stops = actions.flatMap((action) => action.stops);
  const servers = [...new Set(stops.map(({ server }) => server))];
  const subject = subjectOf(servers);
  switch ((actions[0] as Action).kind) {
    case 'rolling':
      return actions.length === 1
        ? t('{0} were restarted one after another within {1}.', subject, formatDuration(lengthOf(stops)))
        : t(
            '{0} were restarted one after another, in {1} rounds within {2}.',
            subject,
            actions.length,
            formatDuration(lengthOf(stops)),
          );
    case 'rollout': {
      const all = [...new Set(stops.flatMap((stop) => serversOfRollout(stop, cluster)))];
      return stops.every(({ server, from }) => wasRolledOut(server, from, from, cluster))
        ? t('Kubernetes replaced {0} in a rollout.', formatServerList(all))
        : t('{0} were restarted one after another, as in a rollout.', subjectOf(all));
    }
    case 'full-stop':
      return actions.length === 1
        ? t('The whole ensemble was stopped and started again.')
        : t('The whole ensemble was stopped and started again {0} times.', actions.length);
    case 'removed':
      return servers.length === 1
        ? t('{0} was removed from the server list.', subject)
        : t('{0} were removed from the server list.', subject);
    case 'changed':
      return t('{0} came back with another version or setting.', subject);
  }
}
