import { t } from '#translate';
import type { Step } from '../protocol/incidents.ts';
import { stepText } from '../protocol/steps.ts';
import { padToWidth, textWidth } from '../protocol/textWidth.ts';
import { visibleText } from '../protocol/visibleText.ts';
import {
  type OutputBlock,
  type Cell,
  cellText,
  isCodeCell,
  type Entry,
  type LabelledField,
  locationAndCount,
  type Quote,
} from './blocks.ts';
import type { Table } from './tables.ts';
import { notACommand, wrapLogText, wrapText } from './wrap.ts';

const DEFAULT_WIDTH = 120;
/** The width of a time difference, such as `−10.0 s`. */
const DELTA_WIDTH = 10;
const MIN_COLUMN_WIDTH = 30;
const MIN_SENTENCE_WIDTH = 45;

let lineWidth = DEFAULT_WIDTH;
let terminalWidth = Infinity;

/** Sets the column at which our sentences wrap. Without one, log text does not wrap. */
export function useLineWidth(columns?: number): void {
  lineWidth = columns ?? DEFAULT_WIDTH;
  terminalWidth = columns ?? Infinity;
}

const wrap = (firstPrefix: string, text: string, indent: string): string[] =>
  wrapText(firstPrefix, text, indent, lineWidth);

/** Writes blocks for a terminal. */
export function asText(blocks: readonly OutputBlock[]): string {
  const lines = blocks.flatMap((block, index) => {
    const previous = blocks[index - 1];
    const needsBlankLine =
      'heading' in block ||
      'fields' in block ||
      'footer' in block ||
      (hasNumber(block) &&
        !(previous && 'heading' in previous) &&
        !(isOneLine(block) && isOneLine(previous)));
    return [...(needsBlankLine && index > 0 ? [''] : []), ...linesOf(block)];
  });
  return `${lines.map((line) => visibleText(line).trimEnd()).join('\n')}\n`;
}

const hasNumber = (block: OutputBlock | undefined): boolean =>
  block !== undefined && 'entry' in block && block.entry.prefix !== '';

const isOneLine = (block: OutputBlock | undefined): boolean =>
  block !== undefined && 'entry' in block && block.entry.fields.length === 0;

function linesOf(block: OutputBlock): string[] {
  if ('svg' in block || 'appendix' in block) return [];
  if ('heading' in block) return [block.heading];
  if ('entry' in block) return entryLines(block.entry);
  if ('fields' in block) return fieldLines(block.fields, '');
  if ('rows' in block && block.isDense) return denseLines(block.rows);
  if ('footer' in block) return [...countLines(block), ...(block.footer ? wrap('', block.footer, '  ') : [])];
  if ('step' in block) return stepLines([block.step], '  ', '  ');
  if ('text' in block) return [block.text];
  if ('code' in block) return [`  ${block.code}`];
  if ('list' in block) return block.list.map((line) => `  ${line}`);
  const lines = 'rows' in block ? tableLines(block.rows) : quoteLines(block.quotes);
  return lines.map((line) => `  ${line}`);
}

function entryLines({ prefix, title, headline, fields }: Entry): string[] {
  const indent = prefix === '' ? '  ' : '    ';
  return [...wrap(`${prefix}  `, headline || title, indent), ...fieldLines(fields, indent)];
}

function fieldLines(fields: readonly LabelledField[], indent: string): string[] {
  const width = Math.max(0, ...fields.map(({ label }) => textWidth(label))) + 2;
  const continuationIndent = indent + ' '.repeat(width);
  return fields.flatMap((field) => {
    const label = indent + padToWidth(field.label, width);
    if ('quotes' in field) return storyLines(field.quotes, label, continuationIndent);
    if (field.list)
      return field.list.flatMap((item, index) =>
        wrap(index === 0 ? label : continuationIndent, item, continuationIndent),
      );
    return field.steps
      ? stepLines(field.steps, label, continuationIndent)
      : wrap(label, field.text, continuationIndent);
  });
}

/** Writes the steps of advice. A command has a line of its own and never wraps, so that it can be copied. */
const stepLines = (steps: readonly Step[], label: string, continuationIndent: string): string[] =>
  steps.flatMap((step, index) => {
    const number = steps.length > 1 ? `${index + 1}. ` : '';
    const indent = continuationIndent + ' '.repeat(number.length);
    return [
      ...wrap((index === 0 ? label : continuationIndent) + number, stepText(step), indent),
      ...(step.command === undefined ? [] : [`${indent}$ ${step.command}`]),
    ];
  });

