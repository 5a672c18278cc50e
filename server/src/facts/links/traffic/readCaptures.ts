import { t } from '#translate';
import type { Clock } from '../../../log/clock.ts';
import type { WirePacket } from '../../../log/connection.ts';
import { instant, lengthOf, type Span, stamp } from '../../../log/instant.ts';
import { parseBundleUri } from '../../../protocol/documentUris.ts';
import type { DatedLog } from '../../../workspace/clocks/datedLogs.ts';
import type { Omissions } from '../../omissions.ts';
import type { End } from './direction.ts';
import { type LostLink, lostSocketOf, type Observation } from './lostLink.ts';

export interface Packet extends Omit<WirePacket, 'from' | 'to'>, Observation {
  readonly uri: string;
  readonly sender: End;
}

/** The packets of one connection that one host captured, and the time that its files cover. */
export interface Capture extends Span {
  readonly host: End | undefined;
  readonly packets: readonly Packet[];
}

/** A capture or tcpmon data, with the end that recorded it if that is known. */
export interface Recording extends DatedLog {
  readonly host: End | undefined;
}

/** The time before a timeout shows the usual transit, and the time after it what arrived late. */
const MARGIN_MS = 30_000;
/** Of each file, at least this many of the last packets are kept. */
const MAX_PACKETS = 20_000;

/** Reads a lost connection from captures, and joins the rotated files of each host. */
export async function readCaptures(
  files: readonly Recording[],
  link: Pick<LostLink, 'timeout' | 'endAt'>,
  omissions: Omissions,
): Promise<Capture[]> {
  const parts: (Capture & { readonly origin: string })[] = [];
  for (const file of files) {
    const part = await readCapture(file, link, omissions).catch(omissions.onUnreadable(file.log));
    if (part) parts.push({ ...part, origin: file.host ?? folderOf(file.log.uri) });
  }
  const socket = lostSocketOf(
    parts.flatMap(({ packets }) => packets),
    link.timeout,
  );
  const joined: typeof parts = [];
  for (const part of parts.sort((a, b) => a.from - b.from)) {
    const packets = part.packets.filter((packet) => packet.socket === socket);
    const index = joined.findIndex(({ origin, to }) => origin === part.origin && to <= part.from);
    const earlier = joined[index];
    if (earlier) joined[index] = { ...earlier, to: part.to, packets: [...earlier.packets, ...packets] };
    else joined.push({ ...part, packets });
  }
  return joined.filter(({ packets }) => packets.length > 0);
}

/** Returns the folder of a capture. One that tcpdump compressed lies beside the current one. */
function folderOf(uri: string): string {
  const file = parseBundleUri(uri);
  const path = file ? [file.file, ...file.inside] : [uri];
  if (/\.pcap\w*\.\w+$/.test(path.at(-2) ?? '')) path.pop();
  const joined = path.join('/');
  return joined.slice(0, joined.lastIndexOf('/'));
}

/** Returns the part of a capture that is read for a timeout. */
export const stampsAround = (timeout: Span, clock: Clock): Span => ({
  from: clock.toStamp(instant(timeout.from - MARGIN_MS)),
  to: clock.toStamp(instant(timeout.to + Math.max(MARGIN_MS, lengthOf(timeout)))),
});

async function readCapture(
  { log, clock, host }: Recording,
  link: Pick<LostLink, 'timeout' | 'endAt'>,
  omissions: Omissions,
): Promise<Capture | undefined> {
  const { timeout } = link;
  const { from, to } = stampsAround(timeout, clock);
  if ((log.compressed?.firstStamp ?? from) > to) return undefined;
  const { range } = await log.timeIndex();
  if (!range || range.max < from || range.min > to) return undefined;
  const packets: Packet[] = [];
  const leaderSockets = new Set<string>();
  const oldSockets = new Set<string>();
  let start: number = clock.toInstant(range.min);
  await log.decoded?.packets?.({
    span: { from, to },
    isWanted(local, peer) {
      const end = link.endAt(local, peer);
      if (end === 'leader') leaderSockets.add(local);
      return end !== undefined;
    },
    visit(packet) {
      const sender: End = leaderSockets.has(packet.from) ? 'leader' : 'learner';
      const socket = sender === 'leader' ? packet.to : packet.from;
      const at = clock.toInstant(stamp(packet.at));
      if (at <= timeout.to) oldSockets.add(socket);
      if (oldSockets.has(socket)) packets.push(Object.assign(packet, { at, sender, socket, uri: log.uri }));
      if (packets.length < 2 * MAX_PACKETS) return;
      start = packets.splice(0, MAX_PACKETS).at(-1)?.at ?? start;
      if (start > timeout.from)
        omissions.add(t('A packet capture has too many packets, and was only partly read.'), timeout);
    },
  });
  return { host, packets, from: start, to: clock.toInstant(range.max) };
}
