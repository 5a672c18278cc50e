import { CR, LF } from '../../log/ascii.ts';
import type { ByteSource } from '../source/byteSource.ts';

/** Whether the first lines of a text end in carriage returns alone, as old Macs wrote them. */
export const hasCrLineEnds = (head: Uint8Array): boolean => head.includes(CR) && !head.includes(LF);

/** Converts each lone carriage return to a line feed, because editors also end a line there. */
export const withLineFeeds = (source: ByteSource): ByteSource => ({
  size: source.size,
  async read(into, position) {
    const bytes = new Uint8Array(into.length + 1);
    const read = await source.read(bytes, position);
    into.set(replaceLoneCrs(bytes).subarray(0, into.length));
    return Math.min(read, into.length);
  },
});

/** Like {@link withLineFeeds}, in place. */
export function replaceLoneCrs(bytes: Uint8Array): Uint8Array {
  for (let at = 0; at < bytes.length; at++) if (bytes[at] === CR && bytes[at + 1] !== LF) bytes[at] = LF;
  return bytes;
}

/** Like {@link withLineFeeds}, for a stream. */
export async function* chunksWithLineFeeds(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  // A chunk's last carriage return waits, because the next chunk may begin with its line feed.
  let waiting = Buffer.of();
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([waiting, chunk]);
    waiting = bytes.at(-1) === CR ? Buffer.of(CR) : Buffer.of();
    yield replaceLoneCrs(bytes).subarray(0, bytes.length - waiting.length);
  }
  yield replaceLoneCrs(waiting);
}
