import { type ByteSource, subSource, withFile } from './byteSource.ts';

/** Shorter holes are read as the start of the first line. Format detection examines this many bytes. */
const MIN_HOLE_BYTES = 64 << 10;
const PROBE_BYTES = 4 << 10;

/**
 * Returns a log without its leading hole. logrotate's `copytruncate` empties a log while its process keeps
 * writing at the old offset. Everything before that offset becomes a hole, which reads as NULs. Rejects with
 * an I/O error.
 */
export async function withoutLeadingNuls(source: ByteSource): Promise<ByteSource> {
  if (source.size < MIN_HOLE_BYTES || !(await isEmptyAt(source, 0, 1))) return source;
  let inHole = 0;
  let inText = MIN_HOLE_BYTES;
  while (inText < source.size && (await isEmptyAt(source, inText))) {
    inHole = inText;
    inText *= 2;
  }
  inText = Math.min(inText, source.size);
  while (inText - inHole > 1) {
    const middle = Math.floor((inHole + inText) / 2);
    if (await isEmptyAt(source, middle)) inHole = middle;
    else inText = middle;
  }
  // The probe that found text may begin before it.
  const probe = await bytesAt(source, inText, PROBE_BYTES);
  const start =
    inText +
    Math.max(
      0,
      probe.findIndex((byte) => byte !== 0),
    );
  return start < MIN_HOLE_BYTES ? source : subSource(source, start, source.size - start);
}

/** Opens a log as `withFile` does, without its leading NULs. */
export const withLog = <Result>(path: string, use: (log: ByteSource) => Promise<Result>): Promise<Result> =>
  withFile(path, async (source) => use(await withoutLeadingNuls(source)));

async function isEmptyAt(source: ByteSource, position: number, count = PROBE_BYTES): Promise<boolean> {
  return (await bytesAt(source, position, count)).every((byte) => byte === 0);
}

async function bytesAt(source: ByteSource, position: number, count: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(count);
  return bytes.subarray(0, await source.read(bytes, position));
}
