import { t } from '#translate';
import { orBackupUri } from '../../files/captures/dataFileUris.ts';
import type { LogFile } from '../../files/logFile.ts';
import { cachedAsync } from '../../log/cached.ts';
import { type Clock, clockErrorNotes, correctedClock, correctedStepMs, localClock } from '../../log/clock.ts';
import { instant } from '../../log/instant.ts';
import type { Correlation, LogHits } from '../../protocol/correlation.ts';
import { formatDelta, formatSpan } from '../../protocol/spans.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Ensemble } from '../nodes/ensemble.ts';
import type { DatedLog } from './datedLogs.ts';
import { measureSkews, nameOfReference, type NodeSkews } from './skew/measureSkews.ts';
import { isClockWrong, skewText } from './skew/skewTexts.ts';
import { knownStepsBack } from './stepsBack.ts';
import { zoneByMessages } from './zoneByMessages.ts';

/** The measured error of a log's clock, with the time zone and offset in use at the time. */
interface ClockNote {
  readonly zone: string;
  readonly offsetMs: number;
  /** Whether the note is about its time zone. */
  readonly isZone: boolean;
  /**
   * The periods between clock steps, on the log's own clock. `text` describes the error, and is '' if there
   * is none.
   */
  readonly eras: readonly { readonly from: number; readonly to: number; readonly text: string }[];
}

const notesByLog = new WeakMap<LogFile, ClockNote>();

/** Records which clocks are wrong with the current offsets, so that later correlations can warn of them. */
export function recordClockNotes(measured: NodeSkews, clocks: ReadonlyMap<string, Clock>): void {
  const { members, skews, reference } = measured;
  for (const [index, member] of members.entries()) {
    const { node } = member;
    const zone = zoneByMessages(member, clocks, measured);
    const referenceName = nameOfReference(measured);
    const eras = skews.eras.flatMap(({ node: eraNode, from, to }, era) => {
      if (eraNode !== index || !reference) return [];
      if (zone && zone.byMs !== 0) return [{ from, to, text: zone.reason }];
      const skew = skews.ahead(era, reference.era);
      const min = finite(skew.from);
      const max = finite(skew.to);
      const span = {
        ...(min === undefined ? {} : { from: min }),
        ...(max === undefined ? {} : { to: max }),
      };
      return [{ from, to, text: isClockWrong(span) ? skewText(span, referenceName) : '' }];
    });
    const isWrong = eras.some(({ text }) => text !== '');
    const isZone = zone !== undefined && zone.byMs !== 0;
    for (const log of node.logs) {
      const clock = clocks.get(log.uri);
      if (isWrong && clock && (!isZone || clock.zone.assumed))
        notesByLog.set(log, { zone: clock.zone.name, offsetMs: clock.offsetMs, isZone, eras });
      else notesByLog.delete(log);
    }
  }
}

/** Whether a correlation will say that the clock of this log is wrong. */
export const hasClockNote = (log: LogFile, clock: Clock | undefined): boolean =>
  clock !== undefined && validNote(log, clock) !== undefined;

function validNote(log: LogFile, clock: Clock): ClockNote | undefined {
  const note = notesByLog.get(log);
  if (note?.zone !== clock.zone.name) return undefined;
  // A note is valid only for the offset that it was measured with. Correcting the clock automatically ends a
  // note on its offset, which is then reported once for the whole answer. A note on its time zone stays,
  // because the user still has to set the zone.
  const { offsetMs } = (note.isZone && clock.uncorrected) || clock;
  return note.offsetMs === offsetMs ? note : undefined;
}

const finite = (ms: number): number | undefined => (Number.isFinite(ms) ? ms : undefined);

/** Returns the note that a log's clock is wrong. Undefined if it is right or was not measured. */
function skewNoteOf({ log, clock }: DatedLog, pivot: number): string | undefined {
  const note = validNote(log, clock);
  if (!note) return undefined;
  const { eras } = note;
  const era = eras.length === 1 ? eras[0] : eras.find(({ from, to }) => from <= pivot && pivot <= to);
  if (!era || era.text === '') return undefined;
  if (note.isZone) return t('time zone assumed to be {0}, but {1}', clock.zone.name, era.text);
  return clock.offsetMs === 0
    ? t('clock {0} (not corrected)', era.text)
    : t(
        'clock still {0} after applying the configured offset of {1} (the remainder is not corrected)',
        era.text,
        formatDelta(clock.offsetMs),
      );
}

/**
 * Returns the note that a log's timestamps go back within a window. Undefined if they do not, or were not
 * checked.
 */
function stepNoteOf({ log, clock }: DatedLog, window: Correlation['window']): string | undefined {
  const step = knownStepsBack(log)?.find(
    ({ from, to }) => clock.toInstant(to) <= window.to && clock.toInstant(from) >= window.from,
  );
  return step && t('timestamps jump back by {0} at line {1}', formatSpan(step.to - step.from), step.line + 1);
}

/**
 * Returns the note that the pivot is in an hour that occurs twice, if the log's records do not resolve it.
 */
function ambiguousHourNote({ log, clock }: DatedLog, pivot: number): string | undefined {
  if (!log.folds || log.folds.isResolved) return undefined;
  const local = localClock(clock.zone, clock.offsetMs);
  const wallTime = local.toStamp(instant(pivot));
  const isTwice = DST_SHIFTS_MS.some(
    (shiftMs) =>
      local.toStamp(instant(pivot + shiftMs)) === wallTime ||
      local.toStamp(instant(pivot - shiftMs)) === wallTime,
  );
  return isTwice
    ? t('this hour occurs twice (end of daylight saving time), and the log does not show which one is meant')
    : undefined;
}

