import { withoutTerminalCodes } from '../../log/copiedText.ts';
import { type ByteSource, bytesAt } from '../source/byteSource.ts';

/** How far before and after a range the ends of its lines are searched for. */
const MARGIN_BYTES = 16 << 10;

/**
 * Wraps a source to remove terminal colour codes, for a byte search. Each line is padded with spaces, so that
 * all lines keep their offsets.
 */
export const withoutColours = (source: ByteSource): ByteSource => ({
  size: source.size,
  async read(into, position) {
    const from = Math.min(source.size, Math.max(0, position - MARGIN_BYTES));
    const bytes = await bytesAt(source, from, position - from + into.length + MARGIN_BYTES);
    const text = bytes
      .toString('latin1')
      .replaceAll(/[^\r\n]+/g, (line) => withoutTerminalCodes(line).padEnd(line.length));
    const wanted = Buffer.from(text, 'latin1').subarray(position - from, position - from + into.length);
    into.set(wanted);
    return wanted.length;
  },
});
