import { type MarkdownBlock, markdownBlocks } from '../../markdown/blocks.ts';
import { type PastedLine, slice } from '../paste/pastedLine.ts';
import { restorePaste } from '../paste/restorePaste.ts';
import {
  type CleanLine,
  embeddedLogLine,
  isLogLine,
  isProse,
  opensQuotation,
  withoutFrame,
} from './cleanLine.ts';
import { promptOn } from './prompts.ts';

/** Lines that were copied together, from one command or one file. */
export interface Excerpt {
  readonly lines: readonly CleanLine[];
  /** The host, pod or container that a shell prompt above the lines names, or else their file. */
  readonly host: string | undefined;
}

/** A text, divided into what programs wrote and what a person wrote around it. */
export interface DividedText {
  /** All lines, as they were before they were pasted. */
  readonly restored: readonly PastedLine[];
  readonly excerpts: readonly Excerpt[];
  /** The lines of fenced blocks. */
  readonly fenced: readonly CleanLine[];
  readonly hasProse: boolean;
}

/**
 * Finds the excerpts of any text. Fences, prose and shell prompts end an excerpt. Whether it has log lines is
 * not decided here.
 */
export async function divideText(document: readonly string[]): Promise<DividedText> {
  // A NUL would make a whole excerpt count as binary.
  const restored = restorePaste(document.map((line) => line.replaceAll('\0', ' ')));
  const excerpts = new ExcerptCollector();
  const fenced: CleanLine[] = [];
  for (const block of await markdownBlocks(restored.map(({ text }) => text))) {
    const lines = restored.slice(block.firstLine, block.firstLine + block.lines.length);
    if (block.fence) {
      const inside = lines.map((line, at) => slice(line, block.columns[at] ?? 0));
      excerpts.addFenced(inside);
      for (const line of inside) fenced.push(line);
    } else if (block.kind === 'heading' && !isLogLine(block.lines[0] ?? ''))
      excerpts.addHeading(lines[0]?.text ?? '');
    else excerpts.addParagraph(withIndent(lines, block));
  }
  return { restored, excerpts: excerpts.finish(), fenced, hasProse: excerpts.hasProse };
}

/** Removes the marks of Markdown from a paragraph, but not the indent. It shows which lines continue a record. */
function withIndent(lines: readonly PastedLine[], block: MarkdownBlock): CleanLine[] {
  const isIndentedLog = block.kind === 'code' && !/^(?:at |\.\.\. )/.test(block.lines[0] ?? '');
  const margin = isIndentedLog ? Infinity : (block.columns[0] ?? 0);
  return lines.map((line, at) => {
    const column = block.columns[at] ?? 0;
    const endOfMarks = line.text.slice(0, column).trimEnd().length;
    return slice(line, Math.max(endOfMarks, Math.min(column, margin)));
  });
}

/** Matches an indent before a record, or the prompt of zkCli, after which its threads go on logging. */
const BEFORE_DATE = /^(?:\s{1,80}|\[zk: \S{1,400} \d{1,9}\] )(?=\[?\d{4}-\d\d-\d\d)/;

class ExcerptCollector {
  hasProse = false;
  readonly #excerpts: Excerpt[] = [];
  #lines: CleanLine[] = [];
  #shellHost: string | undefined;
  #host: string | undefined;

  addFenced(lines: readonly CleanLine[]): void {
    // A prompt just above the block applies to it.
    if (this.#lines.length > 0) this.#endBlock();
    for (const line of lines) this.#add(withoutFrame(line));
    this.#endBlock();
  }

  /** In a shell transcript, what looks like a heading is a command of root. */
  addHeading(text: string): void {
    this.#end();
    this.#host = promptOn(text)?.remoteHost ?? (/^# [a-z./]/.test(text) ? this.#shellHost : undefined);
    this.hasProse ||= this.#host === undefined;
  }

  addParagraph(framed: readonly CleanLine[]): void {
    const lines = framed.map(withoutFrame);
    // Below a log line, words may be the rest of its message.
    let isInRecord = false;
    for (const [at, line] of lines.entries()) {
      if (opensQuotation(framed[at]?.text ?? '')) this.#endProse();
      if (this.#takePrompt(line.text.replace(/^`(.*)`$/, '$1'))) {
        isInRecord = true;
        continue;
      }
      const embedded = embeddedLogLine(line);
      const isLabel =
        line.text.endsWith(':') && embedded === undefined && isLogLine(lines[at + 1]?.text ?? '');
      if (embedded) {
        if (isProse(line.text.slice(0, embedded.column - line.column))) this.#endProse();
        this.#add(embedded);
      } else if ((!isInRecord || isLabel) && isProse(line.text)) this.#endProse();
      else this.#add(line);
      isInRecord = this.#lines.at(-1)?.line === line.line;
    }
  }

  finish(): Excerpt[] {
    this.#end();
    return this.#excerpts;
  }

  #add(line: CleanLine): void {
    if (line.isRemark) return;
    if (this.#takePrompt(line.text) || (line.text.trim() === '' && this.#lines.length === 0)) return;
    const indent = BEFORE_DATE.exec(line.text)?.[0].length;
    this.#lines.push(indent ? slice(line, indent) : line);
  }

  #takePrompt(text: string): boolean {
    const prompt = promptOn(text);
    if (!prompt) return false;
    this.#end();
    this.#shellHost = prompt.shellHost ?? this.#shellHost;
    this.#host = prompt.remoteHost ?? this.#shellHost;
    return true;
  }

  #endProse(): void {
    this.hasProse = true;
    this.#endBlock();
  }

  #endBlock(): void {
    this.#end();
    this.#host = this.#shellHost = undefined;
  }

  #end(): void {
    for (const [source, lines] of Map.groupBy(this.#lines, (line) => line.source))
      this.#excerpts.push({ lines, host: source === undefined ? this.#host : lines[0]?.host });
    this.#lines = [];
  }
}
