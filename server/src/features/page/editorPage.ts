import type { Incident, Problem } from '../../protocol/incidents.ts';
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
import type { Workspace } from '../../workspace/workspace.ts';
import { explain } from '../incidents/explain.ts';
import type { OutputBlock, Page } from '../render/blocks.ts';
import { recurrenceTarget } from '../render/findingBlocks.ts';
import { htmlBody, LAYOUT_STYLE } from '../render/html.ts';
import {
  incidentEntry,
  type OutputStyle,
  outputStyleFor,
  recordingScriptBlocks,
  problemEntry,
  withAssumedMark,
} from '../render/incidentBlocks.ts';
import { prepareForDisplay } from '../render/prepareForDisplay.ts';
import { decodedSessionPage, sessionPage } from '../sessions/sessionPage.ts';
import { commandLink } from '../text/markdown.ts';
import { filesPage } from './filesPage.ts';
import { findingPage } from './findingPage.ts';
import { withLinkedSteps } from './linkedSteps.ts';
import { roleCharts } from './roleChart.ts';
import { recurrencePage, summaryPage } from './summaryPage.ts';
import { unusualPage, unusualPlaceholder, unusualSection } from './unusualPage.ts';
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
    return renderPage(await explain(about.lines, workspace.settings, { signal }), new Map());
  const snapshot = await workspace.snapshot(undefined, signal);
  if ('files' in about) return renderPage(await filesPage(snapshot, about.files, signal), new Map());
  if ('znodes' in about)
    return renderPage(await znodesPage(about.znodes, await snapshot.complete(), control), new Map());
  const uris = new Map<string, string>();
  const nameOf = (uri: string): string => {
    const name = snapshot.nameOf(uri);
    uris.set(name, uri);
    return name;
  };
  if ('session' in about) return renderPage(await sessionPage(about.session, snapshot, nameOf, signal), uris);
  const zone = offsetText(zoneOffsetMinutes);
  const zonedStyle = outputStyleFor(zone, nameOf);
  // Times omit the time zone, because the date under the page's title already shows it.
  const style: OutputStyle = { ...zonedStyle, time: (at) => zonedStyle.time(at).split(' ', 1).join() };
  if ('unusual' in about) return renderPage(await unusualPage(about.unusual, snapshot, style, control), uris);
  const sectionOn = (
    findings: readonly (Incident | Problem)[],
    target: FindingTarget,
  ): Promise<OutputBlock[]> =>
    unusualSection(findings, target, { snapshot, style, skipsRows: isDraft }, { signal });
  const { shown, notes } = await prepareForDisplay(withLinkedSteps(about), snapshot);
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
    const occurrences =
      answer.recurrences[recurrence]?.incidents.flatMap((index) => answer.incidents[index] ?? []) ?? [];
    const section = occurrences[0] ? await sectionOn(occurrences, recurrenceTarget(occurrences[0])) : [];
    page = recurrencePage(answer, recurrence, style, section);
  } else if ('problem' in shown)
    page = findingPage(
      problemEntry(shown.problem, style, ''),
      shown.problem.undated ? '' : startText(shown.problem.from),
      await sectionOn([shown.problem], pageTargetOf(shown.problem)),
    );
  else {
    const { incident } = shown;
    const strip = await roleCharts([incident], zone, snapshot, { signal });
    page = findingPage(
      incidentEntry(incident, style),
      startText(incident.from),
      [...strip, ...(await sectionOn([incident], pageTargetOf(incident)))],
      recordingScriptBlocks([incident]),
    );
  }
  return renderPage({ ...page, blocks: [...page.blocks, ...notes.map((text) => ({ text }))] }, uris);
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
