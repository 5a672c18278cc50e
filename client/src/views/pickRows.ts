import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import {
  type Correlation,
  type FindingTarget,
  isAboutPeriod,
  isDebug,
  isError,
  isInPivot,
  type LineLocation,
  type ListedLine,
  type LogRow,
  moreLinesText,
  otherLogsText,
  pageTargetOf,
  type ServerRow,
  zoneLabel,
} from '#protocol';
import { type EditorLocation, fileOf, locationOfHit } from '../correlation/correlations.ts';
import { SHOW_FILES, SHOW_INCIDENTS, SHOW_PAGE } from '../commands/ids.ts';
import { escapeLabel, fileAndLine, timeText, unlistedUnreadFiles, unreadText } from './labels.ts';
import { gcTextFor } from './gcItem.ts';
import { formatIcon } from './icons.ts';
import { loggedLevel } from './loggedLevel.ts';
import {
  type CauseLine,
  causeLinesOf,
  distanceText,
  pickLayout,
  type SearchedRow,
  shortMessage,
} from './pickLines.ts';

/** A row of the quick pick of "Correlate Around This Line". */
export type PickRow = vscode.QuickPickItem &
  SearchedRow & {
    /** Identifies the same row in a later answer. */
    readonly key: string;
    readonly location: EditorLocation | undefined;
    readonly uri: string;
    /** What makes the row notable: `its pause of 12.9 s covers this moment`. */
    readonly remark?: string | undefined;
    /** Whether Enter shows the rows that it stands for. */
    readonly isFold?: true;
    /** The command that Enter runs on the row's log, instead of opening it. */
    readonly command?: string;
    /** Replaces the log as the command's argument. */
    readonly argument?: object;
    /** Such a row is selected only by the user, so its arrival moves no selection. */
    readonly isContext?: true;
    /** Whether its log has no line to show. */
    readonly isQuiet?: true;
  };

export const WORKSPACE_ROW: PickRow = {
  key: 'workspace',
  get label() {
    return `$(search)  ${t('Search all logs in the workspace')}`;
  },
  get description() {
    return t('including those that are not open');
  },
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

const OPEN_SLICE: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('go-to-search'),
  get tooltip() {
    return t('Open Around This Time');
  },
};

export const UNFOLD_SERVER: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('unfold'),
  get tooltip() {
    return t('Show the other logs of this server');
  },
};

export const FOLDS = { lines: 'more lines', logs: 'other logs' };

/** What was not known yet when the rows were first shown. */
export type Late = 'finding' | 'unusual' | undefined;

export const latePartOf = ({ still, before }: Correlation): Late =>
  still === undefined ? 'finding' : before ? undefined : 'unusual';

/**
 * Builds the rows of a correlation: the finding, ZooKeeper's state, one list of lines, and the servers. `unfolded`
 * has the keys of the open folds and servers.
 *
 * What is `late` moves no row. One row is kept free for it, and the rest of a late finding follows the servers.
 */
