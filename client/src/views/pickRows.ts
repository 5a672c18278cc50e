import { t } from '#translate';
import {
  type Correlation,
  type FindingTarget,
  isAboutPeriod,
  isDebug,
  isError,
  isInPivot,
  isZoneMissing,
  type LineLocation,
  type ListedLine,
  type LogRow,
  moreLinesText,
  otherLogsText,
  pageTargetOf,
  type ServerRow,
  zoneLabel,
} from '#protocol';
import { type LineRange, rangeOfHit } from '../correlation/lineRange.ts';
import { SHOW_FILES, SHOW_INCIDENTS, SHOW_PAGE } from '../commands/ids.ts';
import { escapeLabel, fileAndLine, timeText, unlistedUnreadFiles, unreadText } from './labels.ts';
import { formatIcon } from './formatIcon.ts';
import { gcTextFor } from './gcText.ts';
import { loggedLevel } from './loggedLevel.ts';
import {
  distanceText,
  FOLDS,
  pickLayout,
  quietTexts,
  type RankedRow,
  type SearchedRow,
  shortMessage,
  wrappedMessage,
} from './pickLines.ts';
import { type ChangesFold, changesFold } from './pickOffers.ts';
import { lossRows, type VerdictRow, verdictRows } from './pickVerdict.ts';

export type RowAction = 'unfold server' | 'open slice' | 'correct clock';

