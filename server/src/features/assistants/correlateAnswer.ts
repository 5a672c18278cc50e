import { t } from '@vscode/l10n';
import { instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import type { CorrelateOptions, Correlation } from '../../protocol/correlation.ts';
import { layOutCorrelation } from '../../protocol/correlationLayout.ts';
import { nodeLabel } from '../../protocol/member.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { correlate } from '../correlate/correlate.ts';
import { withWhatHappenedAround } from '../correlate/correlateInEnsemble.ts';
import { lineBlocks, serverBlocks } from '../correlate/rowBlocks.ts';
import { rowsBefore } from '../correlate/rowsBefore.ts';
import { adviceBlocks, whatHappenedBlocks } from '../correlate/summary.ts';
import { toAssistantRows, markedQuoteParts } from '../render/assistant.ts';
import { outputStyleFor } from '../render/incidentBlocks.ts';
import { prepareForDisplay } from '../render/prepareForDisplay.ts';
import { joinWithinLimit, untrustedTextNote } from './answerText.ts';
import { type ToolInput, numberArgument, stringArgument, parseAt } from './input.ts';
import { formatLocation, type ToolContext, finishReading, unreadNote } from './toolContext.ts';

/** Implements the `correlate` tool. */
export async function correlateAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  const at = stringArgument(input, 'at') ?? '';
  const seconds = numberArgument(input, 'windowSeconds');
  const options: CorrelateOptions = {
    provisional: false,
    scope: 'workspace',
    ...(seconds === undefined ? {} : { windowMs: seconds * 1000 }),
  };
  const start = parseAt(context, at);
  await finishReading(context);
  const correlation = await correlate(snapshot, { ...options, ...start }, [], control);
  const withIncident = await withWhatHappenedAround(correlation, snapshot, control);
  const before = await rowsBefore(withIncident, snapshot, control);
  // Secrets are masked later, in the finished text.
  const { shown } = await prepareForDisplay({ ...withIncident, before }, snapshot, false);
  return formatCorrelation(context, shown);
}

function formatCorrelation(context: ToolContext, answer: Correlation): string {
  const { pivot, window } = answer;
  const zone = pivot.zone.name;
  const moment = formatMoment(instant(pivot.instant), zone);
  const { uri, line } = pivot;
  const locationParts =
    uri === undefined
      ? []
      : [nodeLabel(pivot), formatLocation(context, { uri, ...(line === undefined ? {} : { line }) })];
  const heading = [moment, ...locationParts.filter((part) => part !== undefined)].join(' · ');
  const style = outputStyleFor(zone, context.names.nameOf);
  const layout = layOutCorrelation(answer);
  return joinWithinLimit(
    [
      visibleText(`${heading} (${window.reason})`),
      untrustedTextNote(),
      uri === undefined
        ? ''
        : `${'decoded' in pivot ? `${t('(decoded)')}  ` : ''}${markedQuoteParts(pivot.text)}`,
      ...(pivot.reason === undefined ? [] : [visibleText(pivot.reason)]),
      ...(window.notes ?? []).map((note) => visibleText(note)),
      unreadNote(context),
    ],
    toAssistantRows([
      ...whatHappenedBlocks(answer, style),
      ...lineBlocks(layout, answer, style, t('the {0} tool lists them', 'unusual')),
      ...serverBlocks(layout, style, t('the {0} tool lists them', 'merge')),
      ...adviceBlocks(answer),
    ]),
    (omitted) => t('… {0} more. Use a smaller windowSeconds.', omitted),
  );
}
