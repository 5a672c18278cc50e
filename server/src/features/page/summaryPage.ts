import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { groupOfRecurrence } from '../../findings/groups.ts';
import { type OutputBlock, type Page } from '../../output/blocks.ts';
import { commonDay } from '../../output/countTable.ts';
import { findingBlock } from '../../output/findingBlock.ts';
import { changeBlocks, closingBlocks, numberingOf, screenBlocks } from '../../output/findingBlocks.ts';
import {
  briefStyleOf,
  recordingBlocks,
  omissionBlocks,
  timeCaption,
  withAssumedMark,
  type OutputStyle,
} from '../../output/incidentBlocks.ts';
import { type IncidentsAnswer, otherNotes } from '../../protocol/incidents.ts';
import { findingPage } from './findingPage.ts';

export function summaryPage(
  answer: IncidentsAnswer,
  zone: string,
  style: OutputStyle,
  charts: readonly OutputBlock[] = [],
): Page {
  const notes = otherNotes(answer).map((text) => ({ text }));
  const brief = briefStyleOf(style);
  const overview = [...screenBlocks(answer, brief), ...charts, ...closingBlocks(answer, brief, true)];
  return {
    title: t('Summary'),
    blocks: [
      { text: timeCaption(answer, zone, commonDay(answer, style)) },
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
  const group = groupOfRecurrence(recurrence, answer);
  const entry = findingBlock(group, { ...style, isBrief: true }, numberingOf(answer));
  const since = `${t('Since')} ${style.dateTime(group.incidents[0]?.from ?? 0)}`;
  const maxOccurrences = Math.max(...answer.recurrences.map(({ incidents }) => incidents.length));
  // Whether a change helped is judged only on the most frequent recurrence, so only its page lists changes.
  const changes =
    recurrence.incidents.length === maxOccurrences ? changeBlocks(answer, briefStyleOf(style)) : [];
  return findingPage(
    entry,
    answer.ensembles.length > 1
      ? `${since} · ${group.example.ensemble}`
      : withAssumedMark(since, answer.zoneAssumed),
    [...moreUnusual, ...changes, ...recordingBlocks([recurrence])],
    isDraft,
  );
}
