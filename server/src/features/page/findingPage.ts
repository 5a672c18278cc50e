import { type OutputBlock, type Entry, type Page, withSentenceAsTitle } from '../render/blocks.ts';
import { quoteSection } from '../render/incidentBlocks.ts';

/**
 * Builds the page of one incident, problem or recurrence. Cause, impact and advice come before the evidence,
 * so that they fit a small window.
 */
export function findingPage(
  finding: Entry,
  startText: string,
  beforeEvidence: readonly OutputBlock[] = [],
  afterEvidence: readonly OutputBlock[] = [],
): Page {
  const entry = withSentenceAsTitle(finding);
  return {
    title: entry.title,
    label: finding.title,
    blocks: [
      ...(startText === '' ? [] : [{ text: startText }]),
      { entry: { ...entry, prefix: '', fields: entry.fields.filter((field) => !('quotes' in field)) } },
      ...beforeEvidence,
      ...entry.fields.flatMap((field) =>
        'quotes' in field ? quoteSection(field.heading ?? field.label, field.quotes) : [],
      ),
      ...afterEvidence,
    ],
  };
}
