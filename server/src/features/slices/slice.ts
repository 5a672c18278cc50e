import { t } from '#translate';
import { describeLanding } from '../../correlation/landing.ts';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { resolveTime } from '../../correlation/resolveTime.ts';
import { defaultsOfLog } from '../../correlation/timeDefaults.ts';
import { isLog, type LogFile, orGenericLog, readingProblem } from '../../files/logFile.ts';
import { findInText } from '../../files/slices/findInText.ts';
import { cutAround, type SliceRange } from '../../files/slices/sliceCut.ts';
import { lineOfHit, readSliceText, sizeOf } from '../../files/slices/sliceText.ts';
import { PatternError } from '../../files/textMatcher.ts';
import { type Clock, localClock } from '../../log/clock.ts';
import { instant, type Instant, stamp } from '../../log/instant.ts';
import type { Landing } from '../../protocol/correlation.ts';
import { type Slice, parseSliceUri, sliceUri } from '../../protocol/documentUris.ts';
import type {
  FindAnswer,
  FindParams,
  SliceAnswer,
  SliceParams,
  SlicePosition,
} from '../../protocol/slice.ts';
import { formatCount } from '../../protocol/units.ts';
import { readAround } from '../../reading/around/neighbourhood.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { TooManyFiles, type Workspace } from '../../workspace/workspace.ts';
import { checkSlice, unusableReason } from './sliceOrigin.ts';
import { serverNameOf, sliceTitle } from './sliceTitle.ts';

const MIN_BYTES = 64 * 1024;
const DEFAULT_BYTES = 2 * 1024 * 1024;
/**
 * The largest slice size that can be requested. A slice may grow to twice this to keep a record whole, which
 * is still below the 50 MB above which editors hide documents from extensions.
 */
const MAX_BYTES = 16 * 1024 * 1024;

/** The share of a slice that repeats the previous one, so that readers can find their place. */
const OVERLAP_SHARE = 1 / 8;

/**
 * Answers `logLens/slice` by cutting a slice out of a log. Rejects with {@link CannotAnswer} or the signal's
 * reason.
 */
export async function cutSlice(
  workspace: Workspace,
  params: SliceParams,
  control: TaskControl = {},
): Promise<SliceAnswer> {
  return withLog(workspace, params, control, async (log, source, requestedSlice) => {
    if (requestedSlice && !('step' in params))
      return buildAnswer(workspace, log, requestedSlice, { line: requestedSlice.fromLine }, control);
    const bytes = Math.min(MAX_BYTES, Math.max(MIN_BYTES, params.bytes ?? DEFAULT_BYTES));
    const target =
      'at' in params
        ? { ...(await resolvePosition(workspace, log, params.at, control)), lead: 1 / 2 }
        : adjacentTarget(requestedSlice as Slice, 'step' in params ? params.step : 'later');
    const timeIndex = await log.timeIndex(control);
    const lines = timeIndex.lines[timeIndex.count] ?? 0;
    const line = Math.max(0, Math.min(target.line, lines - 1));
    const end = { toByte: sizeOf(timeIndex), toLine: lines };
    if (requestedSlice && target.line === Infinity && end.toByte - requestedSlice.fromByte <= 2 * bytes)
      return buildAnswer(workspace, log, { ...requestedSlice, ...end }, { line }, control);
    const range = await log.read((from) =>
      cutAround(from, timeIndex, { ...target, line, bytes }, control.signal),
    );
    return buildAnswer(workspace, log, { source, ...range }, { ...target, line }, control);
  });
}

/** Answers `logLens/find`. Rejects like {@link cutSlice}. */
export const findFromSlice = (
  workspace: Workspace,
  params: FindParams,
  control: TaskControl,
): Promise<FindAnswer> => withLog(workspace, params, control, (log) => findInText(log, params, control));

