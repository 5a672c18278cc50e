// Says where the tcpmon data or the capture of an end misses the timeout of a lost connection.
import { t } from '#translate';
import { isCapture } from '../../../files/captures/largeCaptures.ts';
import type { Span } from '../../../log/instant.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { WithTraffic } from '../../../protocol/traffic.ts';
import { DAY_MS, SECOND_MS, ZONE_STEP_MS } from '../../../protocol/units.ts';
import { nameOf } from '../../../workspace/rotation/rotation.ts';
import type { Cluster, Server } from '../../cluster.ts';
import {
  type LineMark,
  marksAround,
  missingDataFileBefore,
  samplingIntervalOf,
} from '../../gaps/recordedMarks.ts';
import { findSourceGap, type SourceGap } from '../../gaps/sourceGap.ts';
import { serverName } from '../../names.ts';
import { skippedCapturesOf } from '../usableCaptures.ts';
import { isFault } from './direction.ts';
import type { LostLink } from './lostLink.ts';
import type { Recording } from './readCaptures.ts';
import type { LinkTraffic } from './traffic.ts';

/** Pings come about once a second, and tcpmon truncates its timestamps. */
const SLACK_MS = 2 * SECOND_MS;

type TrafficGap = NonNullable<WithTraffic['trafficGap']>;
/** What the data of one source misses, at the edge of that data. */
type GapRow = TrafficGap & Pick<LineMark, 'at'>;

/** Finds the data that misses a timeout. One row has all of it, and leads to the edge of the first. */
export async function dataGapOf(
  { recordings, link, directions }: LinkTraffic,
  cluster: Cluster,
): Promise<{ row: TrafficGap | undefined; capturedLater: Server[] }> {
  const { wait } = link;
  if (!wait) return { row: undefined, capturedLater: [] };
  const isMeasured = directions.some((way) => isFault(way) || way.sign || way.outcome === 'delivered');
  // Data of an unknown host may be that of any server.
  const relevant = recordings.filter(({ host }) => host ?? !isMeasured);
  const rows: GapRow[] = [];
  const capturedLater: Server[] = [];
  for (const files of Map.groupBy(relevant, (file) => `${file.host} ${isCapture(file.log)}`).values()) {
    const [file] = files as [Recording];
    const server = file.host && link.servers[file.host];
    const source = server ? serverName(server) : nameOf(file.log);
    // An unreadable file is reported where it is measured.
    const marks = await marksAround(files, wait).catch(() => []);
    const row = isCapture(file.log)
      ? captureRow(withSkipped(marks, file, link, cluster), source, wait)
      : await tcpmonRow(files, marks, source, wait, isMeasured);
    if (!row) continue;
    rows.push(row);
    if (server && isCapture(file.log) && marks.some(({ at }) => at > wait.to)) capturedLater.push(server);
  }
  const [first] = rows;
  const doubt = first && !isMeasured ? zoneDoubt(first.at - wait.to, cluster) : undefined;
  const words = [...rows.map((row) => row.words), doubt ?? []].flat().join(' ');
  return { row: first && { uri: first.uri, line: first.line, words }, capturedLater };
}

/** A wrong time zone of the server logs would move the timeout out of the data. */
function zoneDoubt(distanceMs: number, { servers }: Cluster): string | undefined {
  const mayBeZone = Math.abs(distanceMs) >= ZONE_STEP_MS && Math.abs(distanceMs) <= DAY_MS;
  const isAssumed = servers.every(({ logs }) => logs.every(({ clock }) => clock.zone.assumed));
  return mayBeZone && isAssumed
    ? t('Check the time zone of the server logs, which is only assumed.')
    : undefined;
}

