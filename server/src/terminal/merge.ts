import { t } from '#translate';
import { CannotAnswer } from '../correlation/pivot.ts';
import { type RecordInContext, withContext } from '../features/allLogs/context.ts';
import { type FoldedRecord, foldFloods } from '../features/allLogs/floods.ts';
import { mergedRecords } from '../features/allLogs/mergedRecords.ts';
import { type RecordFilter, withFilter } from '../features/allLogs/recordFilter.ts';
import { namesException, withoutPrefixes } from '../features/allLogs/rowText.ts';
import {
  hasDates,
  type MergeSource,
  originalLogs,
  serverLabel,
  toMergeSource,
} from '../features/allLogs/sources.ts';
import { searchUndatedText } from '../features/allLogs/undatedText.ts';
import type { RecordSource } from '../features/logs/records.ts';
import { withDataFilesAround } from '../files/captures/dataFilesAround.ts';
import { toDocumentLine } from '../files/excerpts/documentLines.ts';
import { readingProblem } from '../files/logFile.ts';
import { cached } from '../log/cached.ts';
import { clockErrorNotes } from '../log/clock.ts';
import { instant } from '../log/instant.ts';
import { addTo } from '../log/lists.ts';
import { formatMoment } from '../log/zone.ts';
import { floodPrefix } from '../protocol/merged.ts';
import { padToWidth, textWidth } from '../protocol/textWidth.ts';
import { truncatedToWidth } from '../protocol/truncated.ts';
import { visibleText } from '../protocol/visibleText.ts';
import { zoneLabel } from '../protocol/zoneTexts.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { incompleteLines } from '../workspace/partlyRead.ts';
import { pathShortener } from '../workspace/places.ts';
import { unextractedNotes } from '../workspace/skippedFiles.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { displayPath, terminalWidth, warn } from './display.ts';
import { logsWithClocks, openPaths, withOtherPrograms } from './openPaths.ts';
import { OutputBuffer, type Print } from './outputBuffer.ts';
import { createRecordSerialiser } from './recordJson.ts';
import { outputZone, parseTimeRange } from './timeOptions.ts';

/** The maximum size of the logs that are decompressed only to measure clocks. */
const MAX_DECOMPRESSED_BYTES = 128 << 20;
/** ZooKeeper waits up to a minute before it tries to reach a peer again. */
const MAX_REPEAT_GAP_MS = 65_000;

/**
 * `log-lens merge PATH…`: prints the records of all logs in time order. Ties keep the order of the logs.
 * On a screen, `--hide-routine` also folds repeats and stack traces.
 */
export async function merge(args: Arguments, print: Print): Promise<number> {
  if (args.paths.length === 0) throw new UsageError('merge: specify log files or a folder');
  if (args.format === 'markdown') throw new UsageError('merge: --format must be text or json');
  if (args.context && !args.filter?.grep?.length) throw new UsageError('merge: -A, -B and -C need --grep');
  const opened = withOtherPrograms(
    await openPaths(args.paths, args.settings, { maxDecompressedBytes: MAX_DECOMPRESSED_BYTES }),
  );
  // Identify the servers first, because that measures their clocks.
  for (const note of clockErrorNotes((await opened.snapshot.ensemble()).clocks.values())) warn(note);
  const { snapshot, unusable } = opened;
  for (const note of unextractedNotes(snapshot)) warn(note);
  const { from = -Infinity, to = Infinity } = await parseTimeRange(args, snapshot);
  if (from > to) throw new UsageError(`merge: --from ${args.from ?? ''} is after --to ${args.to ?? ''}`);
  for (const { uri, reason } of unusable) warn(`${displayPath(uri)}: ${reason}`);
  let failures = unusable.length;
  const onUnreadable = ({ log }: DatedLog, error: unknown): void => {
    warn(t('{0}: {1}', displayPath(log.uri), readingProblem(error)));
    failures++;
  };
  const logs = originalLogs(await logsWithClocks(opened), snapshot);
  const hasRange = Number.isFinite(from) || Number.isFinite(to);
  const sources = await indexLogs(
    hasRange ? await withDataFilesAround(logs, { from, to }) : logs,
    snapshot,
    onUnreadable,
  );
  const zone = args.format === 'json' ? undefined : await outputZone(args, snapshot);
  const { context } = args;
  const run = async (search: RecordFilter, filter = search): Promise<number> => {
    const options = { onUnreadable, keepsCopies: zone === undefined };
    const all = mergedRecords(sources, { from, to }, filter, options);
    const records = context ? withContext(all, search, context) : all;
    const isOnScreen = terminalWidth(process.stdout) !== undefined;
    const hidesRoutine = args.filter?.hidesRoutine === true;
    const folds = isOnScreen && zone !== undefined && hidesRoutine && !context;
    const shown = folds ? withoutTraces(foldFloods(records, filter, MAX_REPEAT_GAP_MS)) : records;
    const isComplete = await printMerged(
      shown,
      zone,
      { hidesRoutine, ...(isOnScreen && { screen: screenFor(sources, snapshot) }) },
      print,
    );
    const undated = isComplete ? await searchUndatedText(snapshot, sources, search) : undefined;
    for (const { uri, line, text } of undated?.matches ?? [])
      warn(t('{0}: {1}', `${displayPath(uri)}:${line + 1}`, text));
    for (const note of undated?.notes ?? []) warn(note);
    if (folds && isComplete)
      warn(t('Repeats and long records are folded. Pipe the output to get whole records.'));
    for (const line of incompleteLines(snapshot)) warn(line);
    const { parsed, skipped } = filter.counts;
    const { kept } = search.counts;
    if (args.filter && isComplete)
      warn(t('{0} of {1} records hidden', parsed + skipped - kept, parsed + skipped));
    return failures > 0 ? 2 : Number(kept === 0);
  };
  return withFilter(args.filter ?? {}, sources, snapshot, (search) =>
    context
      ? withFilter({ ...args.filter, defersSearch: true }, sources, snapshot, (filter) => run(search, filter))
      : run(search),
  ).catch((error: unknown) => {
    throw error instanceof CannotAnswer ? new UsageError(error.message) : error;
  });
}

