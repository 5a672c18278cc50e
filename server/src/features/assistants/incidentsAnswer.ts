import { t } from '@vscode/l10n';
import { instant } from '../../log/instant.ts';
import { formatIso } from '../../log/zone.ts';
import { incidents } from '../incidents/incidents.ts';
import { toAssistantRows } from '../render/assistant.ts';
import type { OutputBlock } from '../render/blocks.ts';
import { findingBlocks } from '../render/findingBlocks.ts';
import { answerHeading, outputStyleFor } from '../render/incidentBlocks.ts';
import { prepareForDisplay } from '../render/prepareForDisplay.ts';
import { mostCommonZone } from '../servers/cluster.ts';
import { joinWithinLimit, limitedNotes, untrustedTextNote } from './answerText.ts';
import { type ToolInput, parseTimeRange } from './input.ts';
import { type ToolContext, finishReading, unreadNote } from './toolContext.ts';

/** With more incidents than this, evidence is left out. A recurring incident counts once. */
const MAX_WITH_EVIDENCE = 8;

/** Implements the `incidents` tool. */
export async function incidentsAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  await finishReading(context);
  const rawAnswer = await incidents(snapshot, await parseTimeRange(input, snapshot), control);
  const { shown: answer } = await prepareForDisplay(rawAnswer, snapshot, false);
  const zone = mostCommonZone(await snapshot.ensemble(control.signal));
  const { incidents: all, notes } = answer;
  const foldedCount = answer.recurrences.reduce((sum, { incidents: { length } }) => sum + length - 1, 0);
  const hasEvidence = all.length - foldedCount <= MAX_WITH_EVIDENCE;
  const shown = hasEvidence
    ? answer
    : { ...answer, incidents: all.map((incident) => ({ ...incident, lines: [] })) };
  const allBlocks = findingBlocks(shown, outputStyleFor(zone, context.names.nameOf));
  const blocks = inTimeOrder(allBlocks.filter((block) => !('summary' in block)));
  const rows = toAssistantRows(blocks);
  // A truncated answer names the start time of the first omitted entry.
  const starts = blocks.flatMap((block) =>
    toAssistantRows([block]).map(() => ('entry' in block ? block.entry.from : undefined)),
  );
  return joinWithinLimit(
    [
      answerHeading(answer, zone),
      ...toAssistantRows(allBlocks.filter((block) => 'summary' in block)),
      ...limitedNotes(notes),
      unreadNote(context),
      rows.length > 0 ? untrustedTextNote() : '',
      hasEvidence && foldedCount === 0
        ? ''
        : t('To see the evidence for an incident, call again with "from" and "to" around it.'),
    ],
    rows,
    (omitted, first) =>
      t(
        '… {0} more. Call again with "from" set to {1}',
        omitted,
        formatIso(
          instant(starts.slice(first).find((from) => from !== undefined) ?? answer.span?.to ?? 0),
          zone,
        ),
      ),
  );
}

/** Sorts recurrences and incidents by start time, so that a truncated answer can be continued from a time. */
function inTimeOrder(blocks: readonly OutputBlock[]): OutputBlock[] {
  const end = blocks.findIndex((block) => !('entry' in block));
  const entries = blocks.slice(0, end < 0 ? undefined : end);
  const startOf = (block: OutputBlock): number => ('entry' in block ? (block.entry.from ?? 0) : 0);
  return [...entries.toSorted((a, b) => startOf(a) - startOf(b)), ...blocks.slice(entries.length)];
}
