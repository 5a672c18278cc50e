// What stands above and below the blocks of an answer.
import { t } from '#translate';
import { type IncidentsAnswer, isOutsideLogs } from '../protocol/incidents.ts';
import type { OutputBlock } from './blocks.ts';
import { commonDay } from './countTable.ts';
import { answerHeading, countTexts, omissionBlocks, outputStyleFor } from './incidentBlocks.ts';

/** Counts the findings, names their day and time zone, and says what was not analysed. */
export function headingBlocks(answer: IncidentsAnswer, zone: string): OutputBlock[] {
  if (isOutsideLogs(answer)) return omissionBlocks(answer);
  const { incidents, problems } = answer;
  const hasNoTime = incidents.length === 0 && problems.length > 0 && problems.every(({ undated }) => undated);
  const day = commonDay(answer, outputStyleFor(zone, String));
  const text = hasNoTime ? countTexts(answer).join(' · ') : answerHeading(answer, zone, day);
  return [{ text }, ...omissionBlocks(answer)];
}

/** Frames the `findings` of pasted lines with the notes that explain them. Without a finding, the notes are the answer. */
export function pasteBlocks(
  answer: IncidentsAnswer,
  findings: readonly OutputBlock[],
  notes: readonly string[],
  zone: string,
): OutputBlock[] {
  const texts = notes.map((text) => ({ text }));
  if (answer.summary.length === 0) return [...omissionBlocks(answer), ...texts, ...findings];
  const heading = texts.length > 0 ? [{ heading: t('Notes') }] : [];
  return [...headingBlocks(answer, zone), ...findings, ...heading, ...texts];
}
