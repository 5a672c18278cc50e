import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import {
  type Correlation,
  type FoldedLogs,
  isAboutPeriod,
  isDebug,
  isError,
  type KeyLine,
  type Landing,
  type LineLocation,
  type LogHits,
  neededLabelOf,
} from '#protocol';
import { type EditorLocation, fileOf, locationOfHit } from '../correlation/correlations.ts';
import { SHOW_FILES, SHOW_PAGE } from '../commands/ids.ts';
import { escapeLabel, fileAndLine, timeText, unlistedUnreadFiles, unreadText } from './labels.ts';
import { gcTextFor, serversWithoutGcLog } from './gcItem.ts';
import { formatIcon } from './icons.ts';
import { loggedLevel } from './loggedLevel.ts';
import {
  type CauseLine,
  causeLinesOf,
  distanceText,
  groupOtherLogs,
  HIDDEN_LOGS,
  lineLabel,
  type OtherLogs,
  serverNameOf,
  shortMessage,
} from './pickLines.ts';

/** A row of the quick pick of "Correlate Around This Line". */
export type PickRow = vscode.QuickPickItem & {
  /** Identifies the same row in a later answer. */
  readonly key: string;
  readonly location: EditorLocation | undefined;
  readonly uri: string;
  /** What makes the row notable: `its pause of 12.9 s covers this moment`. */
  readonly remark?: string | undefined;
  /** On a row that represents folded rows: the key to add to `expandedKeys` when Enter expands it. */
  readonly folded?: string;
  /** The command that Enter runs on the row's log, instead of opening it. */
  readonly command?: string;
  /** Replaces the log as the command's argument. */
  readonly argument?: object;
  /** Such a row is selected only by the user, so its arrival moves no selection. */
  readonly isContext?: true;
};

export const WORKSPACE_ROW: PickRow = {
  key: 'workspace',
  get label() {
    return `$(search)  ${t('Search all logs in the workspace')}`;
  },
  get description() {
    return t('including those that are not open');
  },
  alwaysShow: true,
  location: undefined,
  uri: '',
};

/** The button that corrects a wrong clock, shown on the rows that it affects. */
export const CORRECT_CLOCK: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('watch'),
  get tooltip() {
    return t('Correct This Clock…');
  },
};

/**
 * The values of `landing` for a log with a record near the correlated time. Its row shows that record. Other
 * rows show how far away the nearest one is.
 */
const NEAR_LANDINGS: ReadonlySet<Landing> = new Set<Landing>(['exact', 'before', 'after']);

/**
 * Builds the rows of a correlation in sections: cause, ZooKeeper's state, what came before, key lines and other
 * logs. Folded rows whose keys are in `expandedKeys` are expanded.
 */
export function rowsOf(
  answer: Correlation,
  expandedKeys: ReadonlySet<string>,
  buttons: readonly vscode.QuickInputButton[],
): PickRow[] {
  const { scope, gc = [], keyLines = [] } = answer;
  const others = groupOtherLogs(answer, expandedKeys);
  return [
    ...section(t('cause'), causeLinesOf(answer).map(causeRow)),
    ...section(t('state'), stateRows(answer)),
    ...section(
      answer.pivot.uri === undefined ? t('up to this time') : t('before this line'),
      beforeRows(answer),
    ),
    ...section(
      t('key lines'),
      keyLines.map((line) => keyLineRow(line, answer, buttons)),
    ),
    ...section(t('other logs'), [
      ...others.shown.flatMap((entry) =>
        'parts' in entry
          ? expandedKeys.has(entry.key)
            ? entry.parts.map((part) => logRow(part, answer, buttons))
            : [foldedRow(entry, answer)]
          : [logRow(entry, answer, buttons)],
      ),
      ...hiddenLogsRow(others),
      ...missingGcLogsRow(serversWithoutGcLog(gc)),
      ...(scope.name === 'open' ? [WORKSPACE_ROW] : []),
      ...unreadRow(answer),
    ]),
  ];
}