export function rowsOf(answer: Correlation, unfolded: ReadonlySet<string>, late: Late): PickRow[] {
  const isLate = late !== undefined && answer.still !== undefined;
  const { lines, foldedLines, lateLine, servers, logs, foldedLogs } = pickLayout(answer, isLate);
  const { before, scope } = answer;
  const toRow = (line: ListedLine): PickRow => lineRow(line, answer);
  const waitingRow = plainRow(
    'waiting',
    before
      ? `$(history)  ${t('No unusual line stands out')}`
      : `$(loading~spin)  ${t('Looking for unusual lines…')}`,
  );
  const listed = unfolded.has(FOLDS.lines)
    ? [...lines, ...foldedLines, ...(lateLine ? [lateLine] : [])]
        .sort((a, b) => a.instant - b.instant)
        .map(toRow)
    : [
        ...lines.map(toRow),
        ...(isLate || foldedLines.length > 0
          ? [foldRow(FOLDS.lines, moreLinesText(foldedLines.length))]
          : []),
      ];
  const rest = new Map(foldedLogs.map((row) => [row.uri, row]));
  const serverRows = servers.flatMap((server) => {
    const row = logRow(server, answer);
    const others = server.logs.flatMap(({ uri }) => rest.get(uri) ?? []);
    if (others.length === 0) return row;
    if (!unfolded.has(row.key)) return { ...row, buttons: [UNFOLD_SERVER, ...(row.buttons ?? [])] };
    for (const { uri } of others) rest.delete(uri);
    return [row, ...others.map((log) => logRow(log, answer))];
  });
  const isOpen = unfolded.has(FOLDS.logs) || rest.size === 0;
  const answerRows = [...causeLinesOf(answer).map((line) => causeRow(line, answer)), ...stateRows(answer)];
  // Its time is unknown when its place is reserved, so it is above the list.
  const unusualRows = isLate && !unfolded.has(FOLDS.lines) ? [lateLine ? toRow(lateLine) : waitingRow] : [];
  const inTimeOrder = section(t('in time order'), listed);
  const atThisMoment = section(t('at this moment'), [
    ...serverRows,
    ...[...logs, ...(isOpen ? rest.values() : [])].map((log) => logRow(log, answer)),
    ...(isOpen ? [] : [foldRow(FOLDS.logs, otherLogsText(rest.size))]),
    ...(scope.name === 'open' ? [WORKSPACE_ROW] : []),
    ...unreadRow(answer),
  ]);
  if (late !== 'finding') {
    const rows = [...answerRows, ...unusualRows, ...inTimeOrder, ...atThisMoment];
    return rows.slice(rows.findIndex(isSelectable));
  }
  const [first = noFindingRow(answer), ...others] = answerRows;
  return [first, ...atThisMoment, ...others, ...unusualRows, ...inTimeOrder];
}

/** Keeps the place of a late finding. Very large logs are analysed only when the incidents are asked for. */
const noFindingRow = ({ still }: Correlation): PickRow => ({
  ...plainRow('no finding', `$(question)  ${still ? t('Cause unknown') : t('Cause not known yet')}`),
  description: t('Enter lists the incidents'),
  command: SHOW_INCIDENTS,
});

/** Builds the row that says what was not compared. It may arrive late, and so belongs at the end. */
export const uncomparedRows = ({ before }: Correlation): PickRow[] =>
  before?.notes.length ? [pageRow(t('Unusual'), before.notes.join(' '), { is: 'unusual' })] : [];

export const isSelectable = ({ kind }: PickRow): boolean => kind !== vscode.QuickPickItemKind.Separator;

const plainRow = (key: string, label: string): PickRow => ({ key, label, location: undefined, uri: '' });

const foldRow = (key: string, text: string): PickRow => ({
  ...plainRow(key, `$(ellipsis)  ${text}`),
  isFold: true,
});

/** Puts a separator above rows, if there are any. */
const section = (label: string, rows: readonly PickRow[]): PickRow[] =>
  rows.length === 0 ? [] : [{ ...plainRow(label, label), kind: vscode.QuickPickItemKind.Separator }, ...rows];

/** Returns the page of a correlation's finding. The expiry of one session has none, unless the list has it. */
export const pageOf = ({ incident }: Correlation): FindingTarget | undefined =>
  incident && (incident.kind !== 'session-disrupted' || 'listedAs' in incident || incident.first.node)
    ? pageTargetOf(incident)
    : undefined;

function causeRow({ key, title, effect, at }: CauseLine, answer: Correlation): PickRow {
  const row = { ...plainRow(key, `$(warning)  ${escapeLabel(title)}`), description: escapeLabel(effect) };
  const page = pageOf(answer);
  // The user is already at that line, so the row leads to the explanation.
  if (page && at && isInPivot(at, answer.pivot)) return { ...row, command: SHOW_PAGE, argument: page };
  return { ...row, location: at && locationOfLine(at), uri: at?.uri ?? '', remark: effect };
}

const STATE_ICONS = { yes: 'pass', no: 'error', unknown: 'question' };