/** Calls `use` with the log that a request names, if it still has the text of the slice. Words its errors. */
async function withLog<Answer>(
  workspace: Workspace,
  params: { readonly slice: string } | { readonly source: string },
  control: TaskControl,
  use: (log: LogFile, source: string, slice: Slice | undefined) => Promise<Answer>,
): Promise<Answer> {
  const slice = 'slice' in params ? parseSliceUri(params.slice) : undefined;
  if ('slice' in params && (!slice || slice.toByte - slice.fromByte > 2 * MAX_BYTES))
    throw new CannotAnswer(t('{0} is not a valid log slice. Open the log again.', params.slice));
  const source = slice?.source ?? ('source' in params ? params.source : '');
  const log = orGenericLog(await workspace.catalogue.find(source));
  const name = workspace.shownPath(source);
  if (!isLog(log)) throw new CannotAnswer(t('{0}: {1}.', name, unusableReason(log)));
  try {
    if (slice) await checkSlice(slice, log, name, control.signal);
    return await use(log, source, slice);
  } catch (error) {
    control.signal?.throwIfAborted();
    if (error instanceof PatternError) throw new CannotAnswer(error.message);
    if (error instanceof CannotAnswer || (error as NodeJS.ErrnoException).code === undefined) throw error;
    throw new CannotAnswer(t('{0}: cannot be read: {1}.', name, readingProblem(error)));
  }
}

/** Returns the first new line of the next slice, and the share of the slice that may precede that line. */
function adjacentTarget(previous: Slice, step: 'earlier' | 'later' | 'end'): { line: number; lead: number } {
  if (step === 'end') return { line: Infinity, lead: 1 - OVERLAP_SHARE };
  return step === 'later'
    ? { line: previous.toLine, lead: OVERLAP_SHARE }
    : { line: previous.fromLine - 1, lead: 1 - OVERLAP_SHARE };
}

interface SliceTarget {
  readonly line: number;
  readonly words?: string;
  readonly isFar?: true;
  /** The snapshot in which a time was resolved. A request takes only one. */
  readonly snapshot?: Snapshot;
}

const FAR_LANDINGS: ReadonlySet<Landing> = new Set<Landing>(['silent', 'ends-before', 'starts-after']);

async function resolvePosition(
  workspace: Workspace,
  log: LogFile,
  at: SlicePosition,
  control: TaskControl,
): Promise<SliceTarget> {
  if ('line' in at) return { line: at.line };
  // An offset past the end selects the last line.
  if ('byte' in at) return { line: (await lineOfHit(log, at.byte, control)) ?? Infinity };
  const snapshot = await workspace.logsFirst(log, control.signal);
  const datedLog = await snapshot.datedLog(log.uri, control);
  const { log: dated, clock } = datedLog ?? { log, clock: undefined };
  const { dialect } = dated;
  const timeIndex = await dated.timeIndex(control);
  const name = workspace.shownPath(log.uri);
  if (!clock || !timeIndex.range || (dialect.timeBase !== 'local' && dialect.timeBase !== 'utc')) {
    throw new CannotAnswer(
      clock?.undated === undefined
        ? t('{0} has no dates, so it cannot be opened around a time. Open it around a line instead.', name)
        : t(
            '{0} has only JVM uptimes, so it cannot be opened around a time ({1}). Open it around a line instead.',
            name,
            clock.undated,
          ),
    );
  }
  const moment = await instantOf(at, dated, clock);
  const around = {
    stamp: clock.toStamp(moment),
    from: clock.toStamp(moment),
    to: clock.toStamp(moment),
    limit: 1,
  };
  const neighbours = await dated.read((source) =>
    readAround(source, dialect, timeIndex, around, control.signal),
  );
  const { nearest, before, after } = neighbours;
  if (!nearest)
    throw new CannotAnswer(t('{0} has no readable entry near this time. Try another time.', name));
  const reach = { before: workspace.setup.settings.windowMs, after: workspace.setup.settings.windowMs };
  const { landing, explanation } = describeLanding({
    pivot: moment,
    zone: clock.zone.name,
    before,
    after,
    resolution: dialect.resolution,
    reach,
    extent: 'log',
  });
  return {
    line: nearest.line,
    snapshot,
    ...(landing === 'exact' ? {} : { words: explanation }),
    ...(FAR_LANDINGS.has(landing) ? { isFar: true } : {}),
  };
}

