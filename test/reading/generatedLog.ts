import { zookeeper } from '../../server/src/formats/zookeeper/index.ts';
import type { Dialect } from '../../server/src/log/format.ts';
import { type Level, weight } from '../../server/src/log/record.ts';
import type { ByteSource } from '../../server/src/reading/source/byteSource.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import { dialectOf } from '../support/section.ts';

/** A record as the generator wrote it. */
export interface GeneratedRecord {
  readonly stamp: number;
  readonly level: Level;
  readonly line: number;
  readonly endLine: number;
  readonly byteOffset: number;
}

export interface GeneratedLog {
  readonly bytes: Uint8Array;
  readonly lineCount: number;
  readonly records: readonly GeneratedRecord[];
}

export interface LogOptions {
  readonly seed: number;
  readonly records: number;
  /** How many milliseconds a timestamp may precede the previous one. */
  readonly disorder?: number;
  /** Clock steps: `[0.5, -2000]` sets the clock back by 2 s after half of the records. */
  readonly steps?: readonly (readonly [share: number, ms: number])[];
  readonly lineEnd?: '\n' | '\r\n';
  /** Whether the last line ends with a line break. */
  readonly lastLineEnd?: boolean;
  /** The number of stack trace lines before the first record, as in a rotated log. */
  readonly orphans?: number;
  /** Whether all timestamps are equal. */
  readonly frozen?: boolean;
}

const FRAME = '\tat org.apache.zookeeper.server.quorum.QuorumPeer.run(QuorumPeer.java:1539)';

/** Generates a ZooKeeper log with more irregularities than any real one. */
export function generateLog(traits: LogOptions): GeneratedLog {
  const { seed, records: count, disorder = 0, steps = [], lineEnd = '\n', lastLineEnd = true } = traits;
  const random = seeded(seed);
  const lines: string[] = Array.from({ length: traits.orphans ?? 0 }, () => FRAME);
  const written: { stamp: number; level: Level; line: number }[] = [];
  let clock = Date.UTC(2023, 9, 24, 10, 32, 31, 666);
  for (let at = 0; at < count; at++) {
    if (!traits.frozen)
      clock += random() < 0.02 ? randomInt(random, 1_000, 30_000) : randomInt(random, 0, 40);
    for (const [share, ms] of steps) if (at === Math.floor(share * count)) clock += ms;
    const stamp = clock - (random() < 0.2 ? randomInt(random, 0, disorder) : 0);
    const level = oneOf<Level>(random, ['INFO', 'INFO', 'INFO', 'INFO', 'DEBUG', 'WARN', 'ERROR']);
    written.push({ stamp, level, line: lines.length });
    const date = new Date(stamp).toISOString().replace('T', ' ').replace('.', ',').replace('Z', '');
    lines.push(
      `${date} [myid:8] - ${level.padEnd(5)} [SyncThread:8:FileTxnLog@${at}] - ${'é'.repeat(randomInt(random, 0, 60))}`,
    );
    if (random() < 0.1) {
      lines.push('java.net.SocketTimeoutException: Read timed out');
      for (let frames = randomInt(random, 0, 12); frames > 0; frames--) lines.push(FRAME);
      if (random() < 0.2) lines.push('');
    }
  }
  while (!lastLineEnd && lines.at(-1) === '') lines.pop();
  const text = lines.join(lineEnd) + (lastLineEnd ? lineEnd : '');
  return {
    bytes: Buffer.from(text),
    lineCount: lines.length,
    records: withPositions(written, lines, lineEnd.length),
  };
}

function withPositions(
  written: readonly Pick<GeneratedRecord, 'stamp' | 'level' | 'line'>[],
  lines: readonly string[],
  lineEnd: number,
): GeneratedRecord[] {
  const offsets = [0];
  for (const line of lines) offsets.push(offsets.at(-1)! + Buffer.byteLength(line) + lineEnd);
  return written.map((record, index) => ({
    ...record,
    endLine: (written[index + 1]?.line ?? lines.length) - 1,
    byteOffset: offsets[record.line]!,
  }));
}

export const dialect: Dialect = dialectOf(
  zookeeper,
  '2023-10-24 10:32:31,666 [myid:8] - INFO  [SyncThread:8:FileTxnLog@1] - x',
);

/** Wraps bytes in a source that returns at most `maxRead` bytes per read, and counts its reads. */
export function sourceOf(
  bytes: Uint8Array,
  maxRead = Infinity,
): ByteSource & { readonly reads: () => number } {
  let reads = 0;
  return {
    size: bytes.length,
    reads: () => reads,
    read: (into, position) => {
      reads++;
      const part = bytes.subarray(position, position + Math.min(into.length, maxRead));
      into.set(part);
      return Promise.resolve(part.length);
    },
  };
}

/** Ranks warnings and errors above all other levels, which rank equally. */
export const priority = ({ level }: GeneratedRecord): number =>
  weight({ level }) >= 4 ? weight({ level }) : 1;
