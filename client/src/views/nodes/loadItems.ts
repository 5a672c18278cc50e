import { t } from '#translate';
import * as vscode from 'vscode';
import { dayText, latencyRemark, loadTexts, loadTitle, type Node, type ServerLoad } from '#protocol';
import { fileAndLine, timeWithOffsetText } from '../labels.ts';
import { createRow, withOpenCommand } from '../rows.ts';

/** Builds the row above the load of each server: `Load  13:26:00 · latency min/avg/max since start`. */
export function loadsItem(nodes: readonly Node[]): vscode.TreeItem {
  const item = createRow(t('Load'), {
    icon: new vscode.ThemeIcon('dashboard'),
    state: vscode.TreeItemCollapsibleState.Collapsed,
  });
  item.id = `loads${nodes[0]?.ensemble ?? ''}`;
  const [latest] = nodes.toSorted((a, b) => (b.load?.instant ?? 0) - (a.load?.instant ?? 0));
  const time = latest?.load && measuredText(latest.load, latest).slice('yyyy-mm-dd '.length, 19);
  item.description = [time, t('latency min/avg/max since start')].filter(Boolean).join(' · ');
  item.tooltip = `${loadTitle()}\n${latencyRemark()}`;
  return item;
}

/** Builds the row of one server: `3 · latency 0/4/66 ms  outstanding 0 · connections 3`. */
export function loadItem(node: Node, load: ServerLoad): vscode.TreeItem {
  const [latency, ...others] = loadTexts(load);
  const item = createRow(`${node.myid ?? node.name} · ${latency}`, {
    icon: new vscode.ThemeIcon('circle-small'),
  });
  item.description = others.join(' · ');
  const measured = t('{0}: {1}', t('Measured'), measuredText(load, node) || t('unknown'));
  item.tooltip = [latency, ...others, measured, fileAndLine(load.at.uri, load.at)].join('\n');
  return withOpenCommand(item, load.at);
}

function measuredText({ instant }: ServerLoad, { roles }: Node): string {
  if (instant === undefined) return '';
  const offset = roles.at(-1)?.zoneOffsetMinutes ?? 0;
  return `${dayText(instant, offset)} ${timeWithOffsetText(instant, offset).replace(/\.\d{3}\b/, '')}`;
}
