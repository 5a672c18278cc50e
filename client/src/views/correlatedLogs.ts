import { t } from '#translate';
import * as vscode from 'vscode';
import {
  type Correlation,
  displayText,
  type FindingAtLine,
  type FoldedLogs,
  foldRotatedFiles,
  formatDelta,
  type GcVerdict,
  type Highlight,
  type Hit,
  incompleteTexts,
  type LineLocation,
  lineOfLog,
  type LogHits,
  nodeLabel,
  visibleText,
  windowNotes,
  zoneLabel,
} from '#protocol';
import { OPEN_HIT } from '../commands/ids.ts';
import type { Correlations, CurrentCorrelation } from '../correlation/correlations.ts';
import {
  correlationTitleWithWindow,
  fileAndLine,
  memberText,
  roleChangeText,
  timeWithOffsetText,
  unlistedUnreadFiles,
  unreadText,
} from './labels.ts';
import { gcItem } from './gcItem.ts';
import { formatIcon } from './formatIcon.ts';
import { levelIcon, WARNING } from './icons.ts';
import { centerJumpEditors } from './jumpDecorations.ts';
import { loggedLevel } from './loggedLevel.ts';
import { opensBelow } from './otherLogsGroup.ts';
import { unreadFilesRow } from './rows.ts';

/**
 * A row of the Correlated Logs view. `pivot` is the line or time that the correlation started from,
 * `highlight` a key line, `node` a server, and `parts` the files of a rotated log that have nothing at this
 * time.
 */
type CorrelationBranch =
  | { readonly kind: 'pivot' }
  | { readonly kind: 'incident'; readonly incident: FindingAtLine }
  | { readonly kind: 'highlight'; readonly highlight: Highlight }
  | {
      readonly kind: 'node';
      readonly label: string;
      readonly node: string | undefined;
      readonly logs: readonly LogHits[];
    }
  | { readonly kind: 'log'; readonly log: LogHits }
  | { readonly kind: 'parts'; readonly folded: FoldedLogs }
  | { readonly kind: 'hit'; readonly log: LogHits; readonly hit: Hit }
  | { readonly kind: 'gc'; readonly verdict: GcVerdict }
  | { readonly kind: 'note'; readonly text: string }
  | { readonly kind: 'unread'; readonly text: string };

/** The argument of a command on a row that represents a log or one of its lines. */
export interface HitBranch {
  readonly kind: 'hit' | 'log';
  readonly log: LogHits;
  readonly hit?: Hit;
}

export const VIEW_ID = 'logLens.correlatedLogs';

/**
 * Shows the correlation in its view: what happened, then the servers, their logs, and the hits in time order.
 */
export function showCorrelatedLogs(correlations: Correlations): vscode.TreeView<CorrelationBranch> {
  const changed = new vscode.EventEmitter<CorrelationBranch | undefined>();
  const view = vscode.window.createTreeView<CorrelationBranch>(VIEW_ID, {
    showCollapseAll: true,
    treeDataProvider: {
      onDidChangeTreeData: changed.event,
      getChildren: (branch) => children(branch, correlations.current),
      getTreeItem: (branch) => treeItem(branch, correlations.current),
    },
  });
  correlations.onDidChange(() => {
    const { current } = correlations;
    view.description = current ? correlationTitleWithWindow(current.answer) : '';
    changed.fire(undefined);
  });
  view.onDidChangeVisibility(({ visible }) => {
    if (visible && opensBelow()) centerJumpEditors();
  });
  return view;
}

function children(
  branch: CorrelationBranch | undefined,
  current: CurrentCorrelation | undefined,
): CorrelationBranch[] {
  if (!current) return [];
  const { gc = [], incident, keyLines = [] } = current.answer;
  const unread = unlistedUnreadFiles(current.answer);
  if (!branch)
    return [
      { kind: 'pivot' },
      ...(incident ? [{ kind: 'incident' as const, incident }] : []),
      ...keyLines.map((highlight) => ({ kind: 'highlight' as const, highlight })),
      ...serverBranches(current.answer),
      ...(unread.length > 0 ? [{ kind: 'unread' as const, text: unreadText(unread) }] : []),
    ];
  if (branch.kind === 'node') {
    // GC verdicts name servers by their folders, so match the names of this server's logs too.
    const names = new Set([branch.node, ...branch.logs.map(({ client, node }) => client ?? node)]);
    const gcRows = [...names].flatMap((name) => (name === undefined ? [] : gcBranches(gc, name)));
    return [...gcRows, ...logBranches(branch.logs)];
  }
  if (branch.kind === 'parts') return branch.folded.parts.map((log) => ({ kind: 'log', log }));
  if (branch.kind === 'log') return hitBranches(branch.log);
  return [];
}

