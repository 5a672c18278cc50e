import { t } from '@vscode/l10n';
import { isSameLine } from '../../facts/evidence.ts';
import { instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import type { CorrelateOptions, Correlation } from '../../protocol/correlation.ts';
import { nodeLabel } from '../../protocol/member.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { correlate } from '../correlate/correlate.ts';
import { withWhatHappenedAround } from '../correlate/correlateInEnsemble.ts';
import { rowsBefore } from '../correlate/rowsBefore.ts';
import {
  adviceBlocks,
  beforeBlocks,
  keyLineBlocks,
  pauseRow,
  whatHappenedBlocks,
} from '../correlate/summary.ts';
import { toAssistantRows, markedQuoteParts } from '../render/assistant.ts';
import { listSection } from '../render/blocks.ts';
import { outputStyleFor } from '../render/incidentBlocks.ts';
import { prepareForDisplay } from '../render/prepareForDisplay.ts';
import { joinWithinLimit, untrustedTextNote } from './answerText.ts';
import { type ToolInput, numberArgument, stringArgument, parseAt } from './input.ts';
import { nearestRows } from './nearestRows.ts';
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
  return formatCorrelation(context, shown, await nearestRows(context, shown));
}

function formatCorrelation(context: ToolContext, answer: Correlation, nearest: readonly string[]): string {
  const { pivot, window, incident, still: pauses = [], keyLines = [], gc = [] } = answer;
  const zone = pivot.zone.name;
  const moment = formatMoment(instant(pivot.instant), zone);
  const { uri, line } = pivot;
  const locationParts =
    uri === undefined
      ? []
      : [nodeLabel(pivot), formatLocation(context, { uri, ...(line === undefined ? {} : { line }) })];
  const heading = [moment, ...locationParts.filter((part) => part !== undefined)].join(' · ');
  const style = outputStyleFor(zone, context.names.nameOf);
  const notableGcVerdicts = gc.filter(({ verdict }) => verdict !== 'none');
  const otherKeyLines = keyLines.filter(
    (keyLine) => !incident?.lines.some((line) => isSameLine(keyLine, line)),
  );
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
      ...beforeBlocks(answer, style),
      ...keyLineBlocks(otherKeyLines, style),
      ...adviceBlocks(answer),
      ...listSection(
        t('Pauses and freezes'),
        pauses.map((pause) => pauseRow(pause, zone)),
      ),
      ...listSection(
        t('GC pauses by server'),
        notableGcVerdicts.map(({ node, logs, words }) => `${node ?? style.nameOf(logs[0] ?? '')}: ${words}`),
      ),
      ...listSection(t('Nearest line in each other log, without routine'), nearest),
    ]),
    (omitted) => t('… {0} more. Use a smaller windowSeconds.', omitted),
  );
}