/** Puts a separator above rows, if there are any. */
const section = (label: string, rows: readonly PickRow[]): PickRow[] =>
  rows.length === 0
    ? []
    : [
        {
          key: `section ${label}`,
          kind: vscode.QuickPickItemKind.Separator,
          label,
          location: undefined,
          uri: '',
        },
        ...rows,
      ];

const causeRow = ({ key, title, effect, at }: CauseLine): PickRow => ({
  key,
  label: `$(warning)  ${escapeLabel(title)}`,
  description: escapeLabel(effect),
  location: at && locationOfLine(at),
  uri: at?.uri ?? '',
  remark: effect,
});

const STATE_ICONS = { yes: 'pass', no: 'error', unknown: 'question' };

/** Builds the row of ZooKeeper's state and, without a cause, the link to the nearest finding. */
function stateRows({ state, incident, nearestFinding, pivot }: Correlation): PickRow[] {
  if (!state) return [];
  const row: PickRow = {
    key: 'state',
    label: `$(${STATE_ICONS[state.writes]})  ${escapeLabel(state.title)}`,
    description: escapeLabel(state.details),
    location: state.at && locationOfLine(state.at),
    uri: state.at?.uri ?? '',
    isContext: true,
  };
  if (incident || !nearestFinding) return [row];
  const { from, title, page } = nearestFinding;
  return [row, pageRow(t('Nearest finding'), `${distanceText(from - pivot.instant)} · ${title}`, page)];
}

const pageRow = (label: string, description: string, argument: object): PickRow => ({
  key: label,
  label: `$(book)  ${label}`,
  description: escapeLabel(description),
  location: undefined,
  uri: '',
  command: SHOW_PAGE,
  argument,
});

/** Builds the rows of what was unusual before the line. They leave the width to the message. */
function beforeRows({ before, pivot }: Correlation): PickRow[] {
  const { rows = [], notes = [] } = before ?? {};
  const timeOf = (at: number): string =>
    isAboutPeriod(pivot) && at >= pivot.instant
      ? timeText(at, pivot.zoneOffsetMinutes).slice(0, 'hh:mm:ss'.length)
      : distanceText(at - pivot.instant);
  return [
    ...rows.flatMap((row) =>
      row.lines.slice(0, 1).map((line): PickRow => ({
        key: `before ${line.uri} ${line.line} ${row.kind}`,
        label: `$(history)  ${escapeLabel(`${timeOf(row.instant)}  ${row.source}`)}`,
        description: escapeLabel([neededLabelOf(row), shortMessage(row)].filter(Boolean).join(' · ')),
        // The editor scrolls to the command or the message, and not to the program before it.
        location: locationOfLine({ ...line, text: row.text.replace(/^(?:sudo )?\S+: /, '') }),
        uri: line.uri,
        isContext: true,
      })),
    ),
    ...(notes.length > 0 ? [pageRow(t('Unusual'), notes.join(' '), { is: 'unusual' })] : []),
  ];
}

/**
 * Returns a line's icon: that of its level if the log gives it a notable one, or else that of the log's
 * format.
 */
function iconOf(format: string, line: { readonly level?: string } = {}): string {
  const level = loggedLevel(format, line);
  if (isError(level)) return 'error';
  if (level === 'WARN') return 'warning';
  return isDebug(level) ? 'debug' : formatIcon(format);
}

function keyLineRow(
  keyLine: KeyLine,
  answer: Correlation,
  buttons: readonly vscode.QuickInputButton[],
): PickRow {
  const { uri, line } = keyLine;
  const format = answer.logs.find((log) => log.uri === uri)?.format ?? 'zookeeper';
  return {
    key: `${uri} ${line}`,
    label: `$(${iconOf(format, keyLine)})  ${escapeLabel(lineLabel(uri, keyLine, answer))}`,
    description: escapeLabel(shortMessage(keyLine)),
    location: locationOfLine(keyLine),
    uri,
    buttons,
  };
}

