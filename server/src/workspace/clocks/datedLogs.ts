import type { LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { type Clock, type ClockError, correctedClock } from '../../log/clock.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { dateLogs } from '../dating/dating.ts';
import { nodeNames } from '../nodes/nodeNames.ts';
import type { Settings } from '../settings.ts';
import { withMachineZoneChecked } from './machineZone.ts';
import { withMacOffsetsAssumed } from './macOffsets.ts';
import { withoutUnseenChanges, withSeasons } from './seasons.ts';
import { clockOfUnfolded, resolveRepeatedHours } from './unfold.ts';
import { withoutStepBack } from './unfoldSteps.ts';
import { withZonesByTransactions } from './zoneByTransactions.ts';
import { clocksOf, type ServerOfLog } from './zones.ts';

/** A log with its clock, and the name of its server or host if that is known. */
export interface DatedLog {
  readonly log: LogFile;
  readonly clock: Clock;
  readonly node: string | undefined;
  /** Present for the log of one other program. */
  readonly program?: string | undefined;
  /** For a log of another program, or of a host that has a name: `Kafka on kafka2`, or `kafka2`. */
  readonly writerName?: string;
  /** The name from its nearest folder, if `node` is another. Filters may use either. */
  readonly folderName?: string | undefined;
  /** For a log with lines that are not analysed yet: the log without them. */
  readonly analysed?: DatedLog;
}

/** The clock errors of logs, by URI. */
export type ClockErrors = ReadonlyMap<string, ClockError>;

/** Information from outside the logs that helps to find their clocks. */
export interface ClockOptions extends TaskControl {
  /** The server of each log. A server's other logs may reveal its time zone. */
  readonly servers?: ServerOfLog | undefined;
  /** The logs of other programs, which may state the UTC offset of a host. */
  readonly otherLogs?: readonly LogFile[] | undefined;
  /** Measured errors, which the clocks then correct or report. */
  readonly errors?: ClockErrors | undefined;
  /** Reads large logs too, to resolve the hour that repeats when daylight saving time ends. */
  readonly readAll?: boolean;
  /** If false, logs that have only uptimes stay undated. Dating them requires reading other logs. */
  readonly datesUptimes?: boolean;
}

/**
 * Finds the clock of each log and dates those that have only uptimes, keeping their order. Rejects with the
 * signal's reason.
 */
export async function datedLogs(
  logs: readonly LogFile[],
  settings: Settings,
  options: ClockOptions = {},
): Promise<DatedLog[]> {
  const withDates =
    options.datesUptimes === false
      ? logs
      : await dateLogs(logs, settings, options.signal, options.servers, options.otherLogs);
  const { logs: all, clocks } = await resolveClocks(withDates, settings, options);
  const names = nodeNames(all);
  return all.flatMap((log) => {
    const clock = clocks.get(log.uri);
    return clock ? [{ log, clock, node: names.get(log.path ?? '') }] : [];
  });
}

/**
 * Finds a log among dated logs. If another log is analysed in its place (`convertedUri`), it gets that log's
 * clock.
 */
export function findDatedLog(log: LogFile, all: readonly DatedLog[]): DatedLog | undefined {
  const match = all.find(
    (candidate) =>
      candidate.log.uri === log.uri ||
      candidate.log.uri === log.convertedUri ||
      candidate.log.dataFiles?.some(({ uri }) => uri === log.uri) ||
      fileOf(candidate.log.uri) === log.convertedUri,
  );
  return match && match.log.uri !== log.uri ? { ...match, log } : match;
}

/** Indexes the clocks of dated logs by URI. */
export const clocksByUri = (logs: readonly DatedLog[]): ReadonlyMap<string, Clock> =>
  new Map(logs.map(({ log, clock }) => [log.uri, clock]));

/**
 * Finds the clock of each log, by URI, and resolves the hour that repeats when daylight saving time ends. See
 * unfold.ts.
 */
export async function resolveClocks(
  logs: readonly LogFile[],
  settings: Settings,
  { servers, errors, ...control }: ClockOptions = {},
): Promise<{ logs: readonly LogFile[]; clocks: ReadonlyMap<string, Clock> }> {
  const clocks = await findZones(logs, settings, { servers, ...control });
  const unfolded = await resolveRepeatedHours(logs, clocks, control);
  if (unfolded === logs && !errors?.size) return { logs, clocks };
  const resolved = new Map(clocks);
  const all: LogFile[] = [];
  for (const [index, log] of unfolded.entries()) {
    const zoned = clocks.get(log.uri);
    const clock = zoned && log !== logs[index] ? clockOfUnfolded(log, zoned) : zoned;
    const error = errors?.get(log.uri);
    const restamped = clock && (await withoutStepBack(log, clock, error?.correctedStep));
    if (clock) resolved.set(log.uri, error ? correctedClock(clock, error, restamped !== undefined) : clock);
    all.push(restamped ?? log);
  }
  return { logs: all.every((log, index) => log === logs[index]) ? logs : all, clocks: resolved };
}

/** Finds the time zone of each log from all evidence, by URI. Rejects with the signal's reason. */
export async function findZones(
  logs: readonly LogFile[],
  settings: Settings,
  { servers, otherLogs, ...control }: ClockOptions,
): Promise<ReadonlyMap<string, Clock>> {
  const clocks = await withZonesByTransactions(
    logs,
    await withMachineZoneChecked(logs, await clocksOf(logs, settings, servers, otherLogs), control),
    control,
  );
  const checked = await withoutUnseenChanges(logs, await withMacOffsetsAssumed(logs, clocks), control);
  return withSeasons(logs, checked, control);
}

/** Returns the clocks with their errors applied. */
export function withErrors(
  clocks: ReadonlyMap<string, Clock>,
  errors: ClockErrors | undefined,
): ReadonlyMap<string, Clock> {
  if (!errors?.size) return clocks;
  return new Map(
    [...clocks].map(([uri, clock]) => {
      const error = errors.get(uri);
      return [uri, error ? correctedClock(clock, error) : clock];
    }),
  );
}
