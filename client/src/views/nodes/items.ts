import { t } from '#translate';
import * as vscode from 'vscode';
import {
  dayText,
  formatSpan,
  memberLabel,
  type Node,
  type NodeRole,
  offsetText,
  roleLabel,
  visibleText,
  zoneLabel,
} from '#protocol';
import { commonStartDay, countText, fileAndLine, ownerReasonText, timeWithOffsetText } from '../labels.ts';
import { formatIcon } from '../formatIcon.ts';
import { WARNING } from '../icons.ts';
import { startText } from '../incidents/labels.ts';
import {
  createRow,
  folderOf,
  sentenceRow,
  unreadFilesRow,
  withAssignCommand,
  withOpenCommand,
} from '../rows.ts';
import type { Fact, NodeBranch } from './branches.ts';
import { clusterItem, periodItem } from './clusterItems.ts';
import { loadItem, loadsItem } from './loadItems.ts';

const { Collapsed, Expanded, None } = vscode.TreeItemCollapsibleState;

/** Groups with more rows than this start collapsed. */
const MAX_EXPANDED_ROWS = 12;

/** Builds the tree item for a row of the Nodes view. */
export function treeItem(branch: NodeBranch): vscode.TreeItem {
  switch (branch.kind) {
    case 'ensemble': {
      const { name = '', nodes } = branch.ensemble;
      const item = createRow(name, { icon: new vscode.ThemeIcon('server-environment'), state: Expanded });
      item.id = `ensemble ${name}`;
      item.description = countText(nodes.length, 'server');
      return item;
    }
    case 'cluster':
      return clusterItem(branch.cluster, branch.ensemble);
    case 'period':
      return periodItem(branch);
    case 'loads':
      return loadsItem(branch.nodes);
    case 'load':
      return loadItem(branch.node, branch.load);
    case 'node':
      return nodeItem(branch.node);
    case 'conflict': {
      const { words: text, at } = branch.conflict;
      const item = createRow(text, { icon: WARNING, state: at.length > 1 ? Collapsed : None });
      item.tooltip = visibleText(text);
      return at[0] ? withOpenCommand(item, at[0]) : item;
    }
    case 'logs':
      return groupItem(
        t('Logs'),
        branch.node,
        branch.node.logs.length,
        'files',
        String(branch.node.logs.length),
      );
    case 'log':
      return logItem(branch.uri, branch.format, branch.reason);
    case 'unassigned':
      return withAssignCommand(logItem(branch.uri), branch.uri);
    case 'unread':
      return unreadFilesRow(branch.text);
    case 'roles':
      return rolesItem(branch.node);
    case 'role':
      return roleItem(branch.role, branch.isOneDay);
    case 'facts':
      return groupItem(
        t('Details'),
        branch.node,
        Infinity,
        'list-unordered',
        t('addresses, versions, timeouts'),
      );
    case 'fact':
      return factItem(branch.fact);
    case 'location': {
      const item = createRow(fileAndLine(branch.at.uri, branch.at), {
        icon: new vscode.ThemeIcon('go-to-file'),
      });
      item.description = folderOf(branch.at.uri);
      return withOpenCommand(item, branch.at);
    }
    case 'others': {
      const count = branch.uris.length;
      const item = createRow(t('Other logs'), {
        icon: new vscode.ThemeIcon('question'),
        state: count > MAX_EXPANDED_ROWS ? Collapsed : Expanded,
      });
      item.id = 'others';
      item.description = t(count === 1 ? '{0} log, server unknown' : '{0} logs, server unknown', count);
      item.tooltip = t('Neither these logs nor the files near them identify their server.');
      return item;
    }
    case 'reading': {
      const { count } = branch;
      const text = t(count === 1 ? 'Still reading a large log' : 'Still reading {0} large logs', count);
      const item = createRow(text, { icon: new vscode.ThemeIcon('sync~spin') });
      item.description = t('role history is incomplete');
      return item;
    }
    case 'note':
      return sentenceRow(branch.text, new vscode.ThemeIcon('info'));
  }
}

function nodeItem(node: Node): vscode.TreeItem {
  const { last } = node;
  const hasLogs = node.logs.length > 0;
  const [address] = node.addresses;
  const label = memberLabel({
    name: node.name,
    ...(node.myid === undefined ? {} : { myid: node.myid }),
    ...(address === undefined ? {} : { address }),
    ...(last ? { role: last.role } : {}),
    ...(last?.unsynced ? { unsynced: true } : {}),
  });
  const conflicts = node.conflicts.length;
  const item = createRow(label, {
    icon: conflicts > 0 ? WARNING : new vscode.ThemeIcon('server', hasLogs ? undefined : DIMMED),
    state: Collapsed,
  });
  item.id = idOf(node);
  // The label has the address in place of the name, and leaves out a name that only repeats the id.
  const { name, myid } = node;
  const labelHasName =
    myid === undefined || (address ?? name) === name || memberLabel({ name, myid }) === String(myid);
  item.description = visibleText(
    [
      ...(labelHasName ? [] : [node.name]),
      ...(hasLogs ? [] : [t('no logs')]),
      ...(conflicts > 0 ? [t(conflicts === 1 ? '{0} conflict' : '{0} conflicts', conflicts)] : []),
    ].join(' · '),
  );
  item.tooltip = visibleText(
    [
      last?.words,
      node.aliases.length > 0 ? t('also called {0}', node.aliases.join(', ')) : undefined,
      node.addresses.length > 1 ? t('addresses {0}', node.addresses.join(', ')) : undefined,
      node.zone ? t('time zone {0} {1}', zoneLabel(node.zone.name), node.zone.reason) : undefined,
      ...node.conflicts.map(({ words }) => words),
    ]
      .filter((line) => line !== undefined)
      .map((line) => visibleText(line))
      .join('; '),
  );
  item.contextValue = 'node';
  return item;
}