/** Returns a branch for each log, and one for all parts of a rotated log that have nothing at this time. */
const logBranches = (logs: readonly LogHits[]): CorrelationBranch[] =>
  foldRotatedFiles(logs).map((entry) =>
    'parts' in entry ? { kind: 'parts', folded: entry } : { kind: 'log', log: entry },
  );

/** Returns the GC verdicts of a server. For `undefined`, returns those of GC logs without a known server. */
const gcBranches = (gc: readonly GcVerdict[], node: string | undefined): CorrelationBranch[] =>
  gc.filter((verdict) => verdict.node === node).map((verdict) => ({ kind: 'gc', verdict }));

/**
 * Groups logs by server, nearest first, followed by servers with only GC logs. Logs without a known server
 * are top-level rows.
 */
function serverBranches({ logs, gc = [], pivot }: Correlation): CorrelationBranch[] {
  const byNode = new Map<string, LogHits[]>();
  const serverlessRows = logBranches(logs.filter((log) => nodeLabel(log) === undefined)).values();
  const branches: CorrelationBranch[] = [];
  for (const log of logs) {
    const label = nodeLabel(log);
    if (label === undefined) {
      const next = serverlessRows.next();
      if (!next.done) branches.push(next.value);
      continue;
    }
    const logsOfNode = byNode.get(label);
    if (logsOfNode) logsOfNode.push(log);
    else {
      const nodeLogs = [log];
      byNode.set(label, nodeLogs);
      branches.push({ kind: 'node', label, node: log.client ?? log.node, logs: nodeLogs });
    }
  }
  const serversWithLogs = new Set(logs.map(({ client, node }) => client ?? node));
  for (const { node, writerName } of gc)
    if (node !== undefined && !serversWithLogs.has(node))
      branches.push({
        kind: 'node',
        label: (node === pivot.node && nodeLabel(pivot)) || (writerName ?? node),
        node,
        logs: [],
      });
  return [...branches, ...gcBranches(gc, undefined)];
}

function hitBranches(log: LogHits): CorrelationBranch[] {
  const line = lineOfLog(log);
  const isOutside = line && !log.hits.some(({ byteOffset }) => byteOffset === line.byteOffset);
  const shown = isOutside ? [...log.hits, line].sort((a, b) => a.instant - b.instant) : log.hits;
  const hits: CorrelationBranch[] = shown.map((hit) => ({ kind: 'hit', log, hit }));
  if (log.more > 0) hits.push({ kind: 'note', text: t('{0} more in this time window', log.more) });
  return hits;
}

function treeItem(branch: CorrelationBranch, current: CurrentCorrelation | undefined): vscode.TreeItem {
  switch (branch.kind) {
    case 'pivot':
      return pivotItem(current);
    case 'incident':
      return incidentItem(branch.incident);
    case 'highlight':
      return highlightItem(branch.highlight, current);
    case 'node':
      return nodeItem(branch.label, branch.logs);
    case 'log':
      return logItem(branch.log);
    case 'parts':
      return partsItem(branch.folded);
    case 'hit':
      return hitItem(branch.log, branch.hit, current);
    case 'gc':
      return gcItem(branch.verdict);
    case 'note':
      return new vscode.TreeItem(branch.text);
    case 'unread':
      return unreadFilesRow(branch.text);
  }
}

function nodeItem(label: string, logs: readonly LogHits[]): vscode.TreeItem {
  const item = new vscode.TreeItem(visibleText(label), vscode.TreeItemCollapsibleState.Expanded);
  // The label may change once the servers are identified. The id preserves the collapsed state.
  item.id = `node of ${logs[0]?.uri ?? label}`;
  item.iconPath = new vscode.ThemeIcon('server');
  const member = logs.find((log) => log.member)?.member;
  const note = logs.find(({ clockNote }) => clockNote !== undefined)?.clockNote;
  const notes = note === undefined ? [] : [visibleText(note)];
  item.description = [...(member ? [visibleText(roleChangeText(member))] : []), ...notes]
    .filter(Boolean)
    .join(' · ');
  item.tooltip = [...(member ? [memberText(member)] : []), ...notes].join('\n');
  return item;
}

