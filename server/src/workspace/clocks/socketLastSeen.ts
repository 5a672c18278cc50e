import type { LogFile } from '../../files/logFile.ts';
import { LF } from '../../log/ascii.ts';
import type { Dialect } from '../../log/format.ts';
import { type Stamp, stamp } from '../../log/instant.ts';
import { findText } from '../../reading/search/findText.ts';
import { type ByteSource, yieldingSource } from '../../reading/source/byteSource.ts';

/** How many bytes are read after a socket's last record, to check that the log continues. */
const LOOKAHEAD_BYTES = 256 << 10;
/** How many of a socket's last occurrences are kept, since concurrent writers may print out of order. */
const KEPT_OCCURRENCES = 200;
const MAX_LINE_BYTES = 8 << 10;

/**
 * Finds the last timestamp at which a log names each address, such as `10.255.0.141:41168`. An address is
 * included only if a later record follows within `continuesWithinMs`. That shows that the socket closed,
 * rather than that the log ended. Rejects with an I/O error.
 */
export async function lastSeen(
  log: LogFile,
  addresses: readonly string[],
  continuesWithinMs: number,
): Promise<Map<string, Stamp>> {
  const lastStamps = new Map<string, Stamp>();
  if (addresses.length === 0) return lastStamps;
  const needles = addresses.map((address) => encoder.encode(address));
  await log.read(async (source) => {
    const offsets = addresses.map((): number[] => []);
    await findText(yieldingSource(source), needles, (hits) => {
      for (const { needles: matched, offset } of hits) {
        for (const needle of new Set(matched)) {
          const needleOffsets = offsets[needle];
          needleOffsets?.push(offset);
          if (needleOffsets && needleOffsets.length > 2 * KEPT_OCCURRENCES)
            needleOffsets.splice(0, KEPT_OCCURRENCES);
        }
      }
    });
    for (const [index, address] of addresses.entries()) {
      const last = await findLastOccurrence(
        source,
        log.dialect,
        address,
        (offsets[index] ?? []).slice(-KEPT_OCCURRENCES),
      );
      if (last && (await logContinues(source, log.dialect, last, continuesWithinMs)))
        lastStamps.set(address, last.at);
    }
  });
  return lastStamps;
}

interface Occurrence {
  readonly at: Stamp;
  readonly offset: number;
}

async function findLastOccurrence(
  source: ByteSource,
  dialect: Dialect,
  address: string,
  offsets: readonly number[],
): Promise<Occurrence | undefined> {
  let last: Occurrence | undefined;
  const anchored = new RegExp(`(?<![\\d.])${address.replaceAll('.', '\\.')}(?!\\d)`);
  for (const offset of offsets) {
    const bytes = new Uint8Array(Math.min(MAX_LINE_BYTES, source.size - offset));
    const all = bytes.subarray(0, await source.read(bytes, offset));
    const lineEnd = all.indexOf(LF);
    const line = all.subarray(0, lineEnd < 0 ? all.length : lineEnd);
    if (!anchored.test(decoder.decode(line))) continue;
    const at = dialect.headerFinder().stampAt(line, 0, line.length);
    if (Number.isFinite(at) && (!last || at >= last.at)) last = { at: stamp(at), offset };
  }
  return last;
}

/** Whether a later record follows within `withinMs`. */
async function logContinues(
  source: ByteSource,
  dialect: Dialect,
  { at, offset }: Occurrence,
  withinMs: number,
): Promise<boolean> {
  const bytes = new Uint8Array(Math.min(LOOKAHEAD_BYTES, source.size - offset));
  const all = bytes.subarray(0, await source.read(bytes, offset));
  const headerFinder = dialect.headerFinder();
  for (let start = 0; ;) {
    const lineEnd = all.indexOf(LF, start);
    if (lineEnd < 0) return false;
    const nextStamp = headerFinder.stampAt(all, start, lineEnd);
    if (nextStamp > at && nextStamp <= at + withinMs) return true;
    start = lineEnd + 1;
  }
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();