/** Indexes the logs that have dates, and warns about the others and about uncertain times. */
async function indexLogs(
  logs: readonly DatedLog[],
  snapshot: Snapshot,
  onUnreadable: (log: DatedLog, error: unknown) => void,
): Promise<MergeSource[]> {
  const sources: MergeSource[] = [];
  const filesByNote = new Map<string, string[]>();
  for (const dated of logs) {
    const { log, clock } = dated;
    const file = displayPath(log.uri);
    if (log.dialect.describesState) continue;
    if (!hasDates(dated)) {
      warn(
        clock.undated
          ? t('{0}: skipped: its records have no dates, and {1}', file, clock.undated)
          : t('{0}: skipped: its records have no dates', file),
      );
      continue;
    }
    if (clock.zone.plusMinusMs !== undefined) warn(t('{0}: {1}', file, clock.zone.reason));
    try {
      sources.push(await toMergeSource(dated, snapshot));
      for (const note of (await log.decoded?.notes()) ?? []) addTo(filesByNote, note, file);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
      onUnreadable(dated, error);
    }
  }
  for (const [note, [file = '', ...others]] of filesByNote)
    warn(t('{0}: {1}', others.length > 0 ? t('{0} and {1} more', file, others.length) : file, note));
  for (const note of assumedZoneNotes(sources)) warn(note);
  return sources;
}

/** Says once for each time zone which logs it is assumed for. */
function assumedZoneNotes(logs: readonly DatedLog[]): string[] {
  const assumed = logs.filter(({ log, clock }) => clock.zone.assumed && log.dialect.timeBase === 'local');
  return [...Map.groupBy(assumed, ({ clock }) => clock.zone.name)].flatMap(([name, [first, ...others]]) => {
    if (!first) return [];
    const file = displayPath(first.log.uri);
    return others.length === 0
      ? t('{0}: time zone {1} {2}', file, zoneLabel(name), first.clock.zone.reason)
      : t(
          'Time zone {0} is assumed for {1} logs. "log-lens clocks" says why.',
          zoneLabel(name),
          others.length + 1,
        );
  });
}

