import { t } from '#translate';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { linkedText, type OutputBlock, type Page, type Phrase } from '../../output/blocks.ts';
import { omissionBlocks, type OutputStyle, outputStyleFor } from '../../output/incidentBlocks.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { commandLink } from '../../protocol/commandLink.ts';
import type { IncidentLine, ListedFinding } from '../../protocol/incidents.ts';
import {
  type FindingTarget,
  PAGE_COMMANDS,
  type UnusualSubject,
  type UnusualTarget,
} from '../../protocol/page.ts';
import type { Unusual, UnusualRow } from '../../protocol/unusual.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { findStoryRows } from '../unusual/storyRows.ts';
import { findUnusual } from '../unusual/unusual.ts';
import {
  elsewhereBlocks,
  relatedRows,
  unusualScope,
  unusualTable,
  unusualTitle,
} from '../unusual/unusualBlocks.ts';

/** How many rows the page has that goes further back. */
const MAX_FURTHER_ROWS = 500;
/** How many lines fit on a small screen, and how many characters of log text on each. */
const SCREEN_LINES = 27;
const SCREEN_COLUMNS = 85;
/** The marks of further findings make the page scroll, and take no room from its rows. */
const MAX_MARKS_ON_SCREEN = 9;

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
      ...omissionBlocks(shown),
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

/** The unusual rows of a story, the link to the others, and notes on masked secrets. */
export interface UnusualOnPage {
  readonly unusual: UnusualRow[];
  readonly more: OutputBlock[];
  readonly notes: readonly string[];
}

export const NOTHING_UNUSUAL: UnusualOnPage = { unusual: [], more: [], notes: [] };

/** Finds what is unusual for the page of a finding. Rejects with the signal's reason. */
export async function unusualOnPage(
  finding: ListedFinding,
  about: FindingTarget,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<UnusualOnPage> {
  if ('undated' in finding) return NOTHING_UNUSUAL;
  const { shown, notes } = await findStoryRows(finding, snapshot, control);
  const style = outputStyleFor(mostCommonZone(await snapshot.ensemble(control.signal)), snapshot.nameOf);
  const more = shown ? elsewhereBlocks(shown, style, linkToLine) : [];
  if (!shown || shown.omitted + shown.notes.length > 0)
    more.push(linkedText({ text: t('Look for more unusual lines'), link: linkToUnusual(about) }));
  return { unusual: relatedRows(shown), more, notes };
}

/** Estimates how many lines of a table do not fit on the screen. A long text takes two. */
const excessLines = ({ rows, troubles }: Unusual): number =>
  rows.reduce(
    (sum, { text, flood }) => sum + (text.length > SCREEN_COLUMNS ? 2 : 1) + (flood ? 1 : 0),
    Math.min(troubles.length, MAX_MARKS_ON_SCREEN) - SCREEN_LINES,
  );