const DIMMED = new vscode.ThemeColor('disabledForeground');

/** Returns a unique id for a server's row. Two servers may share a name and a myid, but never a log. */
const idOf = ({ name, myid, logs, ensemble = '' }: Node): string =>
  `node ${myid ?? ''} ${logs[0] ?? name}${ensemble}`;

/** Builds a row that groups `count` rows of a server. */
function groupItem(
  label: string,
  node: Node,
  count: number,
  icon: string,
  description: string,
): vscode.TreeItem {
  const item = createRow(label, {
    icon: new vscode.ThemeIcon(icon),
    state: count > MAX_EXPANDED_ROWS ? Collapsed : Expanded,
  });
  item.id = `${label} of ${idOf(node)}`;
  item.description = description;
  return item;
}

function logItem(uri: string, format?: string, reason?: string): vscode.TreeItem {
  const item = createRow(fileAndLine(uri, undefined), {
    icon: new vscode.ThemeIcon(format === undefined ? 'file' : formatIcon(format)),
  });
  item.description = folderOf(uri);
  item.tooltip = [
    visibleText(vscode.Uri.parse(uri).fsPath),
    ...(reason ? [ownerReasonText(reason)] : []),
  ].join('\n');
  return withOpenCommand(item, { uri, line: 0, byteOffset: 0 });
}

function rolesItem(node: Node): vscode.TreeItem {
  const { roles } = node;
  const offsets = new Set(roles.flatMap(({ zoneOffsetMinutes = [] }) => zoneOffsetMinutes));
  const [offset] = offsets;
  const day = commonStartDay(roles);
  const count = t(roles.length === 1 ? '{0} period' : '{0} periods', roles.length);
  const parts = [day, offsets.size === 1 && offset !== undefined ? offsetText(offset) : undefined, count];
  return groupItem(t('Roles'), node, roles.length, 'history', parts.filter(Boolean).join(' · '));
}

const ROLE_ICONS: Readonly<Record<string, string>> = {
  leading: 'star-full',
  following: 'circle-filled',
  observing: 'eye',
  looking: 'search',
  starting: 'debug-start',
  down: 'circle-slash',
  standalone: 'circle-filled',
  'read-only': 'lock',
};

const ROLE_COLOURS: Readonly<Record<string, string>> = {
  leading: 'charts.yellow',
  following: 'charts.blue',
  observing: 'charts.blue',
  standalone: 'charts.blue',
  looking: 'charts.orange',
  down: 'charts.red',
};

function roleItem(role: NodeRole, isOneDay: boolean): vscode.TreeItem {
  const { from, to, epoch, serves, note, at, zoneOffsetMinutes = 0 } = role;
  const colour = ROLE_COLOURS[role.role];
  const icon = new vscode.ThemeIcon(
    ROLE_ICONS[role.role] ?? 'question',
    colour === undefined ? undefined : new vscode.ThemeColor(colour),
  );
  const onlyDay = isOneDay ? dayText(from, zoneOffsetMinutes) : undefined;
  const start = startText(from, { offsetMinutes: zoneOffsetMinutes, onlyDay });
  const item = createRow(`${start} ${roleLabel(role.role)}`, { icon });
  const parts = [
    role.durationUnknown ? t('duration unknown') : formatSpan(to - from),
    ...(epoch === undefined ? [] : [`epoch ${epoch}`]),
    ...(serves === undefined ? [] : [t('available after {0}', formatSpan(serves - from))]),
    ...(note === undefined ? [] : [note]),
  ];
  item.description = visibleText(parts.join(' · '));
  const span = t('from {0} to {1}', dateTimeText(from, role), dateTimeText(to, role));
  item.tooltip = visibleText(
    `${[roleLabel(role.role), ...parts].join(', ')}; ${span}${at ? `; ${fileAndLine(at.uri, at)}` : ''}`,
  );
  return at ? withOpenCommand(item, at) : item;
}

const dateTimeText = (instant: number, { zoneOffsetMinutes = 0 }: NodeRole): string =>
  `${dayText(instant, zoneOffsetMinutes)} ${timeWithOffsetText(instant, zoneOffsetMinutes)}`;

const FACT_LABELS: Readonly<Record<string, (value: string) => string>> = {
  client: (value) => t('client address {0}', value),
  quorum: (value) => t('quorum address {0}', value),
  election: (value) => t('election address {0}', value),
  seen: (value) => t('observed address {0}', value),
  mode: (value) => t('reported mode: {0}', value),
  tickTime: (value) => `tickTime ${value} ms`,
  initLimit: (value) => t('initLimit {0} ticks', value),
  syncLimit: (value) => t('syncLimit {0} ticks', value),
};

function factItem({ what, value, locations }: Fact): vscode.TreeItem {
  const label = FACT_LABELS[what]?.(value) ?? `${what} ${value}`;
  const item = createRow(label, {
    icon: new vscode.ThemeIcon('circle-small'),
    state: locations.length > 1 ? Collapsed : None,
  });
  const [first] = locations;
  if (!first) return item;
  const file = fileAndLine(first.uri, first);
  item.description = locations.length > 1 ? t('{0} and {1} more', file, locations.length - 1) : file;
  return withOpenCommand(item, first);
}