/** A row of the quick pick of "Correlate Around This Line". */
export type PickRow = SearchedRow &
  Omit<RankedRow, 'location'> & {
    readonly location: LineRange | undefined;
    /** Its buttons. Present for a log, or a line of one. */
    readonly actions?: readonly RowAction[];
    readonly isSeparator?: true;
    /** Whether Enter shows the rows that it stands for. */
    readonly isFold?: true;
    /** Replaces the log as the command's argument. */
    readonly argument?: object;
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

/** What was not known yet when the rows were first shown. */
export type Late = 'finding' | 'unusual' | undefined;

export function latePartOf({ still, before }: Correlation): Late {
  if (still === undefined) return 'finding';
  return before ? undefined : 'unusual';
}

/**
 * Builds the rows of a correlation: the verdict, the other end, one list of lines, and the servers. `unfolded`
 * has the keys of the open folds and servers. A log whose line is in the list has a row only for a search.
 *
 * What is `late` moves no row. One row is kept free for it, and the rest of a late finding follows the servers.
 */
export function rowsOf(
  answer: Correlation,
  unfolded: ReadonlySet<string>,
  late: Late,
  isSearching = false,
): PickRow[] {
  const isLate = late !== undefined && answer.still !== undefined;
  const layout = pickLayout(answer, isLate);
  const { lines, foldedLines, lateLine, bestUnusual, servers, logs, foldedLogs } = layout;
  const { before, scope } = answer;
  const toRow = (line: ListedLine): PickRow => {
    const row = lineRow(line, answer);
    if (line === lateLine) return { ...row, role: 'late unusual' };
    return line !== bestUnusual || answer.incident
      ? row
      : { ...wholeLineRow(line, answer), role: 'best unusual' };
  };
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
  // A late finding leaves each server's row where it is.
  const otherEnds = layout.otherEnds.filter(
    (row) => late !== 'finding' || !servers.some((server) => server === row),
  );
  const hasRow = (row: LogRow): boolean =>
    !otherEnds.includes(row) && (isSearching || !row.isListed || (late === 'finding' && 'logs' in row));
  const rest = new Map(foldedLogs.filter(hasRow).map((row) => [row.uri, row]));
  // Which servers are quiet is known only with the finding.
  const shared = [
    { key: FOLDS.servers, members: layout.quietServers },
    { key: FOLDS.absent, members: layout.absentServers },
  ].filter(({ members }) => late !== 'finding' && members.length > 0);
  const openServers = [
    ...servers.filter((server) => hasRow(server) && !shared.some(({ members }) => members.includes(server))),
    ...shared.flatMap(({ key, members }) => (unfolded.has(key) ? members : [])),
  ];
  const withOtherLogs = (server: LogRow | ServerRow): PickRow[] => {
    const row = logRow(server, answer);
    const others = 'logs' in server ? server.logs.flatMap(({ uri }) => rest.get(uri) ?? []) : [];
    if (others.length === 0) return [row];
    if (!unfolded.has(row.key)) return [{ ...row, actions: ['unfold server', ...(row.actions ?? [])] }];
    for (const { uri } of others) rest.delete(uri);
    return [row, ...others.map((log) => logRow(log, answer))];
  };
  const atOtherEnd = section(t('other end'), otherEnds.flatMap(withOtherLogs));
  const serverRows = openServers.flatMap(withOtherLogs);
  const isOpen = unfolded.has(FOLDS.logs) || rest.size === 0;
  const answerRows = [...verdictRows(answer).map((row) => statementRow(row, answer)), ...offerRows(answer)];
  // A state that is not part of the verdict comes last. Above lost data, it would read as an all-clear.
  if (answer.incident && !answer.incident.verdict?.state)
    answerRows.sort((a, b) => Number(a.role === 'state') - Number(b.role === 'state'));
  // Its time is unknown when its place is reserved, so it is above the list.
  const unusualRows = isLate && !unfolded.has(FOLDS.lines) ? [lateLine ? toRow(lateLine) : waitingRow] : [];
  const inTimeOrder = [
    ...section(t('in time order'), listed),
    ...changeRows(changesFold(answer, isLate), unfolded.has(FOLDS.changes), answer),
  ];
  const atThisMoment = section(t('at this moment'), [
    ...serverRows,
    ...shared.flatMap(({ key, members }) => (unfolded.has(key) ? [] : sharedRow(key, members, lines))),
    ...[...logs.filter(hasRow), ...(isOpen ? rest.values() : [])].map((log) => logRow(log, answer)),
    ...(isOpen ? [] : [foldRow(FOLDS.logs, otherLogsText(rest.size))]),
    ...(scope.name === 'open' ? [WORKSPACE_ROW] : []),
    ...unreadRow(answer),
  ]);
  if (late !== 'finding') {
    const rows = [...answerRows, ...unusualRows, ...atOtherEnd, ...inTimeOrder, ...atThisMoment];
    return rows.slice(rows.findIndex(isSelectable));
  }
  const first = answerRows.find(({ role }) => role === 'cause') ?? answerRows[0] ?? noFindingRow(answer);
  const others = answerRows.filter((row) => row !== first);
  // A second line would move the rows below.
  const { detail, ...oneLine } = first;
  return [
    { ...oneLine, label: [first.label, detail].filter(Boolean).join(' ') },
    ...atThisMoment,
    ...others,
    ...unusualRows,
    ...atOtherEnd,
    ...inTimeOrder,
  ];
}

/** Keeps the place of a late finding. Very large logs are analysed only when the incidents are asked for. */
function noFindingRow({ still, pending }: Correlation): PickRow {
  const isReading = pending.length > 0;
  const icon = isReading ? 'loading~spin' : 'question';
  return {
    ...plainRow('no finding', `$(${icon})  ${still ? t('Cause unknown') : t('Cause not known yet')}`),
    description: isReading ? t('Reading captures and tcpmon data') : t('Enter lists the incidents'),
    command: SHOW_INCIDENTS,
  };
}

/** Builds the row that says what was not compared. It may arrive late, and so belongs at the end. */
export const uncomparedRows = ({ before }: Correlation): PickRow[] =>
  before?.notes.length ? [pageRow(t('Unusual'), before.notes.join(' '), { is: 'unusual' })] : [];

export const isSelectable = ({ isSeparator }: Pick<PickRow, 'isSeparator'>): boolean => !isSeparator;

const plainRow = (key: string, label: string): PickRow => ({ key, label, location: undefined, uri: '' });

const foldRow = (key: string, text: string): PickRow => ({
  ...plainRow(key, `$(ellipsis)  ${text}`),
  isFold: true,
});

function sharedRow(key: string, servers: readonly ServerRow[], listed: readonly ListedLine[]): PickRow {
  const { names, status } = quietTexts(servers, listed);
  const zone = servers.find(({ log }) => log?.zone.assumed)?.log?.zone;
  return {
    ...plainRow(key, `$(server)  ${escapeLabel(names)}`),
    description: joined(' · ', status, zone && t('time zone {0} assumed', zoneLabel(zone.name))),
    isFold: true,
  };
}

/** Puts a separator above rows, if there are any. */
const section = (label: string, rows: readonly PickRow[]): PickRow[] =>
  rows.length === 0 ? [] : [{ ...plainRow(label, label), isSeparator: true }, ...rows];

/** Returns the page of a correlation's finding. The expiry of one session has none, unless the list has it. */
export const pageOf = ({ incident }: Correlation): FindingTarget | undefined =>
  incident && (incident.findingType !== 'disruption' || 'listedAs' in incident || incident.first.node)
    ? pageTargetOf(incident)
    : undefined;

function statementRow(
  { key, role, icon, text, rest, description: remark, at }: VerdictRow,
  answer: Correlation,
): PickRow {
  const description = role === 'traffic' && at ? fileAndLine(at.uri, at) : remark;
  const row = {
    ...plainRow(key, `$(${icon})  ${escapeLabel(text)}`),
    ...(rest ? { detail: joined(' · ', rest, description) } : { description: escapeLabel(description) }),
    role,
  };
  const page = pageOf(answer);
  const lossPage = answer.incident?.dataLoss?.page ?? page;
  if (role === 'loss' && lossPage) return { ...row, command: SHOW_PAGE, argument: lossPage };
  // The user is already at that line, so the row leads to the explanation.
  if (role !== 'state' && page && at && isInPivot(at, answer.pivot))
    return { ...row, command: SHOW_PAGE, argument: page };
  const location = at && locationOfLine(at, role === 'action');
  return { ...row, location, uri: at?.uri ?? '', ...(role === 'cause' && { remark }) };
}

/** Links to lost data, beside which a quorum would read as an all-clear. Without a finding, links to the nearest. */
function offerRows({ state, incident, nearestFinding, pivot }: Correlation): PickRow[] {
  if (incident && lossRows(incident).length > 0) return [];
  const { dataLoss } = incident ?? {};
  if (dataLoss) return [pageRow(escapeLabel(dataLoss.title), '', dataLoss.page, 'error')];
  if (!state || incident || !nearestFinding) return [];
  const { from, title, page } = nearestFinding;
  return [pageRow(t('Nearest finding'), `${distanceText(from - pivot.instant)} · ${title}`, page)];
}

/** Builds the fold of the changes. Its row stays above them, because it says which are missing. */
function changeRows(fold: ChangesFold | undefined, isOpen: boolean, answer: Correlation): PickRow[] {
  if (!fold) return [];
  const { text, note: description, lines } = fold;
  if (!isOpen && lines.length > 0) return [{ ...foldRow(FOLDS.changes, text), description }];
  return [
    {
      ...plainRow(FOLDS.changes, `$(${lines.length > 0 ? 'chevron-down' : 'ellipsis'})  ${text}`),
      description,
    },
    ...lines.map((line): PickRow => {
      const row = wholeLineRow(line, answer);
      return { ...row, key: `change ${row.key}`, role: 'change', hosts: line.hosts };
    }),
  ];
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
    location: locationOfLine({ uri, line, text }, isUnusual),
    uri,
    actions: ['open slice'],
    ...(isUnusual && { role: 'unusual' }),
  };
}