/** Writes each row with its meaning first and its place last. In a pipe it has one line, for grep. */
function storyLines(quotes: readonly Quote[], label: string, indent: string): string[] {
  const hasRoles = quotes.some(({ role }) => role);
  const columns = tableLines(quotes.map(({ role = '', time = '' }) => (hasRoles ? [role, time] : [time])));
  return quotes.flatMap((quote, index) => {
    const prefix = `${index === 0 ? label : indent}${columns[index] && `${columns[index]}  `}`;
    const hasRoom = terminalWidth - textWidth(prefix) >= MIN_COLUMN_WIDTH;
    const event = quote.note && quote.text ? t('{0}: {1}', quote.note, quote.text) : quote.note || quote.text;
    const row = visibleText(`${event}  (${placeText(quote)})`);
    return wrapLogText(prefix, row, hasRoom ? ' '.repeat(textWidth(prefix)) : `${indent}  `, terminalWidth);
  });
}

const placeText = ({ location, count = 1, isDecoded }: Quote): string =>
  [location, count > 1 && `${count}×`, isDecoded && t('decoded')].filter(Boolean).join(' · ');

/** Writes each quoted log line unwrapped. If it has a note, its time and note go on the line above. */
function quoteLines(quotes: readonly Quote[]): string[] {
  return quotes.flatMap((quote) => {
    const { time = '', note, text } = quote;
    const line = `${locationAndCount(quote)}  ${text}`;
    return note === undefined
      ? [line]
      : [
          `${time.padStart(DELTA_WIDTH)}  ${note}`,
          `${' '.repeat(time.length > DELTA_WIDTH ? 0 : DELTA_WIDTH)}  ${line}`,
        ];
  });
}

/** Wraps the log text of each row at one indent: in its own column or, if space is short, below the short cells. */
function denseLines(rows: readonly (readonly Cell[])[]): string[] {
  const textColumn = rows.find((row) => row.some(isCodeCell))?.findIndex(isCodeCell);
  return tableLines(rows.map((row) => row.slice(0, textColumn))).flatMap((cells, index) => {
    const prefix = `  ${cells}  `;
    const text = visibleText(rows[index]?.slice(textColumn).map(cellText).join('  ') ?? '');
    return terminalWidth - textWidth(prefix) >= MIN_SENTENCE_WIDTH
      ? wrapLogText(prefix, text, ' '.repeat(textWidth(prefix)), terminalWidth)
      : [prefix, ...wrapLogText('    ', text, '    ', terminalWidth).map(notACommand)];
  });
}

/** Writes a table with its header. The cells that do not fit a terminal go on a line below their row. */
function countLines({ columns, rows }: Table): string[] {
  const header = columns.map((name, at) =>
    typeof rows[0]?.[at] === 'object' && 'time' in rows[0][at] ? { time: name } : name,
  );
  const all = [header, ...rows];
  const linesWith = (count: number): string[] => tableLines(all.map((row) => row.slice(0, count)));
  let count = columns.length;
  while (count > 1 && linesWith(count).some((line) => textWidth(line.trimEnd()) > terminalWidth)) count--;
  return linesWith(columns.length).flatMap((whole, index) => {
    if (textWidth(whole.trimEnd()) <= terminalWidth) return whole;
    const rest = all[index]?.slice(count).map(cellText).filter(Boolean).join(' · ') ?? '';
    return [linesWith(count)[index] ?? '', ...(rest ? wrap('    ', rest, '    ') : [])];
  });
}

/** Aligns times to the right and other cells to the left. */
function tableLines(rows: readonly (readonly Cell[])[]): string[] {
  const widths: number[] = [];
  for (const row of rows)
    row.forEach(
      (cell, column) => (widths[column] = Math.max(widths[column] ?? 0, textWidth(cellText(cell)))),
    );
  return rows.map((row) =>
    row
      .map((cell, column) => {
        const width = widths[column] ?? 0;
        return typeof cell !== 'string' && 'time' in cell
          ? cell.time.padStart(width)
          : padToWidth(cellText(cell), width);
      })
      .join('  '),
  );
}
