// The table of messages, and all questions to it. A large log is counted in full only for Unusual. Until then, a
// question gets the table of the part that it is about, within the limits here. Filters and floods find the same
// families among the records at hand, and write them as text (`template.ts`).
import { fitsRawSamples } from '../../files/captures/dataFilesAround.ts';
import { isFromOtherProgram, type LogFile } from '../../files/logFile.ts';
import { alreadyRead, readOnce } from '../../files/passResults.ts';
import { cached, cachedAsync } from '../../log/cached.ts';
import type { Instant, Span } from '../../log/instant.ts';
import { type LogRecord, weightOf } from '../../log/record.ts';
import type { Period } from '../../log/templates/periods.ts';
import { BURST_MS, type Template, type TemplateTable } from '../../log/templates/table.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { type ComparedWindows } from '../recurring/precursors.ts';
import { identityOf } from './acrossLogs.ts';
import { type CountedLog, type LoggedMessage, LogMessages } from './logMessages.ts';
import {
  type Counting,
  countPart,
  countWarnings,
  type IndexedLog,
  joinSpans,
  narrowPart,
  partBefore,
  type PartBefore,
  partThroughout,
  withTimeBeforeSurge,
} from './tablePart.ts';

/** For what is usual in a log: about 1 MB. */
const MAX_USUAL_BLOCKS = 40;
/** For the warnings of one server. */
const MAX_WARNING_BYTES = 64 << 20;
const MAX_WARNINGS = 5_000;
/** For the messages before some times: of one log, and of all. */
const MAX_LOG_BYTES = 6 << 20;
const MAX_BYTES = 24 << 20;
/** For one log in a surge, which is unusual only beside the time before it. */
const MAX_SURGE_BYTES = 16 << 20;
/** Only the changes in socket samples are read, so their text counts with this share. */
const SAMPLES_SHARE = 1 / 16;
const MAX_LOGS = 100;

/** Counts every record of a log, once. Rejects with an I/O error or the signal's reason. */
export const countWholeLog = async (dated: DatedLog, control: TaskControl): Promise<CountedLog> => ({
  dated,
  table: await readOnce(dated.log, 'templateTable', control),
  share: 1,
});

/** Returns the table of a whole log, if something has asked for it before. */
export const countedTable = (log: LogFile): TemplateTable | undefined => alreadyRead(log, 'templateTable');

/** Counts the logs that have a table. An answer that a limit cut short may be better once there are more. */
export const countTables = (logs: readonly DatedLog[]): number =>
  logs.filter(({ log }) => countedTable(log)).length;

/** Indexes a log, unless it has no times or cannot be read. Rejects with the signal's reason. */
async function indexed(dated: DatedLog, { onUnreadable, signal }: Counting): Promise<IndexedLog | undefined> {
  try {
    const timeIndex = await dated.log.timeIndex({ signal });
    signal?.throwIfAborted();
    return timeIndex.range && { dated, timeIndex };
  } catch (error) {
    signal?.throwIfAborted();
    onUnreadable?.(error, dated);
    return undefined;
  }
}

function spanOf({ dated: { clock }, timeIndex: { range } }: IndexedLog): Span {
  return range ? { from: clock.toInstant(range.min), to: clock.toInstant(range.max) } : { from: 0, to: 0 };
}

const usualTable = cachedAsync(async (log: LogFile, dated: DatedLog): Promise<CountedLog> => {
  const timeIndex = await log.timeIndex();
  if (timeIndex.count <= MAX_USUAL_BLOCKS) return countWholeLog(dated, {});
  return (await countPart(partThroughout({ dated, timeIndex }, MAX_USUAL_BLOCKS))).tables[0] as CountedLog;
});

const messagesByTable = cached(() => new WeakMap<DatedLog['clock'], LogMessages>());

/** Returns the messages of one file, to tell what is usual in it. Rejects with an I/O error. */
export async function usualMessages(dated: DatedLog): Promise<LogMessages> {
  const whole = countedTable(dated.log);
  const { table, share } = whole ? { table: whole, share: 1 } : await usualTable(dated.log, dated);
  const known = messagesByTable(table);
  const messages = known.get(dated.clock) ?? new LogMessages([{ dated, table, share }]);
  known.set(dated.clock, messages);
  return messages;
}

/**
 * Counts what the files of one log have in `lengthMs` before an instant, up to `maxBytes` or the start of a surge.
 * `cutMs` says how far back something is missing, and is infinite if nothing is. Rejects with the signal's reason.
 */
