import { t } from '#translate';
import {
  type Entry,
  foldOf,
  type OutputBlock,
  type Page,
  splitAtStory,
  withSentenceAsTitle,
} from '../../output/blocks.ts';
import { fieldSections } from '../../output/incidentBlocks.ts';

/**
 * Builds the page of one incident, problem or recurrence: its impact, its story, what to do, and `details`.
 * A draft ends before the story, so that the rest only adds to it.
 */
export function findingPage(
  finding: Entry,
  startText: string,
  details: readonly OutputBlock[],
  isDraft = false,
): Page {
  const { title } = withSentenceAsTitle(finding);
  const { leading, rest } = splitAtStory(finding);
  return {
    title,
    label: finding.title,
    blocks: [
      ...(startText ? [{ text: startText }] : []),
      ...(leading.length > 0 ? [{ fields: leading }] : []),
      ...(isDraft
        ? [{ text: t('Reading logs…') }]
        : [...fieldSections(rest), ...foldOf(finding), ...details]),
    ],
  };
}