/** Builds the row of ZooKeeper's state, with a link to lost data or, without a cause, to the nearest finding. */
function stateRows({ state, incident, nearestFinding, pivot }: Correlation): PickRow[] {
  if (!state) return [];
  const row: PickRow = {
    key: 'state',
    label: `$(${state.resumed ? 'info' : STATE_ICONS[state.writes]})  ${escapeLabel(state.title)}`,
    description: escapeLabel(state.details),
    location: state.at && locationOfLine(state.at),
    uri: state.at?.uri ?? '',
    isContext: true,
  };
  const { dataLoss } = incident ?? {};
  // A quorum alone would read as an all-clear.
  if (dataLoss) return [pageRow(escapeLabel(dataLoss.title), '', dataLoss.page, 'error'), row];
  if (incident || !nearestFinding) return [row];
  const { from, title, page } = nearestFinding;
  return [row, pageRow(t('Nearest finding'), `${distanceText(from - pivot.instant)} · ${title}`, page)];
}

const pageRow = (label: string, description: string, argument: object, icon = 'book'): PickRow => ({
  key: label,
  label: `$(${icon})  ${label}`,
  description: escapeLabel(description),
  location: undefined,
  uri: '',
  command: SHOW_PAGE,
  argument,
});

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

const joined = (separator: string, ...parts: readonly (string | false | undefined)[]): string =>
  escapeLabel(parts.filter(Boolean).join(separator));

const pathOf = (uri: string): string => vscode.workspace.asRelativePath(fileOf(uri));

/** Builds a row of the list. It leaves the width to the message. */
function lineRow(listed: ListedLine, { pivot, logs }: Correlation): PickRow {
  const { uri, line, instant, deltaMs, source, text, undated, isUnusual } = listed;
  const format = logs.find((log) => log.uri === uri)?.format ?? 'zookeeper';
  const time =
    isAboutPeriod(pivot) && deltaMs >= 0
      ? timeText(instant, pivot.zoneOffsetMinutes).slice(0, 'hh:mm:ss'.length)
      : distanceText(deltaMs);
  return {
    key: `${uri} ${line}`,
    label: `$(${isUnusual ? 'history' : iconOf(format, listed)})  ${joined('  ', !undated && time, source)}`,
    description: joined(' · ', shortMessage(listed), fileAndLine(uri, listed)),
    // The editor scrolls to the command or the message, and not to the program before it.
    location: locationOfLine({ uri, line, text: isUnusual ? text.replace(/^(?:sudo )?\S+: /, '') : text }),
    uri,
    path: pathOf(uri),
    buttons: [OPEN_SLICE],
    ...(isUnusual && { isContext: true }),
  };
}

/** A file's name that would leave no room for the message, and the two ends to keep of it. */
const LONG_NAME = /^(.{10}).{12,}(.{22})$/u;

/** Builds the row of a server, or of another log. */
function logRow(row: LogRow | ServerRow, { gc = [] }: Correlation): PickRow {
  const { name, host, uri, log, line, status } = row;
  const { clockNote, remark, zone, provisional, format = '', member = row.member } = log ?? {};
  const isServer = 'logs' in row && name !== '';
  const file = fileAndLine(uri, status && isServer ? undefined : line).replace(LONG_NAME, '$1…$2');
  // A wrong clock comes first, because it makes the distance wrong.
  const parts =
    line && !status
      ? [clockNote, `${distanceText(line.deltaMs)}  ${shortMessage(line)}`, remark]
      : [log && gcTextFor(log, gc), log?.hits.length !== 0 && clockNote, status];
  const icon = isServer ? 'server' : iconOf(format, status ? undefined : line);
  return {
    key: uri,
    label: `$(${icon})  ${joined('  ', name, isServer ? host : file)}`,
    description: joined(
      ' · ',
      ...parts,
      isServer && file,
      zone?.assumed && t('time zone {0} assumed', zoneLabel(zone.name)),
      provisional && t('still being read'),
    ),
    location: line && locationOfHit(uri, line),
    uri,
    names: [name, member?.name ?? '', member?.address ?? ''],
    path: pathOf(uri),
    remark,
    buttons: [...(line ? [OPEN_SLICE] : []), ...(clockNote ? [CORRECT_CLOCK] : [])],
    ...(status && { isQuiet: true }),
  };
}

const locationOfLine = ({ uri, line, text }: LineLocation & { readonly text?: string }): EditorLocation => ({
  uri: fileOf(uri),
  line,
  endLine: line,
  ...(text === undefined ? {} : { message: text }),
});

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
