import { t } from '#translate';
import { alreadyRead, readOnce } from '../../files/passResults.ts';
import { instant, type Interval } from '../../log/instant.ts';
import { type Truncation, truncationOf, rowsOf, type TableRow } from '../../passes/scanTable.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Omissions } from '../omissions.ts';
import type { ScannedKind } from './logMessage.ts';

/**
 * Returns the timestamped rows of the given kinds from a log's scan table, in file order. An unreadable
 * log yields none, and is reported elsewhere.
 */
export async function scannedRows(
  datedLog: DatedLog,
  kinds: readonly ScannedKind[],
  omissions?: Omissions,
): Promise<TableRow[]> {
  const table = (await readOnce(datedLog.log, 'scanLog').catch(() => undefined))?.table;
  if (!table) return [];
  const truncation = truncationOf(table, kinds);
  if (truncation) omissions?.add(samplingNote(), spanBefore(truncation, datedLog));
  return rowsOf(table, kinds).filter(({ stamp }) => Number.isFinite(stamp));
}

/** Returns the period at the start of a log for which its scan table keeps only a sample of the rows. */
export function spanBefore({ stamp }: Truncation, { log, clock }: DatedLog): Interval {
  const first = log.timeIndexIfBuilt?.()?.range?.min ?? log.compressed?.firstStamp;
  const to = clock.toInstant(stamp);
  return { from: instant(Math.min(to, first === undefined ? -Infinity : clock.toInstant(first))), to };
}

/** Returns the periods in which messages of one kind were only sampled. Logs not yet scanned are skipped. */
export const sampledSpans = (logs: readonly DatedLog[], kind: ScannedKind): Interval[] =>
  logs.flatMap((datedLog) => {
    const table = alreadyRead(datedLog.log, 'scanLog')?.table;
    const truncation = table && truncationOf(table, [kind]);
    return truncation ? [spanBefore(truncation, datedLog)] : [];
  });

/** The note for a message that has more rows than a table keeps. */
export const samplingNote = (): string =>
  t('Some messages repeat thousands of times. Their older lines were only sampled.');
