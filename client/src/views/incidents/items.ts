import { t } from '#translate';
import * as vscode from 'vscode';
import { type Incident, type LineLocation, type PageTarget, pageTargetOf, visibleText } from '#protocol';
import { OPEN_EVIDENCE, SHOW_ALL_LOGS, SHOW_PAGE, SHOW_TIMELINE } from '../../commands/ids.ts';
import { countText, fileAndLine, unreadText } from '../labels.ts';
import { WARNING } from '../icons.ts';
import { SUMMARY } from '../page/subjects.ts';
import { createRow, sentenceRow, withAssignCommand, withFilesCommand } from '../rows.ts';
import type { IncidentBranch } from './branches.ts';
import { changeLabel, findingDescription, findingLabel, periodText, rowTimeText } from './labels.ts';

const { Collapsed } = vscode.TreeItemCollapsibleState;

/** Builds the tree item for a row of the "Incidents" view. */
export function treeItem(branch: IncidentBranch): vscode.TreeItem {
  switch (branch.kind) {
    case 'incident':
      return incidentItem(branch);
    case 'problem':
      return problemItem(branch);
    case 'summary':
      return withPageCommand(createRow(t('Summary'), { icon: new vscode.ThemeIcon('book') }), SUMMARY);
    case 'allLogs':
      return commandRow(t('All Logs'), 'list-flat', SHOW_ALL_LOGS);
    case 'timeline':
      return commandRow(t('Timeline'), 'pulse', SHOW_TIMELINE);
    case 'recurrence': {
      const { recurrence, target } = branch;
      const item = createRow(findingLabel(branch), {
        icon: colouredIcon('arrow-swap', 'list.warningForeground'),
        state: Collapsed,
      });
      item.description = visibleText(findingDescription(branch));
      item.tooltip = visibleText(recurrence.words);
      return withPageCommand(item, target);
    }
    case 'unusual': {
      const item = createRow(t('Unusual'), { icon: new vscode.ThemeIcon('search-fuzzy') });
      item.description = t('new messages and outliers');
      return withPageCommand(item, { is: 'unusual' });
    }
    case 'znodes': {
      const item = createRow(t('Znodes'), { icon: new vscode.ThemeIcon('database') });
      item.description = branch.count > 1 ? t('compare {0} copies', branch.count) : t('largest subtrees');
      return withPageCommand(item, { is: 'znodes' });
    }
    case 'change': {
      const { instant, words, verdictWords } = branch.change;
      const item = createRow(changeLabel(branch.change), { icon: CHANGE_ICON });
      item.description = rowTimeText(instant, branch.timeFormat);
      item.tooltip = [words, verdictWords]
        .filter(Boolean)
        .map((text) => visibleText(text))
        .join('\n');
      return withEvidenceCommand(item, branch.change);
    }
    case 'changes': {
      const item = createRow(t('{0} changes', branch.changes.length), {
        icon: CHANGE_ICON,
        state: Collapsed,
      });
      const times = branch.changes.map(({ instant }) => rowTimeText(instant, branch.timeFormat));
      item.description = t('{0} to {1}', times[0] ?? '', times.at(-1) ?? '');
      return item;
    }
    case 'reading':
      return createRow(t('Still reading {0}', countText(branch.count, 'log')), {
        icon: new vscode.ThemeIcon('sync~spin'),
      });
    case 'files': {
      const hasUnread = branch.unread.length > 0;
      const item = notesRow(t('Files'), branch.notes, hasUnread ? WARNING : new vscode.ThemeIcon('files'));
      if (hasUnread) item.description = unreadText(branch.unread);
      else if (branch.notes.length === 0) item.description = t('servers and time zones');
      return withFilesCommand(item);
    }
    case 'omission':
      return withPageCommand(notesRow(t('Incomplete'), branch.texts, WARNING), SUMMARY);
    case 'unassigned': {
      const item = sentenceRow(branch.note, new vscode.ThemeIcon('question'));
      item.label = visibleText(t('{0}: {1}', fileAndLine(branch.uri, undefined), t('server unknown')));
      return withAssignCommand(item, branch.uri);
    }
    case 'timeNote':
      return withFilesCommand(notesRow(t('Times in doubt'), branch.texts, new vscode.ThemeIcon('clock')));
    case 'note':
      return withPageCommand(
        notesRow(t('Scope and caveats'), branch.texts, new vscode.ThemeIcon('info')),
        SUMMARY,
      );
    case 'error':
      return sentenceRow(branch.text, new vscode.ThemeIcon('info'));
  }
}

