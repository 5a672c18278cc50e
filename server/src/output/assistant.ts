import type { Step } from '../protocol/incidents.ts';
import { stepText } from '../protocol/steps.ts';
import { truncated } from '../protocol/truncated.ts';
import { visibleText } from '../protocol/visibleText.ts';
import {
  type Cell,
  cellText,
  isCodeCell,
  type OutputBlock,
  type Entry,
  splitAtException,
  locationAndCount,
  type Quote,
} from './blocks.ts';

/** Precedes log text, which continues to the end of its line. */
export const LOG_TEXT_MARK = '│';

const MAX_QUOTE_LENGTH = 300;

/** Marks log text, joins it into one line, and truncates it. */
export function markedQuote(text: string, maxLength = MAX_QUOTE_LENGTH): string {
  const shown = visibleText(text.replaceAll(/[\r\n]\s*/g, ' ')).trim();
  return `${LOG_TEXT_MARK} ${truncated(shown, maxLength)}`;
}

/** Marks a message and its exception separately, as they are separate lines of the log. */
export const markedQuoteParts = (text: string): string =>
  splitAtException(text)
    .map((part) => markedQuote(part))
    .join(' ');

/**
 * Encloses the log text in the reason why a file was not read in “ and ”. That text begins at the first
 * quotation mark.
 */
export const markedReason = (reason: string): string =>
  reason.replace(/["“].*/s, (text) => `“${text.replaceAll(/["“”]/g, '')}”`);

/**
 * Moves log text between “ and ” to the end of its line, after {@link LOG_TEXT_MARK}. Placeholders `[1]`,
 * `[2]` and so on take its place.
 */
export const markLogText = (text: string): string => text.split('\n').map(markLine).join('\n');

function markLine(line: string): string {
  const quotes: string[] = [];
  const ownText = visibleText(line).replaceAll(/“([^”]*)”?|│.*/g, (marked, quote: string | undefined) =>
    quote === undefined ? marked : `[${quotes.push(quote)}]`,
  );
  return [ownText, ...quotes.map((quote, index) => markedQuote(`[${index + 1}] ${quote}`))].join('  ');
}

/**
 * Renders blocks for an assistant as a list of rows. An answer may be truncated after any row, so a heading
 * is part of the row below it.
 */
export function toAssistantRows(blocks: readonly OutputBlock[]): string[] {
  return blocks.flatMap((block, index) => {
    const before = blocks[index - 1];
    const heading = before && 'heading' in before ? [before.heading] : [];
    return rowsOf(block).map((lines, row) =>
      [...(row === 0 ? heading : []), ...lines].map(markLine).join('\n'),
    );
  });
}

function rowsOf(block: OutputBlock): string[][] {
  if ('entry' in block) return [entryLines(block.entry)];
  if ('fields' in block) return [fieldLines(block.fields)];
  if ('rows' in block && block.isDense) return block.rows.map((row) => [`  ${denseLine(row)}`]);
  if ('footer' in block)
    return [
      [...[block.columns, ...block.rows].map((row) => row.map(cellText).join(' | ')), block.footer].filter(
        Boolean,
      ),
    ];
  if ('step' in block) return [[`  ${stepLine(block.step)}`]];
  if ('quotes' in block) return block.quotes.map((quote) => [`  ${quoteLine(quote)}`]);
  return 'list' in block ? block.list.map((text) => [`  ${text}`]) : [];
}

const entryLines = ({ prefix, title, headline, fields }: Entry): string[] => [
  `${prefix}  ${headline || title}`,
  ...fieldLines(fields),
];

const fieldLines = (fields: Entry['fields']): string[] =>
  fields.flatMap((field) => {
    if ('quotes' in field)
      return [`  ${field.label}:`, ...field.quotes.map((quote) => `   ${quoteLine(quote)}`)];
    if (field.list) return field.list.map((item) => `  ${field.label}: ${item}`);
    const steps = field.steps?.map(stepLine) ?? [field.text];
    return steps.length === 1
      ? [`  ${field.label}: ${steps.join('')}`]
      : [`  ${field.label}:`, ...steps.map((step, index) => `   ${index + 1}. ${step}`)];
  });

/** Joins what precedes the log text of a row. A stray “ in a name would let a ” in that text end its mark. */
function beforeLogText(parts: readonly (string | undefined)[]): string {
  const text = parts.filter(Boolean).join('  ');
  const closed = text.lastIndexOf('”') + 1;
  return text.slice(0, closed) + text.slice(closed).replaceAll('“', '"');
}

/** Puts the log text of a row last, because its mark holds to the end of the line. */
const denseLine = (row: readonly Cell[]): string =>
  [
    beforeLogText(row.filter((cell) => !isCodeCell(cell)).map(cellText)),
    ...row.filter(isCodeCell).map(({ code }) => markedQuoteParts(code)),
  ]
    .filter(Boolean)
    .join('  ');

const stepLine = (step: Step): string =>
  stepText(step) + (step.command === undefined ? '' : ` \`${step.command}\``);

const quoteLine = (quote: Quote): string =>
  [
    beforeLogText([quote.role, quote.time, quote.note, locationAndCount(quote)]),
    quote.text && markedQuoteParts(quote.text),
  ]
    .filter(Boolean)
    .join('  ');
