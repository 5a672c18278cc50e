import { t } from '#translate';
import {
  commandLink,
  type EditorPage,
  findingsInTimeOrder,
  hasTimeline,
  type IncidentsAnswer,
  type PageTarget,
  pageTargetOf,
} from '#protocol';
import {
  ASK_ASSISTANT,
  ASSIGN_SERVER,
  COPY_INCIDENT,
  CORRELATE_INCIDENT,
  REFRESH_INCIDENTS,
  SET_CLOCK,
  SHOW_ALL_LOGS,
  SHOW_PAGE,
  SHOW_TIMELINE,
} from '../../commands/ids.ts';
import { findingsOf, indexOfTarget, promptSubjectOf, SUMMARY } from './subjects.ts';

/** The commands that the bar above a page links to, besides those of the page. */
export const BAR_COMMANDS = [
  ASK_ASSISTANT,
  COPY_INCIDENT,
  CORRELATE_INCIDENT,
  SHOW_TIMELINE,
  REFRESH_INCIDENTS,
];

/**
 * Keeps the clicked row in view when the log that it opens takes half of the page's space. Applies an update to
 * only the nodes that differ.
 */
const SCRIPT = `
let clicked;
addEventListener('click', ({ target }) => { clicked = target.closest('a')?.closest('li, tr'); }, true);
addEventListener('wheel', () => { clicked = undefined; });
addEventListener('resize', () => clicked?.scrollIntoView({ block: 'nearest' }));
function patch(old, next) {
  if (old.isEqualNode(next)) return;
  if (old.nodeName !== next.nodeName || !old.attributes) return old.replaceWith(next);
  for (const { name } of [...old.attributes]) if (name !== 'open' && !next.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of next.attributes) if (name !== 'open') old.setAttribute(name, value);
  const [before, after] = [[...old.childNodes], [...next.childNodes]];
  while (before.length && before.at(-1).nodeName === after.at(-1)?.nodeName) patch(before.pop(), after.pop());
  const rest = old.childNodes[before.length] ?? null;
  after.forEach((node, index) => (before[index] ? patch(before[index], node) : old.insertBefore(node, rest)));
  for (const node of before.slice(after.length)) node.remove();
}
addEventListener('DOMContentLoaded', () => {
  const api = acquireVsCodeApi();
  addEventListener('message', ({ data: { html, state, note } }) => {
    api.setState(state);
    document.getElementById('renew').textContent = note ?? '';
    if (html) patch(document.getElementById('page'), new DOMParser().parseFromString(html, 'text/html').getElementById('page'));
  });
  api.postMessage('ready');
});
`;

/** The same for every page, because VS Code reloads a page whose HTML has changed. */
const NONCE = crypto.randomUUID();

/**
 * Wraps a page for a webview. Its links are commands, so keyboards and screen readers work natively. No script
 * but {@link SCRIPT} can run.
 */
export const pageDocument = (
  { body, style }: EditorPage,
  bar: string,
  language: string,
): string => `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'nonce-${NONCE}'">
<style>${style}${THEME}</style>
<script nonce="${NONCE}">${SCRIPT}</script>
</head>
<body>
<div id="page">${bar}
<main>${body}</main></div>
<a id="renew" href="command:${REFRESH_INCIDENTS}"></a>
</body>
</html>`;

/** Builds the bar with links to the summary, the previous and next finding, and the actions for this one. */
export function pageBar(target: PageTarget, answer: IncidentsAnswer | undefined): string {
  if (target.is === 'files') return filesBar(target.rotatedWith !== undefined);
  // An explanation is about pasted lines alone, and the other pages are not.
  if (target.is === 'lines') return `<nav>${askLink()}</nav>`;
  if (!answer || (target.is === 'session' && !answer.span)) return '';
  const findings = findingsInTimeOrder(answer);
  const finding = target.is === 'recurrence' ? undefined : findingsOf(answer)[indexOfTarget(target, answer)];
  const index = finding ? findings.indexOf(finding) : -1;
  const subject = target.is === 'unusual' ? (target.about ?? SUMMARY) : target;
  // The list itself leads to all of All Logs and of the timeline.
  const hasOwnTime = !['summary', 'znodes'].includes(subject.is) && !(finding && 'undated' in finding);
  const pagerLink = (toIndex: number, arrow: string, name: string): string => {
    const other = findings[toIndex];
    return other
      ? link(arrow, SHOW_PAGE, pageTargetOf(other), name)
      : `<span aria-hidden="true">${arrow}</span>`;
  };
  const parts = [
    target.is !== 'summary' && link(t('Summary'), SHOW_PAGE, SUMMARY),
    finding &&
      findings.length > 1 &&
      `<span>${pagerLink(index - 1, '‹', t('Previous'))} ${finding.findingType === 'incident' ? t('Incident {0}', answer.incidents.indexOf(finding) + 1) : t('Problem')} ${pagerLink(index + 1, '›', t('Next'))}</span>`,
    target.is === 'unusual' && target.about && link(t('Back'), SHOW_PAGE, target.about),
    ...(hasOwnTime && hasTimeline(answer) ? viewLinks(subject) : []),
    finding && !('undated' in finding) && link(t('Correlate'), CORRELATE_INCIDENT, target),
    finding && link(t('Copy'), COPY_INCIDENT, target),
    target.is !== 'unusual' && promptSubjectOf(target, answer) && askLink(),
  ];
  return `<nav aria-label="${t('Incidents')}">${parts.filter(Boolean).join('')}</nav>`;
}