/** Creates one row for some warnings, which are in its tooltip. */
function notesRow(label: string, texts: readonly string[], icon: vscode.ThemeIcon): vscode.TreeItem {
  const item = createRow(label, { icon });
  item.description = texts.length === 1 ? t('1 warning') : t('{0} warnings', texts.length);
  item.tooltip = texts.map((text) => visibleText(text)).join('\n');
  return item;
}

function commandRow(title: string, icon: string, command: string): vscode.TreeItem {
  const item = createRow(title, { icon: new vscode.ThemeIcon(icon) });
  item.command = { title, command };
  return item;
}

/** Makes a click on a row show its page. The arrow before the row still expands it. */
function withPageCommand(item: vscode.TreeItem, target: PageTarget): vscode.TreeItem {
  item.command = { title: t('Open'), command: SHOW_PAGE, arguments: [target, true] };
  return item;
}

function withEvidenceCommand(item: vscode.TreeItem, { uri, line }: LineLocation): vscode.TreeItem {
  item.command = { title: t('Open'), command: OPEN_EVIDENCE, arguments: [{ uri, line }] };
  return item;
}

const colouredIcon = (icon: string, colour: string): vscode.ThemeIcon =>
  new vscode.ThemeIcon(icon, new vscode.ThemeColor(colour));

const ERROR_ICON = colouredIcon('error', 'list.errorForeground');
const CHANGE_ICON = colouredIcon('tag', 'charts.green');

const ICONS: Readonly<Record<string, string>> = {
  'quorum-lost': 'error',
  'leader-lost': 'circle-slash',
  'follower-lost': 'circle-slash',
  'not-joined': 'circle-slash',
  flapping: 'arrow-swap',
  'sessions-expired': 'debug-disconnect',
};

/** As in the charts, a fault is red only if it stopped writes. */
function incidentIcon({ kind, planned, noWritesMs, writesStopped }: Incident): vscode.ThemeIcon {
  if (planned || kind === 'rolling-restart' || kind === 'planned-work')
    return colouredIcon('debug-restart', 'charts.blue');
  const colour = writesStopped || noWritesMs > 0 ? 'list.errorForeground' : 'list.warningForeground';
  return colouredIcon(ICONS[kind] ?? 'warning', colour);
}

function incidentItem(branch: Extract<IncidentBranch, { kind: 'incident' }>): vscode.TreeItem {
  const { incident, number, timeFormat } = branch;
  const item = createRow(findingLabel(branch), { icon: incidentIcon(incident) });
  item.description = visibleText(findingDescription(branch));
  item.tooltip = [visibleText(incident.words), `#${number} · ${periodText(incident, timeFormat)}`].join('\n');
  item.contextValue = 'incident';
  return withPageCommand(item, pageTargetOf(incident));
}

function problemItem(branch: Extract<IncidentBranch, { kind: 'problem' }>): vscode.TreeItem {
  const { problem, timeFormat, harmsData } = branch;
  const item = createRow(findingLabel(branch), { icon: harmsData ? ERROR_ICON : WARNING });
  item.description = visibleText(findingDescription(branch));
  item.tooltip = [visibleText(problem.words), problem.undated ? [] : periodText(problem, timeFormat)]
    .flat()
    .join('\n');
  return withPageCommand(item, pageTargetOf(problem));
}
