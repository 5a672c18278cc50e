import { type Instant, instant, shift, type Span } from '../../../log/instant.ts';
import { mapConcurrently } from '../../../reading/promises.ts';
import type { Cluster } from '../../cluster.ts';
import { quorumsOf } from '../../quorum.ts';
import { hasTransactions, writersIn } from '../../storage/writes.ts';
import { withElectionStart, withUnloggedElection } from '../outages/elections.ts';
import { isWait } from '../outages/joining.ts';
import { failuresIn, type ServerOutage } from '../outages/outages.ts';
import { faultOf } from './faults.ts';
import { History, runsWhere } from './history.ts';
import { wasReadOnResume } from './lateNotice.ts';
import { whileMember } from './memberOutages.ts';
import { withServiceStops } from './serviceStops.ts';

/** An outage with its two times. Rules and grouping compare when it was noticed, which is `from`. */
export interface DatedOutage {
  readonly outage: ServerOutage;
  /** When service stopped. */
  readonly stoppedAt: Instant;
}

export interface BuiltHistory {
  readonly history: History;
  readonly outages: readonly DatedOutage[];
}

/**
 * Builds the history from all outages, before any rule is asked. Only the `selected` ones are dated by pauses and
 * timeouts, because that reads the logs. They are returned newest first.
 */
export async function buildHistory(
  selected: readonly ServerOutage[],
  all: readonly ServerOutage[],
  cluster: Cluster,
): Promise<BuiltHistory> {
  // The newest come first, because some evidence is read only for a limited number of outages.
  const newestFirst = selected.toSorted((a, b) => a.from - b.from).reverse();
  const logged = await mapConcurrently(newestFirst, 1, async (outage) =>
    isWait(outage) ? outage : withUnloggedElection(await withElectionStart(outage)),
  );
  const faults = await mapConcurrently(
    logged.filter((outage) => !isWait(outage)),
    1,
    async (outage) => ({ outage, fault: await faultOf(outage, cluster) }),
  );
  const stops = withServiceStops(faults, cluster);
  const dated = stops.map(({ outage, fault, stoppedAt }) => ({ ...outage, ...fault, stoppedAt }));
  const paused = dated.filter(({ pause }) => pause);
  const isSelected = new Set(selected);
  const absences = [
    ...all.filter((outage) => !isSelected.has(outage) && !isWait(outage)),
    ...whileMember(dated, cluster)
      .filter((outage) => !wasReadOnResume(outage, paused))
      .map((outage) => ({ ...outage, from: outage.stoppedAt })),
    ...logged.filter((outage) => isProvenWait(outage, cluster)),
  ];
  const fromServerLogs = new History(cluster, absences);
  const written = await spansWithWrites(fromServerLogs);
  const history = written.length > 0 ? new History(cluster, absences, written) : fromServerLogs;
  const stopTimes = new Map(stops.map(({ outage, stoppedAt }) => [outage, stoppedAt]));
  return {
    history,
    outages: logged.map((outage) => ({ outage, stoppedAt: stopTimes.get(outage) ?? outage.from })),
  };
}

/** Whether a server waited for longer than a start takes, failed meanwhile, or still waits when all logs end. */
function isProvenWait(outage: ServerOutage, { span }: Cluster): boolean {
  if (!isWait(outage) || outage.shownBy === 'nothing') return false;
  const { server, to, isOpen, needsCause } = outage;
  const lastsToEnd = isOpen === true && to + server.timeoutMs >= (span?.to ?? to);
  return !needsCause || lastsToEnd || failuresIn(server, outage).length > 0;
}

/** Finds the losses of several followers during which a transaction log shows writes, and so a quorum. */
async function spansWithWrites(history: History): Promise<Span[]> {
  const { cluster } = history;
  if (!cluster.span || !hasTransactions(cluster.span, cluster)) return [];
  const losses = runsWhere(
    history.phases,
    ({ quorum, isPresumedStopped, states }) =>
      (quorum === 'no' || isPresumedStopped) &&
      states.every(({ absence }) => absence?.outage.lostRole.role !== 'leading'),
  );
  const pingMs = Math.max(...cluster.members.map((server) => server.pingMs));
  const spans: Span[] = [];
  for (const { from, to } of losses) {
    // A server that is syncing may complete the quorum just before it logs that it is available.
    const span = quorumsOf(cluster).afterStepDown({ from: instant(from), to: shift(instant(to), -pingMs) });
    if (span.from < span.to && (await writersIn(span, cluster)).length > 0) spans.push({ from, to });
  }
  return spans;
}
