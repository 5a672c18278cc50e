import { t } from '#translate';
import { zoneOfAnswers } from '../facts/clocks/answerZone.ts';
import type { ZoneSource } from '../log/clock.ts';
import type { Span } from '../log/instant.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { commonZone } from '../workspace/clocks/commonZone.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { sampledStamps, spanOfTimes } from '../workspace/clocks/sampledStamps.ts';
import type { Snapshot } from '../workspace/snapshot.ts';

/** Supplies what a typed time leaves out. Each part is read only if it is needed. */
export interface TimeDefaults {
  zone(): Promise<ZoneSource>;
  /** From the first record to the last. */
  span(): Promise<Span | undefined>;
}

/** Takes the time zone and the days from the server logs, or else from any logs. `zone` overrides theirs. */
export function timeDefaults(snapshot: Snapshot, zone?: ZoneSource): TimeDefaults {
  const readSpan = async (): Promise<Span | undefined> => {
    const logs = await snapshot.datedLogs();
    return (
      (await spanOfLogs(logs.filter(({ log }) => log.dialect.catalogue))) ??
      spanOfLogs([...logs, ...(await snapshot.dateOtherLogs())])
    );
  };
  let span: Promise<Span | undefined> | undefined;
  return {
    zone: async () =>
      zone ??
      commonZone(await snapshot.datedLogs()) ??
      zoneOfAnswers(await snapshot.ensemble()) ??
      commonZone(await snapshot.dateOtherLogs()) ?? { name: 'UTC', reason: t('assumed'), assumed: true },
    span: () => (span ??= readSpan()),
  };
}

/** Returns the time zone of an open file, if it is a log with times. Notes have none of their own. */
export async function zoneOfOpenLog(
  snapshot: Snapshot,
  uri: string | undefined,
): Promise<ZoneSource | undefined> {
  const dated = uri === undefined ? undefined : await snapshot.datedLog(uri);
  if (!dated || dated.log.quoted || dated.log.dialect.timeBase === 'none') return undefined;
  return shownZone(dated, snapshot);
}

/** Returns the time zone in which the editor shows a log. For tcpmon data and captures, that is the servers'. */
export async function shownZone({ log, clock }: DatedLog, snapshot: Snapshot): Promise<ZoneSource> {
  const { connections, timeBase } = log.dialect;
  const hasUnixTimes = connections !== undefined && timeBase === 'utc' && clock.zone.name === 'UTC';
  if (!hasUnixTimes) return clock.zone;
  const ensemble = snapshot.ensembleIfBuilt;
  const ofServers = (ensemble && zoneOfAnswers(ensemble)) ?? commonZone(await snapshot.datedLogs());
  // The instant of a Unix time does not depend on the time zone, even if that is only assumed.
  return ofServers && ofServers.name !== 'UTC'
    ? { name: ofServers.name, reason: t('as in the server logs'), assumed: false }
    : clock.zone;
}

/** Takes the time zone from the log that a time was typed beside, and the days from all logs. */
export const defaultsBeside = async (snapshot: Snapshot, uri: string | undefined): Promise<TimeDefaults> =>
  timeDefaults(snapshot, await zoneOfOpenLog(snapshot, uri));

/** Takes the time zone and the days from one log. */
export const defaultsOfLog = (log: Pick<DatedLog, 'log' | 'clock'>): TimeDefaults => ({
  zone: () => Promise.resolve(log.clock.zone),
  span: () => spanOfLogs([log]),
});

const CONCURRENCY = 8;

/** Finds the time that some logs cover, from their indexes or their ends. */
async function spanOfLogs(logs: readonly Pick<DatedLog, 'log' | 'clock'>[]): Promise<Span | undefined> {
  const times = await mapConcurrently(logs, CONCURRENCY, async ({ log, clock }) => {
    if (log.dialect.timeBase === 'uptime') return [];
    const index =
      log.quoted || log.decoded ? await log.timeIndex().catch(() => undefined) : log.timeIndexIfBuilt?.();
    const stamps = index?.range ? [index.range.min, index.range.max] : await sampledStamps(log);
    return stamps.filter(Number.isFinite).map((at) => clock.toInstant(at));
  });
  return spanOfTimes(times.flat());
}
