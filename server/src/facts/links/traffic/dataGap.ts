import { t } from '@vscode/l10n';
import { blockAt } from '../../../files/blockCache.ts';
import { withDataFilesAround } from '../../../files/captures/dataFilesAround.ts';
import { instant, stamp } from '../../../log/instant.ts';
import { listsBy } from '../../../log/listsBy.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { WithTraffic } from '../../../protocol/traffic.ts';
import { SECOND_MS } from '../../../protocol/units.ts';
import { blocksWhere } from '../../../reading/indexing/findBlocks.ts';
import { nameOf } from '../../../workspace/rotation/rotation.ts';
import { serverName } from '../../names.ts';
import { maxBy } from './direction.ts';
import type { Recording } from './readCaptures.ts';
import type { LinkTraffic } from './traffic.ts';

/** tcpmon samples once a second, and its timestamps are truncated. */
const MIN_GAP_MS = 2 * SECOND_MS;

/** Finds the data of either host that ends nearest before a connection was lost. An export lacks the end of each data file. */
export async function dataGapOf({
  recordings,
  link: { timeout, servers },
}: LinkTraffic): Promise<WithTraffic['trafficGap']> {
  const ends = [];
  for (const recording of await withDataFilesAround(recordings, timeout)) {
    // An unreadable file is reported where it is measured.
    const last = await lastLineBefore(timeout.to, recording).catch(() => undefined);
    if (last) ends.push({ ...last, ...recording, isCapture: recording.log.decoded?.packets !== undefined });
  }
  const early = [...listsBy(ends, ({ host, isCapture }) => `${host} ${isCapture}`).values()]
    .flatMap((own) => maxBy(own, ({ at }) => at) ?? [])
    .filter(({ at }) => timeout.to - at > MIN_GAP_MS);
  const nearest = maxBy(early, ({ at }) => at);
  if (!nearest) return undefined;
  const { log, line, at, host, isCapture } = nearest;
  const source = host ? serverName(servers[host]) : nameOf(log);
  const gap = formatDuration(timeout.to - at);
  const words = isCapture
    ? t('The capture of {0} ends {1} before the timeout.', source, gap)
    : t('The tcpmon data of {0} ends {1} before the timeout.', source, gap);
  return { uri: log.uri, line, words };
}

async function lastLineBefore(
  at: number,
  { log, clock }: Recording,
): Promise<{ at: number; line: number } | undefined> {
  const limit = clock.toStamp(instant(at));
  if ((log.compressed?.firstStamp ?? limit) > limit) return undefined;
  const timeIndex = await log.timeIndex();
  const { range, max, lines, count } = timeIndex;
  // A capture that goes on later may only have had nothing to record.
  if (log.decoded?.packets) return range && { at: clock.toInstant(range.max), line: (lines[count] ?? 1) - 1 };
  const index = maxBy(
    blocksWhere(timeIndex, (min) => min <= limit),
    (block) => Math.min(limit, max[block] ?? 0),
  );
  if (index === undefined) return undefined;
  const { stamps, headerLines, firstLine } = (await blockAt(log, index)).block;
  const last = Math.max(...stamps.filter((time) => time <= limit));
  return { at: clock.toInstant(stamp(last)), line: firstLine + (headerLines[stamps.lastIndexOf(last)] ?? 0) };
}
