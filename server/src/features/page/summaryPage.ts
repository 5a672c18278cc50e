import { t } from '@vscode/l10n';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { type IncidentsAnswer, otherNotes } from '../../protocol/incidents.ts';
import { type OutputBlock, type Page } from '../render/blocks.ts';
import { changeBlocks, recurrenceEntry } from '../render/findingBlocks.ts';
import {
  recordingScriptBlocks,
  omissionBlocks,
  timeCaption,
  withAssumedMark,
  type OutputStyle,
} from '../render/incidentBlocks.ts';
import { overviewBlocks } from '../render/overview.ts';
import { commonPeriod } from '../render/overviewColumns.ts';
import { findingPage } from './findingPage.ts';

export function summaryPage(
  answer: IncidentsAnswer,
  zone: string,
  style: OutputStyle,
  charts: readonly OutputBlock[] = [],
): Page {
  const notes = otherNotes(answer).map((text) => ({ text }));
  const overview = overviewBlocks(answer, { ...style, foldsCounts: true }, charts);
  return {
    title: t('Summary'),
    blocks: [
      { text: timeCaption(answer, zone, commonPeriod(answer, style)) },
      ...omissionBlocks(answer),
      // Without a finding, the notes are the answer.
      ...(answer.summary.length === 0 ? [...notes, ...overview] : [...overview, ...notes]),
    ],
  };
}

/** Builds the page of a recurring cause, with the changes that were tried against it. */
export function recurrencePage(
  answer: IncidentsAnswer,
  index: number,
  style: OutputStyle,
  moreUnusual: readonly OutputBlock[] = [],
  isDraft = false,
): Page {
  const recurrence = answer.recurrences[index];
  if (!recurrence) throw new CannotAnswer(t('No incident found in these logs.'));
  const entry = recurrenceEntry(recurrence, { ...answer, summary: [] }, style);
  const maxOccurrences = Math.max(...answer.recurrences.map(({ incidents }) => incidents.length));
  // Whether a change helped is judged only on the most frequent recurrence, so only its page lists changes.
  const changes =
    recurrence.incidents.length === maxOccurrences ? changeBlocks(answer, withWholeSeconds(style)) : [];
  return findingPage(
    entry,
    withAssumedMark(entry.prefix, answer.zoneAssumed && answer.ensembles.length === 1),
    [...moreUnusual, ...changes, ...recordingScriptBlocks([recurrence])],
    isDraft,
  );
}

/** Writes moments without milliseconds, and without the time zone, which the top of the page names. */
const withWholeSeconds = (style: OutputStyle): OutputStyle => ({
  ...style,
  dateTime: (at) => style.dateTime(at).replace(/\.\d+ .*/, ''),
});