function logRow(log: LogHits, answer: Correlation, buttons: readonly vscode.QuickInputButton[]): PickRow {
  const { uri, nearest, clockNote, remark } = log;
  const nearHit = nearest && NEAR_LANDINGS.has(log.landing) ? nearest : undefined;
  const zone = log.zone.assumed ? t('time zone {0} assumed', log.zone.name) : undefined;
  const progressNote = log.provisional && t('still being read');
  // A wrong clock comes first, because it makes the distance wrong.
  const parts = nearHit
    ? [clockNote, shortMessage(nearHit), remark]
    : [gcTextFor(log, answer.gc ?? []), log.explanation];
  return {
    key: uri,
    label: `$(${iconOf(log.format, nearHit)})  ${escapeLabel(lineLabel(uri, nearest, answer))}`,
    description: escapeLabel([...parts, zone, progressNote].filter(Boolean).join(' · ')),
    location: nearest && locationOfHit(uri, nearest),
    uri,
    remark,
    buttons: [...(nearest ? buttons : []), ...(clockNote ? [CORRECT_CLOCK] : [])],
  };
}

function foldedRow({ parts, words, key }: FoldedLogs, answer: Correlation): PickRow {
  const [first] = parts;
  const isSingleServer = first && parts.every(({ node }) => node === first.node);
  const label = [isSingleServer && serverNameOf(first.uri, answer), words].filter(Boolean).join('  ');
  return {
    key,
    label: `$(files)  ${escapeLabel(label)}`,
    description: listHint(parts),
    location: undefined,
    uri: key,
    folded: key,
  };
}

/** Builds one row for the logs with nothing near the correlated time, and those that repeat a line above. */
function hiddenLogsRow({ silent, copies }: OtherLogs): PickRow[] {
  const counts = [
    silent.length > 0 &&
      (silent.some(({ routine }) => routine)
        ? t('{0} logs have nothing notable near this time', silent.length)
        : t('{0} logs have nothing near this time', silent.length)),
    copies.length === 1 && t('1 log repeats a line above'),
    copies.length > 1 && t('{0} logs repeat a line above', copies.length),
  ].filter(Boolean);
  if (counts.length === 0) return [];
  return [
    {
      key: HIDDEN_LOGS,
      label: `$(ellipsis)  ${counts.join(' · ')}`,
      description: listHint([...copies, ...silent]),
      location: undefined,
      uri: HIDDEN_LOGS,
      folded: HIDDEN_LOGS,
    },
  ];
}

const locationOfLine = ({ uri, line, text }: LineLocation & { readonly text?: string }): EditorLocation => ({
  uri: fileOf(uri),
  line,
  endLine: line,
  ...(text === undefined ? {} : { message: text }),
});

/** Builds the description of a folded row. It names the logs, so that the quick pick's filter finds them. */
const listHint = (logs: readonly LogHits[]): string =>
  escapeLabel(
    t('Enter to list {0}', [...new Set(logs.map(({ uri }) => fileAndLine(uri, undefined)))].join(', ')),
  );

/** Builds the row that counts the files that look like logs but were not read. */
function unreadRow(answer: Correlation): PickRow[] {
  const unread = unlistedUnreadFiles(answer);
  if (unread.length === 0) return [];
  const key = 'not read';
  return [
    {
      key,
      label: `$(circle-slash)  ${t('Show Files')}`,
      description: unreadText(unread),
      location: undefined,
      uri: key,
      command: SHOW_FILES,
    },
  ];
}

/** Builds a row that lists the servers without a GC log, which have no row of their own. */
const missingGcLogsRow = (nodes: readonly string[]): PickRow[] =>
  nodes.length === 0
    ? []
    : [
        {
          key: 'nodes without a GC log',
          label: `$(${formatIcon('gc')})  ${escapeLabel(t('No GC log for {0}', nodes.join(t(', '))))}`,
          location: undefined,
          uri: 'nodes without a GC log',
        },
      ];
