import { t } from '@vscode/l10n';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { type IncidentsAnswer, otherNotes } from '../../protocol/incidents.ts';
import { listSection, type OutputBlock, type Page } from '../render/blocks.ts';
import { changeBlocks, findingBlocks, recurrenceEntry } from '../render/findingBlocks.ts';
import {
  answerHeading,
  recordingScriptBlocks,
  omissionBlocks,
  type OutputStyle,
} from '../render/incidentBlocks.ts';
import { findingPage } from './findingPage.ts';

/**
 * Builds the summary page: the most important findings, recurrences and the effect of changes, then the rest.
 * Evidence starts collapsed.
 */
export function summaryPage(answer: IncidentsAnswer, zone: string, baseStyle: OutputStyle): Page {
  const style = withWholeSeconds(baseStyle);
  const { recurrences } = answer;
  const changes = recurrences.length > 0 ? changeBlocks(answer, style) : [];
  const blocks = findingBlocks(changes.length > 0 ? { ...answer, changes: [] } : answer, style);
  if (changes.length > 0) {
    const insertAt = blocks.findIndex((block) => 'entry' in block) + recurrences.length;
    const heading = 'entry' in (blocks[insertAt] ?? {}) ? [{ heading: t('Other incidents') }] : [];
    blocks.splice(insertAt, 0, ...changes, ...heading);
  }
  return {
    title: t('Summary'),
    blocks: [
      { text: answerHeading(answer, zone) },
      ...omissionBlocks(answer),
      ...blocks.flatMap(withEvidenceCollapsed),
      ...listSection(t('Notes'), otherNotes(answer)),
    ],
  };
}

/** Builds the page of a recurring cause, with the changes that were tried against it. */
export function recurrencePage(answer: IncidentsAnswer, index: number, style: OutputStyle): Page {
  const recurrence = answer.recurrences[index];
  if (!recurrence) throw new CannotAnswer(t('No incident found in these logs.'));
  const entry = recurrenceEntry(recurrence, answer, style);
  const maxOccurrences = Math.max(...answer.recurrences.map(({ incidents }) => incidents.length));
  // Whether a change helped is judged only on the most frequent recurrence, so only its page lists changes.
  const changes =
    recurrence.incidents.length === maxOccurrences ? changeBlocks(answer, withWholeSeconds(style)) : [];
  return findingPage(
    { ...entry, text: recurrence.words },
    entry.prefix,
    changes,
    recordingScriptBlocks([recurrence]),
  );
}

/** Writes moments without milliseconds, and without the time zone, which the top of the page names. */
const withWholeSeconds = (style: OutputStyle): OutputStyle => ({
  ...style,
  dateTime: (at) => style.dateTime(at).replace(/\.\d+ .*/, ''),
});

function withEvidenceCollapsed(block: OutputBlock): OutputBlock[] {
  if (!('entry' in block)) return [block];
  const { fields } = block.entry;
  return [
    { entry: { ...block.entry, fields: fields.filter((field) => !('quotes' in field)) } },
    ...fields.flatMap((field) =>
      'quotes' in field ? { appendix: field.heading ?? field.label, blocks: [{ quotes: field.quotes }] } : [],
    ),
  ];
}
