// Captures and tcpmon data are in true time. A connection that ends in them and in a server log gives its time zone.
import { t } from '#translate';
import type { LogFile } from '../../files/logFile.ts';
import { readOnce } from '../../files/passResults.ts';
import { cachedByKey } from '../../log/cached.ts';
import type { Clock } from '../../log/clock.ts';
import type { Stamp } from '../../log/instant.ts';
import type { SocketEnd } from '../../log/message.ts';
import { formatOffset, offsetMinutes, systemZone } from '../../log/zone.ts';
import type { NodeClock } from '../../protocol/clocks.ts';
import { DAY_MS, MINUTE_MS, ZONE_STEP_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { lastSeen } from './socketLastSeen.ts';

/** A connection disappears from the TCP data within this time of its end in the log. */
const DISAPPEAR_MS = 60_000;
/** The longest gap in TCP data that still counts as continuous. */
const MAX_GAP_MS = 5_000;
/** How many of the last connections are searched. */
const MAX_SOCKETS = 20;
/** The largest file of TCP data that is searched on request. */
const MAX_REQUESTED_BYTES = 512 << 20;
/** Every answer waits for the time zones, so they are not checked beside more server logs or TCP data than this. */
const MAX_UNREQUESTED_BYTES = 64 << 20;

const isTcpData = ({ recognition }: LogFile): boolean =>
  ['tcpmon', 'capture'].includes(recognition.format.id);

const isAffordable = (logs: readonly LogFile[]): boolean =>
  logs.reduce((sum, { size }) => sum + size, 0) <= MAX_UNREQUESTED_BYTES;

/**
 * Finds the UTC offset of `guessed` logs from the TCP data among `all`, in minutes. Undefined unless exactly one
 * fits, and this machine's does not. Rejects with the signal's reason.
 */
export async function offsetBySockets(
  guessed: readonly LogFile[],
  all: readonly LogFile[],
  control: TaskControl,
): Promise<number | undefined> {
  const serverLogs = guessed.filter(({ dialect }) => dialect.messages);
  const tcpData = all.filter(isTcpData);
  if (tcpData.length === 0 || !isAffordable(serverLogs) || !isAffordable(tcpData)) return undefined;
  const found = await sharedOffset(serverLogs, tcpData, control);
  return found && found.minutes !== offsetMinutes(systemZone(), found.at) ? found.minutes : undefined;
}

/**
 * Measures the time zone of a server whose logs show none, from its own TCP data. Undefined if they do not match.
 * Rejects with the signal's reason.
 */
export async function zoneBySockets(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  control: TaskControl,
): Promise<NodeClock['zoneTold']> {
  const serverLog = logs.find(({ dialect }) => dialect.messages);
  const clock = serverLog && clocks.get(serverLog.uri);
  const tcpData = logs.filter((log) => isTcpData(log) && log.size <= MAX_REQUESTED_BYTES);
  if (!serverLog || !clock?.zone.assumed || tcpData.length === 0) return undefined;
  const found = await sharedOffset([serverLog], tcpData, control);
  if (!found) return undefined;
  const name = formatOffset(found.minutes);
  const byMs = (found.minutes - offsetMinutes(clock.zone.name, found.at)) * MINUTE_MS;
  return { name, reason: socketsText(found.count, name, byMs === 0), byMs };
}

/** A connection that ended at `at` in true time, and the UTC offset with which a server log agrees. */
interface Match {
  readonly minutes: number;
  readonly at: number;
}

/** Finds the one UTC offset with which connections end when they disappear from the TCP data, and counts them. */
async function sharedOffset(
  serverLogs: readonly LogFile[],
  tcpData: readonly LogFile[],
  control: TaskControl,
): Promise<(Match & { count: number }) | undefined> {
  const orNothing = (): never[] => {
    control.signal?.throwIfAborted();
    return [];
  };
  const ends = await mapConcurrently(serverLogs, 1, (log) =>
    readOnce(log, 'serverMessages', control).then((messages) => messages.ends, orNothing),
  );
  const found = await mapConcurrently(tcpData, 1, (log) => matchesIn(log, ends.flat()).catch(orNothing));
  const matches = found.flat();
  const [first] = matches;
  const isShared = first && matches.every(({ minutes }) => minutes === first.minutes);
  return isShared ? { ...first, count: matches.length } : undefined;
}

const lastSeenOnce = cachedByKey<Map<string, Stamp>>();

async function matchesIn(log: LogFile, ends: readonly SocketEnd[]): Promise<Match[]> {
  const range = ends.length > 0 ? (await log.timeIndex()).range : undefined;
  if (!range) return [];
  const near = ends.filter(({ stamp }) => range.min - DAY_MS <= stamp && stamp <= range.max + DAY_MS);
  const endStamps = new Map(near.map(({ address, stamp }) => [address, stamp]));
  const addresses = [...endStamps.keys()].slice(-MAX_SOCKETS);
  const lastSeenAt = await lastSeenOnce(log, addresses.join(), () => lastSeen(log, addresses, MAX_GAP_MS));
  return [...endStamps].flatMap(([address, endStamp]) => {
    const at = lastSeenAt.get(address);
    if (at === undefined) return [];
    const differenceMs = endStamp - at;
    const offsetMs = Math.round(differenceMs / ZONE_STEP_MS) * ZONE_STEP_MS;
    // A connection that outlives a capture has its last packet shortly before the end.
    const hasEnded = range.max - at > MAX_GAP_MS;
    const fits = Math.abs(differenceMs - offsetMs) <= DISAPPEAR_MS;
    return hasEnded && fits ? { minutes: offsetMs / MINUTE_MS, at } : [];
  });
}

function socketsText(count: number, zone: string, isConfirmed: boolean): string {
  if (count === 1)
    return isConfirmed
      ? t("a disconnect seen in both this log and the server's TCP data confirms {0}", zone)
      : t("a disconnect seen in both this log and the server's TCP data indicates {0}", zone);
  return isConfirmed
    ? t("{0} disconnects seen in both this log and the server's TCP data confirm {1}", count, zone)
    : t("{0} disconnects seen in both this log and the server's TCP data indicate {1}", count, zone);
}
