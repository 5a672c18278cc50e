// Chooses the captures to analyse. Of large compressed ones, only those around a trouble are decompressed.
import { t } from '#translate';
import { largeCapturesAmong } from '../../files/captures/largeCaptures.ts';
import { cached } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster } from '../cluster.ts';

/** Enough for a file of `tcpdump -C 500` from each of five hosts. */
const MAX_DECOMPRESSED_BYTES = 2.5 * 2 ** 30;
/** The packets of this long around a trouble are read. */
const MARGIN_MS = MINUTE_MS;

/** A compressed capture, with the time from its start to that of the next file. */
interface RotatedCapture extends DatedLog {
  readonly span: Span;
}

const allCapturesOf = ({ logs }: Cluster): DatedLog[] =>
  logs.filter(({ log }) => log.dialect.connections?.segment);

/** The compressed captures that are not analysed. */
export const skippedCapturesOf = cached((cluster: Cluster): RotatedCapture[] => {
  const captures = allCapturesOf(cluster);
  const large = largeCapturesAmong(captures.map(({ log }) => log));
  if (large.size === 0) return [];
  const troubles = cluster.servers
    .flatMap((server) => server.troubles)
    .filter(({ category }) => /^(?:lea(?:rn|d)er-|paused)/.test(category));
  const compressed = withSpans(captures).filter(({ log }) => large.has(log));
  let bytesLeft = MAX_DECOMPRESSED_BYTES;
  return compressed
    .sort((a, b) => b.span.from - a.span.from)
    .filter(({ log, span }) => {
      const isWanted = troubles.some(({ at }) => at >= span.from - MARGIN_MS && at <= span.to + MARGIN_MS);
      if (!isWanted || log.size > bytesLeft) return true;
      bytesLeft -= log.size;
      return false;
    });
});

/** The packet captures of an ensemble that can be analysed. */
export const capturesOf = cached((cluster: Cluster): DatedLog[] => {
  const skipped = new Set(skippedCapturesOf(cluster).map(({ log }) => log));
  return allCapturesOf(cluster).filter(({ log }) => !skipped.has(log));
});

/** Records an omission if a skipped capture may have the packets of a span. */
export function noteSkippedCaptures(wanted: Span, cluster: Cluster): void {
  if (skippedCapturesOf(cluster).some(({ span }) => span.from <= wanted.to && span.to >= wanted.from))
    cluster.omissions.add(
      t('The compressed packet captures are too large to analyse. Extract them first.'),
      wanted,
    );
}

/** The files of one tcpdump have paths that differ only in numbers. */
function withSpans(captures: readonly DatedLog[]): RotatedCapture[] {
  const seriesOf = ({ log: { uri } }: DatedLog): string => {
    const file = uri.replace(/\.\w+!\/[^/]*$/, '');
    const nameAt = file.lastIndexOf('/');
    return file.slice(0, nameAt) + file.slice(nameAt).replaceAll(/\d+/g, '');
  };
  return [...Map.groupBy(captures, seriesOf).values()].flatMap((series) => {
    const starts = series.map(startOf);
    return series.map((capture) => {
      const from = startOf(capture);
      const to = Number.isFinite(from) ? Math.min(...starts.filter((start) => start > from)) : Infinity;
      return { ...capture, span: { from, to } };
    });
  });
}

function startOf({ log, clock }: DatedLog): number {
  const first = log.decoded?.firstStamp ?? log.compressed?.firstStamp;
  return first === undefined ? -Infinity : clock.toInstant(first);
}
