import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { messageTemplate } from '../../facts/routine/template.ts';
import { readLines, recordOnLine } from '../../files/blockCache.ts';
import { findLogOrDataFile } from '../../files/captures/dataFilesAround.ts';
import { isLog } from '../../files/logFile.ts';
import type { Instant } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import type { LogLineAnswer } from '../../protocol/merged.ts';
import { recordsBetween } from '../../reading/records/recordsBetween.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { withNewLines } from '../../workspace/clocks/withNewLines.ts';
import { resolveExportLine, resolveLine } from '../../workspace/resolveLine.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { leadIn, logToRead } from './filteredRecords.ts';
import { allDatedLogs, hasDates } from './sources.ts';

/** A record in the log that is analysed. `line` is the requested one, which may be below the record's first. */
export interface LocatedRecord extends DatedLog {
  readonly record: LogRecord;
  readonly line: number;
  readonly at: Instant | undefined;
}

interface LineOptions extends TaskControl {
  /** The files as they are now, if the line may be newer than the snapshot. */
  readonly latest?: Snapshot;
}

/** Finds the record on a line of any log. Rejects with {@link CannotAnswer} or the signal's reason. */
export async function locateRecord(
  snapshot: Snapshot,
  { uri, line: requested }: LineLocation,
  { latest = snapshot, ...control }: LineOptions,
): Promise<LocatedRecord> {
  const file = latest.findAny(uri);
  const found =
    file &&
    (await (isLog(file)
      ? resolveLine(latest, file, requested, control)
      : resolveExportLine(latest, file, { line: requested }, control)));
  if (found) {
    const { log, line } = found;
    const analysed = findLogOrDataFile(await allDatedLogs(snapshot, control), log.uri);
    const dated = analysed && (await withNewLines(analysed, snapshot, latest));
    // Editors show an empty line after the last one.
    const record =
      dated && ((await recordOnLine(dated.log, line)) ?? (await recordOnLine(dated.log, line - 1)));
    if (record) return { ...dated, record, line, at: instantOf(record, dated) };
  }
  throw new CannotAnswer(t('Put the cursor on a line of a log first.'));
}

export const instantOf = (record: LogRecord, dated: DatedLog): Instant | undefined =>
  hasDates(dated) && Number.isFinite(record.stamp) ? dated.clock.toInstant(record.stamp) : undefined;

/** Answers `logLens/line`. Rejects like {@link locateRecord}. */
export async function logLine(
  snapshot: Snapshot,
  location: LineLocation,
  control: LineOptions,
): Promise<LogLineAnswer> {
  const located = await locateRecord(snapshot, location, control);
  const { log, node, record, at } = located;
  const template = messageTemplate(log.dialect.catalogue ? record : await amongNeighbours(located));
  return { uri: log.uri, line: record.line, instant: at, node, template };
}

const MAX_TEXT_LINES = 200;
const MAX_TEXT_COLUMNS = 2_000;

/** Answers `logLens/recordText`, with the beginning of a long record. Rejects like {@link locateRecord}. */
export async function recordText(
  snapshot: Snapshot,
  location: LineLocation,
  control: LineOptions,
): Promise<string[]> {
  const { log, record, line } = await locateRecord(snapshot, location, control);
  const lines = await readLines(log, line, Math.min(record.endLine, line + MAX_TEXT_LINES - 1));
  return lines.map((text) => text.slice(0, MAX_TEXT_COLUMNS));
}

/** Reads a record again as a merge does. The message of a socket sample or a GC depends on the lines before. */
async function amongNeighbours({ log, record }: LocatedRecord): Promise<LogRecord> {
  const timeIndex = await log.timeIndex();
  const span = { from: leadIn(timeIndex, record.stamp), to: record.stamp };
  for await (const batch of recordsBetween(logToRead(log, timeIndex), span)) {
    const found = batch.findLast(
      (other) => other.record.line <= record.line && record.line <= other.record.endLine,
    );
    if (found) return found.record;
  }
  return record;
}
