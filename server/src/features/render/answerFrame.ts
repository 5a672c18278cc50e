// What stands above and below the blocks of an answer.
import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import type { IncidentsAnswer } from '../../protocol/incidents.ts';
import { isCoveredByIncidents } from '../findings/groups.ts';
import type { OutputBlock } from './blocks.ts';
import { commonDay } from './countTable.ts';
import { answerHeading, countTexts, omissionBlocks, outputStyleFor } from './incidentBlocks.ts';

/** Counts the findings that are shown, names their day and time zone, and says what was not analysed. With `isTerse`, that takes one line beside a finding. */
export function headingBlocks(
  answer: IncidentsAnswer,
  zone: string,
  isBrief = true,
  isTerse = false,
): OutputBlock[] {
  const { incidents } = answer;
  const problems = answer.problems.filter((problem) => !isBrief || !isCoveredByIncidents(problem, incidents));
  const shown = { ...answer, problems };
  const hasNoTime = incidents.length === 0 && problems.length > 0 && problems.every(({ undated }) => undated);
  const day = commonDay(answer, outputStyleFor(zone, String));
  const text = hasNoTime ? countTexts(shown).join(' · ') : answerHeading(shown, zone, day);
  const [first, ...others] = answer.omissions ?? [];
  if (!isTerse || others.length === 0 || answer.summary.length === 0)
    return [{ text }, ...omissionBlocks(answer)];
  const more = t('Further limits: {0} ({1}).', others.length, t('--all lists them'));
  return [{ text }, ...omissionBlocks({ omissions: [sentences(first, more)] })];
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
