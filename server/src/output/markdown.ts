import type { Step } from '../protocol/incidents.ts';
import { stepText } from '../protocol/steps.ts';
import {
  type OutputBlock,
  type Cell,
  type Entry,
  type LabelledField,
  foldOf,
  type Page,
  withSentenceAsTitle,
  splitAtException,
  renderSentence,
} from './blocks.ts';
import { escapeMarkdown, inlineCode } from './markdownText.ts';
import { quoteTable, type Table } from './tables.ts';

/** Writes a page as Markdown, without its picture. `level` is the heading level of the title. */
export const asMarkdown = ({ title, blocks }: Page, level = 1): string =>
  `${[renderHeading(title, level), ...blocks.flatMap((block) => renderBlock(block, level + 1))].join('\n\n')}\n`;

const sentence = (text: string): string => renderSentence(text, escapeMarkdown, inlineCode);

const renderHeading = (text: string, level: number): string =>
  `${'#'.repeat(level)} ${sentence(text.replaceAll('  ', ' · '))}`;

function renderBlock(block: OutputBlock, level: number): string[] {
  if ('svg' in block) return [];
  if ('heading' in block) return [renderHeading(block.heading, level)];
  if ('appendix' in block)
    return [
      renderHeading(block.appendix, level),
      ...block.blocks.flatMap((part) => renderBlock(part, level + 1)),
    ];
  if ('entry' in block)
    return renderEntry(block.entry.prefix === '' ? block.entry : withSentenceAsTitle(block.entry), level);
  if ('fields' in block) return block.fields.map((field) => renderField(field).trimStart());
  if ('step' in block) return [renderStep(block.step)];
  if ('text' in block) return [sentence(block.text)];
  if ('code' in block) return [inlineCode(block.code)];
  if ('list' in block) return [block.list.map((text) => `- ${sentence(text)}`).join('\n')];
  if ('quotes' in block) return [renderTable(quoteTable(block.quotes))];
  return [renderTable(block), ...(block.footer ? [sentence(block.footer)] : [])];
}

const renderEntry = (entry: Entry, level: number): string[] => [
  ...(entry.prefix === '' ? [] : [renderHeading(`${entry.prefix} · ${entry.title}`, level)]),
  ...(entry.headline ? [sentence(entry.headline)] : []),
  ...entry.fields.map(renderField),
  ...foldOf(entry).flatMap((fold) => renderBlock(fold, level + 1)),
];

function renderField(field: LabelledField): string {
  const label = field.label && `**${escapeMarkdown(field.label)}:**`;
  if ('quotes' in field) return `${label}\n\n${renderTable(quoteTable(field.quotes))}`;
  if (field.list) return [`${label}\n`, ...field.list.map((item) => `- ${sentence(item)}`)].join('\n');
  const steps = field.steps?.map(renderStep) ?? [sentence(field.text)];
  if (steps.length === 1) return `${label} ${steps.join('')}`;
  return [`${label}\n`, ...steps.map((step, index) => `${index + 1}. ${step}`)].join('\n');
}

const renderStep = (step: Step): string =>
  sentence(stepText(step)) + (step.command === undefined ? '' : ` ${inlineCode(step.command)}`);

const renderTable = ({ columns, rows }: Table): string =>
  [columns.map(escapeMarkdown), columns.map(() => '---'), ...rows.map((cells) => cells.map(renderCell))]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');

const codeInCell = (text: string): string => inlineCode(text).replaceAll('|', '\\|');

function renderCell(cell: Cell): string {
  if (typeof cell === 'string') return renderSentence(cell, escapeMarkdown, codeInCell);
  if ('text' in cell) return renderCell(cell.text);
  return 'time' in cell ? cell.time : splitAtException(cell.code).filter(Boolean).map(codeInCell).join(' ');
}
