import { t } from '@vscode/l10n';
import { dataFileNumber } from '../../files/captures/captureMembers.ts';
import { recordingOf } from '../../files/captures/dataFilesAround.ts';
import type { Span } from '../../log/instant.ts';
import { listsBy } from '../../log/listsBy.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster } from '../cluster.ts';

/** The samples of this long before an outage can show its cause. */
const LEAD_MS = 60_000;
/** A shorter gap is only the restart of tcpmon. */
const MIN_GAP_MS = 5_000;

const numberOf = ({ log }: DatedLog): number => dataFileNumber(log.uri) ?? NaN;

/**
 * Records the tcpmon data files that are missing where an outage begins. A backup lacks the file that was open when
 * tcpmon last ended, because that stays uncompressed.
 */
export async function noteMissingDataFiles(
  { logs, omissions }: Cluster,
  outages: readonly Span[],
  nameOf: (uri: string) => string,
): Promise<void> {
  const raw = logs.filter(({ log }) => log.decoded?.samples);
  for (const [uri, recording] of listsBy(raw, ({ log }) => recordingOf(log))) {
    const files = recording
      .flatMap((dated) => dated.log.dataFiles?.map((log) => ({ ...dated, log })) ?? dated)
      .sort((a, b) => numberOf(a) - numberOf(b));
    const numbers = new Set(files.map(numberOf));
    const filled = files.filter(({ log }) => log.size > 0);
    for (const [index, next] of filled.entries()) {
      const previous = filled[index - 1];
      if (!previous) continue;
      let missing = numberOf(previous) + 1;
      while (missing < numberOf(next) && numbers.delete(missing)) missing++;
      if (!(missing < numberOf(next))) continue;
      const gap = await gapAtOutage(previous, next, outages).catch(omissions.onUnreadable(previous.log));
      if (!gap) continue;
      const note = t(
        "{0} lacks {1}. tcpmon's backup leaves out uncompressed files, so copy its whole db/ folder from that host.",
        nameOf(uri),
        `tcpmon-dataf-${missing}`,
      );
      omissions.add(note, gap);
    }
  }
}

/** Returns the time between two data files, if an outage begins in it or soon after it. */
async function gapAtOutage(
  previous: DatedLog,
  next: DatedLog,
  outages: readonly Span[],
): Promise<Span | undefined> {
  const to = await startOf(next);
  const hasOutageAfter = (at: number): boolean =>
    outages.some(({ from }) => from > at && from <= to + LEAD_MS);
  if (!hasOutageAfter(await startOf(previous))) return undefined;
  const { range } = await previous.log.timeIndex();
  const from = range ? previous.clock.toInstant(range.max) : NaN;
  return to - from >= MIN_GAP_MS && hasOutageAfter(from) ? { from, to } : undefined;
}

async function startOf({ log, clock }: DatedLog): Promise<number> {
  const [start] = (await log.decoded?.samples?.firstStamps()) ?? [];
  return start === undefined ? NaN : clock.toInstant(start);
}