async function instantOf(
  at: { time: string } | { instant: number },
  log: LogFile,
  clock: Clock,
): Promise<Instant> {
  if ('instant' in at) return instant(at.instant);
  const { from, zone } = await resolveTime(at.time, defaultsOfLog({ log, clock }));
  // A time without a time zone is as the log wrote it, before its clock is corrected.
  if (zone !== clock.zone) return from;
  return clock.toInstant(log.dialect.timeBase === 'local' ? localClock(zone).toStamp(from) : stamp(from));
}

/**
 * Returns the name of the server that a log belongs to, for the slice's title. All servers
 * use the same file names, and VS Code shows no folder in a slice's tab.
 */
async function serverOf(workspace: Workspace, log: LogFile): Promise<string | undefined> {
  const snapshot = await workspace.quickSnapshot(log).catch((error: unknown) => {
    // In a large workspace, do without the name. Getting it would mean forwarding the request to the
    // workspace thread.
    if (error instanceof TooManyFiles) return undefined;
    throw error;
  });
  return serverNameOf(log, snapshot);
}

async function buildAnswer(
  workspace: Workspace,
  log: LogFile,
  range: SliceRange & { readonly source: string },
  { line, words, isFar, snapshot }: SliceTarget,
  control: TaskControl,
): Promise<SliceAnswer> {
  const { source, fromByte, toByte, fromLine, toLine } = range;
  const { text, sum, returns } = await log.read((bytes) => readSliceText(bytes, range, control.signal));
  const cut: Slice = { source, fromByte, toByte, fromLine, toLine, sum };
  const isStart = fromByte === 0;
  const timeIndex = await log.timeIndex(control);
  const isEnd = toByte >= sizeOf(timeIndex);
  const server = snapshot ? serverNameOf(log, snapshot) : await serverOf(workspace, log);
  return {
    uri: sliceUri(cut, sliceTitle(cut, log, timeIndex, server)),
    slice: cut,
    languageId: log.recognition.format.languageId,
    text,
    line,
    lineCount: timeIndex.lines[timeIndex.count] ?? 0,
    ...(words === undefined ? {} : { words }),
    ...(isFar ? { isFar } : {}),
    isText: log.decoded === undefined,
    isStart,
    isEnd,
    notes: [
      ...damageNotes(workspace.shownPath(source), (await log.decoded?.notes(control)) ?? []),
      ...splitRecordNotes(cut, timeIndex, text, isEnd),
      ...(returns > 0
        ? [t('Carriage returns inside lines are shown as ␍ ({0} in this slice).', formatCount(returns))]
        : []),
    ],
  };
}

/** More notes about damage would push the text out of view. */
const MAX_DAMAGE_NOTES = 5;

function damageNotes(name: string, damages: readonly string[]): string[] {
  const notes = damages.slice(0, MAX_DAMAGE_NOTES).map((damage) => t('{0}: {1}', name, damage));
  const more = damages.length - notes.length;
  return more > 0 ? [...notes, t('{0}: {1} more damaged sections', name, formatCount(more))] : notes;
}

/**
 * Returns a note if a slice ends inside a record. Blocks start at records, so other offsets are inside one.
 */
function splitRecordNotes(
  { fromByte, toByte, fromLine, toLine }: Slice,
  { offsets }: TimeIndex,
  text: string,
  isEnd: boolean,
): string[] {
  if (offsets.includes(fromByte) && offsets.includes(toByte)) return [];
  return toLine - fromLine === 1 && !isEnd && !text.endsWith('\n')
    ? [t('Line {0} is too long for a slice. Only its beginning is shown.', formatCount(toLine))]
    : [t('This log entry is too long for a slice. Only part of it is shown.')];
}
