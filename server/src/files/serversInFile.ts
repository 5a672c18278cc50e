import {
  detectGenericLog,
  HEAD_BYTES,
  isRotatedByLogger,
  type JoinedLog,
  JoinedLogFinder,
  mainMyid,
  mixesServers,
  myidOn,
  namesSeveralServers,
  partsIn,
  type Recognised,
  ServerAttribution,
  withoutBlankLines,
} from '../formats/detect.ts';
import { LF, SPACE } from '../log/ascii.ts';
import { bisect } from '../log/bisect.ts';
import type { Dialect, FileHead, LogPart } from '../log/format.ts';
import { addTo } from '../log/lists.ts';
import { USUAL_DISORDER_MS } from '../log/tolerances.ts';
import { type ByteSource, bytesAt, yieldingSource } from '../reading/source/byteSource.ts';
import { eachLine } from '../reading/text/lines.ts';
import type { OpenedLog } from './logReader.ts';

export { myidOn };

/** The lines of one log, in a file that holds several servers' logs without a prefix. */
export interface LinesOfServer {
  /** `server-2`. Undefined for scattered lines whose server is unknown. */
  readonly server: string | undefined;
  /** The start and end of each byte range, ascending. */
  readonly bounds: readonly number[];
}

/** Larger files are not split, because that reads all of a file before anything is answered. */
const MAX_BYTES = 256 << 20;
/** The limit if only a step back in time suggests a second log, or if the file must be decompressed first. */
const MAX_BYTES_ON_SUSPICION = 32 << 20;
/** The limit if all samples state the same myid. The clock of a live log was more likely set back. */
const MAX_BYTES_WITH_ONE_MYID = 4 << 20;
const WINDOWS = 8;
const WINDOW_BYTES = 4 << 10;
/** How many bytes of a line are needed to identify its server. */
const LINE_PREFIX_BYTES = 400;
/** A compressed file with one of the logger's own names is not decompressed just to look for other servers. */
const USUAL_NAME = /^(?:zookeeper|server)\.(?:log|out)|-server-|\d{4}-\d\d-\d\d/;

/**
 * Splits a server log that holds several servers' lines, interleaved or joined by `cat`. Empty for an ordinary
 * log, of which only samples are read. Rejects with an I/O error.
 */
export async function serversInFile(
  source: ByteSource,
  head: FileHead,
  headBytes: Buffer,
  dialect: Dialect,
): Promise<LinesOfServer[]> {
  if (source.size > MAX_BYTES) return [];
  const withAllBytes = (source.size > headBytes.length && source.unpack) || ((use) => use(source));
  if (mixesServers(head.lines)) return withAllBytes(splitInterleaved);
  const maxUnpackedBytes = USUAL_NAME.test(head.name) ? HEAD_BYTES : MAX_BYTES_ON_SUSPICION;
  if (isRotatedByLogger(head.name) || (source.unpack && source.size > maxUnpackedBytes)) return [];
  return withAllBytes(async (whole) =>
    (await mayBeJoined(whole, headBytes, dialect)) ? splitJoined(whole, dialect) : [],
  );
}

/** Whether samples of a file name several servers, or go back in time. */
async function mayBeJoined(source: ByteSource, headBytes: Buffer, dialect: Dialect): Promise<boolean> {
  const windows: Buffer[] = [];
  for (let from = 0; from < headBytes.length; from += WINDOW_BYTES)
    windows.push(headBytes.subarray(from, from + WINDOW_BYTES));
  const step = Math.max(WINDOW_BYTES, Math.floor((source.size - HEAD_BYTES) / WINDOWS));
  for (let to = source.size - (WINDOWS - 1) * step; to <= source.size; to += step)
    if (to - WINDOW_BYTES >= HEAD_BYTES) windows.push(await bytesAt(source, to - WINDOW_BYTES, WINDOW_BYTES));
  const texts = windows.map((bytes) => bytes.toString('latin1'));
  if (namesSeveralServers(texts)) return true;
  if (source.size > (texts.every(myidOn) ? MAX_BYTES_WITH_ONE_MYID : MAX_BYTES_ON_SUSPICION)) return false;
  const stamps = windows.flatMap((bytes) => firstStampIn(bytes, dialect) ?? []);
  return stamps.some((stamp, at) => stamp < (stamps[at - 1] ?? stamp) - USUAL_DISORDER_MS);
}

/** Reads the first timestamp in some bytes, which may begin within a line. */
function firstStampIn(bytes: Buffer, dialect: Dialect): number | undefined {
  const finder = dialect.headerFinder();
  for (let start = bytes.indexOf(LF) + 1, end; (end = bytes.indexOf(LF, start)) >= 0; start = end + 1) {
    const stamp = finder.stampAt(bytes, start, end);
    if (Number.isFinite(stamp)) return stamp;
  }
  return undefined;
}

