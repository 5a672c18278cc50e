import { t } from '@vscode/l10n';
import { hasOutlyingNumber } from '../../facts/routine/deviations.ts';
import { announcesWork, routineTest, steadyTest } from '../../facts/routine/routine.ts';
import { partBefore, recordsInPart } from '../../facts/routine/tablePart.ts';
import { usualMessages } from '../../facts/routine/tables.ts';
import { messageTemplate } from '../../facts/routine/template.ts';
import { isFromOtherProgram, type LogFile } from '../../files/logFile.ts';
import type { Span } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Correlation } from '../../protocol/correlation.ts';
import { BLOCK_BYTES, type TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { hasDates } from '../merge/sources.ts';

/** A rare message shortly before trouble began. That is a coincidence in time, and proves no cause. */
export interface Trigger {
  readonly dated: DatedLog;
  readonly record: LogRecord;
  readonly at: number;
  /** How likely a message this frequent is to come this close by chance. */
  readonly chance: number;
}

const TRIGGER_SEARCH_MS = 30_000;
/** The start of the trouble is uncertain by about a tick. */
const ONSET_SLACK_MS = 2_000;
/** A message that comes more often than this is usual, however close it is. */
const MIN_PERIOD_MS = 30_000;
const MAX_CHANCE = 0.25;
/** Keeps a message that occurs once in a long log from outranking one that is much closer. */
const MAX_PERIOD_MS = 3_600_000;
/** How much less a message counts if it is not from the host at fault. */
const OTHER_HOST_DIVISOR = 4;
export const MAX_LOGS = 40;
/** In a dense log, the look back is halved until it fits this many blocks. */
export const MAX_BLOCKS = 8;

/**
 * Finds the rare messages before the incident or timeout of a correlation, the most striking first. `notes` say
 * what was left out.
 */
export async function findTriggers(
  answer: Correlation,
  logs: readonly DatedLog[],
  incidentStarts: readonly number[],
): Promise<{ triggers: Trigger[]; notes: string[] }> {
  const onset = onsetOf(answer);
  if (!onset) return { triggers: [], notes: [] };
  const isElsewhere = ({ node }: DatedLog): boolean => node !== (answer.incident?.first ?? answer.pivot).node;
  const candidates: DatedLog[] = [];
  for (const dated of logs) {
    const { log, clock } = dated;
    if (!hasDates(dated) || !hasFreeText(log)) continue;
    const { range } = (await readyIndex(log)) ?? {};
    if (
      range &&
      clock.toInstant(range.min) <= onset.to &&
      clock.toInstant(range.max) >= onset.from - TRIGGER_SEARCH_MS
    )
      candidates.push(dated);
  }
  candidates.sort((a, b) => Number(isElsewhere(a)) - Number(isElsewhere(b)));
  let denseCount = 0;
  const found = await mapConcurrently(candidates.slice(0, MAX_LOGS), 1, (dated) =>
    triggersIn(dated, onset, incidentStarts, () => denseCount++).catch(() => []),
  );
  const rank = ({ chance, dated }: Trigger): number => chance * (isElsewhere(dated) ? OTHER_HOST_DIVISOR : 1);
  return {
    triggers: found.flat().sort((a, b) => rank(a) - rank(b)),
    notes: [
      candidates.length > MAX_LOGS &&
        t('Only {0} of {1} logs were searched for rare messages.', MAX_LOGS, candidates.length),
      denseCount > 0 &&
        t(
          'Logs that are too dense to search {0} s back for rare messages: {1}.',
          TRIGGER_SEARCH_MS / 1000,
          denseCount,
        ),
    ].filter((note) => note !== false),
  };
}

/** Whether a log has messages whose meaning may be unknown. */
export const hasFreeText = (log: LogFile): boolean =>
  isFromOtherProgram(log) || log.dialect.catalogue !== undefined;

/** Returns the index of a log if that takes no time. An unreadable log is reported with the correlation's logs. */
export const readyIndex = async (log: LogFile): Promise<TimeIndex | undefined> =>
  log.compressed?.isUnpacked() ? log.timeIndex().catch(() => undefined) : log.timeIndexIfBuilt?.();

/** Returns the period in which the trouble began: the incident's start, and that of the timeout on the line. */
function onsetOf({ incident, window, pivot }: Correlation): Span | undefined {
  const isTimeout = pivot.instant - window.from > window.to - pivot.instant + 1;
  const isAtStart = !incident || window.from - incident.from < TRIGGER_SEARCH_MS;
  const starts = [incident?.from ?? [], isTimeout && isAtStart ? window.from : []].flat();
  if (starts.length === 0) return undefined;
  return { from: Math.min(...starts), to: Math.min(pivot.instant, Math.max(...starts) + ONSET_SLACK_MS / 2) };
}

async function triggersIn(
  dated: DatedLog,
  onset: Span,
  incidentStarts: readonly number[],
  onTooDense: () => void,
): Promise<Trigger[]> {
  const { log, clock } = dated;
  const lengthsMs = [16, 8, 4, 2, 1].map((divisor) => onset.to - onset.from + TRIGGER_SEARCH_MS / divisor);
  const timeIndex = await log.timeIndex();
  const part = partBefore([{ dated, timeIndex }], [onset.to], lengthsMs, MAX_BLOCKS * BLOCK_BYTES);
  if (part.cutMs < Infinity) onTooDense();
  const isRoutine = await routineTest(dated, () => Promise.resolve(incidentStarts));
  const latest = new Map<string, LogRecord>();
  let isStarting = false;
  for await (const records of recordsInPart(part))
    for (const record of records) {
      // What a server logs as it starts or joins is rare, and belongs to that event.
      if (log.dialect.servers?.roleChange(record)?.kind === 'start') isStarting = true;
      if (record.kind === 'serving-began' || record.kind === 'epoch-began') {
        latest.clear();
        isStarting = false;
      }
      if (
        !isStarting &&
        (record.kind === undefined || announcesWork(record.kind, record.message)) &&
        !isRoutine(record)
      )
        latest.set(messageTemplate(record), record);
    }
  if (latest.size === 0) return [];
  const [messages, isSteady] = [await usualMessages(dated), await steadyTest(dated, incidentStarts)];
  return [...latest.values()].flatMap((record) => {
    if (isSteady(record)) return [];
    const at = clock.toInstant(record.stamp);
    const { message, numbers } = messages.find(record);
    // An outlying number is as rare as a new message.
    const isOutlier = !message || hasOutlyingNumber(message, numbers);
    const periodMs = Math.min(MAX_PERIOD_MS, isOutlier ? Infinity : messages.intervalMs(message));
    const chance = (Math.max(0, onset.from - at) + ONSET_SLACK_MS) / periodMs;
    return periodMs >= MIN_PERIOD_MS && chance <= MAX_CHANCE ? { dated, record, at, chance } : [];
  });
}