/** How far clocks may be set back when daylight saving time ends. */
const DST_SHIFTS_MS = [30, 60, 120].map((minutes) => minutes * 60_000);

/** How far a clock is still ahead, in ms; undefined if no offset was measured. */
function remainingMs(clock: Clock | undefined): number | undefined {
  const { aheadMs = 0, isCorrected } = clock?.error ?? {};
  if (aheadMs === 0) return undefined;
  return isCorrected ? 0 : aheadMs;
}

/**
 * Reports each wrong clock once, and moves logs that are known to be misaligned with the pivot to the end.
 */
function withClockErrors(answer: Correlation, datedLogs: readonly DatedLog[]): Correlation {
  const shownUris = new Set(
    [answer.pivot, ...answer.logs.filter(({ hits }) => hits.length > 0)].map(({ uri }) => uri),
  );
  const wrongClocks = new Map(
    datedLogs.flatMap(({ log, clock }) =>
      clock.error && (!clock.error.isFromClient || shownUris.has(log.uri)) ? [[log.uri, clock] as const] : [],
    ),
  );
  if (wrongClocks.size === 0) return answer;
  const withOffset = <Hit extends { uri?: string }>(hit: Hit): Hit => {
    const clock = wrongClocks.get(orBackupUri(hit.uri ?? ''));
    if (!clock) return hit;
    const clockAheadMs = remainingMs(clock);
    const clockStepMs = correctedStepMs(clock, answer.pivot.instant);
    return {
      ...hit,
      ...(clockAheadMs !== undefined && { clockAheadMs }),
      ...(clockStepMs !== 0 && { clockStepMs }),
    };
  };
  const { overlappingPauses = [], pivot, window, ...rest } = answer;
  const aheadMs = (uri = ''): number => remainingMs(wrongClocks.get(orBackupUri(uri))) ?? 0;
  const isAligned = ({ uri }: { uri: string }): boolean => aheadMs(uri) === aheadMs(pivot.uri);
  const pauses = overlappingPauses.filter(isAligned);
  return {
    ...rest,
    pivot: withOffset(pivot),
    window: { ...window, notes: [...clockErrorNotes(wrongClocks.values()), ...(window.notes ?? [])] },
    logs: [...answer.logs.filter(isAligned), ...answer.logs.filter((log) => !isAligned(log))].map(withOffset),
    ...(pauses.length > 0 && { overlappingPauses: pauses }),
  };
}

/** Adds the clock problems to an answer: once for each server, and to each log that is still misaligned. */
export function withClockNotes(correlation: Correlation, logs: readonly DatedLog[]): Correlation {
  const answer = withClockErrors(correlation, logs);
  const notes = new Map<string, string>();
  for (const datedLog of logs) {
    const skewNote = skewNoteOf(datedLog, answer.pivot.instant);
    const stepNote = stepNoteOf(datedLog, answer.window);
    const ambiguityNote = ambiguousHourNote(datedLog, answer.pivot.instant);
    if (skewNote === undefined && stepNote === undefined && ambiguityNote === undefined) continue;
    const note = [skewNote, stepNote, ambiguityNote].filter((part) => part !== undefined).join(t('; '));
    notes.set(datedLog.log.uri, note);
  }
  if (notes.size === 0) return answer;
  const { pivot } = answer;
  const pivotNote = pivot.uri === undefined ? undefined : notes.get(orBackupUri(pivot.uri));
  return {
    ...answer,
    pivot:
      pivotNote === undefined
        ? pivot
        : { ...pivot, reason: [pivot.reason, pivotNote].filter(Boolean).join(t('; ')) },
    logs: answer.logs.map((log): LogHits => {
      const note = notes.get(orBackupUri(log.uri));
      return note === undefined
        ? log
        : { ...log, explanation: [log.explanation, note].join(t('; ')), clockNote: note };
    }),
  };
}

/**
 * Returns an ensemble's clocks without their automatic offset corrections, so that the offsets can be
 * measured. Corrections of clock steps are kept.
 */
export const clocksToMeasure = ({ clocks }: Ensemble): Ensemble['clocks'] =>
  new Map(
    [...clocks].map(([uri, clock]) => {
      const { uncorrected, error } = clock;
      return [
        uri,
        uncorrected && error ? correctedClock(uncorrected, { ...error, isCorrected: false }) : clock,
      ];
    }),
  );

const measureOnce = cachedAsync(async (ensemble: Ensemble, nameOf: (uri: string) => string) => {
  const clocks = clocksToMeasure(ensemble);
  const skews = await measureSkews({ ...ensemble, clocks }, nameOf);
  recordClockNotes(skews, clocks);
  return skews;
});

/**
 * Measures the skews among the servers of an ensemble once, and remembers which clocks are wrong. The skews
 * are what remains after the configured offsets. Rejects with the signal's reason.
 */
export async function cachedSkews(
  ensemble: Ensemble,
  nameOf: (uri: string) => string,
  control: TaskControl = {},
): Promise<NodeSkews> {
  const measured = await measureOnce(ensemble, nameOf);
  control.signal?.throwIfAborted();
  return measured;
}
