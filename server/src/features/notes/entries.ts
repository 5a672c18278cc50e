// The Markdown that "Add to Notes" writes. Users keep it, so every later release must read it.

/** A comment, then a link to a line of a log, then a fenced block that quotes the log from that line on. */
export interface NoteEntry {
  readonly comment: string;
  /** The log's URI, relative to the notes if possible. */
  readonly target: string;
  /** 0-based, in the log. */
  readonly line: number;
  readonly quote: readonly string[];
}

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

const LINK = /^\[[^\]]*\]\(([^\s#]+)#L([1-9]\d{0,11})\)$/;
const FENCE = /^(?:`{3,}(?![^`]*`)|~{3,})/;

/** Finds the entries in Markdown. `linkLine` is the 0-based line of each one's link. */
export function entriesIn(markdown: string): (NoteEntry & { readonly linkLine: number })[] {
  const lines = markdown.split(/\r?\n/);
  const entries: ReturnType<typeof entriesIn> = [];
  let paragraph: string[] = [];
  let linkLine = -1;
  for (let index = 0; index < lines.length; index++) {
    const text = (lines[index] ?? '').trim();
    const fence = FENCE.exec(text)?.[0];
    if (fence !== undefined) {
      const first = ++index;
      while (index < lines.length && !lines[index]?.trimStart().startsWith(fence)) index++;
      const [, target, number] = LINK.exec(paragraph.pop() ?? '') ?? [];
      const comment = paragraph.join(' ').replace(/^\\(?=[#`~])/, '');
      if (target !== undefined && index > first)
        entries.push({
          comment,
          target,
          line: Number(number) - 1,
          quote: lines.slice(first, index),
          linkLine,
        });
      paragraph = [];
    } else if (text !== '' && !/^#{1,6} /.test(text)) {
      // Formatters put an empty line before a fence, so a paragraph is kept until the next one begins.
      if (linkLine < index - 1) paragraph = [];
      paragraph.push(text);
      linkLine = index;
    }
  }
  return entries;
}