async function splitJoined(source: ByteSource, dialect: Dialect): Promise<LinesOfServer[]> {
  const headers = dialect.headerFinder();
  const finder = new JoinedLogFinder();
  let line = 0;
  await eachLine(yieldingSource(source), (bytes, start, end, offset) => {
    const stamp = headers.stampAt(bytes, start, end);
    if (Number.isFinite(stamp)) finder.add(prefixOf(bytes, start, end), stamp, offset, line);
    line++;
  });
  const logs = finder.finish();
  const named: { readonly log: JoinedLog; readonly server: string }[] = [];
  for (const log of logs) named.push({ log, server: nameAmong(named, log) });
  return named.map(({ log, server }, at) => ({
    server,
    bounds: [at === 0 ? 0 : log.offset, logs[at + 1]?.offset ?? source.size],
  }));
}

/** Names the server of a joined log. Logs that overlap in time get different names, even with one myid. */
function nameAmong(
  earlier: readonly { readonly log: JoinedLog; readonly server: string }[],
  log: JoinedLog,
): string {
  const overlaps = ({ first, last }: JoinedLog): boolean =>
    Math.min(last, log.last) - Math.max(first, log.first) > USUAL_DISORDER_MS;
  const myid = mainMyid(log);
  const names = [myid === undefined ? earlier.at(-1)?.server : `server-${myid}`, ...log.hosts];
  return (
    names.find((name) => name && !earlier.some((other) => other.server === name && overlaps(other.log))) ??
    `line-${log.line + 1}`
  );
}

async function splitInterleaved(source: ByteSource): Promise<LinesOfServer[]> {
  const servers = new ServerAttribution();
  const offsets: number[] = [];
  await eachLine(yieldingSource(source), (bytes, start, end, offset) => {
    servers.add(prefixOf(bytes, start, end));
    offsets.push(offset);
  });
  const { names } = servers;
  const bounds = new Map<string | undefined, number[]>();
  for (const [line, name] of names.entries()) {
    if (line === 0 || name !== names[line - 1]) addTo(bounds, name, offsets[line]);
    if (line + 1 === names.length || name !== names[line + 1])
      addTo(bounds, name, offsets[line + 1] ?? source.size);
  }
  return [...bounds].map(([server, ranges]) => ({ server, bounds: ranges }));
}

const prefixOf = ({ buffer, byteOffset }: Uint8Array, start: number, end: number): string =>
  Buffer.from(buffer, byteOffset + start, Math.min(end - start, LINE_PREFIX_BYTES)).toString('latin1');

/** One of several logs in a file. `lines` is set if only their position shows whose they are. */
export type LogInFile = LogPart & { readonly lines?: LinesOfServer };

/** Lists the logs that share a file: those of each format, for each of its servers. */
export function logsInFile(
  head: FileHead,
  recognition: Recognised,
  servers: readonly LinesOfServer[],
): readonly LogInFile[] {
  const parts = partsIn(head, recognition);
  if (servers.length === 0) return parts;
  const formats = parts.length > 0 ? parts.map((part) => part.recognition) : [recognition];
  return servers.flatMap((lines, at) => {
    const { server = 'unknown' } = lines;
    const earlier = servers.slice(0, at).filter((other) => other.server === server).length;
    const name = earlier === 0 ? server : `${server}.${earlier}`;
    return (lines.server ? formats : [detectGenericLog(head) ?? []].flat()).map((inner, index) => ({
      ...withoutBlankLines(index === 0 ? name : `${name}/${inner.format.id}`, inner),
      isFromOwnServer: true,
      lines,
    }));
  });
}

/** Restricts a file to one server's lines. It has no path, because a thread would read all its lines. */
export const onlyLinesOf = (file: OpenedLog, lines: LinesOfServer): OpenedLog => ({
  ...file,
  path: undefined,
  size: lines.bounds.at(-1) ?? 0,
  read: (use) => file.read((source) => use(withOthersBlank(source, lines))),
});

/**
 * Presents a file up to one server's last line, with spaces in place of all other lines. Line numbers and byte
 * offsets stay those of the file.
 */
export function withOthersBlank(source: ByteSource, { bounds }: Pick<LinesOfServer, 'bounds'>): ByteSource {
  const size = Math.min(source.size, bounds.at(-1) ?? 0);
  return {
    size,
    read: async (into, position) => {
      const count = await source.read(into.subarray(0, Math.max(0, size - position)), position);
      const bytes = Buffer.from(into.buffer, into.byteOffset, count);
      const next = bisect(bounds.length, (at) => (bounds[at] ?? 0) > position);
      for (
        let at = next + (next % 2);
        at < bounds.length && (bounds[at - 1] ?? 0) < position + count;
        at += 2
      )
        blankLines(
          bytes.subarray(Math.max(0, (bounds[at - 1] ?? 0) - position), (bounds[at] ?? 0) - position),
        );
      return count;
    },
  };
}

function blankLines(bytes: Buffer): void {
  const lineEnds: number[] = [];
  for (let at = bytes.indexOf(LF); at >= 0; at = bytes.indexOf(LF, at + 1)) lineEnds.push(at);
  bytes.fill(SPACE);
  for (const at of lineEnds) bytes[at] = LF;
}