/** Adds the starts of a host's captures that were not decompressed. Empty if one of them may have the timeout. */
function withSkipped(
  marks: readonly LineMark[],
  { host }: Recording,
  { servers, timeout }: LostLink,
  cluster: Cluster,
): LineMark[] {
  const node = host && servers[host].node;
  const skipped = skippedCapturesOf(cluster).filter(
    ({ log }) => !node || cluster.ensemble.memberOf(log.uri)?.node.name === node,
  );
  if (skipped.some(({ span }) => span.from <= timeout.to && span.to >= timeout.from)) return [];
  const starts = skipped.map(({ log, span }) => ({ at: span.from, uri: log.uri, line: 0 }));
  return [...marks, ...starts].sort((a, b) => a.at - b.at);
}

async function tcpmonRow(
  files: readonly Recording[],
  marks: readonly LineMark[],
  source: string,
  timeout: Span,
  isMeasured: boolean,
): Promise<GapRow | undefined> {
  const intervalMs = samplingIntervalOf(marks);
  const gap = findSourceGap(marks, timeout, Math.max(SLACK_MS, 1.5 * intervalMs));
  if (gap) {
    const words = tcpmonText(gap, source, timeout);
    const reason = await missingFileText(gap, files);
    return { ...edgeOf(gap), words: reason ? t('{0} {1}', words, reason) : words };
  }
  const last = marks.findLast(({ at }) => at <= timeout.to);
  // Sparse samples matter if none is in the timeout, or if nothing else was measured.
  if (!last || last.at >= (isMeasured ? timeout.from : timeout.to - SLACK_MS)) return undefined;
  const words = t(
    'The tcpmon data of {0} has a sample only every {1}. The nearest earlier one is {2}.',
    source,
    formatDuration(intervalMs),
    distanceText(last, timeout),
  );
  return { ...last, words };
}

function tcpmonText(gap: SourceGap, source: string, timeout: Span): string {
  if (gap.kind === 'begins-later')
    return t('The tcpmon data of {0} begins only {1}.', source, distanceText(gap.next, timeout));
  const last = distanceText(gap.last, timeout);
  if (gap.kind === 'ends-earlier') return t('The tcpmon data of {0} ends {1}.', source, last);
  return t(
    'The tcpmon data of {0} has no samples for {1}, from {2}.',
    source,
    formatDuration(gap.next.at - gap.last.at),
    last,
  );
}

/** A backup lacks the data file that was open when tcpmon last ended, because that stays uncompressed. */
async function missingFileText(gap: SourceGap, files: readonly Recording[]): Promise<string | undefined> {
  const number = gap.kind === 'hole' ? await missingDataFileBefore(gap.next, files) : undefined;
  if (number === undefined) return undefined;
  return t(
    "{0} is missing. tcpmon's backup leaves out uncompressed files, so copy its whole db/ folder from that host.",
    `tcpmon-dataf-${number}`,
  );
}

function captureRow(marks: readonly LineMark[], source: string, timeout: Span): GapRow | undefined {
  const gap = findSourceGap(marks, timeout, SLACK_MS);
  if (!gap) return undefined;
  const edge = edgeOf(gap);
  if (gap.kind === 'begins-later')
    return {
      ...edge,
      words: t('The capture of {0} begins only {1}.', source, distanceText(gap.next, timeout)),
    };
  const last = distanceText(gap.last, timeout);
  if (gap.kind === 'ends-earlier') return { ...edge, words: t('The capture of {0} ends {1}.', source, last) };
  // A host that receives nothing has nothing to record, until it closes the connection at the timeout.
  if (gap.next.at <= timeout.to + SLACK_MS) return undefined;
  const length = formatDuration(gap.next.at - gap.last.at);
  return { ...edge, words: t('The capture of {0} has no packets for {1}, from {2}.', source, length, last) };
}

const edgeOf = (gap: SourceGap<LineMark>): LineMark => (gap.kind === 'begins-later' ? gap.next : gap.last);

const distanceText = ({ at }: Pick<LineMark, 'at'>, { to }: Span): string =>
  at <= to
    ? t('{0} before the timeout', formatDuration(to - at))
    : t('{0} after the timeout', formatDuration(at - to));
