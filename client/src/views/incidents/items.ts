import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type LineLocation, type PageTarget, pageTargetOf, visibleText } from '#protocol';
import { OPEN_EVIDENCE, SHOW_ALL_LOGS, SHOW_PAGE, SHOW_TIMELINE } from '../../commands/ids.ts';
import { countText, fileAndLine, unreadText } from '../labels.ts';
import { WARNING } from '../icons.ts';
import { SUMMARY } from '../page/subjects.ts';
import { createRow, sentenceRow, withAssignCommand, withFilesCommand } from '../rows.ts';
import type { IncidentBranch } from './branches.ts';
import { changeLabel, incidentLabel, occurrencesText, periodText, startText } from './labels.ts';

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
      const { recurrence, first, last, timeFormat } = branch;
      const item = createRow(recurrence.title, {
        icon: ICONS['flapping'] ?? WARNING,
        state: Collapsed,
      });
      item.description = t('{0} to {1}', startText(first.from, timeFormat), startText(last.from, timeFormat));
      item.tooltip = visibleText(recurrence.words);
      return withPageCommand(item, { is: 'recurrence', began: first.from, ensemble: first.ensemble });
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
      item.description = startText(instant, branch.timeFormat);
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
      const times = branch.changes.map(({ instant }) => startText(instant, branch.timeFormat));
      item.description = t('{0} to {1}', times[0] ?? '', times.at(-1) ?? '');
      return item;
    }
    case 'reading':
      return createRow(t('Still reading {0}', countText(branch.count, 'log')), {
        icon: new vscode.ThemeIcon('sync~spin'),
      });
    case 'files': {
      const hasUnread = branch.unread.length > 0;
      const item = createRow(t('Files'), { icon: hasUnread ? WARNING : new vscode.ThemeIcon('files') });
      item.description = hasUnread ? unreadText(branch.unread) : t('servers and time zones');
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
      return withFilesCommand(notesRow(t('Times in doubt'), branch.texts, new vscode.ThemeIcon('watch')));
    case 'note':
      return withPageCommand(
        notesRow(t('Scope and caveats'), branch.texts, new vscode.ThemeIcon('info')),
        SUMMARY,
      );
    case 'error':
      return sentenceRow(branch.text, new vscode.ThemeIcon('info'));
  }
}

/** Creates one row for some notes, which are in its tooltip. */
function notesRow(label: string, texts: readonly string[], icon: vscode.ThemeIcon): vscode.TreeItem {
  const item = createRow(label, { icon });
  item.description = texts.length === 1 ? t('1 note') : t('{0} notes', texts.length);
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

const ICONS: Readonly<Record<string, vscode.ThemeIcon>> = {
  'quorum-lost': ERROR_ICON,
  'leader-lost': colouredIcon('circle-slash', 'list.errorForeground'),
  'follower-lost': colouredIcon('circle-slash', 'list.warningForeground'),
  'not-joined': colouredIcon('circle-slash', 'list.warningForeground'),
  flapping: colouredIcon('arrow-swap', 'list.warningForeground'),
  'rolling-restart': colouredIcon('debug-restart', 'charts.blue'),
  'planned-work': colouredIcon('debug-restart', 'charts.blue'),
  'sessions-expired': colouredIcon('debug-disconnect', 'list.warningForeground'),
};

function incidentItem({
  incident,
  number,
  timeFormat,
  showsEnsemble,
}: Extract<IncidentBranch, { kind: 'incident' }>): vscode.TreeItem {
  const { from, kind, words, ensemble } = incident;
  const item = createRow(incidentLabel(incident, number), {
    icon: ICONS[incident.planned ? 'rolling-restart' : kind] ?? WARNING,
  });
  item.description = joinParts(showsEnsemble && ensemble, startText(from, timeFormat));
  item.tooltip = [visibleText(words), periodText(incident, timeFormat)].join('\n');
  item.contextValue = 'incident';
  return withPageCommand(item, pageTargetOf(incident));
}

const joinParts = (...parts: readonly (string | false | undefined)[]): string =>
  visibleText(parts.filter(Boolean).join(' · '));

function problemItem({
  problem,
  timeFormat,
  harmsData,
  showsEnsemble,
}: Extract<IncidentBranch, { kind: 'problem' }>): vscode.TreeItem {
  const { title, words, from, count, ensemble } = problem;
  const item = createRow(title, { icon: harmsData ? ERROR_ICON : WARNING });
  item.description = joinParts(
    showsEnsemble && ensemble,
    !problem.undated && startText(from, timeFormat),
    count > 1 && occurrencesText(problem),
  );
  item.tooltip = [visibleText(words), problem.undated ? [] : periodText(problem, timeFormat)]
    .flat()
    .join('\n');
  return withPageCommand(item, pageTargetOf(problem));
}
