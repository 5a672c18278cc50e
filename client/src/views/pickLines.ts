import { t } from '#translate';
import {
  type Correlation,
  type CorrelationLayout,
  displayText,
  formatSpan,
  isPacketLog,
  isZoneMissing,
  layOutCorrelation,
  type ListedLine,
  type LogHits,
  type ServerRow,
  withoutHeader,
} from '#protocol';
import { findCopies } from '../correlation/copies.ts';
import { changesFold } from './pickOffers.ts';
import { type VerdictRow, verdictRows, wrapped } from './pickVerdict.ts';

/** The keys of the rows that open in place. */
export const FOLDS = {
  lines: 'more lines',
  changes: 'changes',
  servers: 'quiet servers',
  absent: 'absent servers',
  logs: 'other logs',
};

/** Twelve rows fit in a small window. The folds of lines and logs take two. */
const ROOM = 10;
/** How many characters of a message are in view beside its time, its source and a button. */
const MESSAGE_WIDTH = 48;

/** Lays out a correlation so that it fits the quick pick. */
export function pickLayout(answer: Correlation, isLate = false): CorrelationLayout {
  const { incident, nearestFinding } = answer;
  const offers = [incident ? incident.dataLoss : nearestFinding, changesFold(answer, isLate)];
  const room = verdictRows(answer).reduce(
    (left, { rest }) => left - (rest ? 2 : 1),
    ROOM - offers.filter(Boolean).length,
  );
  const except = incident?.precededBy?.flatMap(({ lines }) => lines.slice(0, 1)) ?? [];
  const layout = layOutCorrelation(answer, { room, isLate, except });
  const isWrapped = !incident && layout.bestUnusual && wrappedMessage(layout.bestUnusual).rest;
  const folded = [...layout.quietServers, ...layout.absentServers];
  const open = [...layout.lines, ...layout.servers.filter((row) => !folded.includes(row))];
  const hasClockRow = withAssumedZone(answer, open).length > 0;
  const extra = Number(!!isWrapped) + Number(hasClockRow);
  return extra > 0 ? layOutCorrelation(answer, { room: room - extra, isLate, except }) : layout;
}

/** Lists the logs whose time zone is assumed, among the starting log and those of some rows. */
export const withAssumedZone = (
  { logs, pivot }: Correlation,
  rows: readonly { readonly uri: string }[],
): Pick<LogHits, 'uri' | 'node' | 'zone'>[] =>
  [
    ...(pivot.uri === undefined ? [] : [{ ...pivot, uri: pivot.uri }]),
    ...logs.filter(
      ({ uri, landing }) =>
        uri !== pivot.uri &&
        landing !== 'unreadable' &&
        landing !== 'no-time' &&
        rows.some((row) => row.uri === uri),
    ),
  ].filter(({ zone }) => isZoneMissing(zone));

/** Splits the message of the row that stands in for a finding. What decides may be at its end. */
export const wrappedMessage = (line: ListedLine): ReturnType<typeof wrapped> =>
  wrapped(shortMessage(line), MESSAGE_WIDTH);

/** More quiet servers than this are counted instead of named. */
const MAX_NAMED_SERVERS = 4;

/** Returns the texts of the row that quiet or absent servers share. */
export function quietTexts(
  servers: readonly ServerRow[],
  listed: readonly ListedLine[] = [],
): { names: string; status: string } {
  // A log that is silent at the pivot may have a later line in the list.
  const isListed = servers.some(
    ({ uri, log }) => log?.landing === 'silent' && listed.some((line) => line.uri === uri),
  );
  const [status = '', other] = new Set(
    servers.map((server) => (server.log?.landing === 'silent' ? t('nothing logged') : server.status)),
  );
  return {
    names:
      servers.length > MAX_NAMED_SERVERS
        ? t('{0} servers', servers.length)
        : servers.map(({ name }) => name).join(t(', ')),
    status: other || isListed ? commonStatus(servers) : status,
  };
}

function commonStatus(servers: readonly ServerRow[]): string {
  const landing = servers[0]?.log?.landing;
  if (servers.some(({ log }) => log?.hits.length !== 0 || log.landing === 'silent'))
    return t('nothing else stands out');
  return landing === 'ends-before' ? t('their logs end earlier') : t('their logs start later');
}

