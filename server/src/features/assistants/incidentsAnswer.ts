import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { incidents } from '../../findings/list/incidents.ts';
import { markLogText, toAssistantRows } from '../../output/assistant.ts';
import { findingBlocks } from '../../output/findingBlocks.ts';
import { withHosts } from '../../output/hostNames.ts';
import { answerHeading, outputStyleFor } from '../../output/incidentBlocks.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { isOutsideLogs, otherNotes } from '../../protocol/incidents.ts';
import { incompleteTexts } from '../../protocol/omissions.ts';
import { hasKnownLines, noKnownLinesText } from '../explain/explain.ts';
import { serverHostsOf } from '../../workspace/nodes/serverHosts.ts';
import { joinWithinLimit, limitedNotes, untrustedTextNote } from './answerText.ts';
import { type ToolInput, numberArgument, parseTimeRange, stringArgument } from './input.ts';
import { type ToolContext, finishReading, unreadNote } from './toolContext.ts';
import { trafficFigureRows } from './trafficText.ts';

/** With more incidents than this, evidence is left out. A recurring incident counts once. */
const MAX_WITH_EVIDENCE = 8;

/** Implements the `incidents` tool. */
export async function incidentsAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  await finishReading(context);
  const rawAnswer = await incidents(snapshot, await parseTimeRange(input, snapshot), control);
  if (stringArgument(input, 'text') !== undefined && !hasKnownLines(rawAnswer, snapshot))
    return noKnownLinesText();
  const { shown: answer } = await prepareForDisplay(rawAnswer, snapshot, false);
  const zone = mostCommonZone(await snapshot.ensemble(control.signal));
  const { incidents: all } = answer;
  const foldedCount = answer.recurrences.reduce((sum, { incidents: { length } }) => sum + length - 1, 0);
  const hasEvidence = all.length - foldedCount <= MAX_WITH_EVIDENCE;
  const shown = hasEvidence
    ? answer
    : { ...answer, incidents: all.map((incident) => ({ ...incident, lines: [] })) };
  const style = outputStyleFor(zone, context.names.nameOf);
  const skip = numberArgument(input, 'skip') ?? 0;
  const allRows = toAssistantRows(withHosts(findingBlocks(shown, style), serverHostsOf(snapshot)));
  if (all.length === 1) allRows.push(...trafficFigureRows(all[0], style));
  if (skip > 0 && skip >= allRows.length)
    throw new CannotAnswer(t('The answer has only {0} entries.', allRows.length));
  const rows = allRows.slice(skip);
  const isGrouped = answer.summary.length < all.length + answer.problems.length;
  // The summary and the notes are on the first page only.
  const overview = [
    ...(isGrouped ? answer.summary.map(({ words }) => markLogText(words)) : []),
    ...limitedNotes([...incompleteTexts(answer), ...otherNotes(answer)]),
    unreadNote(context),
  ];
  return joinWithinLimit(
    [
      isOutsideLogs(answer) ? '' : answerHeading(answer, zone),
      ...(skip === 0 ? overview : []),
      rows.length > 0 ? untrustedTextNote() : '',
      hasEvidence && foldedCount === 0
        ? ''
        : t('To see the evidence for an incident, call again with "from" and "to" around it.'),
    ],
    rows,
    (omitted, first) =>
      t('… {0} more. Call again with the same arguments and "skip" set to {1}', omitted, skip + first),
  );
}
