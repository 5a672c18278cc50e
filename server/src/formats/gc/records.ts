import { t } from '#translate';
import { NO_STAMP, type Stamp, stamp as stampOf } from '../../log/instant.ts';
import type { Fields, FieldValue, Level, LogRecord } from '../../log/record.ts';
import { formatGcTime } from '../../log/gcTime.ts';
import { causeMeaning } from './causes.ts';
import type { GcEvent } from './gcEvent.ts';
import { formatChange } from './quantities.ts';

/** A longer pause gets a warning: it takes a noticeable part of ZooKeeper's 2000 ms tick. */
export const NOTABLE_MS = 200;
/** A pause of this length can expire a session or break a quorum connection. */
export const SEVERE_MS = 2000;

/** The position of a record in its file. */
export type RecordPosition = Pick<LogRecord, 'line' | 'endLine' | 'byteOffset'>;

/**
 * Creates the record of an event. `stamp` is its printed timestamp, or `UNDATED` (-Infinity) if it has none.
 * `text` is the message for events of the kind `other`.
 */
export function recordOf(event: GcEvent, position: RecordPosition, stamp: Stamp, text?: string): LogRecord {
  const eventPeriod = eventSpan(event, stamp);
  const level = levelOf(event);
  return {
    line: position.line,
    endLine: position.endLine,
    byteOffset: position.byteOffset,
    stamp: Number.isFinite(stamp) ? stamp : NO_STAMP,
    ...(eventPeriod && { eventPeriod }),
    ...(eventPeriod && stopsAllThreads(event) && { title: titleWithQuotes(event) }),
    ...(event.beginsPause && { beginsPause: event.isFull ? 'full' : 'other' }),
    level,
    ...(level === 'WARN' || level === 'ERROR' ? { landmark: headline(event) } : {}),
    kind: event.kind,
    message: event.kind === 'other' && text !== undefined ? text : summaryOf(event),
    ...(event.isDetail && { detail: true }),
    fields: fieldsOf(event),
  };
}

/** Computes an event's start and end from its timestamp and duration. Undefined if either is missing. */
export function eventSpan(event: GcEvent, stamp: Stamp): { start: Stamp; end: Stamp } | undefined {
  const { durationMs } = event;
  if (durationMs === undefined || !Number.isFinite(stamp)) return undefined;
  const otherEnd = stampOf(event.timestampMarks === 'start' ? stamp + durationMs : stamp - durationMs);
  return event.timestampMarks === 'start' ? { start: stamp, end: otherEnd } : { start: otherEnd, end: stamp };
}

/** Chooses an event's level by the length of its pause. See the thresholds above. */
export function levelOf(event: GcEvent): Level {
  if (event.isDetail) return 'DEBUG';
  if (event.kind !== 'pause' && event.kind !== 'stop') return 'INFO';
  const ms = event.durationMs ?? 0;
  if (ms >= SEVERE_MS) return 'ERROR';
  return ms > NOTABLE_MS || event.isFull ? 'WARN' : 'INFO';
}

const stopsAllThreads = ({ kind }: GcEvent): boolean => kind === 'pause' || kind === 'stop';

/**
 * Matches a plausible name of a pause or safepoint. Longer text is quoted, so that a log cannot pass it off
 * as our own words.
 */
const PLAIN_NAME = /^(?:Pause |Degenerated |Whole-)?\w{1,40}(?: \w{1,12}){0,2}(?: \([\w ]{1,16}\))?$/;

const quoted = (text: string): string => `“${text.replaceAll(/[“”]/g, '"')}”`;

/**
 * Builds the title. It is used in our sentences, so a name or cause that HotSpot does not print is quoted as
 * log text.
 */
function titleWithQuotes(event: GcEvent): string {
  const { title, cause, kind } = event;
  const name = kind === 'stop' || PLAIN_NAME.test(title) ? title : quoted(title);
  const isKnown = cause === undefined || /^\w{1,40}$/.test(cause) || causeMeaning(cause) !== undefined;
  return name + reasonsOf(isKnown ? event : { ...event, cause: quoted(cause) });
}

/** Formats an event's title, cause and duration: `Full GC (Ergonomics) 1.188 s`. */
function headline(event: GcEvent): string {
  const { durationMs } = event;
  const duration = durationMs === undefined ? '' : ` ${formatGcTime(durationMs)}`;
  return `${event.title}${reasonsOf(event)}${duration}`;
}

/** Formats the cause and remarks: ` (Ergonomics)`. */
function reasonsOf({ cause, remarks }: GcEvent): string {
  const reasons = [...(cause === undefined ? [] : [cause]), ...remarks];
  return reasons.length > 0 ? ` (${reasons.join(', ')})` : '';
}

/** Summarises an event: `Full GC (Ergonomics) 1.188 s, 1427 MB → 1344 MB of 1603 MB`. */
export function summaryOf(event: GcEvent): string {
  const { heap, kind, timeToSafepointMs } = event;
  return [
    headline(event),
    ...(heap && kind !== 'stop' ? [formatChange(heap)] : []),
    ...(kind === 'concurrent' ? [t('not a pause')] : []),
    ...(timeToSafepointMs !== undefined && timeToSafepointMs > 10
      ? [t('including {0} to reach the safepoint', formatGcTime(timeToSafepointMs))]
      : []),
  ].reduce((before, part) => t('{0}, {1}', before, part));
}

/** Returns the record's fields, omitting those that the log does not give. */
function fieldsOf(event: GcEvent): Fields {
  const fields: Record<string, FieldValue> = {};
  const add = (name: string, value: FieldValue | undefined): void => {
    if (value !== undefined) fields[name] = value;
  };
  const addTimes = (): void => {
    add('userS', event.cpu?.userS);
    add('sysS', event.cpu?.sysS);
    add('realS', event.cpu?.realS);
    add('gcId', event.gcId);
  };
  if (event.kind === 'other' && event.durationMs === undefined) {
    add('uptimeS', event.uptimeS);
    addTimes();
    return fields;
  }
  add('cause', event.cause);
  add('collection', event.name);
  if (event.kind === 'pause') {
    add('full', event.isFull);
    // True if both generations were collected, even if the log does not call it a full GC.
    add('fullByEffect', event.collectsWholeHeap);
  }
  add('durationMs', event.durationMs);
  add('uptimeS', event.uptimeS);
  add('beforeKb', event.heap?.beforeKb);
  add('afterKb', event.heap?.afterKb);
  add('capacityKb', event.heap?.capacityKb);
  addTimes();
  return fields;
}