/**
 * Lists the logs in the order of "Next Correlated Log": the other end, every other server from the one after that of
 * `chosenUri`, and then the remaining logs. Duplicates are skipped (see {@link findCopies}).
 */
export function logsToVisit(answer: Correlation, chosenUri?: string): string[] {
  const { otherEnds, servers, logs, foldedLogs } = pickLayout(answer);
  const next =
    servers.findIndex((server) => !server.isOwn && server.logs.some(({ uri }) => uri === chosenUri)) + 1;
  const inTurn = [...servers.slice(next), ...servers.slice(0, next)];
  inTurn.sort((a, b) => Number(a.isOwn) - Number(b.isOwn));
  const rows = [...new Set([...otherEnds, ...inTurn, ...logs, ...foldedLogs])];
  const copies = findCopies({ pivot: answer.pivot, logs: rows.flatMap(({ log }) => log ?? []) });
  const uris = new Set(rows.flatMap(({ log, uri }) => (log ? uri : [])));
  return [...uris].filter((uri) => uri !== chosenUri && !copies.has(uri));
}

/** What typing searches in a row of the quick pick. */
export interface SearchedRow {
  readonly label: string;
  readonly description?: string;
  readonly detail?: string;
  /** For a log: its server, host and address. */
  readonly names?: readonly string[];
  /** The path of its log in the workspace. */
  readonly path?: string;
  /** For a change: all its hosts, of which the label names a few. */
  readonly hosts?: readonly string[];
}

/** How well a row matches a search, the best first. */
const RANK = { wholeName: 0, partOfName: 1, phrase: 2, allWords: 3, none: 4 };

/**
 * Finds the rows that have a text, or else all of its words. The logs that it names come first. VS Code's own
 * filter would take `server 2` for any server with a 2 in its row.
 */
export function searchRows<Row extends SearchedRow>(rows: readonly Row[], typed: string): Row[] {
  const words = typed.toLowerCase().trim().split(/\s+/);
  const phrase = words.join(' ');
  const rankOf = ({ label, description = '', detail = '', names, path = '', hosts = [] }: Row): number => {
    const own = names ? [...names, ...path.split(/[\\/]/)].map((name) => name.toLowerCase()) : [];
    const text = [label.replace(/^\$\(\S+/, ''), `${description} ${detail}`, path, ...own, ...hosts]
      .join('\n')
      .toLowerCase();
    if (own.includes(phrase)) return RANK.wholeName;
    if (names?.some((name) => name.toLowerCase().includes(phrase))) return RANK.partOfName;
    if (text.includes(phrase)) return RANK.phrase;
    return words.every((word) => text.includes(word)) ? RANK.allWords : RANK.none;
  };
  const ranked = rows.map((row) => ({ row, rank: rankOf(row) })).sort((a, b) => a.rank - b.rank);
  const worst = ranked[0]?.rank === RANK.allWords ? RANK.allWords : RANK.phrase;
  return ranked.flatMap(({ row, rank }) => (rank <= worst ? [row] : []));
}

/** Leaves out the changes whose line another row leads to. */
export const withoutRepeatedChanges = <Row extends RankedRow>(rows: readonly Row[]): Row[] =>
  rows.filter(
    ({ role, uri, location }) =>
      role !== 'change' ||
      !rows.some(
        (other) => other.role !== role && other.uri === uri && other.location?.line === location?.line,
      ),
  );

/** Formats the distance from the correlated time, short enough for a row: `−9.2 s`, `+3 ms`. */
export function distanceText(ms: number): string {
  const absoluteMs = Math.abs(ms);
  if (absoluteMs < 0.5) return '0 ms';
  const sign = ms < 0 ? '−' : '+';
  if (absoluteMs < 999.5) return `${sign}${Math.round(absoluteMs)} ms`;
  return `${sign}${absoluteMs < 59_950 ? `${(absoluteMs / 1000).toFixed(1)} s` : formatSpan(absoluteMs)}`;
}

const EXCEPTION_PACKAGE = /(?<![\w.])(?:[a-z]\w{0,30}\.){2,8}(?=[A-Z][\w$]{0,80}(?:Exception|Error)\b)/g;

/**
 * Both ends of a packet, if they are known servers: `10.0.0.5:2888 (server 5) > 10.0.0.4:35690 (server 4)`.
 */
const PACKET_ENDPOINTS = /^\S+ \(([^)]+)\) > \S+ \(([^)]+)\)/;
/** A row shows about 45 characters, so an exception after a longer message would be cut off. */
const MAX_BEFORE_EXCEPTION = 36;

