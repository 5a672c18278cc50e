import { MIN_PAUSE_MS } from '../../files/findPauses.ts';
import { incidentsIfReady } from '../../incidents/incidents.ts';
import type { Clock } from '../../log/clock.ts';
import { formatEndpoint } from '../../log/endpoint.ts';
import type { tokenAt } from '../../log/lineSource.ts';
import { waitUpTo } from '../../reading/promises.ts';
import { ensembleOfLog } from '../../workspace/ensembles/joinEnsembles.ts';
import type { AddressBook } from '../../workspace/nodes/addressBook.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { readZxid } from '../../zookeeper/ids.ts';
import { findEpoch } from './epoch.ts';
import type { OtherLogsInfo } from './otherLogsInfo.ts';
import { rankPause } from './pauseRank.ts';
import { gcDuringPing } from './pingDelay.ts';
import { queryConnection } from './queryConnection.ts';

type LocatedToken = NonNullable<ReturnType<typeof tokenAt>>;

/** Collects what the other logs show about a token. */
export async function queryOtherLogs(
  snapshot: Snapshot,
  filterLink: OtherLogsInfo['filterLink'],
  log: { readonly uri: string; readonly clock: Clock },
  { token, recordContext }: LocatedToken,
): Promise<OtherLogsInfo> {
  const base = {
    nameOf: snapshot.nameOf,
    ...(filterLink ? { filterLink } : {}),
  };
  const stamp = recordContext?.record.stamp;
  if (token.kind === 'endpoint' && stamp !== undefined && Number.isFinite(stamp)) {
    const address = { token, uri: log.uri, at: log.clock.toInstant(stamp) };
    const connection = await queryConnection(address, await snapshot.complete());
    const ensemble = await snapshot.ensemble();
    const { addresses } = ensembleOfLog(ensemble, log.uri) ?? ensemble;
    const server = addresses.serverAt(formatEndpoint(token.endpoint));
    return { ...base, connection, ...(server && { server }) };
  }
  if (token.kind === 'zxid' && token.zxid !== 0n && token.zxid < 1n << 63n) {
    const { epoch } = readZxid(token.zxid);
    const all = await snapshot.ensemble();
    const logEnsemble = ensembleOfLog(all, log.uri);
    const history = incidentsIfReady(snapshot.forLog(log.uri))?.history;
    return logEnsemble ? { ...base, epoch: findEpoch(logEnsemble, epoch, history) } : base;
  }
  const { ping, pauseMs } = token.kind === 'fact' ? token.explanation : {};
  if (pauseMs !== undefined) return { ...base, pauseRank: await rankPause(pauseMs, log.uri, snapshot) };
  if (ping && ping.durationMs >= MIN_PAUSE_MS && stamp !== undefined && Number.isFinite(stamp))
    return { ...base, pingGc: await gcDuringPing(snapshot, log, ping, stamp) };
  return base;
}

/** How long the outline waits for the servers to be identified. */
const OUTLINE_WAIT_MS = 1_000;

/** Returns the addresses of the servers of a log's ensemble, or undefined if they are not known in time. */
export async function addressesWithinTimeout(
  snapshot: Snapshot,
  uri: string,
): Promise<AddressBook | undefined> {
  const all = await waitUpTo(OUTLINE_WAIT_MS, snapshot.ensemble());
  return all && (ensembleOfLog(all, uri) ?? all).addresses;
}
