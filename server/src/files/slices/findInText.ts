import { LF } from '../../log/ascii.ts';
import { type TextPattern, toRegExp } from '../../protocol/merged.ts';
import type { FindAnswer, FindParams } from '../../protocol/slice.ts';
import { bytesAt, bytesSource } from '../../reading/source/byteSource.ts';
import { type TaskControl, yieldToOthers } from '../../reading/yielder.ts';
import type { LogFile } from '../logFile.ts';
import { TextMatcher } from '../textMatcher.ts';
import { cutAround } from './sliceCut.ts';
import { readSliceText, sizeOf } from './sliceText.ts';

const CHUNK_BYTES = 2 * 1024 * 1024;

/**
 * Finds the next or previous match in a log, in the text that its slices show. Continues at the log's other
 * end. `progress` gets the share that has been searched. Rejects with a `PatternError`, an I/O error or the
 * signal's reason.
 */
export async function findInText(
  log: LogFile,
  { pattern, from, isBackwards = false }: Omit<FindParams, 'slice'>,
  { signal, progress }: TaskControl = {},
): Promise<FindAnswer> {
  const timeIndex = await log.timeIndex({ signal });
  const lineCount = timeIndex.lines[timeIndex.count] ?? 0;
  const matcher = new TextMatcher([pattern]);
  const answer: FindAnswer = {};
  let line = Math.max(0, Math.min(from.line, lineCount - 1));
  try {
    // The first line is searched again at the end, for the matches on the other side of `from`.
    for (let searched = 0; sizeOf(timeIndex) > 0 && searched <= lineCount;) {
      const cut = { line, bytes: CHUNK_BYTES, lead: isBackwards ? 1 : 0 };
      const range = await log.read((source) => cutAround(source, timeIndex, cut, signal));
      const bytes = await log.read((source) =>
        bytesAt(source, range.fromByte, range.toByte - range.fromByte),
      );
      if (bytes.at(-1) !== LF && range.toByte < sizeOf(timeIndex)) answer.hasLongLines = true;
      const [first, last] = isBackwards ? [range.fromLine, line] : [line, range.toLine - 1];
      const lines = await matchingLines(matcher, bytes, range.fromLine);
      for (const [number, lineText] of isBackwards ? lines.reverse() : lines) {
        if (number < first || number > last) continue;
        const column = searched === 0 && number === from.line ? from.character : undefined;
        const span = spanIn(lineText, pattern, column, isBackwards);
        if (span) return { ...answer, match: { line: number, ...span } };
      }
      await yieldToOthers();
      signal?.throwIfAborted();
      searched += Math.max(1, last - first + 1);
      progress?.(Math.min(1, searched / lineCount));
      line = isBackwards ? first - 1 : last + 1;
      if (line < 0 || line >= lineCount) [line, answer.hasWrapped] = [isBackwards ? lineCount - 1 : 0, true];
    }
    return answer;
  } finally {
    matcher.dispose();
  }
}

/** Returns the number and text of each line that matches. */
async function matchingLines(
  matcher: TextMatcher,
  bytes: Buffer,
  first: number,
): Promise<[number, string][]> {
  // Decoding takes five times as long as this test.
  if (matcher.mark?.test(bytes.toString('latin1')) === false) return [];
  const { text } = await readSliceText(bytesSource(bytes), { fromByte: 0, toByte: bytes.length });
  const plain = text.replaceAll('\r', '');
  if (!(await matcher.test([plain]))[0]) return [];
  const lines = plain.split('\n');
  const matches = await matcher.test(lines);
  return lines.flatMap((line, index) => (matches[index] ? [[first + index, line]] : []));
}

/** Returns the columns of a line's first match after `column`, or of its last one before it. */
function spanIn(
  text: string,
  pattern: TextPattern,
  column: number | undefined,
  isBackwards: boolean,
): { start: number; end: number } | undefined {
  const spans = [...text.matchAll(toRegExp(pattern))]
    .map(({ index, 0: found }) => ({ start: index, end: index + found.length }))
    // An empty match at the cursor would be found again and again.
    .filter(
      ({ start, end }) =>
        column === undefined || (isBackwards ? start < column : start >= column && end > column),
    );
  return spans.at(isBackwards ? -1 : 0);
}
