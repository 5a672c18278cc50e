import { t } from '#translate';
import type { OutputBlock } from '../../output/blocks.ts';
import { locationText, type OutputStyle } from '../../output/incidentBlocks.ts';
import { commandLink } from '../../protocol/commandLink.ts';
import { hostChangesText, unreadChangesText, changeTimeText } from '../../protocol/hostChanges.ts';
import { PAGE_COMMANDS } from '../../protocol/page.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { hostChangesAround } from '../correlate/hostChanges.ts';

/** Builds the fold of what changed on all hosts before a finding. Rejects with the signal's reason. */
export async function changesFold(
  at: number,
  snapshot: Snapshot,
  style: OutputStyle,
  control: TaskControl,
): Promise<OutputBlock[]> {
  const changes = await hostChangesAround(at, snapshot, control);
  if (!changes) return [];
  const rows = changes.rows.map((row) => {
    const { source, text } = row;
    const [first] = row.lines;
    return [
      { time: changeTimeText(row, at) },
      source,
      {
        code: text,
        tooltip: first && locationText(first, style),
        link: first && commandLink(PAGE_COMMANDS.openLine, { uri: first.uri, line: first.line }),
      },
    ];
  });
  const table = { columns: [t('Time'), t('Where'), t('Log text')], rows, isDense: true as const };
  const notes = unreadChangesText(changes).map((text) => ({ text }));
  return [{ appendix: hostChangesText(changes), blocks: [table, ...notes] }];
}