const STACK_FRAME = /\sat [\w$.<>/@-]{1,500}\(|\s\.\.\. \d{1,9} (?:more|common frames)|^\s*$/;
const MAX_OTHER_LINES = 3;

/** Keeps of the lines below each record the exceptions, their causes, and the first few that are no stack frames. */
async function* withoutTraces(
  batches: AsyncIterable<readonly FoldedRecord[]>,
): AsyncGenerator<readonly FoldedRecord[]> {
  const shorten = ([header = '', ...below]: readonly string[]): string[] => {
    const others = below.filter((line) => !STACK_FRAME.test(line));
    const kept = others.filter((line, index) => index < MAX_OTHER_LINES || namesException(line));
    const omitted = others.length - kept.length;
    return [header, ...kept, ...(omitted > 0 ? [t('… {0} more', omitted)] : [])];
  };
  for await (const batch of batches)
    yield batch.map((folded) => ({ ...folded, lines: [...shorten(folded.lines), ...(folded.chain ?? [])] }));
}

interface TextStyle {
  /** Absent for a pipe or a file. */
  readonly screen?: Screen;
  readonly hidesRoutine: boolean;
}

/** What the lines on a screen share, so that they need not repeat it. */
interface Screen {
  readonly labelOf: (source: DatedLog) => string;
  readonly nameOf: (uri: string) => string;
  /** The day and time zone of the last line. */
  day: string;
}

const MAX_LABEL_WIDTH = 12;

function screenFor(sources: readonly MergeSource[], snapshot: Snapshot): Screen {
  const labelOf = (source: DatedLog): string =>
    truncatedToWidth(serverLabel(source, snapshot), MAX_LABEL_WIDTH);
  const width = sources.reduce((widest, source) => Math.max(widest, textWidth(labelOf(source))), 0);
  const shorten = pathShortener(sources.map(({ log }) => displayPath(log.uri)));
  return {
    labelOf: (source) => padToWidth(labelOf(source), width),
    nameOf: (uri) => shorten(displayPath(uri)),
    day: '',
  };
}

/** Prints records as text in a time zone, or else as JSON. Returns false if standard output was closed. */
async function printMerged(
  batches: AsyncIterable<readonly FoldedRecord[]>,
  zone: string | undefined,
  style: TextStyle,
  print: Print,
): Promise<boolean> {
  const output = new OutputBuffer(print);
  const writerOf = cached((dated: MergeSource) => {
    const source = { ...dated, file: displayPath(dated.log.uri) };
    return zone === undefined ? jsonWriter(source) : textWriter(dated, source.file, zone, style);
  });
  for await (const batch of batches)
    for (const record of batch)
      if (output.add(writerOf(record.source)(record)) && !(await output.print())) return false;
  return output.print();
}

type RecordWriter = (record: FoldedRecord & RecordInContext) => string;

function jsonWriter(source: RecordSource): RecordWriter {
  const json = createRecordSerialiser(source);
  return ({ record }) => json(record);
}

/**
 * Formats `2023-10-24 10:32:31.666 +08:00  node9  zookeeper.log:48211  WARN   message`, with continuation
 * lines below. A screen has the day above its lines, the message without its prefixes, and the place last.
 */
function textWriter(
  dated: MergeSource,
  file: string,
  zone: string,
  { screen, hidesRoutine }: TextStyle,
): RecordWriter {
  const { log, clock, node } = dated;
  const label = screen?.labelOf(dated);
  // The message of a tcpmon sample says what changed, and its lines are mostly unchanged counters.
  const hasOnlyMessage = hidesRoutine && log.recognition.format.languageId === 'tcpmon-export';
  const name = node === undefined || file.split(/[\\/]/).includes(node) ? file : `${node} · ${file}`;
  return ({ record, lines, servers: serverCount, flood, source, followsGap }) => {
    const { line, level = '', stamp } = record;
    const message = screen ? withoutPrefixes(source, record.message) : record.message;
    const moment = formatMoment(clock.toInstant(stamp), zone);
    const end = flood && formatMoment(instant(flood.until), zone).slice(0, 19);
    const until = end && t('until {0}', end.replace(moment.slice(0, 11), ''));
    const text = `${level.padEnd(5)}  ${floodPrefix(flood, until)}${message}`.trimEnd();
    const serverCountText = serverCount > 1 ? ` (${t('on {0} servers', serverCount)})` : '';
    const lineNumber = toDocumentLine(log, line) + 1;
    const [date, time, offset] = screen ? moment.split(' ') : [];
    const firstLine = screen
      ? `${time}  ${label ? `${label}  ` : ''}${text}${serverCountText}  (${screen.nameOf(log.uri)}:${lineNumber})`
      : `${`${moment}  ${name}:${lineNumber}  ${text}`.trimEnd()}${serverCountText}`;
    const heading = screen ? dayHeading(screen, `${date} ${offset}`) : '';
    // In a shared file, the lines of other logs are blank.
    const below = hasOnlyMessage ? [] : lines.slice(1).filter((line) => line !== '' || !source.log.isOwn);
    const rest = below.map((continuation) => `    ${visibleText(continuation)}\n`);
    return `${followsGap ? '--\n' : ''}${heading}${visibleText(firstLine)}\n${rest.join('')}`;
  };
}

/** Returns a line with the day, if that has changed. */
function dayHeading(screen: Screen, day: string): string {
  if (screen.day === day) return '';
  screen.day = day;
  return `── ${day} ──\n`;
}
