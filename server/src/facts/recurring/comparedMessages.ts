import { isFromOtherProgram } from '../../files/logFile.ts';
import { blocksInSpans, recordsInSpans } from '../../files/recordsInSpans.ts';
import { instant, type Span, type Stamp } from '../../log/instant.ts';
import { addTo, listsBy } from '../../log/listsBy.ts';
import type { LogRecord } from '../../log/record.ts';
import { BURST_MS, TableBuilder, type TemplateTable } from '../../log/templates/table.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Omissions } from '../omissions.ts';
import { identityOf } from '../routine/acrossLogs.ts';
import { type LoggedMessage, LogMessages, type Occurrence } from '../routine/logMessages.ts';
import { countedTable } from '../routine/tables.ts';
import {
  candidateTest,
  type ComparedTimes,
  maxCandidates,
  type MessageTimes,
  MINUTE_MS,
  WINDOWS_MS,
} from './precursors.ts';

/** Events that are known to disturb a server, however they are worded in the log. */
const KNOWN_EVENTS = ['snapshot', 'purge', 'slow-ping', 'retransmission'] as const;
export type KnownEvent = (typeof KNOWN_EVENTS)[number];

/** A message of one host, within the compared times. */
export interface ComparedMessage extends MessageTimes {
  readonly event: KnownEvent | undefined;
  /** The message in each log that has it. */
  readonly parts: readonly [LoggedMessage, ...LoggedMessage[]];
  /** The first of those logs. */
  readonly log: DatedLog;
}

/** The maximum bytes that are read from one log, and from all logs. */
const MAX_LOG_BYTES = 6 << 20;
const MAX_BYTES = 24 << 20;
const MAX_LOGS = 100;
/** One job runs on two hosts if their messages are always this close. */
const SAME_RUN_MS = 5_000;
/** A reply to a ping normally takes under a millisecond. */
const MIN_SLOW_PING_MS = 200;

/**
 * Builds the table of messages for the time just before each occurrence of an incident, and for ordinary minutes.
 * Earlier logs in the list take priority. In a dense log, only the end of each minute is read. `skipped` are the
 * logs that the limits left out, in whole or in part. If one has a table already, that adds its rarer messages. `gaveUp` is set if there are too many messages to compare.
 * Rejects with the signal's reason.
 */
export async function comparedMessages(
  logs: readonly DatedLog[],
  comparison: ComparedTimes,
  omissions: Omissions,
  control: TaskControl,
): Promise<{ messages: ComparedMessage[]; skipped: DatedLog[]; gaveUp?: true }> {
  const limit = maxCandidates(comparison);
  // With so few occurrences, no message could stand out from chance.
  if (limit < 1) return { messages: [], skipped: [] };
  const { reads, skipped } = await planReads(logs, comparison, omissions, control);
  const isCandidate = candidateTest(comparison);
  const candidates = new Map<number, ComparedMessage[]>();
  let count = 0;
  for (const ofHost of listsBy(reads, ({ dated }) => dated.node).values()) {
    const found: { message: LoggedMessage; read: PlannedRead }[] = [];
    for (const read of ofHost) {
      const table = await readTable(read, omissions, control);
      if (table.uncounted > 0) skipped.push(read.dated);
      const rare = skipped.includes(read.dated) ? rareMessages(read.dated) : [];
      const known = new Set(rare.map(identityOf));
      for (const message of rare) found.push({ message, read: { ...read, readMs: Infinity } });
      for (const message of messagesOf(read.dated, table))
        if (!known.has(identityOf(message))) found.push({ message, read });
    }
    for (const [identity, same] of listsBy(found, ({ message }) => identityOf(message))) {
      const message = joinParts(same);
      if (!isCandidate(message) || candidates.get(identity)?.some((other) => areSameRuns(message, other)))
        continue;
      addTo(candidates, identity, message);
      // With too many candidates nothing can be significant, whatever the other logs add.
      if (++count > limit) return { messages: [], skipped, gaveUp: true };
    }
  }
  return { messages: [...candidates.values()].flat(), skipped };
}

const messagesOf = (dated: DatedLog, table: TemplateTable): readonly LoggedMessage[] =>
  new LogMessages([{ dated, table, share: 1 }]).messages;

/** Returns the messages whose every time is in the table of the whole log. None if that has not been built. */
function rareMessages(dated: DatedLog): LoggedMessage[] {
  const table = countedTable(dated.log);
  return (table ? messagesOf(dated, table) : []).filter(
    ({ template: { kind }, occurrences }) =>
      !(kind && eventOf({ kind, fields: {} })) && occurrences.every(({ from, to }) => to - from < BURST_MS),
  );
}

/** Counts the records in the planned spans. A known event counts as one message, however it is worded. */
async function readTable(
  { dated: { log }, timeIndex, spans }: PlannedRead,
  omissions: Omissions,
  control: TaskControl,
): Promise<TemplateTable> {
  const [builder, yielder] = [new TableBuilder(), new Yielder(control)];
  try {
    for await (const batch of recordsInSpans(log, timeIndex, spans, control.signal)) {
      for (const record of batch) {
        const event = eventOf(record);
        if (event) builder.add({ ...record, level: 'INFO', kind: event, message: event, fields: {} });
        else if (!record.detail && record.message.trim() !== '') builder.add(record);
      }
      await yielder.yieldIfDue();
    }
  } catch (error) {
    omissions.onUnreadable(log, control.signal)(error);
  }
  return builder.finish();
}