function pivotItem(current: CurrentCorrelation | undefined): vscode.TreeItem {
  if (!current) return new vscode.TreeItem('');
  const { answer } = current;
  const item = new vscode.TreeItem(correlationTitleWithWindow(answer));
  item.iconPath = new vscode.ThemeIcon('target');
  const parts = [answer.pivot.level, displayText(answer.pivot), answer.pivot.reason];
  item.description = visibleText(parts.filter(Boolean).join('  '));
  const { zone } = answer.pivot;
  const notes = [
    ...incompleteTexts(answer),
    t('Time zone: {0} ({1})', zoneLabel(zone.name), zone.reason),
    ...windowNotes(answer),
    answer.scope.reason,
  ];
  item.tooltip = visibleText(notes.join('\n'));
  item.contextValue = 'pivot';
  const { uri } = answer.pivot;
  if (uri !== undefined) {
    item.command = { title: t('Open'), command: OPEN_HIT, arguments: [{ log: { uri }, hit: answer.pivot }] };
  }
  return item;
}

/** Builds the row for the incident. A click opens the line of its cause. */
function incidentItem({ title, effect, words, cause, lines }: FindingAtLine): vscode.TreeItem {
  const item = new vscode.TreeItem(visibleText(title));
  item.iconPath = WARNING;
  item.description = visibleText(effect);
  item.tooltip = visibleText(words);
  const location = cause.at ?? lines[0];
  if (location) item.command = openLineCommand(location);
  return item;
}

function highlightItem(highlight: Highlight, current: CurrentCorrelation | undefined): vscode.TreeItem {
  const { title, deltaMs, text, undated } = highlight;
  const log = current?.answer.logs.find(({ uri }) => uri === highlight.uri);
  const level = loggedLevel(log?.format, highlight);
  const item = new vscode.TreeItem(visibleText(title));
  item.iconPath = new vscode.ThemeIcon('arrow-small-right');
  item.description = visibleText([!undated && formatDelta(deltaMs), level, text].filter(Boolean).join('  '));
  item.tooltip = visibleText(`${fileAndLine(highlight.uri, highlight)}\n${text}`);
  item.command = openLineCommand(highlight);
  return item;
}

const openLineCommand = ({ uri, line, text }: LineLocation & { readonly text?: string }): vscode.Command => ({
  title: t('Open'),
  command: OPEN_HIT,
  arguments: [{ log: { uri }, hit: { line, text } }],
});

function logItem(log: LogHits): vscode.TreeItem {
  const line = lineOfLog(log);
  const state = line ? vscode.TreeItemCollapsibleState.Collapsed : vscode.TreeItemCollapsibleState.None;
  const item = new vscode.TreeItem(fileAndLine(log.uri, line), state);
  item.iconPath = log.remark ? WARNING : new vscode.ThemeIcon(formatIcon(log.format));
  item.description = visibleText(describeLog(log));
  item.tooltip = visibleText(
    t('{0}. Time zone: {1} ({2}). {3}', log.explanation, zoneLabel(log.zone.name), log.zone.reason, log.uri),
  );
  item.contextValue = line ? 'log' : 'mute';
  return item;
}

function partsItem({ parts, words, key }: FoldedLogs): vscode.TreeItem {
  const item = new vscode.TreeItem(visibleText(words), vscode.TreeItemCollapsibleState.Collapsed);
  item.id = `parts of ${key}`;
  item.iconPath = new vscode.ThemeIcon('files');
  item.tooltip = parts
    .map(({ uri, explanation }) => visibleText(`${fileAndLine(uri, undefined)} ${explanation}`))
    .join('\n');
  item.contextValue = 'parts';
  return item;
}

/** Describes a log's marked line, or else how far away its nearest record is. */
function describeLog(log: LogHits): string {
  const { node, format, clockNote, landing, explanation, remark, marked, provisional } = log;
  const isDistant = landing === 'silent' && marked?.rule === 'nearest';
  const progressNote = provisional && t('still being read');
  if (!marked || isDistant) return [explanation, progressNote].filter(Boolean).join('  ');
  // A server's branch shows this note once for all its logs.
  const note = node === undefined && clockNote;
  return [
    formatDelta(marked.deltaMs),
    note,
    remark,
    loggedLevel(format, marked),
    displayText(marked),
    progressNote,
  ]
    .filter(Boolean)
    .join('  ');
}

function hitItem(log: LogHits, hit: Hit, current: CurrentCorrelation | undefined): vscode.TreeItem {
  const item = new vscode.TreeItem(formatDelta(hit.deltaMs));
  item.description = visibleText([loggedLevel(log.format, hit), displayText(hit)].filter(Boolean).join('  '));
  const offsetMinutes = current?.answer.pivot.zoneOffsetMinutes ?? 0;
  item.tooltip = `${timeWithOffsetText(hit.instant, offsetMinutes)}  ${fileAndLine(log.uri, hit)}\n${visibleText(displayText(hit))}`;
  item.iconPath = levelIcon(hit.level);
  item.contextValue = 'hit';
  item.command = { title: t('Open'), command: OPEN_HIT, arguments: [{ log, hit }] };
  return item;
}
