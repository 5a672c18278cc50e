import type { Step } from '../../protocol/incidents.ts';
import { stepText } from '../../protocol/steps.ts';
import { padToWidth, textWidth } from '../../protocol/textWidth.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { type OutputBlock, type Cell, type Entry, locationAndCount, type Quote } from './blocks.ts';

/** The column at which our sentences wrap. Log lines never wrap. */
const WIDTH = 120;
/** The width of a time difference, such as `−10.0 s`. */
const DELTA_WIDTH = 10;

/** Writes blocks for a terminal. */
export function asText(blocks: readonly OutputBlock[]): string {
  const lines = blocks.flatMap((block, index) => {
    const needsBlankLine =
      'heading' in block ||
      'summary' in block ||
      ('entry' in block && block.entry.prefix !== '' && !('heading' in (blocks[index - 1] ?? {})));
    return [...(needsBlankLine && index > 0 ? [''] : []), ...linesOf(block)];
  });
  return `${lines.map((line) => visibleText(line).trimEnd()).join('\n')}\n`;
}

function linesOf(block: OutputBlock): string[] {
  if ('svg' in block || 'appendix' in block) return [];
  if ('summary' in block)
    return block.summary.flatMap((field) => ('text' in field ? wrapText('', field.text, '  ') : []));
  if ('heading' in block) return [block.heading];
  if ('entry' in block) return entryLines(block.entry);
  if ('step' in block) return stepLines([block.step], '  ', '  ');
  if ('text' in block) return [block.text];
  if ('code' in block) return [`  ${block.code}`];
  const lines =
    'list' in block ? block.list : 'rows' in block ? tableLines(block.rows) : quoteLines(block.quotes);
  return lines.map((line) => `  ${line}`);
}

function entryLines({ prefix, title, text, fields }: Entry): string[] {
  const indent = prefix === '' ? '  ' : '   ';
  const width = Math.max(0, ...fields.map(({ label }) => textWidth(label))) + 2;
  const continuationIndent = indent + ' '.repeat(width);
  return [
    ...wrapText(`${prefix}  `, text || title, indent),
    ...fields.flatMap((field) => {
      const label = indent + padToWidth(field.label, width);
      if ('quotes' in field)
        return quoteLines(field.quotes).map(
          (line, index) => (index === 0 ? label : continuationIndent) + line,
        );
      if (field.list)
        return field.list.flatMap((item, index) =>
          wrapText(index === 0 ? label : continuationIndent, item, continuationIndent),
        );
      return field.steps
        ? stepLines(field.steps, label, continuationIndent)
        : wrapText(label, field.text, continuationIndent);
    }),
  ];
}

/** Writes the steps of advice. A command has a line of its own and never wraps, so that it can be copied. */
const stepLines = (steps: readonly Step[], label: string, continuationIndent: string): string[] =>
  steps.flatMap((step, index) => {
    const number = steps.length > 1 ? `${index + 1}. ` : '';
    const indent = continuationIndent + ' '.repeat(number.length);
    return [
      ...wrapText((index === 0 ? label : continuationIndent) + number, stepText(step), indent),
      ...(step.command === undefined ? [] : [`${indent}$ ${step.command}`]),
    ];
  });

/** Writes each quoted log line unwrapped. If it has a note, its time and note go on the line above. */
function quoteLines(quotes: readonly Quote[]): string[] {
  return quotes.flatMap((quote) => {
    const { time = '', note, brief, text } = quote;
    const line = `${locationAndCount(quote)}  ${text}`;
    return note === undefined
      ? [brief ? `${line}  ← ${brief}` : line]
      : [
          `${time.padStart(DELTA_WIDTH)}  ${note}`,
          `${' '.repeat(time.length > DELTA_WIDTH ? 0 : DELTA_WIDTH)}  ${line}`,
        ];
  });
}

/** Aligns times to the right and other cells to the left. */
function tableLines(rows: readonly (readonly Cell[])[]): string[] {
  const textOf = (cell: Cell): string =>
    typeof cell === 'string' ? cell : 'time' in cell ? cell.time : cell.code;
  const widths: number[] = [];
  for (const row of rows)
    row.forEach((cell, column) => (widths[column] = Math.max(widths[column] ?? 0, textWidth(textOf(cell)))));
  return rows.map((row) =>
    row
      .map((cell, column) => {
        const width = widths[column] ?? 0;
        return typeof cell !== 'string' && 'time' in cell
          ? cell.time.padStart(width)
          : padToWidth(textOf(cell), width);
      })
      .join('  '),
  );
}

/**
 * Matches text that must stay on one line: a word, a quoted text (so that grep finds it), or a number with
 * its unit. Chinese wraps after punctuation.
 */
const UNBREAKABLE = /(?:“[^”]*”?|\d (?:ms|s|min|h|[KMG]B)\b|[^ “，。；])+[，。；]* *|[ ，。；]+/g;

function wrapText(firstPrefix: string, text: string, indent: string): string[] {
  const lines: string[] = [];
  let line = firstPrefix;
  for (const [index, word] of (text.match(UNBREAKABLE) ?? []).entries()) {
    if (index > 0 && textWidth(line + word.trimEnd()) > WIDTH) {
      lines.push(line);
      line = indent;
    }
    line += word;
  }
  return [...lines, line];
}
