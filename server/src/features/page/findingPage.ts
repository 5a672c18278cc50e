import type { OutputBlock, Entry, Page } from '../render/blocks.ts';
import { quoteSection } from '../render/incidentBlocks.ts';

/**
 * Builds the page of one incident, problem or recurrence. Cause, impact and advice come before the evidence,
 * so that they fit a small window.
 */
export const findingPage = (
  entry: Entry,
  startText: string,
  beforeEvidence: readonly OutputBlock[] = [],
  afterEvidence: readonly OutputBlock[] = [],
): Page => ({
  title: entry.title,
  blocks: [
    ...(startText === '' ? [] : [{ text: startText }]),
    { entry: { ...entry, prefix: '', fields: entry.fields.filter((field) => !('quotes' in field)) } },
    ...beforeEvidence,
    ...entry.fields.flatMap((field) =>
      'quotes' in field ? quoteSection(field.heading ?? field.label, field.quotes) : [],
    ),
    ...afterEvidence,
  ],
});