function joinParts(same: readonly { message: LoggedMessage; read: PlannedRead }[]): ComparedMessage {
  const parts = same.map(({ message }) => message) as [LoggedMessage, ...LoggedMessage[]];
  const [{ template, occurrences }] = parts;
  return {
    event: KNOWN_EVENTS.find((event) => event === template.text),
    parts,
    log: (occurrences[0] as Occurrence).dated,
    times: [...new Set(parts.flatMap((part) => part.occurrences.map(({ from }) => from)))].sort(
      (a, b) => a - b,
    ),
    covered: same.map(({ read }) => read.covered),
    readMs: Math.min(...same.map(({ read }) => read.readMs)),
  };
}

const areSameRuns = ({ times }: MessageTimes, other: MessageTimes): boolean =>
  times.length === other.times.length &&
  times.every((at, index) => Math.abs(at - (other.times[index] ?? 0)) <= SAME_RUN_MS);

/** Finds the line on which a message came at one of its times. */
export function locationAt({ parts }: ComparedMessage, at: number | undefined): LineLocation | undefined {
  const found = parts.flatMap(({ occurrences }) => occurrences).find(({ from }) => from === at);
  return found && { uri: found.dated.log.uri, line: found.period.lastLine };
}

interface PlannedRead {
  readonly dated: DatedLog;
  readonly timeIndex: TimeIndex;
  readonly spans: readonly { readonly from: Stamp; readonly to: Stamp }[];
  readonly covered: Span;
  readonly readMs: number;
}

/** Chooses for each log the longest window that the limits allow. Rejects with the signal's reason. */
async function planReads(
  logs: readonly DatedLog[],
  { starts, ordinary, otherHours }: ComparedTimes,
  omissions: Omissions,
  control: TaskControl,
): Promise<{ reads: PlannedRead[]; skipped: DatedLog[] }> {
  const reads: PlannedRead[] = [];
  const skipped: DatedLog[] = [];
  const ends = [...starts, ...otherHours, ...ordinary.map(({ to }) => to)].sort((a, b) => a - b);
  let bytesLeft = MAX_BYTES;
  for (const datedLog of logs) {
    const { log, clock } = datedLog;
    if (reads.length === MAX_LOGS) {
      skipped.push(datedLog);
      continue;
    }
    const timeIndex = await log.timeIndex(control).catch(omissions.onUnreadable(log, control.signal));
    control.signal?.throwIfAborted();
    if (!timeIndex?.range) continue;
    const covered = { from: clock.toInstant(timeIndex.range.min), to: clock.toInstant(timeIndex.range.max) };
    // A job that takes minutes to do harm is in another program's log. Server logs are too dense for that window.
    const windowsMs = WINDOWS_MS.filter((ms) => ms <= MINUTE_MS || isFromOtherProgram(log));
    const plan = windowsMs
      .map((readMs) => {
        const spans = mergeSpans(ends.map((to) => ({ from: to - readMs, to }))).map(({ from, to }) => ({
          from: clock.toStamp(instant(from)),
          to: clock.toStamp(instant(to)),
        }));
        const sizes = blocksInSpans(timeIndex, spans).map(
          (block) => (timeIndex.offsets[block + 1] ?? log.size) - (timeIndex.offsets[block] ?? 0),
        );
        return { readMs, spans, bytes: sizes.reduce((sum, size) => sum + size, 0) };
      })
      .findLast(({ bytes }) => bytes <= Math.min(MAX_LOG_BYTES, bytesLeft));
    if (plan?.readMs !== windowsMs.at(-1)) skipped.push(datedLog);
    if (!plan?.bytes && !countedTable(log)) continue;
    bytesLeft -= plan?.bytes ?? 0;
    reads.push({ dated: datedLog, timeIndex, covered, readMs: 0, spans: [], ...plan });
  }
  return { reads, skipped };
}

function eventOf({ kind, fields }: Pick<LogRecord, 'kind' | 'fields'>): KnownEvent | undefined {
  if (kind === 'retransmission' || fields['retransmission'] === true) return 'retransmission';
  if (kind === 'snapshot-started' || kind === 'snapshot-taken') return 'snapshot';
  if (kind === 'purge-task' || kind === 'file-purged') return 'purge';
  return kind === 'ping-timed' && Number(fields['durationMs']) >= MIN_SLOW_PING_MS ? 'slow-ping' : undefined;
}

/** Joins spans that touch. They must be in order. */
function mergeSpans(spans: readonly Span[]): Span[] {
  const result: Span[] = [];
  for (const span of spans) {
    const last = result.at(-1);
    if (last && span.from <= last.to) result[result.length - 1] = { from: last.from, to: span.to };
    else result.push(span);
  }
  return result;
}
