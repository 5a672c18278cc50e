import { t } from '@vscode/l10n';
import type { Incident, IncidentLine, Problem } from '../../protocol/incidents.ts';
import {
  type FindingTarget,
  PAGE_COMMANDS,
  type UnusualSubject,
  type UnusualTarget,
} from '../../protocol/page.ts';
import type { Unusual } from '../../protocol/unusual.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { linkedText, type OutputBlock, type Page, type Phrase } from '../render/blocks.ts';
import type { OutputStyle } from '../render/incidentBlocks.ts';
import { prepareForDisplay } from '../render/prepareForDisplay.ts';
import { commandLink } from '../text/markdown.ts';
import { isQuickToFind } from '../unusual/countLogs.ts';
import { findUnusual } from '../unusual/unusual.ts';
import { rowsAndTroubles, unusualScope, unusualTable, unusualTitle } from '../unusual/unusualBlocks.ts';

/** How many rows the page of a finding has, and the page that goes further back. */
const [SECTION_ROWS, MAX_FURTHER_ROWS] = [5, 500];
/** How many lines fit on a small screen, and how many characters of log text on each. */
const [SCREEN_LINES, SCREEN_COLUMNS] = [27, 85];

export const linkToUnusual = (about: FindingTarget | undefined, isFurtherBack = false): string => {
  const target: UnusualTarget = {
    is: 'unusual',
    ...(about && { about }),
    ...(isFurtherBack && { isFurtherBack }),
  };
  return commandLink(PAGE_COMMANDS.showPage, target);
};

const linkToLine = ({ uri, line, instant }: IncidentLine): string =>
  commandLink(PAGE_COMMANDS.allLogs, { around: instant, uri, line });

/** Builds the page of what is unusual. Rejects with the signal's reason. */
export async function unusualPage(
  { findings, target: { about, isFurtherBack } }: UnusualSubject,
  snapshot: Snapshot,
  style: OutputStyle,
  control: TaskControl,
): Promise<Page> {
  const ask = (maxRows: number): Promise<Unusual> =>
    findUnusual(snapshot, { findings, isChosen: about !== undefined, maxRows }, control);
  let found = await ask(isFurtherBack ? MAX_FURTHER_ROWS : SCREEN_LINES);
  for (let excess = excessLines(found); excess > 0 && !isFurtherBack; excess = excessLines(found))
    found = await ask(found.rows.length - Math.ceil(excess / 3));
  const { shown, notes } = await prepareForDisplay(found, snapshot);
  const more: Phrase = isFurtherBack
    ? { text: t('… {0} more', shown.omitted) }
    : {
        text: t('Show {0} more, which are more common or further back', shown.omitted),
        link: linkToUnusual(about, true),
      };
  const scope = `${unusualScope(shown, style)} · ${t('A row is a fact, not a cause.')}`;
  return {
    title: unusualTitle(shown),
    label: t('Unusual'),
    blocks: [
      { text: scope },
      unusualTable(shown, { ...style, isFull: isFurtherBack === true }, linkToLine),
      ...(shown.omitted > 0 ? [linkedText(more)] : []),
      ...[...shown.notes, ...notes].map((text) => ({ text })),
    ],
  };
}

/** Builds the page that is shown while the logs are compared, or after that was cancelled. */
export const unusualPlaceholder = (
  { target: { about, isFurtherBack } }: UnusualSubject,
  isCancelled: boolean,
): Page => ({
  title: t('Unusual'),
  blocks: [
    isCancelled
      ? linkedText(
          { text: t('Cancelled.') },
          { text: t('Compare the logs again'), link: linkToUnusual(about, isFurtherBack) },
        )
      : { text: t('Reading logs…') },
  ],
});

/**
 * Builds the section for the page of a finding. Logs that take long to compare are left for the user to ask for,
 * and so are all with `skipsRows`. Rejects with the signal's reason.
 */
export async function unusualSection(
  findings: readonly (Incident | Problem)[],
  about: FindingTarget,
  { snapshot, style, skipsRows }: { snapshot: Snapshot; style: OutputStyle; skipsRows: boolean },
  control: TaskControl,
): Promise<OutputBlock[]> {
  if (findings.every((finding) => 'undated' in finding)) return [];
  const [heading, link] = [{ heading: t('Unusual') }, linkToUnusual(about)];
  if (skipsRows || !(await isQuickToFind(snapshot)))
    return [heading, linkedText({ text: t('Compare all logs, and list what was new before this'), link })];
  const question = { findings, isChosen: true, scope: 'quick' as const, maxRows: SECTION_ROWS };
  const found = await findUnusual(snapshot, question, control);
  const { shown } = await prepareForDisplay(found, snapshot);
  const more = t('Show {0} more, which are more common or further back', shown.omitted);
  return [
    heading,
    unusualTable(shown, style, linkToLine),
    ...(shown.omitted > 0 ? [linkedText({ text: more, link })] : []),
    ...shown.notes.map((text) => ({ text })),
  ];
}

/** Estimates how many lines of a table do not fit on the screen. A long text takes two. */
const excessLines = (unusual: Unusual): number =>
  rowsAndTroubles(unusual)
    .map((entry) => ('lines' in entry ? entry.text : ''))
    .reduce((sum, { length }) => sum + (length > SCREEN_COLUMNS ? 2 : 1), -SCREEN_LINES);
