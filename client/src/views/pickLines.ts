import { t } from '@vscode/l10n';
import {
  type Correlation,
  type CorrelationLayout,
  displayText,
  formatSpan,
  layOutCorrelation,
  type ListedLine,
  type LogRow,
  writerNames,
} from '#protocol';
import { findCopies } from '../correlation/copies.ts';

/** Twelve rows fit in a small window. The state and the two folds take three. */
const ROOM = 9;

/** Lays out a correlation so that it fits the quick pick. */
export const pickLayout = (answer: Correlation, isLate = false): CorrelationLayout =>
  layOutCorrelation(answer, {
    room:
      ROOM -
      causeLinesOf(answer).length -
      Number(!!(answer.incident ? answer.incident.dataLoss : answer.nearestFinding)),
    isLate,
  });

/**
 * Lists the logs in the order of "Next Correlated Log": every other server, from the one after that of `chosenUri`,
 * and then the remaining logs. Duplicates are skipped (see {@link findCopies}).
 */
export function logsToVisit(answer: Correlation, chosenUri?: string): LogRow[] {
  const { servers, logs, foldedLogs } = pickLayout(answer);
  const next =
    servers.findIndex((server) => !server.isOwn && server.logs.some(({ uri }) => uri === chosenUri)) + 1;
  const inTurn = [...servers.slice(next), ...servers.slice(0, next)];
  const rows = [...inTurn.sort((a, b) => Number(a.isOwn) - Number(b.isOwn)), ...logs, ...foldedLogs];
  const copies = findCopies({ pivot: answer.pivot, logs: rows.flatMap(({ log }) => log ?? []) });
  return rows.filter(({ uri, log, line }) => log && line && uri !== chosenUri && !copies.has(uri));
}

/** What typing searches in a row of the quick pick. */
export interface SearchedRow {
  readonly label: string;
  readonly description?: string;
  /** For a log: its server, host and address. */
  readonly names?: readonly string[];
  /** The path of its log in the workspace. */
  readonly path?: string;
}

/**
 * Finds the rows that have a text, or else all of its words. The logs that it names come first. VS Code's own
 * filter would take `server 2` for any server with a 2 in its row.
 */
export function searchRows<Row extends SearchedRow>(rows: readonly Row[], typed: string): Row[] {
  const words = typed.toLowerCase().trim().split(/\s+/);
  const phrase = words.join(' ');
  const rankOf = ({ label, description = '', names, path = '' }: Row): number => {
    const own = names ? [...names, ...path.split(/[\\/]/)].map((name) => name.toLowerCase()) : [];
    const text = [label.replace(/^\$\(\S+/, ''), description, path, ...own].join('\n').toLowerCase();
    if (own.includes(phrase)) return 0;
    if (names?.some((name) => name.toLowerCase().includes(phrase))) return 1;
    return text.includes(phrase) ? 2 : words.every((word) => text.includes(word)) ? 3 : 4;
  };
  const ranked = rows.map((row) => ({ row, rank: rankOf(row) })).sort((a, b) => a.rank - b.rank);
  const worst = ranked[0]?.rank === 3 ? 3 : 2;
  return ranked.flatMap(({ row, rank }) => (rank <= worst ? [row] : []));
}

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
 * Shortens a line's message for a narrow row. It puts the explanation (`brief`) first, drops Java packages,
 * and replaces socket addresses with server names.
 */
export function shortMessage({
  brief,
  isUnusual,
  ...line
}: Pick<ListedLine, 'text' | 'named' | 'brief' | 'isUnusual'>): string {
  const parts = displayText(line)
    .replace(PACKET_ENDPOINTS, '$1 > $2')
    .replaceAll(EXCEPTION_PACKAGE, '')
    .split(' · ');
  const [first = '', exception = '', ...rest] = parts;
  const isExceptionCutOff =
    first.length > MAX_BEFORE_EXCEPTION && /^[\w$]+(?:Exception|Error)\b/.test(exception);
  const message = (isExceptionCutOff ? [exception, first.replace(/:$/, ''), ...rest] : parts)
    .join(' · ')
    .replace(': · ', ': ');
  if (brief === undefined) return message;
  // The label of an unusual line may begin with a name from the log.
  return `${isUnusual ? brief : brief.charAt(0).toUpperCase() + brief.slice(1)} · ${message}`;
}

/** A row that names the cause. */
export interface CauseLine {
  readonly key: string;
  readonly title: string;
  readonly effect: string;
  readonly at: { readonly uri: string; readonly line: number; readonly text?: string } | undefined;
}

/**
 * Lists the pause that explains a reported duration, then the incident. If both have the same line, only the
 * incident is listed.
 */
export function causeLinesOf(answer: Correlation): CauseLine[] {
  const { incident, overlappingPauses = [] } = answer;
  const cause = incident?.cause.at;
  const isCauseLine = ({ uri, line }: { uri: string; line: number }): boolean =>
    uri === cause?.uri && line === cause.line;
  const pauses = overlappingPauses
    .filter((pause) => pause.isCause && !isCauseLine(pause))
    .map((pause) => ({
      key: 'pause',
      title: [t('JVM pause {0}', formatSpan(pause.to - pause.from)), writerNames(answer)(answer.pivot)]
        .filter(Boolean)
        .join(' · '),
      effect: `${pause.words} · ${pause.text}`,
      at: pause,
    }));
  if (!incident) return pauses;
  const { title, effect, lines } = incident;
  return [...pauses, { key: 'incident', title, effect, at: lines.find(isCauseLine) ?? cause ?? lines[0] }];
}
