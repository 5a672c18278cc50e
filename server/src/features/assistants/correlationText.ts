// A correlation as text for an assistant: the answer, what changed on the hosts, and each kind of warning.
import { t } from '#translate';
import { inDocumentLines } from '../../files/excerpts/documentLines.ts';
import { instant } from '../../log/instant.ts';
import { takeWithin } from '../../log/runningTotals.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import { formatMoment } from '../../log/zone.ts';
import { markedQuoteParts, markLogText, toAssistantRows } from '../../output/assistant.ts';
import type { Cell } from '../../output/blocks.ts';
import { locationText, outputStyleFor } from '../../output/incidentBlocks.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import type { Correlation } from '../../protocol/correlation.ts';
import { layOutCorrelation } from '../../protocol/correlationLayout.ts';
import { hostChangesText } from '../../protocol/hostChanges.ts';
import { nodeLabel } from '../../protocol/member.ts';
import { incompleteTexts, windowNotes } from '../../protocol/omissions.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { truncated } from '../../protocol/truncated.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { maskerOf } from '../../workspace/masker.ts';
import { hostChangeNotes, hostChangeRows } from '../correlate/hostChanges.ts';
import { lineBlocks, serverBlocks } from '../correlate/rowBlocks.ts';
import { adviceBlocks, whatHappenedBlocks } from '../correlate/summary.ts';
import { joinWithinLimit, untrustedTextNote } from './answerText.ts';
import { formatLocation, type ToolContext, unreadNote } from './toolContext.ts';
import { trafficFigureRows } from './trafficText.ts';
import { warningKindsAround } from './warningKinds.ts';

/** With the question before it and a note after it, the text stays within 12,000 characters. */
export const MAX_TEXT_LENGTH = 11_200;
/** The shares of the answer and of the changes. The warnings get the rest. */
const MAX_ANSWER_LENGTH = 4_800;
const MAX_CHANGES_LENGTH = 4_800;
/** The room for the heading of a list, and for the notes below it. */
const HEADING_LENGTH = 250;

/** How the reader gets at what is left out. Only the caller of a tool can ask for more. */
export type Reader = 'tool' | 'chat';

/** Writes a complete correlation, marked and masked. Rejects with the signal's reason. */
export async function correlationText(
  context: ToolContext,
  correlation: Correlation,
  reader: Reader,
): Promise<string> {
  const { snapshot, control, names } = context;
  // Secrets are masked before a row cuts off what identifies them, and again once a row has joined its parts.
  const { shown: answer } = await prepareForDisplay(correlation, snapshot);
  const { pivot, before: { changes } = {} } = answer;
  const at = pivot.instant;
  const style = outputStyleFor(pivot.zone.name, names.nameOf);
  const mask = maskerOf(snapshot);
  const finish = (text: string): string => mask(markLogText(text));
  const rowText = (row: readonly Cell[]): string =>
    finish(toAssistantRows([{ columns: [], rows: [row], isDense: true }]).join('\n'));
  const main = [
    answerText(context, answer, reader, finish),
    ...trafficFigureRows(answer.incident, style).map(finish),
  ].join('\n');
  const changeRows = changes ? hostChangeRows(changes, at, style).map(rowText) : [];
  const fittingChanges = firstThatFit(
    (changes?.rows ?? [])
      .map((row, index) => ({ at: row.instant, rank: row.rank ?? 0, text: changeRows[index] ?? '' }))
      .sort((a, b) => a.rank - b.rank),
    MAX_CHANGES_LENGTH - Math.max(0, main.length - MAX_ANSWER_LENGTH),
  );
  const changeLines = changes
    ? [
        hostChangesText({ ...changes, rows: changes.rows.slice(0, fittingChanges.length) }),
        ...fittingChanges,
        ...hostChangeNotes(changes),
      ]
    : [];
  const { nearestFirst, total } = await warningKindsAround(at, snapshot, control);
  const warnings = firstThatFit(
    inDocumentLines(nearestFirst, snapshot).map(({ first, nearest, count, source, text, ...place }) => ({
      at: first,
      text: rowText([
        formatDelta(first - at),
        source,
        count > 1 ? `${count}×` : '',
        `(${[nearest - first > SAME_EVENT_MS && t('nearest {0}', formatDelta(nearest - at)), locationText(place, style)].filter(Boolean).join(' · ')})`,
        { code: text },
      ]),
    })),
    MAX_TEXT_LENGTH - main.length - changeLines.join('\n').length - HEADING_LENGTH,
  );
  const heading =
    total > warnings.length
      ? t(
          'Kinds of warnings and errors, each at its first time (the nearest {0} of {1})',
          warnings.length,
          total,
        )
      : t('Kinds of warnings and errors, each at its first time ({0})', total);
  return [main, ...changeLines, ...(total > 0 ? [heading, ...warnings] : [])].join('\n');
}

/** Keeps the first rows that fit, and puts them in time order. */
export const firstThatFit = (
  rows: readonly { readonly at: number; readonly text: string }[],
  maxLength: number,
): string[] =>
  takeWithin(rows, maxLength, ({ text }) => text.length + 1)
    .sort((a, b) => a.at - b.at)
    .map(({ text }) => text);

/** The ellipsis counts towards the length. */
const cut = (text: string, maxLength: number): string =>
  text.length > maxLength ? truncated(text, maxLength - 1) : text;

/** Joins a header and the rows that fit, and counts the rest. The first row may add half of `maxLength`. */
export const fitted = (
  header: readonly string[],
  rows: readonly string[],
  more: (omitted: number) => string,
  maxLength: number,
): string =>
  joinWithinLimit(
    [cut(header.filter(Boolean).join('\n'), maxLength / 2)],
    rows.map((row, index) => (index === 0 ? cut(row, maxLength) : row)),
    more,
    maxLength,
  );

function answerText(
  context: ToolContext,
  answer: Correlation,
  reader: Reader,
  finish: (text: string) => string,
): string {
  const { pivot, window } = answer;
  const zone = pivot.zone.name;
  const { uri, line } = pivot;
  const place =
    uri === undefined
      ? []
      : [nodeLabel(pivot), formatLocation(context, { uri, ...(line !== undefined && { line }) })];
  const heading = [formatMoment(instant(pivot.instant), zone), ...place].filter(Boolean).join(' · ');
  const style = outputStyleFor(zone, context.names.nameOf);
  const layout = layOutCorrelation(answer);
  const hintAt = (tool: string): string => (reader === 'tool' ? t('the {0} tool lists them', tool) : '');
  return fitted(
    [
      visibleText(`${heading} (${window.reason})`),
      reader === 'tool' ? untrustedTextNote() : '',
      uri === undefined
        ? ''
        : `${'decoded' in pivot ? `${t('(decoded)')}  ` : ''}${markedQuoteParts(pivot.text)}`,
      ...[incompleteTexts(answer), pivot.reason ?? [], windowNotes(answer)]
        .flat()
        .map((note) => visibleText(note)),
      unreadNote(context),
    ].map(finish),
    toAssistantRows([
      ...whatHappenedBlocks(answer, style),
      ...lineBlocks(layout, answer, style, hintAt('unusual')),
      ...serverBlocks(layout, answer, style, hintAt('merge')),
      ...adviceBlocks(answer),
    ]).map(finish),
    (omitted) =>
      reader === 'tool' ? t('… {0} more. Use a smaller windowSeconds.', omitted) : t('… {0} more', omitted),
    MAX_ANSWER_LENGTH,
  );
}
