import type { LogFile } from '../../files/logFile.ts';
import { searchLog } from '../../files/searchLog.ts';
import { cached, cachedAsync } from '../../log/cached.ts';
import { sharedEventKey } from '../../log/sharedEvent.ts';
import { lineText } from '../../reading/records/lineText.ts';
import { findText, type OnLines } from '../../reading/search/findText.ts';
import type { TaskControl } from '../../reading/yielder.ts';

/** An event that both a server log and a transaction log record, such as a new session, as seen in one. */
export interface SharedEvent {
  /** In ms, by the clock of the log. */
  readonly stamp: number;
  /** 0-based. */
  readonly line: number;
  readonly byteOffset: number;
}

/** How many events of one log are compared. More would add no certainty. */
const MAX_EVENTS = 1_000;

const cachedEvents = cachedAsync(readEvents);

/**
 * Finds the shared events in a log, by their `sharedEventKey`. An unreadable log has none. Rejects with the
 * signal's reason.
 */
export async function sharedEvents(
  log: LogFile,
  control: TaskControl,
): Promise<ReadonlyMap<string, SharedEvent>> {
  try {
    return await cachedEvents(log, control);
  } catch {
    control.signal?.throwIfAborted();
    return new Map();
  }
}

async function readEvents(log: LogFile, control: TaskControl): Promise<ReadonlyMap<string, SharedEvent>> {
  const events = new Map<string, SharedEvent>();
  const { sharedEventReader } = log.dialect;
  if (!sharedEventReader) return events;
  const headerFinder = log.dialect.headerFinder();
  const add = (bytes: Uint8Array, line: number, byteOffset: number, isFirst = false): void => {
    const event = sharedEventReader.keyOfLine(decoder.decode(bytes), isFirst);
    const stamp = headerFinder.stampAt(bytes, 0, bytes.length);
    if (event === undefined || !Number.isFinite(stamp)) return;
    // Keep the first occurrence, except for the start of a transaction log file. Its name is reused after the
    // data was wiped, and only the later file still exists.
    if (!events.has(event) || event.startsWith(sharedEventKey.fileBegan('')))
      events.set(event, { stamp, line, byteOffset });
  };
  add(encoder.encode(await log.read((source) => lineText(source, 0))), 0, 0, true);
  const needles = sharedEventReader.texts.map((text) => encoder.encode(text));
  await searchLog(
    log,
    needles,
    (lines) => {
      for (const { bytes, line, offset } of lines) if (bytes) add(bytes, line, offset);
      return events.size < MAX_EVENTS;
    },
    control,
  );
  return events;
}

/** How many bytes at the end of a log are searched for its last events. */
const LAST_BYTES = 16 << 20;

/**
 * Finds the timestamps of the events at the end of a log. A log may go back for months, while a server keeps
 * only its latest transactions. Never rejects.
 */
export const lastEvents = cached((log: LogFile): Promise<ReadonlyMap<string, number>> =>
  readLastEvents(log).catch(() => new Map<string, number>()),
);

async function readLastEvents(log: LogFile): Promise<ReadonlyMap<string, number>> {
  const { sharedEventReader } = log.dialect;
  const needles = sharedEventReader?.texts.map((text) => encoder.encode(text)) ?? [];
  const headerFinder = log.dialect.headerFinder();
  const events: [string, number][] = [];
  const add: OnLines = (lines) => {
    for (const bytes of lines.flatMap((line) => line.bytes ?? [])) {
      const event = sharedEventReader?.keyOfLine(decoder.decode(bytes), false);
      const stamp = headerFinder.stampAt(bytes, 0, bytes.length);
      if (event !== undefined && Number.isFinite(stamp)) events.push([event, stamp]);
    }
  };
  await log.read((source) =>
    findText(source, needles, add, {}, { from: Math.max(0, source.size - LAST_BYTES), to: source.size }),
  );
  return new Map(events);
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
