import { t } from '@vscode/l10n';
import type { IncidentsAnswer } from '../../protocol/incidents.ts';
import type { OutputBlock } from './blocks.ts';
import { findingBlocks } from './findingBlocks.ts';
import { omissionBlocks, type OutputStyle, withAssumedMark } from './incidentBlocks.ts';

/** More findings than this need a summary. */
const MAX_FINDINGS = 3;

export const isShortAnswer = ({ fromShortInput, incidents, problems }: IncidentsAnswer): boolean =>
  fromShortInput === true && incidents.length <= 1 && incidents.length + problems.length <= MAX_FINDINGS;

/**
 * Lays out the answer to pasted lines, with the notes that explain them. A short one begins with the finding and
 * what to do, because the evidence only repeats the paste.
 */
export function pasteBlocks(
  answer: IncidentsAnswer,
  notes: readonly string[],
  style: OutputStyle,
): OutputBlock[] {
  const dateTime = (at: number): string => withAssumedMark(style.dateTime(at), answer.zoneAssumed);
  const blocks = findingBlocks(answer, { ...style, dateTime });
  const texts = notes.map((text) => ({ text }));
  const first = blocks.findIndex((block) => 'entry' in block);
  if (first < 0) return [...omissionBlocks(answer), ...texts, ...blocks];
  const findings = isShortAnswer(answer) ? blocks.slice(first).map(withEvidenceLast) : blocks;
  return [
    ...omissionBlocks(answer),
    ...findings,
    ...(texts.length > 0 ? [{ heading: t('Notes') }] : []),
    ...texts,
  ];
}

function withEvidenceLast(block: OutputBlock): OutputBlock {
  if (!('entry' in block)) return block;
  const fields = block.entry.fields.toSorted((a, b) => Number('quotes' in a) - Number('quotes' in b));
  return { entry: { ...block.entry, fields } };
}
