// The Markdown that "Add to Notes" writes. Users keep it, so every later release must read it.

import { type MarkdownBlock, markdownBlocks } from '../../markdown/blocks.ts';

/** A paragraph with a comment and a link to a line of a log, then a fenced block that quotes from that line on. */
export interface NoteEntry {
  readonly comment: string;
  /** The log's URI, relative to the notes if possible. */
  readonly target: string;
  /** 0-based, in the log. */
  readonly line: number;
  readonly quote: readonly string[];
}

/** An entry with the text of its link, and the 0-based line of that in the notes. */
export type FoundEntry = NoteEntry & { readonly label: string; readonly linkLine: number };

export function formatEntry({ comment, target, line, quote }: NoteEntry, label: string): string {
  const longestRun = quote
    .flatMap((text) => text.match(/`+/g) ?? [])
    .reduce((max, run) => Math.max(max, run.length), 2);
  const fence = '`'.repeat(longestRun + 1);
  const link = `[${label.replace(/[[\]<>`\\]/g, ' ')}](${target}#L${line + 1})`;
  // A comment must not open a block or become a heading.
  const prose = comment.trim() === '' ? [] : [comment.trim().replace(/^(?=[#`~]{3}|#{1,2} )/, '\\')];
  return [...prose, link, fence, ...quote, fence, ''].join('\n');
}

const LINE_END = /\r\n|\r|\n/;

/**
 * Returns what must precede a new entry at the end of notes: the end of an open block, and an empty line. An
 * empty HTML comment keeps the text above from being read as the entry's comment.
 */
export async function separatorAfter(markdown: string, hasComment = true): Promise<string> {
  const lines = markdown.split(LINE_END);
  const blocks = await markdownBlocks(lines);
  const last = blocks.at(-1);
  const { fence, isNested } = last ?? {};
  const lineEnd = lines.at(-1) === '' ? '' : '\n';
  // A block in a list or quote ends with them.
  if (fence && !fence.isClosed && !isNested) return `${lineEnd}${fence.marks}\n\n`;
  const gap = lineEnd === '' && !lines.at(-2) ? '' : `${lineEnd}\n`;
  const above = commentAbove(blocks, blocks.length, { hasComment, isNested: false });
  return above.length > 0 ? `${gap}<!-- -->\n\n` : gap;
}

/** Each fence that was left open costs one more reading of the notes. */
const MAX_OPEN_FENCES = 8;

/** Finds the entries in Markdown, also after it was formatted or rearranged. */
export async function entriesIn(markdown: string): Promise<FoundEntry[]> {
  if (!/#L\d+>?\)/.test(markdown)) return [];
  const lines = markdown.split(LINE_END);
  for (let attempt = 0; ; attempt++) {
    const blocks = await markdownBlocks(lines);
    const entries: (FoundEntry | undefined)[] = [];
    let lastQuote: MarkdownBlock | undefined;
    for (const [index, block] of blocks.entries()) {
      entries.push(entryAt(blocks, index, lines, lastQuote));
      if (entries[index]) lastQuote = block;
    }
    const leftOpen = blocks.find((block, index) => !entries[index] && swallowsEntry(block));
    if (!leftOpen || attempt === MAX_OPEN_FENCES) return entries.filter((entry) => entry !== undefined);
    lines[leftOpen.firstLine - 1] = '---';
  }
}

/** Formatters may wrap the label, and put the target in angle brackets. */
const LINK = /\[([^[\]]{0,1000})\]\(<?([^\s#<>[\]]{1,8000})#L([1-9]\d{0,11})>?\)/g;

const lastLinkIn = (text: string): RegExpExecArray | undefined => [...text.matchAll(LINK)].at(-1);

/** Whether a fence was left open above an entry. The entry's own fence may then seem to close it. */
const swallowsEntry = ({ fence, lines }: MarkdownBlock): boolean =>
  fence !== undefined &&
  lastLinkIn(fence.isClosed ? (lines.findLast((line) => line.trim()) ?? '') : lines.join('\n')) !== undefined;

/** Reads the entry whose quote is the block at `index`. `lastQuote` is that of the entry before it. */
function entryAt(
  blocks: readonly MarkdownBlock[],
  index: number,
  lines: readonly string[],
  lastQuote: MarkdownBlock | undefined,
): FoundEntry | undefined {
  const code = blocks[index];
  if (!code?.fence || code.lines.length === 0) return undefined;
  // If only the comment is in a list or quote, its first mark is part of what the user typed.
  const textOf = ({ isNested, firstLine, lines: texts }: MarkdownBlock): string =>
    texts.with(0, (isNested && !code.isNested ? lines[firstLine] : texts[0]) ?? '').join('\n');
  const linkIndex = findLinkAbove(blocks, index);
  const linkBlock = blocks[linkIndex];
  const text = linkBlock ? textOf(linkBlock) : '';
  const link = lastLinkIn(text);
  if (!linkBlock || !link) return undefined;
  const [whole, label = '', target = '', lineNumber] = link;
  const isAdjacent = linkIndex === index - 1;
  if (!isAdjacent && !OWN_LABEL.test(label)) return undefined;
  const before = text.slice(0, link.index);
  const after = text.slice(link.index + whole.length).replace(/^[:：.]\s*$/, '');
  const hasComment = oneLine(before + after) !== '';
  // Text between two entries may be about either, so it belongs to neither.
  const above = commentAbove(blocks, linkIndex, { hasComment, isNested: linkBlock.isNested }).filter(
    (block) => !lastQuote || endOf(block) === linkBlock.firstLine,
  );
  const touchesLastQuote = lastQuote !== undefined && endOf(lastQuote) + 1 === linkBlock.firstLine;
  const own = touchesLastQuote ? before.trimEnd().split('\n').slice(-1) : [before];
  const below = blocks.slice(linkIndex + 1, index);
  const comment = oneLine([...above.map(textOf), ...own, after, ...below.map(textOf)].join('\n'));
  return {
    comment: comment.replace(/^(?:\\[#`~])+/, (marks) => marks.replaceAll('\\', '')),
    label: oneLine(label),
    target,
    line: Number(lineNumber) - 1,
    quote: code.lines,
    linkLine: linkBlock.firstLine + before.split('\n').length - 1,
  };
}

/** Returns the line after a block's text. */
const endOf = ({ firstLine, lines }: MarkdownBlock): number => firstLine + lines.length;

/** A label as "Add to Notes" writes it. Any other link may be unrelated to a block further down. */
const OWN_LABEL = /\s·\s/;

/** Finds the nearest block with a link above a quote. Only paragraphs may be between them. Negative if none is. */
function findLinkAbove(blocks: readonly MarkdownBlock[], quoteIndex: number): number {
  for (let index = quoteIndex - 1; index >= 0; index--) {
    const { kind, lines } = blocks[index] as MarkdownBlock;
    if (kind !== 'code' && lastLinkIn(lines.join('\n'))) return index;
    if (kind !== 'paragraph') break;
  }
  return -1;
}

/** Lists the blocks above a link that belong to its comment: paragraphs, or else the heading that it became. */
function commentAbove(
  blocks: readonly MarkdownBlock[],
  linkIndex: number,
  { hasComment, isNested }: { readonly hasComment: boolean; readonly isNested: boolean },
): MarkdownBlock[] {
  const hasTitle = blocks[0]?.kind === 'heading';
  // The paragraph below the title is about the whole incident, unless the entry has no other comment.
  const firstPossible = hasTitle && (hasComment || linkIndex > 2) ? 2 : 0;
  // A comment is written as one line. An entry that has none may stand below any longer text.
  if (!hasComment && (blocks[linkIndex - 1]?.lines.length ?? 0) > 1) return [];
  let first = linkIndex;
  while (first > firstPossible && isProse(blocks[first - 1], isNested)) first--;
  if (first < linkIndex || hasComment) return blocks.slice(first, linkIndex);
  const heading = blocks[linkIndex - 1];
  const isTitle = linkIndex === 1 && blocks[1]?.firstLine !== (heading?.firstLine ?? 0) + 1;
  return heading?.kind === 'heading' && !isTitle ? [heading] : [];
}

/** Tables, pictures, HTML and the neighbours in a list are no comments. */
const isProse = (block: MarkdownBlock | undefined, isEntryNested: boolean): boolean =>
  block?.kind === 'paragraph' &&
  block.isNested === isEntryNested &&
  !/^(?:\||!\[|<)/.test(block.lines[0] ?? '');

const oneLine = (text: string): string =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
    .join(' ');
