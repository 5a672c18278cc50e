import { t } from '#translate';
import { onlyReads } from '../../facts/actions/action.ts';
import { changesAround, isUpgrade } from '../../facts/actions/changes.ts';
import { hostActionsBefore } from '../../facts/actions/hostActions.ts';
import { formatNameList } from '../../facts/names.ts';
import { isFromTerminal } from '../../facts/routine/routine.ts';
import { shortMessage } from '../../facts/routine/shortMessage.ts';
import { lineOfAction } from '../../findings/verdict/precedingActions.ts';
import type { Cell, OutputBlock } from '../../output/blocks.ts';
import { locationText, type OutputStyle } from '../../output/incidentBlocks.ts';
import {
  type HostChange,
  type HostChanges,
  hostChangesText,
  unreadChangesText,
  changeTimeText,
} from '../../protocol/hostChanges.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { maskerOf } from '../../workspace/masker.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { reportedChanges } from './reportRows.ts';

const MAX_ROWS = 40;
/** What comes this soon after the time in question is listed too, because clocks differ and tickets are vague. */
export const AFTER_MS = MINUTE_MS;
const MAX_LINES = 3;
const MAX_NAMED_HOSTS = 3;
const MAX_TEXT_LENGTH = 160;

/** Lists what changed on all hosts around an instant. Undefined if nothing did. Rejects with the signal's reason. */
export async function hostChangesAround(
  at: number,
  snapshot: Snapshot,
  control?: TaskControl,
): Promise<HostChanges | undefined> {
  const actions = await hostActionsBefore([at + AFTER_MS], snapshot, control);
  const all = changesAround(at, at + AFTER_MS, actions);
  const reported = await reportedChanges(at, at + AFTER_MS, snapshot, control);
  if (all.length + reported.total === 0) return undefined;
  const mask = maskerOf(snapshot);
  const readOnly = [...actions.byHost.values()]
    .flat()
    .filter((run) => run.at <= at + AFTER_MS && isFromTerminal(run.message) && onlyReads(run)).length;
  const ofHosts = all.slice(0, MAX_ROWS).map((runs, rank): HostChange => {
    const [{ at: instant, by, what, message }] = runs;
    const onEachHost = [...Map.groupBy(runs, ({ host }) => host).values()].flatMap((own) => own.slice(0, 1));
    const hosts = onEachHost.map(({ hostName }) => hostName).sort();
    return {
      instant,
      hosts,
      source: formatNameList(hosts, MAX_NAMED_HOSTS),
      text: truncatedToWidth(
        isUpgrade(runs[0]) ? `${by}: ${what}` : shortMessage(mask(message)),
        MAX_TEXT_LENGTH,
      ),
      count: runs.length,
      rank,
      lines: onEachHost
        .slice(0, MAX_LINES)
        .map((run) => lineOfAction({ ...run, message: mask(run.message) })),
    };
  });
  // The hosts and Kubernetes take turns.
  const rows = [...ofHosts, ...reported.rows.map((row, rank) => ({ ...row, rank }))]
    .sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
    .slice(0, MAX_ROWS)
    .map((row, rank) => ({ ...row, rank }));
  return {
    rows: rows.sort((a, b) => a.instant - b.instant),
    total: all.length + reported.total,
    ...(readOnly > 0 && { readOnly }),
    // What was left out after the time in question only shows what is usual.
    ...(actions.readMs < at && { readMs: actions.readMs }),
  };
}

/** Lays out one row for each change, with its distance from an instant. */
export const hostChangeRows = ({ rows }: HostChanges, at: number, style: OutputStyle): Cell[][] =>
  rows.map((row) => {
    const { source, text, count, hosts, lines } = row;
    return [
      { time: changeTimeText(row, at) },
      source,
      { code: text },
      `(${[count > hosts.length && `${count}×`, lines[0] && locationText(lines[0], style)].filter(Boolean).join(' · ')})`,
    ];
  });

/** Says what the heading of the changes does not count. */
export const hostChangeNotes = (changes: HostChanges): string[] => [
  ...(changes.readOnly ? [t('Typed commands that only read, not listed: {0}', changes.readOnly)] : []),
  ...(changes.rows.some(({ lines }) => lines[0]?.age)
    ? [t('An age is rounded, and counts back from when kubectl ran.')]
    : []),
  ...unreadChangesText(changes),
];

/** Lays out the changes as a section of their own. */
export function hostChangeBlocks(
  changes: HostChanges | undefined,
  at: number,
  style: OutputStyle,
): OutputBlock[] {
  if (!changes) return [];
  const notes = hostChangeNotes(changes);
  return [
    { heading: hostChangesText(changes) },
    {
      columns: [t('Time'), t('Where'), t('Log text'), ''],
      rows: hostChangeRows(changes, at, style),
      isDense: true,
    },
    ...(notes.length > 0 ? [{ list: notes }] : []),
  ];
}
