import { t } from '@vscode/l10n';
import { sentences } from '../../advice/step.ts';
import type { Incident, Problem } from '../../protocol/incidents.ts';
import { trafficRows } from '../../protocol/traffic.ts';
import {
  type Entry,
  type OutputBlock,
  type Page,
  splitAtStory,
  withSentenceAsTitle,
} from '../render/blocks.ts';
import { fieldSections, locationText, type OutputStyle } from '../render/incidentBlocks.ts';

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
  const { title, verdict, headline, text } = withSentenceAsTitle(finding);
  const { leading, rest } = splitAtStory(finding);
  return {
    title,
    verdict,
    label: finding.title,
    blocks: [
      ...[startText, sentences(headline, text)].filter(Boolean).map((paragraph) => ({ text: paragraph })),
      ...(leading.length > 0 ? [{ fields: leading }] : []),
      ...(isDraft ? [{ text: t('Reading logs…') }] : [...fieldSections(rest), ...details]),
    ],
  };
}

/** Builds the fold of the traffic that only confirms a logged cause. */
export function trafficFold(finding: Incident | Problem, style: OutputStyle): OutputBlock[] {
  const rows = 'trafficFolded' in finding ? trafficRows(finding) : [];
  const quotes = rows.map((row) => ({ location: locationText(row, style), note: row.words, text: '' }));
  return quotes.length > 0 ? [{ appendix: t('Traffic'), blocks: [{ quotes }] }] : [];
}