export async function tablesBefore(
  files: readonly DatedLog[],
  end: number,
  { lengthMs, maxBytes }: { readonly lengthMs: number; readonly maxBytes: number },
  counting: Counting,
): Promise<{ tables: CountedLog[]; cutMs: number }> {
  const startOf = ({ log, clock }: DatedLog): number =>
    log.compressed?.firstStamp === undefined ? -Infinity : clock.toInstant(log.compressed.firstStamp);
  const begun = files.filter((file) => startOf(file) <= end).sort((a, b) => startOf(b) - startOf(a) || 0);
  // Of the compressed files, only the latest is extracted for this.
  const ready = begun.filter(({ log }, index) => index === 0 || (log.compressed?.isUnpacked() ?? true));
  const logs = (
    await mapConcurrently(ready, 1, async (file) => (await indexed(file, counting)) ?? [])
  ).flat();
  const near = partBefore(logs, [end], [lengthMs], maxBytes);
  const { blocks, cutMs } =
    near.cutMs < Infinity && maxBytes < MAX_SURGE_BYTES && Number.isFinite(lengthMs)
      ? withTimeBeforeSurge(near, partBefore(logs, [end], [Infinity], MAX_SURGE_BYTES))
      : near;
  const counted = await countPart({ blocks }, counting);
  const readMs = end - Math.min(end, ...logs.map((log) => spanOf(log).from));
  const unreadMs = ready.length < begun.length && readMs < lengthMs ? readMs : Infinity;
  return {
    tables: counted.tables.map((table) => ({ ...table, share: 1 })),
    cutMs: Math.min(cutMs, counted.cutMs, unreadMs),
  };
}

/** The tables of a server's warnings and errors. Some before `unreadUntil` may be missing. */
interface Warnings {
  readonly tables: readonly CountedLog[];
  readonly unreadUntil: number;
}

/** Returns the warnings and errors that the logs of one server have in a span. Rejects with the signal's reason. */
export async function warningsIn(
  logs: readonly DatedLog[],
  span: Span,
  { signal }: TaskControl,
): Promise<Warnings> {
  const tables = wholeWarnings(logs, span);
  if (tables) return { tables, unreadUntil: -Infinity };
  const newestFirst = (
    await mapConcurrently(logs, 1, async (dated) => (await indexed(dated, { signal })) ?? [])
  )
    .flat()
    .sort((a, b) => spanOf(b).to - spanOf(a).to);
  // A zookeeper.out may repeat the zookeeper.log next to it.
  const mayRepeat = newestFirst.map(spanOf).some(({ to }, at, all) => {
    const newer = all[at - 1];
    return newer !== undefined && to >= newer.from;
  });
  const uriByRecord = new Map<string, string>();
  const select = (record: LogRecord, { log, clock }: DatedLog): LogRecord | undefined => {
    const at = clock.toInstant(record.stamp);
    if (!(at >= span.from && at <= span.to)) return undefined;
    if (!mayRepeat) return record;
    const key = `${at} ${record.message.trim()}`;
    if (!uriByRecord.has(key)) uriByRecord.set(key, log.uri);
    return uriByRecord.get(key) === log.uri ? record : undefined;
  };
  // An unreadable log is reported elsewhere.
  const counting = { select, onUnreadable: () => undefined, signal };
  const end = Math.min(span.to, newestFirst[0] ? spanOf(newestFirst[0]).to : 0);
  const part = partBefore(newestFirst, [end], [end - span.from], MAX_WARNING_BYTES);
  const counted = await countWarnings(part, MAX_WARNINGS, counting);
  return { tables: counted.tables, unreadUntil: end - Math.min(part.cutMs, counted.cutMs) };
}

/**
 * Takes the warnings from the tables of whole logs. Undefined if a table is missing or inexact, if the span cuts a
 * log, or if one log may repeat another.
 */
function wholeWarnings(logs: readonly DatedLog[], span: Span): CountedLog[] | undefined {
  const tables: CountedLog[] = [];
  const ranges: Span[] = [];
  for (const dated of logs) {
    const table = countedTable(dated.log);
    // The members of a family can have different levels.
    if (!table || table.uncounted > 0 || table.templates.some(({ masked }) => masked)) return undefined;
    const templates = table.templates.filter(({ level }) => weightOf(level) >= weightOf('WARN'));
    const times = templates.map((template) => timesOf(template, dated));
    const from = Math.min(...times.map((time) => time.from));
    const to = Math.max(...times.map((time) => time.to));
    if (from < span.from || to > span.to || ranges.some((other) => from <= other.to && other.from <= to))
      return undefined;
    ranges.push({ from, to });
    tables.push({ dated, table: { templates, uncounted: 0 }, share: 1 });
  }
  return tables;
}

