import { groupOfFinding } from '../../findings/groups.ts';
import { occurrenceOf } from '../../findings/verdict/occurrence.ts';
import type { Page } from '../../output/blocks.ts';
import { findingBlock, recurrenceTarget } from '../../output/findingBlock.ts';
import { htmlBody, LAYOUT_STYLE } from '../../output/html.ts';
import {
  outputStyleFor,
  recordingBlocks,
  withAssumedMark,
  withoutZoneInTimes,
} from '../../output/incidentBlocks.ts';
import { pageWithHosts } from '../../output/hostNames.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { commandLink } from '../../protocol/commandLink.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type { ListedFinding } from '../../protocol/incidents.ts';
import {
  type EditorPage,
  type FindingTarget,
  PAGE_COMMANDS,
  type PageParams,
  pageTargetOf,
} from '../../protocol/page.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { offsetText } from '../../protocol/zoneTexts.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { serverHostsOf } from '../../workspace/nodes/serverHosts.ts';
import { shortNamesOf } from '../../workspace/places.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { explain } from '../explain/explain.ts';
import { decodedSessionPage, sessionPage } from '../sessions/sessionPage.ts';
import { changesFold } from './changesFold.ts';
import { filesPage } from './filesPage.ts';
import { findingPage } from './findingPage.ts';
import { withLinkedSteps } from './linkedSteps.ts';
import { roleCharts } from './roleChart.ts';
import { recurrencePage, summaryPage } from './summaryPage.ts';
import {
  NOTHING_UNUSUAL,
  type UnusualOnPage,
  unusualOnPage,
  unusualPage,
  unusualPlaceholder,
} from './unusualPage.ts';
import { znodesPage, znodesPlaceholder } from './znodesPage.ts';

/**
 * Renders a summary, a finding, what is unusual, a session or the files as an HTML page. It uses the report's
 * renderer, and turns evidence and commands into links. Rejects with the signal's reason.
 */
export async function editorPage(
  { about, zoneOffsetMinutes = 0, zoneAssumed, isDraft = false, isCancelled = false }: PageParams,
  workspace: Workspace,
  control: TaskControl & { readonly signal: AbortSignal },
): Promise<EditorPage> {
  const { signal } = control;
  if ('unusual' in about && isDraft)
    return renderPage(unusualPlaceholder(about.unusual, isCancelled), new Map());
  if ('znodes' in about && isDraft)
    return renderPage(znodesPlaceholder(about.znodes, isCancelled), new Map());
  if ('session' in about && about.decodeOnly) return renderPage(decodedSessionPage(about.session), new Map());
  if ('lines' in about)
    return renderPage(await explain(about.lines, workspace.setup.settings, { signal }), new Map());
  const snapshot = await workspace.snapshot(undefined, signal);
  if ('files' in about) return renderPage(await filesPage(snapshot, about.files, signal), new Map());
  if ('znodes' in about)
    return renderPage(await znodesPage(about.znodes, await snapshot.complete(), control), new Map());
  const uris = new Map<string, string>();
  const archive = commonArchive(snapshot);
  const shortNameOf = shortNamesOf(snapshot);
  const nameOf = (uri: string): string => {
    const path = shortNameOf(uri);
    const name = path.startsWith(archive) ? path.slice(archive.length) : path;
    uris.set(name, uri);
    return name;
  };
  if ('session' in about) return renderPage(await sessionPage(about.session, snapshot, nameOf, signal), uris);
  const zone = offsetText(zoneOffsetMinutes);
  const style = withoutZoneInTimes(outputStyleFor(zone, nameOf));
  const render = (page: Page): EditorPage => renderPage(pageWithHosts(page, serverHostsOf(snapshot)), uris);
  if ('unusual' in about) return render(await unusualPage(about.unusual, snapshot, style, control));
  const subject =
    'problem' in about
      ? { problem: await occurrenceOf(about.problem, about.at, snapshot, { signal }) }
      : about;
  const { shown, notes } = await prepareForDisplay(withLinkedSteps(subject), snapshot);
  const unusualFor = async (
    finding: ListedFinding,
    target: FindingTarget = pageTargetOf(finding),
  ): Promise<UnusualOnPage> => {
    const found = isDraft ? NOTHING_UNUSUAL : await unusualOnPage(finding, target, snapshot, { signal });
    notes.push(...found.notes);
    return found;
  };
  const startText = (at: number): string => withAssumedMark(style.dateTime(at), zoneAssumed);
  let page: Page;
  if ('summary' in shown)
    page = summaryPage(
      shown.summary,
      zone,
      style,
      await roleCharts(shown.summary.incidents, zone, snapshot, { signal }),
    );
  else if ('recurrence' in shown) {
    const { answer, recurrence } = shown;
    const firstIndex = answer.recurrences[recurrence]?.incidents[0];
    const first = firstIndex === undefined ? undefined : answer.incidents[firstIndex];
    const { unusual, more } = first ? await unusualFor(first, recurrenceTarget(first)) : NOTHING_UNUSUAL;
    const incidents = answer.incidents.map((other) => (other === first ? { ...other, unusual } : other));
    page = recurrencePage({ ...answer, incidents }, recurrence, style, more, isDraft);
  } else {
    const finding = 'problem' in shown ? shown.problem : shown.incident;
    const isDated = !('undated' in finding);
    const strip = isDraft || !isDated ? [] : await roleCharts([finding], zone, snapshot, { signal });
    const { unusual, more } = await unusualFor(finding);
    const changes =
      isDraft || !isDated ? [] : await changesFold(startOf(finding), snapshot, style, { signal });
    page = findingPage(
      findingBlock(groupOfFinding({ ...finding, unusual }), { ...style, isBrief: true }),
      isDated ? startText(startOf(finding)) : '',
      [...strip, ...changes, ...more, ...recordingBlocks([finding])],
      isDraft,
    );
  }
  const footnotes = isDraft ? [] : [...new Set(notes)].map((text) => ({ text }));
  return render({ ...page, blocks: [...page.blocks, ...footnotes] });
}

/** Returns `logs.tar!/` if all logs are in that archive, and otherwise ''. */
function commonArchive({ logs, otherLogs, nameOf }: Snapshot): string {
  const all = [...logs, ...otherLogs];
  const archive = /^.*?!\//.exec(nameOf(all[0]?.uri ?? ''))?.[0];
  return archive && all.every(({ uri }) => nameOf(uri).startsWith(archive)) ? archive : '';
}

/** Renders a page as HTML. `uris` maps the log names on the page to their uris. */
function renderPage(page: Page, uris: ReadonlyMap<string, string>): EditorPage {
  const body = htmlBody(page, {
    toLocation(location) {
      const [, name = '', line] = /^(.*):(\d+)$/s.exec(location) ?? [];
      const uri = uris.get(name);
      return uri && commandLink(PAGE_COMMANDS.openLine, { uri, line: Number(line) - 1 });
    },
    toPage: (target) => commandLink(PAGE_COMMANDS.showPage, target),
    toCopy: (text) => commandLink(PAGE_COMMANDS.copy, { text }),
  });
  return { title: visibleText(page.label ?? page.title), body, style: LAYOUT_STYLE };
}
