import { isSlowFsync } from '../diagnosis/traits.ts';
import { isPartlyLogged, isVoter, type Server } from '../facts/cluster.ts';
import { STATE_TOLERANCE_MS } from '../facts/state/history/coverage.ts';
import { type History, type Phase, outagesIn, runsWhere } from '../facts/state/history/history.ts';
import { lastMarginOf } from '../facts/state/history/margin.ts';
import { isLongSearch, peerReportOf } from '../facts/state/outages/outages.ts';
import { countBelow } from '../log/bisect.ts';
import { type Span, totalMs } from '../log/instant.ts';
import { type DiagnosedIncident, type GroupedIncident, kindByRole } from './classify.ts';

/** No leader is replaced faster than this, in ms. */
const MIN_ELECTION_MS = 100;

const lengthOf = (spans: readonly Span[]): number => Math.round(totalMs(spans));

/** A leader's pause of unknown start stopped writes for its known length, but at an unknown time. */
function undatedStops({ from, primary }: GroupedIncident): Span[] {
  const { pause } = primary;
  if (!pause?.isLowerBound || primary.lostRole.role !== 'leading') return [];
  return [{ from, to: Math.min(pause.to, from + primary.server.timeoutMs) }];
}

/** Adds their impact to incidents in time order. An interruption belongs to the last one that began by then. */
export function withImpact(incidents: readonly GroupedIncident[], history: History): DiagnosedIncident[] {
  const { cluster } = history;
  const { shutdownAt } = outagesIn(cluster);
  const starts = incidents.map(({ from }) => from);
  const lastQuorumLoss = incidents.findLast(
    (incident) =>
      incident.kind === 'quorum-lost' && history.phasesIn(incident).some(({ quorum }) => quorum === 'no'),
  );
  const lastOpen = incidents.findLast(({ outages }) =>
    outages.some(({ isOpen, isEndUnknown }) => isOpen && !isEndUnknown),
  );
  return incidents.map((incident): DiagnosedIncident => {
    const { from, to, kind, primary, outages } = incident;
    const later = incidents.slice(countBelow(starts, from + 1), countBelow(starts, to));
    const isOfLater = (run: Span): boolean =>
      run.from > from && later.some((other) => other.from <= run.from && run.from < other.to);
    const phases = history.phasesIn({ from, to: Math.max(to, from + 1) });
    const runs = runsWhere(phases, ({ writes }) => writes !== 'yes').filter(
      (run) => run.from < shutdownAt || from > shutdownAt - STATE_TOLERANCE_MS,
    );
    const own = runs.filter((run) => !isOfLater(run)).flatMap((run) => run.phases);
    const unknown = own.filter(({ writes, isPresumedStopped }) => writes === 'unknown' && !isPresumedStopped);
    const undated = unknown.length > 0 ? undatedStops(incident) : [];
    const noWrites = {
      atLeastMs: Math.max(lengthOf(undated), lengthOf(own.filter(({ writes }) => writes === 'no'))),
      atMostMs: lengthOf(own),
    };
    const hasStopped =
      own.length > unknown.length || outages.some(({ lostRole }) => lostRole.role === 'leading');
    const isQuorumUnknown =
      phases.length === 0 ||
      primary.stated !== undefined ||
      // An excerpt may end before the leader has noticed that it lacks followers.
      (cluster.coverage.isSparse && !primary.isOwnFault && peerReportOf(primary) !== undefined) ||
      (cluster.coverage.isSparse && noWrites.atLeastMs === 0 && noWrites.atMostMs > 0) ||
      // Every change of leader stops writes. If none stopped here, they did before this leader noticed.
      (primary.lostRole.role === 'leading' && lengthOf(runs) < MIN_ELECTION_MS) ||
      lengthOf(unknown) > (hasStopped ? STATE_TOLERANCE_MS : 0) ||
      outages.some(
        (outage) =>
          outage.isEndUnknown &&
          (outage.dropouts ?? (outage.isOpen && own.length === 0 && !isLongSearch(outage))),
      );
    const last = own.at(-1);
    // Such an incident ends with the log of its server, but the outage does not.
    const isStillOut = outages.some(({ isOpen, isEndUnknown }) => isOpen && !isEndUnknown);
    return {
      ...incident,
      kind: kind === 'quorum-lost' && (!hasStopped || own.length === 0) ? kindByRole(primary) : kind,
      // If writes went on, a server whose log ends with its exit must have come back.
      stillOut: incident.stillOut.filter(
        ({ isOpen }) => !(isOpen && kind === 'quorum-lost' && own.length === 0),
      ),
      noWrites,
      noWritesMs: isQuorumUnknown ? 0 : noWrites.atMostMs,
      isQuorumUnknown,
      margin: incident === lastOpen ? lastMarginOf(history) : undefined,
      stalledServers: [
        ...new Set([
          ...own.flatMap(({ stalled = [] }) => stalled),
          ...(isSlowFsync(primary.cause) ? primary.cause.servers : []),
        ]),
      ],
      missingWitness: missingWitnessIn(unknown),
      areWritesStopped:
        last?.to === to &&
        outages.some(({ isOpen }) => isOpen) &&
        history.at(cluster.span?.to ?? to).quorum !== 'yes',
      isQuorumLostLater:
        (isStillOut && lastQuorumLoss !== undefined && lastQuorumLoss.from > to) ||
        runs.some(
          (run) =>
            isOfLater(run) &&
            (lengthOf([run]) > primary.server.timeoutMs ||
              later.some((other) => other.kind === 'quorum-lost')),
        ),
    };
  });
}

/** Chooses a voter whose state is unknown for lack of its log, the last known leader if possible. */
function missingWitnessIn([phase]: readonly Phase[]): Server | undefined {
  const unknown =
    phase?.states.filter(
      ({ server, serving, isLogged }) =>
        serving === 'unknown' && !isLogged && isVoter(server) && !isPartlyLogged(server),
    ) ?? [];
  return (unknown.find(({ period }) => period?.role === 'leading') ?? unknown[0])?.server;
}