/** Returns when a message came first and last. */
export const timesOf = ({ periods }: Template, { clock }: DatedLog): { from: Instant; to: Instant } => ({
  from: clock.toInstant((periods[0] as Period).from),
  to: clock.toInstant((periods.at(-1) as Period).to),
});

/** A message whose times are all known for `readMs` before each time in question. */
export interface TimedMessage {
  readonly message: LoggedMessage;
  readonly readMs: number;
  /** The time that its log covers. */
  readonly covered: Span;
}

/**
 * Returns the messages in the windows before some instants, for one host after another. Earlier logs in the
 * list take priority. Logs that a limit leaves out, in whole or in part, are added to `skipped`. Rejects with the
 * signal's reason.
 */
export async function* messagesBefore(
  logs: readonly DatedLog[],
  { ends, lengthsMs, windows }: ComparedWindows,
  counting: Counting,
  skipped: Set<DatedLog>,
): AsyncGenerator<TimedMessage[]> {
  const planned: PlannedLog[] = [];
  let bytesLeft = MAX_BYTES;
  const wantedUpTo = new Map(
    lengthsMs.map((ms) => [ms, joinSpans(windows.filter(({ from, to }) => Math.round(to - from) <= ms))]),
  );
  // The ordinary minutes lie in most data files, and the samples of a few seconds each already exceed MAX_LOG_BYTES.
  const skipsRawSamples = !fitsRawSamples(logs.map(({ log }) => log));
  for (const dated of logs) {
    if (planned.length === MAX_LOGS || (skipsRawSamples && dated.log.decoded?.samples)) {
      skipped.add(dated);
      continue;
    }
    const log = await indexed(dated, counting);
    if (!log) continue;
    // A job that takes minutes to do harm is in another program's log. Server logs are too dense for that window.
    const ownLengthsMs = lengthsMs.filter((ms) => ms <= MINUTE_MS || isFromOtherProgram(dated.log));
    const share = dated.log.dialect.mayMatter ? SAMPLES_SHARE : 1;
    const near = partBefore([log], ends, ownLengthsMs, Math.min(MAX_LOG_BYTES, bytesLeft) / share);
    if (near.cutMs < Infinity) skipped.add(dated);
    const part =
      near.bytes > 0 && near.lengthMs < near.cutMs
        ? narrowPart(near, wantedUpTo.get(near.lengthMs) ?? [])
        : undefined;
    bytesLeft -= (part?.bytes ?? 0) * share;
    if (part ?? countedTable(dated.log)) planned.push({ log, part });
  }
  for (const ofHost of Map.groupBy(planned, ({ log }) => log.dated.node).values())
    yield (await mapConcurrently(ofHost, 1, (log) => timedMessages(log, counting, skipped))).flat();
}

/** A log, and the part of it to count. It has none if not even the shortest window fits. */
interface PlannedLog {
  readonly log: IndexedLog;
  readonly part: PartBefore | undefined;
}

/** Counts the part. If that is not all that was asked for, the table of the whole log adds its rare messages. */
async function timedMessages(
  { log, part }: PlannedLog,
  counting: Counting,
  skipped: Set<DatedLog>,
): Promise<TimedMessage[]> {
  const { tables, cutMs } = await countPart(part ?? { blocks: [] }, { ...counting, isOnlyChanges: true });
  if (cutMs < Infinity) skipped.add(log.dated);
  const rare = skipped.has(log.dated) ? rareMessages(log.dated) : [];
  const known = new Set(rare.map(identityOf));
  const others = new LogMessages(tables).messages.filter((message) => !known.has(identityOf(message)));
  const covered = spanOf(log);
  return [
    ...rare.map((message) => ({ message, readMs: Infinity, covered })),
    ...others.map((message) => ({ message, readMs: part?.lengthMs ?? 0, covered })),
  ];
}

/** Returns the messages whose every time is in the table of the whole log. None if that has not been built. */
function rareMessages(dated: DatedLog): readonly LoggedMessage[] {
  const table = countedTable(dated.log);
  return new LogMessages(table ? [{ dated, table, share: 1 }] : []).messages.filter(({ occurrences }) =>
    occurrences.every(({ from, to }) => to - from < BURST_MS),
  );
}