/** Builds a row whose long message takes a second line. */
function wholeLineRow(line: ListedLine, answer: Correlation): PickRow {
  const { text, rest } = wrappedMessage(line);
  const detail = rest && joined(' · ', rest, fileAndLine(line.uri, line));
  return { ...lineRow(line, answer), ...(detail && { description: escapeLabel(text), detail }) };
}

/** A file's name that would leave no room for the message, and the two ends to keep of it. */
const LONG_NAME = /^(.{10}).{12,}(.{22})$/u;

/** Builds the row of a server, or of another log. */
function logRow(row: LogRow | ServerRow, { gc = [] }: Correlation): PickRow {
  const { name, host, uri, log, line } = row;
  const status = row.isListed ? undefined : row.status;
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
      zone && isZoneMissing(zone) && t('time zone {0} assumed', zoneLabel(zone.name)),
      provisional && t('still being read'),
    ),
    location: line && rangeOfHit(line),
    uri,
    names: [name, member?.name ?? '', member?.address ?? ''],
    remark,
    actions: [...(line ? ['open slice' as const] : []), ...(clockNote ? ['correct clock' as const] : [])],
    ...(row.status && { role: 'quiet' }),
    ...(log?.marked?.isOtherEnd && { role: 'other end' }),
  };
}

/** With `hasProgram`, the editor scrolls to the command or the message, and not to the program before it. */
const locationOfLine = (
  { line, text }: LineLocation & { readonly text?: string },
  hasProgram = false,
): LineRange => ({
  line,
  endLine: line,
  ...(text === undefined ? {} : { message: hasProgram ? text.replace(/^(?:sudo )?\S+: /, '') : text }),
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
