import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import type { LogFilter, MergedSource } from '#protocol';
import { escapeLabel } from '../../labels.ts';
import { keepOrder } from '../keepOrder.ts';
import { conditionsOf, parsePattern, serverText, withTemplate } from './filters.ts';

/** A row of the pick, with the filter that it leads to. */
type FilterRow = vscode.QuickPickItem & { readonly filter?: LogFilter };

/** What the pick offers to filter by. `template` is that of the cursor's record, and `text` the selection. */
export interface FilterChoices {
  readonly sources: readonly MergedSource[];
  readonly template: string | undefined;
  readonly text: string;
}

/** Lets the user add or remove one condition. Returns the new filter, or undefined if cancelled. */
export function pickFilter(filter: LogFilter, choices: FilterChoices): Promise<LogFilter | undefined> {
  const pick = vscode.window.createQuickPick<FilterRow>();
  pick.title = t('Filter All Logs');
  pick.placeholder = t('Type a text or a /pattern/, or choose a filter');
  pick.value = choices.text;
  keepOrder(pick);
  const fixedRows = conditionRows(filter, choices);
  const update = (): void => void (pick.items = [...textRows(filter, pick.value), ...fixedRows]);
  update();
  pick.onDidChangeValue(update);
  return new Promise((resolve) => {
    pick.onDidAccept(() => {
      // After fast typing, the active row may still be one for the previous text.
      const [active] = pick.activeItems;
      const row = pick.items.find(({ label }) => label === active?.label) ?? pick.items[0];
      if (!row?.filter) return;
      resolve(row.filter);
      pick.hide();
    });
    pick.onDidHide(() => {
      resolve(undefined);
      pick.dispose();
    });
    pick.show();
  });
}

function textRows(filter: LogFilter, input: string): FilterRow[] {
  if (input.trim() === '') return [];
  const pattern = parsePattern(input);
  try {
    if (pattern.isRegExp) RegExp(pattern.text);
  } catch (error) {
    return [{ label: `$(error) ${escapeLabel((error as Error).message)}`, alwaysShow: true }];
  }
  return [
    { label: `$(search) ${t('Show only lines with')}`, filter: { ...filter, grep: [pattern] } },
    {
      label: `$(eye-closed) ${t('Hide lines with')}`,
      filter: { ...filter, hide: [...(filter.hide ?? []), pattern] },
    },
  ].map((row) => ({ ...row, description: escapeLabel(input), alwaysShow: true }));
}

function conditionRows(filter: LogFilter, { sources, template }: FilterChoices): FilterRow[] {
  const { servers = [], logs = [] } = filter;
  const section = (label: string, rows: readonly FilterRow[]): FilterRow[] =>
    rows.length === 0 ? [] : [{ label, kind: vscode.QuickPickItemKind.Separator }, ...rows];
  const row = (icon: string, label: string, change: LogFilter, description = ''): FilterRow => ({
    label: `$(${icon}) ${escapeLabel(label)}`,
    description: escapeLabel(description),
    filter: { ...filter, ...change },
  });
  return [
    ...(template === undefined
      ? []
      : [
          row('eye-closed', t('Hide Lines Like This'), withTemplate(filter, 'unlike', template), template),
          row('eye', t('Show Only Lines Like This'), withTemplate(filter, 'like', template), template),
        ]),
    ...(filter.hidesRoutine ? [] : [row('eye-closed', t('Hide Routine'), { hidesRoutine: true })]),
    ...section(
      t('remove a filter'),
      conditionsOf(filter, sources).map(({ label, without }) => row('close', label, without)),
    ),
    ...section(t('show only'), [
      ...(['WARN', 'ERROR'] as const)
        .filter((level) => level !== filter.level)
        .map((level) => row(level === 'WARN' ? 'warning' : 'error', t('{0} and above', level), { level })),
      ...[...new Set(sources.map(({ server }) => server))]
        .filter((server) => server !== '' && !servers.includes(server))
        .sort()
        .map((server) => row('server', serverText(server), { servers: [...servers, server] })),
      ...sources
        .filter(({ uri }) => !logs.includes(uri))
        .map(({ uri, name }) => row('file', name, { logs: [...logs, uri] })),
    ]),
  ];
}
