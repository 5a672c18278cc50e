import { t } from '#translate';
import { TemplateCounts } from '../../facts/routine/template.ts';
import { toDocumentLine } from '../../files/excerpts/documentLines.ts';
import type { TextMatcher } from '../../files/textMatcher.ts';
import { plainText } from '../../log/copiedText.ts';
import { asciiPunctuation } from '../../protocol/asciiPunctuation.ts';
import { type MergedRow, type TextPattern, toRegExp } from '../../protocol/merged.ts';
import type { FoldedRecord } from './floods.ts';
import { rowText, shownText } from './rowText.ts';
import type { MergeSource } from './sources.ts';

/** The columns of a message that are in view in a small window, beside the side bar. */
const VISIBLE_COLUMNS = 70;
/** An excerpt has at most this much on either side of its match. */
const CONTEXT_COLUMNS = 12;

/** Turns the records of one answer into rows, and counts their messages. */
export class RowBuilder {
  readonly messages = new TemplateCounts();
  readonly #indexes: ReadonlyMap<MergeSource, number>;
  readonly #grep: TextMatcher | undefined;
  readonly #patterns: readonly RegExp[];

  constructor(
    sources: readonly MergeSource[],
    grep: TextMatcher | undefined,
    patterns: readonly TextPattern[] = [],
  ) {
    this.#indexes = new Map(sources.map((source, index) => [source, index]));
    this.#grep = grep;
    this.#patterns = patterns.map(toRegExp);
  }

  async rowsOf(batches: AsyncIterable<readonly FoldedRecord[]>): Promise<MergedRow[]> {
    const rows: MergedRow[] = [];
    for await (const batch of batches) {
      const texts = batch.map((merged) => rowText(merged.source, merged));
      const shown = this.#grep ? await withMatches(batch, texts, this.#grep, this.#patterns) : texts;
      for (const [index, merged] of batch.entries()) rows.push(this.#rowOf(merged, shown[index] ?? ''));
    }
    return rows;
  }

  #rowOf(
    { at, record, lines: [firstLine = ''], servers, source, flood, template }: FoldedRecord,
    text: string,
  ): MergedRow {
    const { level, landmark } = record;
    const line = toDocumentLine(source.log, record.line);
    const endLine = toDocumentLine(source.log, record.endLine);
    this.messages.add(record, flood?.count, template);
    const suffix = servers > 1 ? asciiPunctuation(` (${t('on {0} servers', servers)})`) : '';
    return {
      at,
      source: this.#indexes.get(source) ?? 0,
      line,
      ...(endLine > line && { endLine }),
      level,
      text: copyOf(text + suffix),
      column: firstLine.lastIndexOf(text.split(' | ', 1).join()),
      ...(landmark !== undefined && { landmark: copyOf(landmark) }),
      ...(flood && { flood }),
    };
  }
}

/** A part of a string keeps the text of its whole block in memory, and a copy does not. */
const copyOf = (text: string): string => Buffer.from(text).toString();

/**
 * Appends the matching line to each text that has no match itself, such as a line of a stack trace. A match that is
 * out of view is repeated in front.
 */
async function withMatches(
  batch: readonly FoldedRecord[],
  texts: readonly string[],
  grep: TextMatcher,
  patterns: readonly RegExp[],
): Promise<string[]> {
  const hasMatch = await grep.test(texts);
  const others = batch.flatMap(({ lines }, index) =>
    hasMatch[index] ? [] : lines.map((line) => ({ index, line: plainText(line) })),
  );
  const isMatch = await grep.test(others.map(({ line }) => line));
  const matches = new Map(
    others.flatMap(({ index, line }, at) => (isMatch[at] ? [[index, line] as const] : [])).reverse(),
  );
  return texts.map((text, index) => {
    const line = matches.get(index);
    // `grep` has tried the patterns on these texts, so they cannot run away here.
    const match = firstMatch(line ?? text, patterns);
    const row = line === undefined ? text : `${text} | ${shownText(line.replace(text, '…').trim())}`;
    if (!match || row.slice(0, VISIBLE_COLUMNS).includes(match[0].slice(0, 2 * CONTEXT_COLUMNS))) return row;
    return `[${shownText(excerptOf(match))}] ${row}`;
  });
}

const firstMatch = (text: string, patterns: readonly RegExp[]): RegExpExecArray | undefined =>
  patterns
    .map((pattern) => text.matchAll(pattern).next().value)
    .filter((match) => match !== undefined)
    .sort((a, b) => a.index - b.index)[0];

/** Returns a match with the words that lead up to it, and the rest of its last word. */
function excerptOf({ input, index, 0: found }: RegExpExecArray): string {
  const before = input.slice(Math.max(0, index - CONTEXT_COLUMNS), index).replace(/^\w*\W*/, '');
  const after = /^\w*/.exec(input.slice(index + found.length))?.[0] ?? '';
  return before + found + (after.length > CONTEXT_COLUMNS ? '…' : after);
}