const askLink = (): string => link(t('Ask an Assistant'), ASK_ASSISTANT, { ofPage: true });

/** Links to All Logs and the timeline, which open at the subject of the page. Both need logs with dates. */
const viewLinks = (target: PageTarget): string[] => [
  link(t('All Logs'), SHOW_ALL_LOGS, target),
  link(t('Timeline'), SHOW_TIMELINE, target),
];

function filesBar(isOneLog: boolean): string {
  const parts = [
    ...(isOneLog ? [link(t('Files'), SHOW_PAGE, { is: 'files' })] : []),
    link(t('Assign Several…'), ASSIGN_SERVER, { uris: [] }),
    link(t('Set Several Clocks…'), SET_CLOCK, { uris: [] }),
  ];
  return `<nav aria-label="${t('Files')}">${parts.join('')}</nav>`;
}

/** `label` and `name` are our own texts, so they are not escaped. */
function link(label: string, command: string, target: object, name?: string): string {
  return `<a href="${commandLink(command, target)}"${name === undefined ? '' : ` aria-label="${name}" title="${name}"`}>${label}</a>`;
}

const THEME = `
:root { --text: var(--vscode-editor-foreground); --soft: var(--vscode-descriptionForeground); --page: var(--vscode-editor-background);
  --line: var(--vscode-panel-border); --leader: var(--vscode-charts-blue); --away: var(--vscode-descriptionForeground);
  --follower: color-mix(in srgb, var(--vscode-charts-blue) 35%, var(--vscode-editor-background));
  --still: var(--vscode-charts-red); --mark: var(--vscode-editorWarning-foreground); }
body { max-width: 70rem; margin: 0; padding: .6rem 1.2rem .3rem; font: var(--vscode-font-size)/1.45 var(--vscode-font-family); }
nav { float: right; display: flex; gap: 1.1em; margin: .1rem 0 0 1.5em; color: var(--soft); }
a:focus, summary:focus-visible { outline: 1px solid var(--vscode-focusBorder); outline-offset: 1px; }
a { text-decoration: none; } a:hover { text-decoration: underline; } nav span a { padding: 0 .3em; }
h1 { display: flow-root; min-width: min(100%, 18em); margin: 0 0 .6rem; font-size: 1.35em; }
h2 { margin: 1.1rem 0 .2rem; font-size: 1.05em; } h3 { margin-top: .9rem; font-size: 1em; }
p { margin: .4rem 0; } figure { margin: .7rem 0 0; } table { font-size: 1em; } th, td { padding-block: .15rem; }
code { padding: 0; background: none; color: inherit; font: .95em/1.45 var(--vscode-editor-font-family); }
pre { display: flex; gap: 1em; justify-content: space-between; background: var(--vscode-textCodeBlock-background); }
td.phrases:nth-child(2) a { display: inline-block; min-width: 2.5em; }
.doubt { color: var(--mark); } td.phrases:first-child { overflow-wrap: anywhere; min-width: 17em; }
td.phrases:nth-child(3) { min-width: 13em; }
.dense a { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; }
.dense td { padding-block: .05rem; }
pre a { font-family: var(--vscode-font-family); white-space: nowrap; }
.story p { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; }
.story tr:not(:has(a)) p { display: block; } .story code { font-size: .88em; } tr { scroll-margin: .5rem; }
#renew { position: fixed; right: 0; bottom: 0; padding: .2em .8em; border: 1px solid var(--line); background: var(--page); } #renew:empty { display: none; }
@media (min-width: 40rem) { .story .place { max-width: 15rem; } }
html { scrollbar-gutter: stable; }
a.place, a.place code { color: var(--vscode-textLink-foreground); }
`;
