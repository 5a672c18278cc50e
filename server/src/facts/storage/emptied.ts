import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import { isBelow } from '../../log/compareKnown.ts';
import { type Instant, instant, type Interval } from '../../log/instant.ts';
import { readZxid } from '../../zookeeper/ids.ts';
import type { Cluster } from '../cluster.ts';
import { endsInKubernetes } from '../ends/kubernetes.ts';
import type { Evidence } from '../evidence.ts';
import { podOf } from '../kubernetes/pods.ts';
import { evidenceOfReport } from '../kubernetes/reports.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { clientEvidence } from '../sessions/disruption.ts';
import { lastPeriod, nextServing, periodsInRole } from '../state/roles/periods.ts';
import { findEmptyStart, MAX_STEP_GAP_MS } from '../state/roles/staticMembership.ts';
import {
  emptyResumptionsOf,
  isLoadedAgain,
  positionsOf,
  rollbacksOf,
  standaloneRunOf,
  type ZxidPosition,
} from './lostWrites.ts';
import { isInClientsEpoch, LAG_MS, outlastsLag, reasonForRefusals, type RefusalReason } from './refusals.ts';

/** Clients that ran before a restart are back within this time. A later one may come from elsewhere. */
const RECONNECT_MS = 300_000;

/** Whether a later start loaded all that some refused clients had seen. */
export async function isDataBack(refusals: readonly Message[]): Promise<boolean> {
  for (const refusal of refusals) {
    const zxid = BigInt(refusal.fields['clientZxid'] ?? 0);
    if (!isLoadedAgain(zxid, refusal, await positionsOf(refusal.server))) return false;
  }
  return true;
}

/** The service began with an empty database, although its clients had seen transactions. */
export interface Emptied {
  readonly start: Message;
  /** The refusal of a client that is ahead. Without one, `earlier` shows that the ensemble ran before. */
  readonly refusal?: Message;
  readonly earlier?: Evidence;
  /** Set if `earlier` is a client that stored an id of the former data. */
  readonly hasOldClusterId?: true;
  /** The vote of a server that still had the data, and then took over the empty database. */
  readonly outvoted?: ZxidPosition;
  /** The last refusal of those clients. The data was still missing then. */
  readonly until: Instant;
}

/** Finds a loss of all data without the logs from before it, which a restart often overwrites. */
export const findEmptied = cached(
  async (cluster: Cluster): Promise<Emptied | undefined> =>
    (await findOutvotedStandalone(cluster)) ??
    (await findByRefusals(cluster)) ??
    (await findNewVolumes(cluster)) ??
    findByClusterId(cluster),
);

/** Finds a former standalone server that joined new, empty ones after they had elected a leader. */
async function findOutvotedStandalone({ servers }: Cluster): Promise<Emptied | undefined> {
  const [elected] = (await Promise.all(servers.map(emptyResumptionsOf)))
    .flat()
    .filter((line) => !standaloneRunOf(line))
    .sort((a, b) => a.at - b.at);
  if (!elected) return undefined;
  for (const server of servers) {
    const positions = await positionsOf(server);
    const vote = positions.find(({ line }) => line.kind === 'vote-proposed');
    if (!vote || vote.zxid === 0n || readZxid(vote.zxid).epoch > 0) continue;
    const joined = nextServing(server, vote.line.at);
    if (
      joined?.role !== 'following' ||
      joined.from < elected.at ||
      joined.from - elected.at > MAX_STEP_GAP_MS
    )
      continue;
    // A member that ran standalone by mistake, beside the others, never had the ensemble's data.
    const written = positions.find(({ zxid }) => zxid > 0n) ?? vote;
    if (written !== vote && written.line.at > elected.at) continue;
    const run = lastPeriod(elected.server, 'starting', elected.at);
    const start = run && (await findEmptyStart(elected.server, run));
    return { start: start ?? elected, outvoted: vote, until: joined.from };
  }
  return undefined;
}

/** Finds pods that all began without data, although pods of their names ran before. Clients may have given up. */
async function findNewVolumes(cluster: Cluster): Promise<Emptied | undefined> {
  const starts: Message[] = [];
  for (const server of cluster.servers) {
    const [first] = podOf(server, cluster) ? periodsInRole(server, 'starting') : [];
    const [resumption] = first ? await emptyResumptionsOf(server) : [];
    const isAlone = resumption && standaloneRunOf(resumption) && cluster.voters <= 1;
    const line = isAlone ? resumption : first && (await findEmptyStart(server, first));
    if (!line) return undefined;
    starts.push(line);
  }
  const [resumed] = (await Promise.all(cluster.servers.map(emptyResumptionsOf)))
    .flat()
    .sort((a, b) => a.at - b.at);
  const [start] = starts.sort((a, b) => a.at - b.at);
  if (!start || !resumed) return undefined;
  const stops = starts.map(
    ({ server }) =>
      endsInKubernetes(cluster).findLast(
        (end) => end.server === server && end.until !== undefined && isBelow(end.at, start.at),
      )?.source,
  );
  const earlier =
    findEarlierSession(start.at, cluster) ?? (stops[0] && stops.every(Boolean) && evidenceOfReport(stops[0]));
  return earlier ? { start, earlier, until: resumed.at } : undefined;
}