/**
 * Shortens a line's message for a narrow row. It puts the explanation (`brief`) first, drops the thread, the logger
 * and Java packages, and replaces socket addresses with server names.
 */
export function shortMessage({
  brief,
  isUnusual,
  ...line
}: Pick<ListedLine, 'text' | 'named' | 'brief' | 'isUnusual'>): string {
  const text = isUnusual ? displayText(line) : withoutHeader(displayText(line));
  const parts = text.replace(PACKET_ENDPOINTS, '$1 > $2').replaceAll(EXCEPTION_PACKAGE, '').split(' · ');
  const [first = '', exception = '', ...rest] = parts;
  const isExceptionCutOff =
    first.length > MAX_BEFORE_EXCEPTION && /^[\w$]+(?:Exception|Error)\b/.test(exception);
  const message = (isExceptionCutOff ? [exception, first.replace(/:$/, ''), ...rest] : parts)
    .join(' · ')
    .replace(': · ', ': ');
  if (brief === undefined) return message;
  // The label of an unusual line may begin with a name from the log, and any label with a name such as `zoo3`.
  const label = isUnusual
    ? brief
    : brief.replace(/^[a-z](?=[a-z']*(?:[ :,]|$))/, (first) => first.toUpperCase());
  return `${label} · ${message}`;
}

/** What decides which row is selected first. */
export interface RankedRow {
  /** Identifies the same row in a later answer. */
  readonly key: string;
  readonly uri: string;
  readonly location: { readonly line: number } | undefined;
  /** Absent for an ordinary line. */
  readonly role?:
    | VerdictRow['role']
    | 'other end'
    | 'unusual'
    | 'best unusual'
    | 'late unusual'
    | 'quiet'
    | 'change';
  /** What makes the row notable: `its pause of 12.9 s covers this moment`. */
  readonly remark?: string | undefined;
  /** The command that Enter runs on the row's log, instead of opening it. */
  readonly command?: string;
}

/** Whether a row says what happened, or whether ZooKeeper was serving. */
export const isVerdictRow = ({ role }: Pick<RankedRow, 'role'>): boolean =>
  role === 'cause' || role === 'state';

/** Returns the row to select first while other logs are lined up. `Enter` on it keeps them so. */
export const verdictRowOf = <Row extends RankedRow>(rows: readonly Row[]): Row | undefined =>
  rows.find(({ role }) => role === 'cause') ?? rows.find(isVerdictRow);

/**
 * Returns the row to select first: the other end, the named action, the cause, or without a finding the best unusual
 * row. Then come lines of other logs, those of the starting log, packets, the row that leads to the explanation, the
 * quiet logs, and last an assistant. It is never the starting line.
 *
 * If only open tabs were searched, the row is in one of them. Until the key lines are known, a row with a remark,
 * such as a pause at that time, comes before other lines.
 */
export function initialRow<Row extends RankedRow>(
  rows: readonly Row[],
  { pivot, logs, scope, highlights }: Correlation,
): Row | undefined {
  const otherUris = new Set(logs.map(({ uri }) => uri));
  const packetUris = new Set(logs.filter(isPacketLog).map(({ uri }) => uri));
  const reachable = rows.filter(
    ({ location, uri }) =>
      location &&
      (scope.name === 'open' ? otherUris.has(uri) : uri !== pivot.uri || location.line !== pivot.line),
  );
  const targets = reachable.filter(({ uri }) => !packetUris.has(uri));
  const withRole = (role: RankedRow['role']): Row | undefined => targets.find((row) => row.role === role);
  return (
    withRole('other end') ??
    withRole('action') ??
    withRole('cause') ??
    withRole('best unusual') ??
    (highlights ? undefined : targets.find(({ remark }) => remark !== undefined)) ??
    targets.find(({ role, uri }) => role === undefined && uri !== pivot.uri) ??
    withRole(undefined) ??
    reachable.find(({ uri, role }) => packetUris.has(uri) && role !== 'quiet') ??
    rows.find(({ key, command }) => key === 'incident' && command) ??
    withRole('late unusual') ??
    withRole('unusual') ??
    reachable.find(({ role }) => role === 'quiet') ??
    rows.find(({ key }) => key === FOLDS.servers || key === FOLDS.absent)
  );
}
