// An all-clear needs a shared clock. A client's log that only an assumed time zone ties to the servers' logs may
// really be about an outage some hours away.
import { t } from '#translate';
import type { Clock } from '../../log/clock.ts';
import { offsetMinutes } from '../../log/zone.ts';
import { formatDuration } from '../../protocol/spans.ts';
import { MINUTE_MS, ZONE_STEP_MS } from '../../protocol/units.ts';
import type { ClientLog } from '../../workspace/clients/clientLog.ts';
import { HOST_OFFSETS } from '../../workspace/clocks/fitZone.ts';
import type { Cluster } from '../cluster.ts';
import { outagesIn } from '../state/history/history.ts';

/** A client may notice a fault this long before the servers do, and complains within a minute. */
const MAX_LEAD_MS = 15_000;
const MAX_LAG_MS = MINUTE_MS;

/** Says that a client's line at `at` would fit an outage in another time zone, if nothing rules that out. */
export function otherZoneText(
  client: ClientLog | undefined,
  at: number,
  cluster: Cluster,
): string | undefined {
  if (!client || client.sharesSession) return undefined;
  const fits = outagesIn(cluster).outages.flatMap(({ server, from, to }) => {
    const shiftMs = Math.ceil((from - MAX_LEAD_MS - at) / ZONE_STEP_MS) * ZONE_STEP_MS;
    return at + shiftMs <= Math.min(to, from + MAX_LAG_MS) ? { server, shiftMs } : [];
  });
  if (fits.some(({ shiftMs }) => shiftMs === 0)) return undefined;
  const fit = fits.find(({ server, shiftMs }) => {
    const serverClock = cluster.ensemble.clocks.get(server.logs[0]?.log.uri ?? '');
    return mayMoveBy(shiftMs, client.clock, at) || mayMoveBy(-shiftMs, serverClock, at);
  });
  return (
    fit &&
    t(
      'No session ties the log of {0} to the server logs. If their time zones differ by {1}, it fits an outage. Set the time zones.',
      client.name,
      formatDuration(Math.abs(fit.shiftMs)),
    )
  );
}

/** Whether a log's time zone is assumed, and another that hosts use would move its lines that far. */
const mayMoveBy = (ms: number, clock: Clock | undefined, at: number): boolean =>
  clock?.zone.assumed === true && HOST_OFFSETS.includes(offsetMinutes(clock.zone.name, at) - ms / MINUTE_MS);

const MAX_LOSSES = 50;

/** Names the clients whose newest lost connections would fit an outage in another time zone. */
export const untiedClientNotes = (cluster: Cluster): string[] =>
  (cluster.ensemble.clients ?? []).flatMap((client) =>
    client.events
      .filter(
        ({ kind, wasConnected }) => wasConnected && (kind === 'read-timeout' || kind === 'connection-closed'),
      )
      .slice(-MAX_LOSSES)
      .flatMap(({ at }) => otherZoneText(client, at, cluster) ?? [])
      .slice(-1),
  );
