import { t } from '#translate';
import { isNote } from '../files/discover.ts';
import { toLineOfLog } from '../files/excerpts/documentLines.ts';
import { findOriginal } from '../files/excerpts/findOriginal.ts';
import { isFromOtherProgram, isLog, type LogFile } from '../files/logFile.ts';
import { readNotes } from '../files/notes.ts';
import { partAt } from '../files/partAt.ts';
import type { LogRecord } from '../log/record.ts';
import type { CorrelateParams } from '../protocol/correlation.ts';
import { waitUpTo } from '../reading/promises.ts';
import { recordAt } from '../reading/records/recordAt.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { findCopies } from '../workspace/copies/findCopies.ts';
import { findOriginalLine } from '../workspace/copies/originalLine.ts';
import { type LineOfLog, resolveExportLine, resolveLine } from '../workspace/resolveLine.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import type { CorrelationStart } from './correlateLogs.ts';
import { CannotAnswer } from './pivot.ts';
import { isTimelineEntry, timeInNotes } from './timeInNotes.ts';

/**
 * Finds where a correlation from a 0-based line starts: at its record, or at its timestamp in any other text.
 * `text` replaces the content on disk. Undefined if there is neither. Rejects with {@link CannotAnswer} if the
 * line has many messages of an export, and no `character` selects one.
 */
export async function startAtLine(
  snapshot: Snapshot,
  { uri, line, character, text }: Extract<CorrelateParams, { uri: string }>,
  control?: TaskControl,
): Promise<CorrelationStart | undefined> {
  const file = snapshot.findAny(uri);
  const log = file && isLog(file) ? file : undefined;
  if (!log && file?.convertedUri !== undefined) {
    const message = await resolveExportLine(snapshot, file, { line, character }, control);
    if (message) return message;
    const name = snapshot.nameOf(file.convertedUri);
    throw new CannotAnswer(t('This line is not a single log message. Correlate from a line of {0}.', name));
  }
  const start = log && (await resolveLine(snapshot, log, line, control));
  if (start && log.unsavedText !== undefined && uri.startsWith('untitled:')) {
    const collected = snapshot.logs.filter((other) => other.unsavedText === undefined);
    const original = await findOriginal(start.log, start.line, collected, control);
    if (original) return { ...original, isCopy: true };
  }
  if (start && !log.quoted && !isNote(uri)) return orOriginal(start, snapshot);
  const part = log && (await partAt(log, line, control));
  const ownLine = part ? toLineOfLog(part, line) : line;
  const record = part && (await datedRecordAt(part, ownLine, control));
  if (record?.line === ownLine) return start;
  const content = log?.notesText ?? text ?? (await readNotes(uri, snapshot.bundles).catch(() => undefined));
  const lines = content?.split(/\r\n|\n|\r/, line + 1) ?? [];
  if (line >= lines.length) return start;
  const undatedScope = start ? 'line' : 'above';
  const continuesRecord = record !== undefined && !isTimelineEntry(lines[line] ?? '');
  const time = timeInNotes(lines, continuesRecord ? 'dated' : undatedScope);
  if (time === undefined) return start;
  // Notes mix layouts, so a line that begins with a date may have been read as part of the record above.
  return continuesRecord && (lines[line] ?? '').indexOf(time) > MAX_HEADER_COLUMN ? start : { time };
}

/** How long a correlation waits to learn which logs are copies. */
const COPIES_WAIT_MS = 100;

/** Moves to the line that another program's line repeats, because findings know a client by its own log. */
async function orOriginal(start: LineOfLog, snapshot: Snapshot): Promise<LineOfLog> {
  if (!isFromOtherProgram(start.log)) return start;
  const copies =
    snapshot.ensembleIfBuilt?.roster.copies ?? (await waitUpTo(COPIES_WAIT_MS, findCopies(snapshot)));
  const sources = (copies?.get(start.log.uri)?.sources ?? [])
    .flatMap((uri) => snapshot.findAny(uri) ?? [])
    .filter(isLog);
  const original =
    sources.length > 0 && (await findOriginalLine(start.log, start.line, sources).catch(() => undefined));
  return original ? { ...original, isCopy: true } : start;
}

async function datedRecordAt(
  log: LogFile,
  line: number,
  control?: TaskControl,
): Promise<LogRecord | undefined> {
  const timeIndex = await log.timeIndex(control);
  const record = await log.read((source) => recordAt(source, log.dialect, timeIndex, line));
  return record && record.line <= line && line <= record.endLine && Number.isFinite(record.stamp)
    ? record
    : undefined;
}

const MAX_HEADER_COLUMN = 16;
