import type { BlockParser, MarkdownParser } from '@lezer/markdown';
import { lastIndexAtMost } from '../log/bisect.ts';

/** A heading, paragraph or code block, at any depth of lists and quotes. A table is a paragraph. */
export interface MarkdownBlock {
  readonly kind: 'heading' | 'paragraph' | 'code';
  /** 0-based line of `lines[0]` in the document. */
  readonly firstLine: number;
  /** The text without fences, heading marks, and the marks and indent of lists and quotes. */
  readonly lines: readonly string[];
  /** Where each of {@link lines} begins in its line of the document. */
  readonly columns: readonly number[];
  /** Whether the block is inside a list or a quote. */
  readonly isNested: boolean;
  /** Of a fenced block: its opening marks, which stand on the line before {@link firstLine}. */
  readonly fence?: { readonly marks: string; readonly isClosed: boolean };
}

type Tree = ReturnType<MarkdownParser['parse']>;
type SyntaxNode = Tree['topNode'];

/** Finds the blocks of a document as CommonMark defines them, in order. HTML is read as ordinary text. */
export async function markdownBlocks(lines: readonly string[]): Promise<MarkdownBlock[]> {
  const tree = (await (parser ??= loadParser())).parse(lines.join('\n'));
  const document = new Lines(lines, tree);
  const blocks: MarkdownBlock[] = [];
  tree.iterate({
    enter({ name, node }) {
      const kind = KINDS.get(name.replace(/\d$/, ''));
      if (kind) blocks.push(blockOf(node, kind, document));
      return !kind;
    },
  });
  return blocks;
}

const KINDS = new Map<string, MarkdownBlock['kind']>([
  ['ATXHeading', 'heading'],
  ['SetextHeading', 'heading'],
  ['Paragraph', 'paragraph'],
  ['FencedCode', 'code'],
  ['CodeBlock', 'code'],
]);

let parser: Promise<MarkdownParser> | undefined;

/** The library is loaded on demand, because most commands read no notes. */
async function loadParser(): Promise<MarkdownParser> {
  const inline = ['Escape', 'Entity', 'InlineCode', 'HTMLTag', 'Emphasis', 'HardBreak', 'Link', 'Image'];
  return (await import('@lezer/markdown')).parser.configure({
    remove: [...inline, 'LinkEnd', 'LinkReference', 'HTMLBlock'],
    parseBlock: [depthLimit],
  });
}

const MAX_DEPTH = 32;

/** Reads the rest of a deeply nested line as text. The library's work on a line grows with its depth. */
const depthLimit: BlockParser = {
  name: 'DepthLimit',
  before: 'IndentedCode',
  parse(context, { pos, text }) {
    if (context.depth < MAX_DEPTH) return false;
    context.addElement(context.elt('Paragraph', context.lineStart + pos, context.lineStart + text.length));
    context.nextLine();
    return true;
  },
};

function blockOf(node: SyntaxNode, kind: MarkdownBlock['kind'], document: Lines): MarkdownBlock {
  const start = document.positionOf(node.from);
  let first = start.line;
  let last = document.positionOf(node.to).line;
  const [opening, closing] = node.getChildren('CodeMark');
  if (opening) first++;
  if (closing) last--;
  // The `--` that grep prints between matches underlines no heading.
  const underline = node.name.startsWith('Setext') ? node.getChild('HeaderMark') : undefined;
  const isProse = underline && (underline.to - underline.from < 3 || last > first + 1);
  if (underline && !isProse) last--;
  const columns = Array.from({ length: Math.max(0, last - first + 1) }, (_, index) =>
    first + index === start.line
      ? start.column
      : document.textStart(first + index, kind === 'code' ? start.column : Infinity),
  );
  const lines = columns.map((column, index) => document.text(first + index).slice(column));
  if (node.name.startsWith('ATX')) {
    const [line = ''] = lines;
    const title = line.replace(/^#+\s*/, '');
    [lines[0], columns[0]] = [
      title.trimEnd().replace(/\s#+$/, '').trimEnd(),
      start.column + line.length - title.length,
    ];
  }
  const marks =
    opening && document.text(start.line).slice(start.column, start.column + opening.to - opening.from);
  return {
    kind: isProse ? 'paragraph' : kind,
    firstLine: first,
    lines,
    columns,
    isNested: node.parent?.name !== 'Document',
    ...(marks && { fence: { marks, isClosed: closing !== undefined } }),
  };
}

/** Converts the parser's offsets to lines and columns. */
class Lines {
  readonly #lines: readonly string[];
  readonly #starts: number[] = [];
  /** The column after the last quote mark of a line. */
  readonly #quoteEnds = new Map<number, number>();

  constructor(lines: readonly string[], tree: Tree) {
    this.#lines = lines;
    let offset = 0;
    for (const { length } of lines) {
      this.#starts.push(offset);
      offset += length + 1;
    }
    tree.iterate({
      enter: ({ name, to }) => {
        if (name !== 'QuoteMark') return;
        const { line, column } = this.positionOf(to);
        this.#quoteEnds.set(line, column);
      },
    });
  }

  text(line: number): string {
    return this.#lines[line] ?? '';
  }

  positionOf(offset: number): { line: number; column: number } {
    const line = lastIndexAtMost(this.#starts, this.#starts.length, offset);
    return { line, column: offset - (this.#starts[line] ?? 0) };
  }

  /** The column after a line's quote marks and indent. The indent ends at `maxColumn` at the latest. */
  textStart(line: number, maxColumn: number): number {
    const text = this.text(line);
    let column = this.#quoteEnds.get(line) ?? 0;
    while (column < maxColumn && (text[column] === ' ' || text[column] === '\t')) column++;
    return column;
  }
}
