import type { DocumentHighlight } from 'vscode-languageserver-types';
import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import { type SearchTarget, mentionsOn } from '../../search/searchTarget.ts';

/** The number of lines searched before yielding to other requests. */
const BATCH_LINES = 5_000;

/**
 * Finds every occurrence of a search target in an open log, in any spelling. Rejects with the signal's
 * reason.
 */
export async function documentHighlights(
  source: LineSource,
  dialect: Dialect,
  target: SearchTarget,
  signal?: AbortSignal,
): Promise<DocumentHighlight[]> {
  const highlights: DocumentHighlight[] = [];
  for (let from = 0; from < source.lineCount; from += BATCH_LINES) {
    signal?.throwIfAborted();
    for (const [index, text] of source
      .lines(from, Math.min(source.lineCount, from + BATCH_LINES))
      .entries()) {
      const columns = target.spellings.flatMap((spelling) => columnsOf(text, spelling));
      if (columns.length === 0) continue;
      const line = from + index;
      for (const { start, end } of mentionsOn(text, dialect, target, columns)) {
        highlights.push({ range: { start: { line, character: start }, end: { line, character: end } } });
      }
    }
    await new Promise((resolve) => setImmediate(resolve));
  }
  return highlights;
}

function columnsOf(text: string, spelling: string): number[] {
  const columns: number[] = [];
  for (let at = text.indexOf(spelling); at >= 0; at = text.indexOf(spelling, at + 1)) columns.push(at);
  return columns;
}
