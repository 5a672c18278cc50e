import { t } from '#translate';
import { readOnce } from '../../files/passResults.ts';
import { instant, type Stamp } from '../../log/instant.ts';
import { formatOffset, offsetMinutes } from '../../log/zone.ts';
import type { NodeClock } from '../../protocol/clocks.ts';
import { ZONE_STEP_MS } from '../../protocol/units.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Ensemble, Member } from '../nodes/ensemble.ts';
import type { NodeSkews } from './skew/measureSkews.ts';
import { messageText } from './skew/skewTexts.ts';
import { lastSeen } from './socketLastSeen.ts';

/** The smallest difference between time zones, in minutes. */
const QUARTER_HOUR_MINUTES = 15;
/** The largest clock error that still identifies a time zone, in ms. */
const MAX_ERROR_MS = 5 * 60_000;

/**
 * Infers the time zone of a server whose logs show none, from its messages with servers whose time zone is
 * known. Undefined unless the clocks differ by a consistent multiple of 15 minutes.
 */
export function zoneByMessages(
  member: Member,
  clocks: Ensemble['clocks'],
  measured: NodeSkews,
): NodeClock['zoneTold'] {
  const { members, skews, reference } = measured;
  const index = members.indexOf(member);
  const clock = serverClock(member, clocks);
  if (index < 0 || !reference || !clock?.zone.assumed) return undefined;
  // An era is a period in which a server's clock was not changed.
  const eras = skews.eras.flatMap(({ node }, era) => (node === index ? [era] : []));
  const erasWithKnownZone = skews.eras.flatMap(({ node }, era) => {
    const other = members[node];
    return other && other !== member && serverClock(other, clocks)?.zone.assumed === false ? [era] : [];
  });
  const offsets = new Set<number>();
  for (const era of eras)
    for (const other of erasWithKnownZone) {
      const { from, to } = skews.ahead(era, other);
      if (!Number.isFinite(from) || !Number.isFinite(to)) continue;
      const quarters = Math.round((from + to) / 2 / (QUARTER_HOUR_MINUTES * 60_000));
      const errorsMs = [from, to].map((end) => Math.abs(end - quarters * QUARTER_HOUR_MINUTES * 60_000));
      if (Math.max(...errorsMs) > MAX_ERROR_MS) return undefined;
      offsets.add(quarters);
    }
  const [quarters] = offsets;
  const firstEra = eras[0] === undefined ? undefined : skews.eras[eras[0]];
  const at = firstEra?.from;
  if (offsets.size !== 1 || quarters === undefined || at === undefined || !Number.isFinite(at))
    return undefined;
  const minutes = offsetMinutes(clock.zone.name, instant(at)) + quarters * QUARTER_HOUR_MINUTES;
  const name = formatOffset(minutes);
  const counts = Object.fromEntries(firstEra?.counts ?? []);
  const messages = messageText(counts);
  return {
    name,
    reason:
      quarters === 0
        ? t('a comparison with other servers ({0}) confirms {1}', messages, name)
        : t('a comparison with other servers ({0}) indicates {1}', messages, name),
    byMs: quarters * QUARTER_HOUR_MINUTES * 60_000,
  };
}

function serverClock({ node }: Member, clocks: Ensemble['clocks']): ReturnType<Ensemble['clocks']['get']> {
  const log = node.logs.find(({ dialect }) => dialect.messages);
  return log && clocks.get(log.uri);
}

/** A connection disappears from the export within this time of its end in the log. */
const DISAPPEAR_MS = 60_000;
/** The longest gap in an export that still counts as continuous. */
const MAX_EXPORT_GAP_MS = 5_000;
/** How many of the last connections are searched. */
const MAX_SOCKETS = 20;
/** The largest export that is searched. */
const MAX_BYTES = 512 << 20;

/**
 * Infers the time zone of a server whose logs show none, from connections that end both in its log and in its
 * tcpmon export. The export is in true time. Undefined if they do not match. Rejects with the signal's
 * reason.
 */
export async function zoneBySockets(
  { node }: Member,
  clocks: Ensemble['clocks'],
  control?: TaskControl,
): Promise<NodeClock['zoneTold']> {
  const serverLog = node.logs.find(({ dialect }) => dialect.messages);
  const clock = serverLog && clocks.get(serverLog.uri);
  if (!serverLog || !clock?.zone.assumed) return undefined;
  const tcpmonLogs = node.logs.filter(
    ({ dialect, size }) =>
      dialect.timeBase === 'utc' &&
      dialect.writtenOffset === undefined &&
      size <= MAX_BYTES &&
      !dialect.messages,
  );
  if (tcpmonLogs.length === 0) return undefined;
  const { ends } = await readOnce(serverLog, 'serverMessages', control);
  const endStamps = new Map<string, Stamp>();
  for (const { address, stamp } of ends) endStamps.set(address, stamp);
  const addresses = [...endStamps.keys()].slice(-MAX_SOCKETS);
  const offsets = new Map<number, number>();
  for (const log of tcpmonLogs) {
    const lastSeenAt = await lastSeen(log, addresses, MAX_EXPORT_GAP_MS, control).catch(() => {
      control?.signal?.throwIfAborted();
      return new Map<string, Stamp>();
    });
    for (const [address, goneAt] of lastSeenAt) {
      const endStamp = endStamps.get(address);
      if (endStamp === undefined) continue;
      const differenceMs = endStamp - goneAt;
      const quarters = Math.round(differenceMs / ZONE_STEP_MS);
      if (Math.abs(differenceMs - quarters * ZONE_STEP_MS) <= DISAPPEAR_MS)
        offsets.set(quarters, (offsets.get(quarters) ?? 0) + 1);
    }
  }
  const [only] = offsets;
  if (offsets.size !== 1 || !only) return undefined;
  const [quarters, count] = only;
  const name = formatOffset(quarters * 15);
  const [end = 0 as Stamp] = endStamps.values();
  const byMs = quarters * ZONE_STEP_MS - (end - clock.toInstant(end) - clock.offsetMs);
  return { name, reason: socketsText(count, name, byMs === 0), byMs };
}

function socketsText(count: number, zone: string, isConfirmed: boolean): string {
  if (count === 1)
    return isConfirmed
      ? t("a disconnect seen in both this log and the server's tcpmon export confirms {0}", zone)
      : t("a disconnect seen in both this log and the server's tcpmon export indicates {0}", zone);
  return isConfirmed
    ? t("{0} disconnects seen in both this log and the server's tcpmon export confirm {1}", count, zone)
    : t("{0} disconnects seen in both this log and the server's tcpmon export indicate {1}", count, zone);
}
