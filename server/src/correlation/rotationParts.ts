import { t } from '#translate';
import type { Instant } from '../log/instant.ts';
import type { LogHits } from '../protocol/correlation.ts';
import { formatSpan } from '../protocol/spans.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import {
  missingBetween,
  partOverlapMs,
  type RotatedFile,
  type RotatedLog,
  rotatedLogs,
} from '../workspace/rotation/rotationParts.ts';
import type { SkippedArchives } from './query.ts';

/**
 * Adds to each rotated file's answer its position in the rotation, and which other file covers the pivot. The
 * pivot is the time being correlated. The explanation of a file in `skippedArchives` is left unchanged.
 */
export async function withRotationParts(
  answers: readonly LogHits[],
  logs: readonly DatedLog[],
  pivot: Instant,
  skippedArchives: SkippedArchives,
): Promise<LogHits[]> {
  const positions = new Map<string, PartPosition>();
  for (const log of await rotatedLogs(logs.filter((dated) => !dated.log.quoted))) {
    const covering = log.parts.flatMap((_, index) => (covers(log.parts, index, pivot) ? [index] : []));
    log.parts.forEach(({ datedLog }, index) => positions.set(datedLog.log.uri, { log, index, covering }));
  }
  return mapConcurrently(answers, 1, (answer) => {
    const position = positions.get(answer.uri);
    if (!position || answer.landing === 'unreadable' || answer.landing === 'no-time') return answer;
    const { log, index } = position;
    const set = {
      name: log.name,
      part: index + 1,
      of: log.parts.length,
      newest: log.parts.at(-1)?.datedLog.log.uri ?? answer.uri,
    };
    const otherPartNote = skippedArchives.has(answer.uri) ? '' : describeOtherPart(position, pivot);
    if (otherPartNote === '') return { ...answer, set };
    return { ...answer, explanation: [answer.explanation, otherPartNote].join(t('; ')), set };
  });
}

/** A part of a rotated log by its index, and the indexes of the parts that cover the pivot. */
interface PartPosition {
  readonly log: RotatedLog<DatedLog>;
  readonly index: number;
  readonly covering: readonly number[];
}

/** Describes which other file of the rotation covers the pivot. Returns '' if only this one does. */
function describeOtherPart({ log, index, covering }: PartPosition, pivot: Instant): string {
  const { parts } = log;
  const part = parts[index];
  if (!part) return '';
  if (pivot < part.from) return describeEarlierPart(log, index, pivot, covering.at(-1));
  if (!covering.includes(index)) return describeLaterPart(log, index, pivot, covering[0]);
  const overlapNotes = covering.flatMap((otherIndex) => {
    const other = parts[otherIndex];
    if (otherIndex === index || !other) return [];
    const shared = otherIndex < index ? partOverlapMs(other, part) : partOverlapMs(part, other);
    return [t('{0} also covers this time (the files overlap by {1})', other.name, formatSpan(shared))];
  });
  return overlapNotes.join(t('; '));
}

/** Whether a part covers the pivot. A part without a known end extends to the next part. */
function covers(parts: readonly RotatedFile[], index: number, pivot: Instant): boolean {
  const part = parts[index];
  if (!part || pivot < part.from) return false;
  if (part.to !== undefined) return pivot <= part.to;
  const next = parts[index + 1];
  return next === undefined || pivot < next.from;
}

function describeLaterPart(log: RotatedLog, index: number, pivot: Instant, covering = -1): string {
  const { parts } = log;
  const part = parts[index];
  const next = parts[index + 1];
  if (!part || !next) return '';
  if (covering > index + 1) return t('this time is in {0}', parts[covering]?.name ?? '');
  const text =
    next.from <= pivot
      ? t('continues in {0}', next.name)
      : t('continues in {0}, which starts {1} after this time', next.name, formatSpan(next.from - pivot));
  return withMissingParts(text, log, part, next);
}

function describeEarlierPart(log: RotatedLog, index: number, pivot: Instant, covering = -1): string {
  const { parts } = log;
  const part = parts[index];
  const before = parts[index - 1];
  const first = parts[0];
  if (!part || !before || !first) return '';
  if (covering >= 0) return t('this time is in {0}', parts[covering]?.name ?? '');
  if (before.from > pivot) return t('the oldest rotated file is {0}', first.name);
  const text =
    before.to === undefined
      ? t('continued from {0}', before.name)
      : t('continued from {0}, which ends {1} before this time', before.name, formatSpan(pivot - before.to));
  return withMissingParts(text, log, before, part);
}

/** Appends the names of the parts that are missing between two others. */
function withMissingParts(text: string, log: RotatedLog, before: RotatedFile, after: RotatedFile): string {
  const names = missingBetween(log, before, after);
  const first = names[0];
  const last = names.at(-1);
  if (first === undefined || last === undefined) return text;
  return first === last
    ? t('{0}; {1} is missing', text, first)
    : t('{0}; {1} to {2} are missing', text, first, last);
}
