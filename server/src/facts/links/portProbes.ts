import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import type { Cluster, Server } from '../cluster.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { type Dropout, addressLineOf } from './dropouts.ts';
import { hostIn, isLocalhost } from './linkLines.ts';

/** Fewer connections may be regular by chance. */
const MIN_PROBES = 8;
/** Fewer connections from an unknown host may be those of a server with a second address. */
const MIN_REPEATS = 3;
/** How much the interval of a timer varies. */
const JITTER = 0.2;
/** Another program is taken to use the quorum port for this long before and after it was seen to. */
const SAME_PERIOD_MS = 900_000;

/**
 * Finds health checks and port scans of the quorum port, for which a leader logs the same GOODBYE as for a follower. They come at a fixed
 * interval from a host that is not known as a server, and never time out. If every server has a log and a known address, it is enough
 * that they repeat from another host. Returns the other dropouts, and a note for each such host.
 */
export function splitOffPortProbes(
  dropouts: readonly Dropout[],
  { ensemble, servers, size }: Cluster,
): { dropouts: Dropout[]; notes: string[] } {
  const unidentified = dropouts.filter((dropout) => dropout.myid === undefined && isOnlyClosed(dropout));
  const byHost = Map.groupBy(unidentified, (dropout) => addressLineOf(dropout)?.host ?? '');
  // A follower behind NAT has an unknown address too, but its own log would show the lost connection.
  const knowsAllServers =
    knowsAllHosts(ensemble) && servers.filter(({ logs }) => logs.length > 0).length >= size;
  const isScan = (host: string, { length }: readonly Dropout[]): boolean =>
    knowsAllServers && length >= MIN_REPEATS && !isLocalhost(host) && !ensemble.addresses.serverAt(host);
  const probes = [...byHost].filter(([host, all]) => host !== '' && (isRegular(all) || isScan(host, all)));
  const ignored = new Set(probes.flatMap(([, all]) => all));
  const notes = probes.map(([host, all]) =>
    isRegular(all)
      ? t(
          '{0} connected to the leader and disconnected {1} times at regular intervals. This is probably a health check, so these disconnects are not counted as dropouts.',
          host,
          all.length,
        )
      : t(
          '{0} connected to the leader and disconnected {1} times. No server has that address, so this is probably a port scan, and is not counted as dropouts.',
          host,
          all.length,
        ),
  );
  const unproven = unprovenDropouts(
    dropouts.filter((dropout) => !ignored.has(dropout)),
    ensemble,
  );
  for (const dropout of unproven) ignored.add(dropout);
  if (unproven.length > 0)
    notes.push(
      t(
        "{0} closed connections to the leader are not counted as dropouts. Some came from the leader's own host, so another program may use its quorum port.",
        unproven.length,
      ),
    );
  return { dropouts: dropouts.filter((dropout) => !ignored.has(dropout)), notes };
}

/** Whether only the leader logged a lost connection, and without a timeout. */
const isOnlyClosed = ({ leaderLines, learnerLines }: Dropout): boolean =>
  learnerLines.length === 0 && leaderLines.every(({ kind }) => kind === 'closed' || kind === 'goodbye');

/**
 * Finds the closed connections that prove no dropout, because the leader closed some from its own host at that
 * time. A leader is not its own learner. If all came from that host, the servers may share it.
 */
function unprovenDropouts(dropouts: readonly Dropout[], ensemble: Ensemble): Dropout[] {
  const byLog = Map.groupBy(dropouts.filter(isOnlyClosed), ({ leaderLines }) => leaderLines[0]?.uri ?? '');
  return [...byLog].flatMap(([uri, closed]) => {
    const leader = ensemble.memberOf(uri)?.node.myid;
    const own = closed.filter(({ myid }) => myid !== undefined && myid === leader);
    if (own.length < MIN_REPEATS || own.length === closed.length) return [];
    const from = (own[0]?.at ?? 0) - SAME_PERIOD_MS;
    const to = (own.at(-1)?.at ?? 0) + SAME_PERIOD_MS;
    return closed.filter(({ at }) => from <= at && at <= to);
  });
}

const knowsAllHosts = ({ members }: Ensemble): boolean =>
  members.length > 1 && members.every(({ node }) => node.addresses.some((host) => /^[\d.]+$|:/.test(host)));

/** Whether enough connections came at a fixed interval. */
function isRegular(dropouts: readonly Dropout[]): boolean {
  if (dropouts.length < MIN_PROBES) return false;
  const gaps = dropouts.slice(1).map(({ at }, index) => at - (dropouts[index]?.at ?? at));
  const median = gaps.toSorted((a, b) => a - b)[gaps.length >> 1] ?? 0;
  return gaps.filter((gap) => Math.abs(gap - median) <= JITTER * median).length >= 0.8 * gaps.length;
}

const hostsWithTrouble = cached(
  ({ troubles }: Server) => new Set(troubles.flatMap(({ address }) => (address ? hostIn(address) : []))),
);

/** Whether a leader's error is about a connection that sent nothing, or one that {@link withoutPortProbes} removes. */
export function isPortCheck(
  { fields }: Pick<LogRecord, 'fields'>,
  leader: Server | undefined,
  { addresses }: Ensemble,
): boolean {
  if (fields['beforeFirstPacket']) return true;
  const address = /LearnerHandler-(\S+)/.exec(String(fields['thread']))?.[1];
  const host = address && hostIn(address);
  if (!address || !host || leader?.coverage !== 'complete' || leader.clockSteppedAt !== undefined)
    return false;
  return !addresses.serverAt(address) && !hostsWithTrouble(leader).has(host);
}

/**
 * Removes a leader's errors about connections that no learner made. Since 3.7, they are logged as learner 0.
 * In earlier versions, they repeat from a host that is not one of the servers.
 */
export function withoutPortProbes(
  troubles: readonly TroubleMessage[],
  ensemble: Ensemble,
): readonly TroubleMessage[] {
  const { addresses } = ensemble;
  const hasAllHosts = knowsAllHosts(ensemble);
  const unknownHostOf = ({ learnerId, address }: TroubleMessage): string | undefined => {
    if (learnerId !== undefined || address === undefined || !hasAllHosts) return undefined;
    const host = hostIn(address);
    return host === undefined || isLocalhost(host) || addresses.serverAt(address) ? undefined : host;
  };
  const byHost = Map.groupBy(
    troubles.filter(({ category }) => category === 'learner-hung-up'),
    unknownHostOf,
  );
  byHost.delete(undefined);
  const probes = new Set([...byHost.values()].filter(({ length }) => length >= MIN_REPEATS).flat());
  const hasServerZero = ensemble.memberWithId(0) !== undefined;
  return troubles.filter(
    (trouble) =>
      !probes.has(trouble) &&
      (hasServerZero || trouble.learnerId !== 0 || !trouble.category.startsWith('learner-')),
  );
}
