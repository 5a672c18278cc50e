/** The two byte orders in which Windows and Java write UTF-16. */
export type Utf16 = 'utf-16le' | 'utf-16be';

/** Bytes that {@link utf16In} looks at. */
export const UTF16_HEAD_BYTES = 1024;
/** The minimum share of characters whose upper byte is 0. The rest may be Chinese, for example. */
const MIN_ASCII_SHARE = 0.5;

/**
 * Detects UTF-16 by its byte order mark, or because nearly every other byte is 0. Undefined for any other
 * text.
 */
export function utf16In(head: Uint8Array): Utf16 | undefined {
  const [first = 0, second = 0] = head;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const pairs = Math.min(head.length, UTF16_HEAD_BYTES) >> 1;
  const zeroCounts = [0, 0];
  for (let at = 0; at < 2 * pairs; at++)
    if (head[at] === 0) zeroCounts[at & 1] = (zeroCounts[at & 1] ?? 0) + 1;
  const [evenZeros = 0, oddZeros = 0] = zeroCounts;
  if (pairs < 8) return undefined;
  if (oddZeros >= MIN_ASCII_SHARE * pairs && evenZeros === 0) return 'utf-16le';
  return evenZeros >= MIN_ASCII_SHARE * pairs && oddZeros === 0 ? 'utf-16be' : undefined;
}

/** Converts UTF-16 text to UTF-8, without its byte order mark. Rejects if reading the chunks fails. */
export async function* utf8Of(
  chunks: AsyncIterable<Uint8Array>,
  encoding: Utf16,
): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder(encoding);
  const encoder = new TextEncoder();
  for await (const chunk of chunks) yield encoder.encode(decoder.decode(chunk, { stream: true }));
  yield encoder.encode(decoder.decode());
}

/** Converts the first bytes of a UTF-16 text to UTF-8. Other text is returned unchanged. */
export function headAsUtf8(head: Uint8Array): Uint8Array {
  const encoding = utf16In(head);
  return encoding ? new TextEncoder().encode(new TextDecoder(encoding).decode(head)) : head;
}
