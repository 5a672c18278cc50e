import { t } from '@vscode/l10n';
import { firstStampOf } from '../files/packed/packedLog.ts';
import { type Instant, shift } from '../log/instant.ts';
import { formatMoment } from '../log/zone.ts';
import type { LogHits } from '../protocol/correlation.ts';
import { formatSpan } from '../protocol/spans.ts';
import { GUARD_MS } from '../reading/around/probe.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { byRotation, nameOf, rotationSets } from '../workspace/rotation/rotation.ts';
import type { ArchivesNotNeeded, Question } from './question.ts';

interface StartedLog {
  readonly datedLog: DatedLog;
  readonly begins: Instant;
}

/**
 * Finds the compressed logs that a question does not need, by URI. Each rotated file continues where the
 * previous one ended, so the first timestamps show which files cover the window. If those timestamps are not
 * in rotation order, they prove nothing and no file of that set is skipped. Rejects with an I/O error.
 */
export async function archivesNotNeeded(
  datedLogs: readonly DatedLog[],
  question: Question,
): Promise<ArchivesNotNeeded> {
  const skipped = new Map<string, Pick<LogHits, 'landing' | 'explanation'>>();
  if (!datedLogs.some(({ log }) => log.compressed && !log.compressed.isUnpacked())) return skipped;
  const dated = datedLogs.filter(
    ({ log: { dialect } }) => dialect.timeBase === 'local' || dialect.timeBase === 'utc',
  );
  for (const set of rotationSets(dated, ({ log }) => log)) {
    if (!set.some(({ log }) => log.compressed && !log.compressed.isUnpacked())) continue;
    const started = await inOrder(set);
    for (const [index, { datedLog, begins }] of started?.entries() ?? []) {
      const { log } = datedLog;
      if (!log.compressed || log.compressed.isUnpacked()) continue;
      const next = started?.[index + 1];
      if (next && shift(next.begins, GUARD_MS) < question.window.from)
        skipped.set(log.uri, endsBefore(next, question));
      // The oldest file is never skipped as too late, so that there is a nearest record.
      else if (index > 0 && shift(begins, -GUARD_MS) > question.window.to)
        skipped.set(log.uri, startsAfter(begins, question));
    }
  }
  return skipped;
}

/** Sorts a rotation set from oldest to newest. Returns undefined if the order is uncertain. */
async function inOrder(set: readonly DatedLog[]): Promise<StartedLog[] | undefined> {
  const sorted = byRotation(set, ({ log }) => log);
  if (!sorted) return undefined;
  const started: StartedLog[] = [];
  for (const datedLog of sorted) {
    const first = await firstStampOf(datedLog.log);
    if (first === undefined) return undefined;
    const begins = datedLog.clock.toInstant(first);
    if (begins < (started.at(-1)?.begins ?? -Infinity)) return undefined;
    started.push({ datedLog, begins });
  }
  return started;
}

function endsBefore(
  { datedLog, begins }: StartedLog,
  { pivot, zone }: Question,
): Pick<LogHits, 'landing' | 'explanation'> {
  return {
    landing: 'ends-before',
    explanation: t(
      'skipped, because the next file, {0}, starts {1} earlier ({2})',
      nameOf(datedLog.log),
      formatSpan(pivot - begins),
      formatMoment(begins, zone),
    ),
  };
}

function startsAfter(begins: Instant, { pivot, zone }: Question): Pick<LogHits, 'landing' | 'explanation'> {
  const [span, start] = [formatSpan(begins - pivot), formatMoment(begins, zone)];
  return {
    landing: 'starts-after',
    explanation: t('skipped, because it starts {0} later ({1})', span, start),
  };
}
