import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import {
  type IncidentLine,
  type LineLocation,
  type PageTarget,
  type Pattern,
  targetOf,
  visibleText,
} from '#protocol';
import { countText, fileAndLine, timeText } from '../../words.ts';
import { OPEN_EVIDENCE, SHOW_PAGE } from '../../commands/ids.ts';
import { levelIcon, WARNING } from '../icons.ts';
import { SUMMARY } from '../page/subjects.ts';
import { folderOf, row, sentenceRow } from '../rows.ts';
import type { IncidentBranch, Times } from './branches.ts';
import {
  changeLabel,
  evidenceLabel,
  evidencePlace,
  incidentLabel,
  periodText,
  serverTitle,
  shortTitle,
  startText,
  timesText,
} from './words.ts';

const { Collapsed, Expanded } = vscode.TreeItemCollapsibleState;

/** Builds the tree item for a row of the "Incidents" view. */
export function treeItem(branch: IncidentBranch): vscode.TreeItem {
  switch (branch.kind) {
    case 'incident':
      return incidentItem(branch);
    case 'newest': {
      const { from, kind, title, words } = branch.incident;
      const item = row(shortTitle(title), { icon: ICONS[kind] ?? WARNING });
      item.description = startText(from, branch.times);
      item.tooltip = visibleText(words);
      return item;
    }
    case 'problem':
      return problemItem(branch);
    case 'summary':
      return withPageCommand(row(t('Summary'), { icon: new vscode.ThemeIcon('book') }), SUMMARY);
    case 'recurrence': {
      const { recurrence, first, last, times } = branch;
      const item = row(shortTitle(recurrence.title), {
        icon: ICONS['flapping'] ?? WARNING,
        state: Collapsed,
      });
      item.description = t('{0} to {1}', startText(first.from, times), startText(last.from, times));
      item.tooltip = visibleText(recurrence.words);
      return withPageCommand(item, { is: 'recurrence', began: first.from, ensemble: first.ensemble });
    }
    case 'patterns':
      return row(t('What repeats'), {
        icon: new vscode.ThemeIcon('layers'),
        state: branch.isFolded ? Collapsed : Expanded,
      });
    case 'pattern':
      return patternItem(branch.pattern, branch.times);
    case 'line':
      return lineItem(branch.line, branch.times);
    case 'change': {
      const { instant, words, verdictWords } = branch.change;
      const item = row(changeLabel(branch.change), { icon: CHANGED });
      item.description = startText(instant, branch.times);
      item.tooltip = [words, verdictWords].map((text) => visibleText(text)).join('\n');
      return withEvidenceCommand(item, branch.change);
    }
    case 'reading':
      return row(t('Still reading {0}', countText(branch.count, 'log')), {
        icon: new vscode.ThemeIcon('sync~spin'),
      });
    case 'unread': {
      const words = t('{0} could not be read', countText(branch.files.length, 'file'));
      return row(words, { icon: WARNING, state: Collapsed });
    }
    case 'file': {
      const item = sentenceRow(fileAndLine(branch.uri, undefined), new vscode.ThemeIcon('file'));
      item.description = visibleText(branch.reason);
      item.tooltip = visibleText(`${vscode.Uri.parse(branch.uri).fsPath}: ${branch.reason}`);
      return item;
    }
    case 'omission':
      return sentenceRow(t('Incomplete: {0}', branch.text), WARNING);
    case 'note':
      return sentenceRow(branch.text, new vscode.ThemeIcon('info'));
  }
}

/** Makes a click on a row show its page. The arrow before the row still expands it. */
function withPageCommand(item: vscode.TreeItem, target: PageTarget): vscode.TreeItem {
  item.command = { title: t('Open'), command: SHOW_PAGE, arguments: [target, true] };
  return item;
}

function withEvidenceCommand(
  item: vscode.TreeItem,
  { uri, line }: LineLocation,
  text?: string,
): vscode.TreeItem {
  item.command = { title: t('Open'), command: OPEN_EVIDENCE, arguments: [{ uri, line, text }] };
  return item;
}

const coloured = (icon: string, colour: string): vscode.ThemeIcon =>
  new vscode.ThemeIcon(icon, new vscode.ThemeColor(colour));

const CHANGED = coloured('tag', 'charts.green');

const ICONS: Readonly<Record<string, vscode.ThemeIcon>> = {
  'quorum-lost': coloured('error', 'list.errorForeground'),
  'leader-lost': coloured('circle-slash', 'list.errorForeground'),
  'follower-lost': coloured('circle-slash', 'list.warningForeground'),
  'not-joined': coloured('circle-slash', 'list.warningForeground'),
  flapping: coloured('arrow-swap', 'list.warningForeground'),
  'rolling-restart': coloured('debug-restart', 'charts.blue'),
  'sessions-expired': coloured('debug-disconnect', 'list.warningForeground'),
};

function incidentItem({
  incident,
  number,
  times,
  isFolded,
  showsEnsemble,
}: Extract<IncidentBranch, { kind: 'incident' }>): vscode.TreeItem {
  const { from, kind, words, ensemble } = incident;
  const item = row(incidentLabel(incident, number), {
    icon: ICONS[incident.planned ? 'rolling-restart' : kind] ?? WARNING,
    state: isFolded ? Collapsed : Expanded,
  });
  item.description = joinParts(showsEnsemble && ensemble, startText(from, times));
  item.tooltip = [visibleText(words), periodText(incident, times)].join('\n');
  item.contextValue = 'incident';
  return withPageCommand(item, targetOf(incident));
}

const joinParts = (...parts: readonly (string | false | undefined)[]): string =>
  visibleText(parts.filter(Boolean).join(' · '));

function problemItem({
  problem,
  times,
  isFolded,
  showsEnsemble,
}: Extract<IncidentBranch, { kind: 'problem' }>): vscode.TreeItem {
  const { title, words, from, count, ensemble } = problem;
  const item = row(shortTitle(title), { icon: WARNING, state: isFolded ? Collapsed : Expanded });
  item.description = joinParts(
    showsEnsemble && ensemble,
    !problem.undated && startText(from, times),
    count > 1 && timesText(problem),
  );
  item.tooltip = [visibleText(words), problem.undated ? [] : periodText(problem, times)].flat().join('\n');
  return withPageCommand(item, targetOf(problem));
}

function patternItem(pattern: Pattern, times: Times): vscode.TreeItem {
  const { template, level, servers, newIn, at } = pattern;
  const item = row(`${timesText(pattern)}  ${template}`, { icon: levelIcon(level) });
  item.description = joinParts(newIn !== undefined && t('new in incident {0}', newIn + 1));
  item.tooltip = [
    visibleText(template),
    joinParts(servers.map(serverTitle).join(t(', ')), periodText(pattern, times), item.description),
  ].join('\n');
  return withEvidenceCommand(item, at);
}

function lineItem(line: IncidentLine, times: Times): vscode.TreeItem {
  const { instant, level, text, title, uri, undated, count } = line;
  const item = row(evidenceLabel(line), { icon: levelIcon(level) });
  item.description = joinParts(evidencePlace(line), count !== undefined && `${count}×`);
  item.tooltip = [
    ...(title === undefined ? [] : [visibleText(title)]),
    visibleText([!undated && timeText(instant, times.offsetMinutes), level, text].filter(Boolean).join('  ')),
    [folderOf(uri), fileAndLine(uri, line)].filter(Boolean).join('/'),
  ].join('\n');
  item.contextValue = 'line';
  return withEvidenceCommand(item, line, text);
}
