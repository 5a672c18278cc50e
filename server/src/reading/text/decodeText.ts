import { bytesAt, withFile } from '../source/byteSource.ts';
import { decodeLines, utf16In, utf8Of } from './encodings.ts';
import { chunksWithLineFeeds, hasCrLineEnds, replaceLoneCrs } from './lineEnds.ts';

/**
 * Decodes a text file as logs are decoded: UTF-8 or UTF-16 with or without a byte order mark, or a detected
 * code page. All line ends become line feeds, so that line numbers match an editor's.
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = utf16In(bytes);
  const text = encoding ? new TextDecoder(encoding).decode(bytes) : decodeLines(bytes);
  return text.replaceAll(/\r\n?/g, '\n');
}

/** Converts a log's first bytes from UTF-16, or to line feeds. Returns `head` itself if it needs neither. */
export function plainHead(head: Uint8Array): Uint8Array {
  const encoding = utf16In(head);
  if (encoding) return new TextEncoder().encode(new TextDecoder(encoding).decode(head));
  return hasCrLineEnds(head) ? replaceLoneCrs(new Uint8Array(head)) : head;
}

/** Like {@link plainHead}, for all of a stream that begins with `head`. */
export function plainChunks(chunks: AsyncIterable<Uint8Array>, head: Uint8Array): AsyncIterable<Uint8Array> {
  const encoding = utf16In(head);
  if (encoding) return utf8Of(chunks, encoding);
  return hasCrLineEnds(head) ? chunksWithLineFeeds(chunks) : chunks;
}

/** Reads a whole text file. Returns undefined if it has more than `maxBytes`. Rejects with an I/O error. */
export const readText = (path: string, maxBytes: number): Promise<string | undefined> =>
  withFile(path, async (source) =>
    source.size > maxBytes ? undefined : decodeText(await bytesAt(source, 0, source.size)),
  );

/** Reads the first bytes of a text file. Rejects with an I/O error. */
export const readTextHead = (path: string, count: number): Promise<string> =>
  withFile(path, async (source) => decodeText(await bytesAt(source, 0, count)));
