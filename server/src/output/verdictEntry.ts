// The entries of Correlate and of a session. They have the parts of a finding's block, with the whole story.
import { t } from '#translate';
import type { Finding } from '../protocol/incidents.ts';
import type { SessionDisruption } from '../protocol/session.ts';
import type { Entry, OutputBlock } from './blocks.ts';
import { repeatsField, trafficGapField } from './findingBlock.ts';
import { adviceField, adviceFields, type OutputStyle } from './incidentBlocks.ts';
import { alsoField, headlineOf, impactField, whyField, withOtherCauses } from './statementFields.ts';
import { actionQuotes, quoteField, wholeStory } from './storyFields.ts';

/** Lays out the finding at a line. */
export function verdictEntry(finding: Finding, style: OutputStyle, hasAdvice = true): Entry {
  const { title, statements } = finding;
  return {
    prefix: '',
    title,
    headline: headlineOf(statements),
    fields: [
      ...whyField(statements),
      ...alsoField(withOtherCauses(finding), style),
      ...(finding.findingType === 'problem' ? repeatsField(finding, style) : []),
      ...impactField(statements, finding.findingType !== 'problem' && finding.open),
      ...quoteField(t('Before'), actionQuotes(finding, style)),
      ...quoteField(t('Evidence'), wholeStory(finding, style)),
      ...trafficGapField(finding),
      ...(hasAdvice ? adviceFields(finding) : []),
    ],
  };
}

/**
 * Lays out the disruptions of a session: cause, impact, evidence and advice. Repeated advice is given once.
 * `earlier` is the number of disruptions that are not shown.
 */
export const disruptionBlocks = (
  disruptions: readonly SessionDisruption[],
  style: OutputStyle,
  earlier = 0,
): OutputBlock[] =>
  disruptions.map((disruption, index) => {
    const { from, title, statements, cause } = disruption;
    return {
      entry: {
        prefix: `${earlier + index + 1}. ${style.dateTime(from)}`,
        title,
        headline: headlineOf(statements),
        fields: [
          ...whyField(statements),
          ...impactField(statements),
          ...quoteField(t('Evidence'), wholeStory(disruption, style)),
          ...(disruptions[index - 1]?.cause.fix === cause.fix ? [] : adviceField(cause)),
        ],
      },
    };
  });
