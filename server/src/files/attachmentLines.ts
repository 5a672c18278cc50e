import { LF } from '../log/ascii.ts';
import { ATTACHMENT_FORMATS } from '../zookeeper/attachments.ts';
import { plainText, withoutMargin } from '../log/copiedText.ts';
import { findText } from '../reading/search/findText.ts';
import { type ByteSource, bytesAt } from '../reading/source/byteSource.ts';
import { decodeText } from '../reading/text/decodeText.ts';
import type { Attachment, RawLine } from './attachment.ts';
import { anyOf } from './textMatcher.ts';

/** The lines that were read from an attachment. */
export interface AttachmentLines {
  readonly lines: readonly RawLine[];
  /** True if earlier lines were dropped because of a limit. */
  readonly isTruncated: boolean;
}

/**
 * In a file larger than this, only the end is read, or only the lines with one of its format's search texts
 * (needles).
 */
const MAX_BYTES = 4 << 20;
/** How many matching lines are kept. */
const MAX_MATCHES = 10_000;
const MAX_LINE_LENGTH = 8_000;

type NumberedLine = Pick<RawLine, 'line' | 'text'>;

/**
 * Reads the lines of an attachment that its format needs, without colour codes or margins. Rejects with an
 * I/O error.
 */
export function linesOfAttachment({
  uri,
  kind,
  margin,
  read,
  textOf = String,
}: Attachment): Promise<AttachmentLines> {
  const format = ATTACHMENT_FORMATS[kind];
  const toRawLine = ({ line, text }: NumberedLine): RawLine => ({
    uri,
    line,
    text: withoutMargin(plainText(textOf(text.slice(0, MAX_LINE_LENGTH))), margin).trimEnd(),
  });
  return read(async (source) => {
    const isLarge = source.size > MAX_BYTES;
    if (!('needles' in format))
      return { lines: (await lastLines(source)).map(toRawLine), isTruncated: isLarge };
    const { needles } = format;
    const mayMatch = anyOf([...needles, '\x1b', '\u00a0', '\u2007', '\u202f']);
    const isWanted = ({ text }: NumberedLine): boolean =>
      needles.some((needle) => text.includes(needle)) && !('noise' in format && format.noise.test(text));
    // A byte search misses a needle that has a colour code or a special space in it, so it is used only for large files.
    const candidates = isLarge
      ? await lastLinesWith(source, needles, isWanted)
      : (await lastLines(source)).filter(({ text }) => mayMatch.test(text));
    // A part of a string would keep its whole file in memory.
    const found = structuredClone(candidates.map(toRawLine).filter(isWanted));
    return { lines: found.slice(-MAX_MATCHES), isTruncated: found.length > MAX_MATCHES };
  });
}

/** Reads the whole lines in the last {@link MAX_BYTES}. */
async function lastLines(source: ByteSource): Promise<NumberedLine[]> {
  const from = Math.max(0, source.size - MAX_BYTES);
  let firstLine = 0;
  for (let position = 0; position < from; position += MAX_BYTES) {
    const bytes = await bytesAt(source, position, Math.min(MAX_BYTES, from - position));
    for (let at = bytes.indexOf(LF); at >= 0; at = bytes.indexOf(LF, at + 1)) firstLine++;
  }
  return decodeText(await bytesAt(source, from, MAX_BYTES))
    .split('\n')
    .map((text, index) => ({ text, line: firstLine + index }))
    .slice(from > 0 ? 1 : 0);
}

/**
 * Finds the last lines that contain a needle. Returns one more than the limit, so that the caller can detect
 * that some were dropped.
 */
async function lastLinesWith(
  source: ByteSource,
  needles: readonly string[],
  isWanted: (line: NumberedLine) => boolean,
): Promise<NumberedLine[]> {
  let lines: NumberedLine[] = [];
  const wanted = needles.map((needle) => Buffer.from(needle));
  await findText(source, wanted, (found) => {
    const more = found.flatMap(({ bytes, line }) => (bytes ? { text: decodeText(bytes), line } : []));
    lines = [...lines, ...more.filter(isWanted)].slice(-MAX_MATCHES - 1);
  });
  return lines;
}