/** Finds a service that began empty shortly before one of its clients found another cluster id than it had stored. */
async function findByClusterId({ servers, voters, ensemble }: Cluster): Promise<Emptied | undefined> {
  for (const client of ensemble.clients ?? []) {
    const mismatches = client.notices.filter(({ fault }) => fault?.code === 'InconsistentClusterId');
    const [mismatch] = mismatches;
    if (!mismatch) continue;
    const start = (await Promise.all(servers.map(emptyResumptionsOf)))
      .flat()
      .filter((line) => !standaloneRunOf(line) || Math.max(voters, servers.length) <= 1)
      .filter(({ at }) => at <= mismatch.at && mismatch.at - at <= RECONNECT_MS)
      .sort((a, b) => a.at - b.at)[0];
    const earlier = clientEvidence(mismatch, { client }, t('a client has stored another cluster id'));
    if (start && earlier)
      return { start, earlier, hasOldClusterId: true, until: mismatches.at(-1)?.at ?? mismatch.at };
  }
  return undefined;
}

/** Finds a session from before an instant, at an address where its client later reached these servers. */
function findEarlierSession(before: Instant, { ensemble }: Cluster): Evidence | undefined {
  for (const client of ensemble.clients?.filter(({ isAligned }) => isAligned) ?? []) {
    const sessions = client.events.filter(({ kind, server }) => kind === 'established' && server);
    const last = sessions.findLast(({ at }) => at < before);
    const next = sessions.find(({ at }) => at > before);
    const tried = client.events.filter(({ at }) => at > before).map(({ server }) => server);
    if (last && next && next.at - before <= RECONNECT_MS && tried.includes(last.server))
      return clientEvidence(last, { client }, t('a client had a session before'));
  }
  return undefined;
}

async function findByRefusals({ servers, voters }: Cluster): Promise<Emptied | undefined> {
  const refusals = (
    await Promise.all(servers.map((server) => messagesOf(server, ['client-ahead-of-server'])))
  )
    .flat()
    .sort((a, b) => a.at - b.at);
  const stuck = [...Map.groupBy(refusals, ({ fields }) => fields['clientZxid']).values()].filter(
    (series) => outlastsLag(series) && reasonForRefusals(series) !== 'new-epoch',
  );
  if (stuck.length === 0) return undefined;
  for (const start of (await Promise.all(servers.map(emptyResumptionsOf))).flat()) {
    // A member that runs standalone by mistake says nothing about the data of the others.
    if (standaloneRunOf(start) && Math.max(voters, servers.length) > 1) continue;
    const own = stuck.filter((series) => followsStart(series, start)).flat();
    const until = instant(own.reduce((last, { at }) => Math.max(last, at), -Infinity));
    if (own[0] && !(await isDataBack(own))) return { start, refusal: own[0], until };
  }
  return undefined;
}

/** Whether refusals began soon after a start. Those that also fit lag must begin before a follower can fall behind. */
function followsStart(refusals: readonly Message[], start: Message): boolean {
  const [first] = refusals;
  const maxMs = reasonForRefusals(refusals) === 'lag' ? LAG_MS : RECONNECT_MS;
  return first !== undefined && first.at >= start.at && first.at - start.at <= maxMs;
}

/** Whether the logs show that the ensemble lost data. */
export const hasLostData = async (cluster: Cluster): Promise<boolean> =>
  (await rollbacksOf(cluster)).length > 0 || (await findEmptied(cluster)) !== undefined;

/** Finds when the service last resumed without any data before an instant. */
export async function lastEmptiedBefore(at: number, cluster: Cluster): Promise<number | undefined> {
  const times = [
    (await findEmptied(cluster))?.start.at ?? [],
    (await rollbacksOf(cluster)).flatMap(({ resumed }) => (resumed.zxid === 0n ? resumed.line.at : [])),
  ].flat();
  return times.sort((a, b) => a - b).findLast((time) => time < at);
}

/** Finds each loss of data, from the start without that data to the last line that shows it. */
export const lossSpansOf = cached(async (cluster: Cluster): Promise<Interval[]> => {
  const emptied = await findEmptied(cluster);
  const starts = (await rollbacksOf(cluster)).map(({ resumed }) => resumed.line.at);
  return [
    ...starts.map((at) => ({ from: at, to: at })),
    ...(emptied ? [{ from: emptied.start.at, to: emptied.until }] : []),
  ];
});

/** Finds why one client was refused. Just after a loss of data, a harmless reason needs proof. */
export async function reasonBesideLosses(
  refusals: readonly Message[],
  cluster: Cluster,
): Promise<RefusalReason> {
  const reason = reasonForRefusals(refusals);
  const [first] = refusals;
  if (!first || (reason === 'new-epoch' && isInClientsEpoch(first))) return reason;
  const { at } = first;
  const followsLoss = (await lossSpansOf(cluster)).some(
    ({ from, to }) => from <= at && at <= to + RECONNECT_MS,
  );
  return followsLoss ? 'missing-data' : reason;
}
