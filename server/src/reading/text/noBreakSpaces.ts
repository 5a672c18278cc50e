import { type ByteSource, bytesAt, bytesSource } from '../source/byteSource.ts';

/** Text that was copied from a web page or a chat is smaller. Threads read larger logs as they are on disk. */
const MAX_COPIED_BYTES = 4 << 20;
const NO_BREAK_SPACES = ['\u00a0', '\u2007', '\u202f'].map((space) => Buffer.from(space));

export const mayBeCopiedText = (size: number): boolean => size < MAX_COPIED_BYTES;

export function hasNoBreakSpaces({ buffer, byteOffset, length }: Uint8Array): boolean {
  const bytes = Buffer.from(buffer, byteOffset, length);
  // Any bytes may occur in a binary file.
  return !bytes.includes(0) && NO_BREAK_SPACES.some((space) => bytes.includes(space));
}

/**
 * Returns a copy of a small text with plain spaces, so that a byte search finds its messages. Lines and
 * columns are preserved, and byte offsets refer to the copy. Rejects with an I/O error.
 */
export async function withoutNoBreakSpaces(source: ByteSource): Promise<ByteSource> {
  if (!mayBeCopiedText(source.size)) return source;
  let text = (await bytesAt(source, 0, source.size)).toString('latin1');
  for (const space of NO_BREAK_SPACES) text = text.replaceAll(space.toString('latin1'), ' ');
  return bytesSource(Buffer.from(text, 'latin1'));
}
