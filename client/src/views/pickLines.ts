import { t } from '@vscode/l10n';
import {
  type Correlation,
  foldCopies,
  type FoldedLogs,
  foldRotatedFiles,
  formatSpan,
  type Hit,
  hasNothingToShow,
  isError,
  type KeyLine,
  type LogHits,
  rankLogs,
  displayText,
} from '#protocol';
import { fileAndLine } from './labels.ts';

/** The key of the quick pick row that represents all logs without a row of their own. */
export const HIDDEN_LOGS = 'hidden logs';

/** The logs of the quick pick's section "other logs", below the key lines. */
export interface OtherLogs {
  readonly shown: readonly (LogHits | FoldedLogs)[];
  /** Logs with nothing near the correlated time, or only routine. */
  readonly silent: readonly LogHits[];
  /** Logs whose nearest line is the same as that of a log that is shown. */
  readonly copies: readonly LogHits[];
}

/**
 * Splits the logs into those that get a row and those that are hidden. A log whose nearest line is a key line
 * is in neither group, because it already has a row.
 */
export function groupOtherLogs(answer: Correlation, expandedKeys: ReadonlySet<string>): OtherLogs {
  const { keyLines } = answer;
  // The lines next to a pause in a GC log add nothing to it.
  const isKeyLine = ({ uri, format, nearest, clockNote }: LogHits): boolean =>
    clockNote === undefined &&
    (keyLines ?? []).some((key) => key.uri === uri && (format === 'gc' || key.line === nearest?.line));
  // Without key lines or errors, the routine rows are what the user came for.
  const hasBetterRows =
    Boolean(keyLines?.length) || answer.logs.some(({ nearest }) => isError(nearest?.level));
  const skipsRoutine = ({ uri, routine, remark, clockNote }: LogHits): boolean =>
    routine !== undefined && hasBetterRows && uri !== answer.pivot.uri && !(remark ?? clockNote);
  const logs = rankLogs(answer)
    .map((log) =>
      log.routine?.nearestOther && skipsRoutine(log) ? { ...log, nearest: log.routine.nearestOther } : log,
    )
    .filter((log) => !isKeyLine(log));
  const isSilent = (log: LogHits): boolean =>
    hasNothingToShow(log) || (skipsRoutine(log) && !log.routine?.nearestOther);
  // Until the key lines are known, every log is listed.
  const silentLogs = keyLines ? logs.filter(isSilent) : [];
  // If there is nothing else to jump to, the nearest silent log keeps its row.
  const silent =
    silentLogs.length === logs.length && keyLines?.length === 0 ? silentLogs.slice(1) : silentLogs;
  const hidden = new Set(silent.length > 1 ? silent : []);
  const rows = foldRotatedFiles(logs.filter((log) => !hidden.has(log)));
  const listed = new Set(foldCopies(rows));
  const shown = foldRoutineGc(
    rows.filter((row) => listed.has(row)),
    answer,
  );
  const copies = rows.filter((row): row is LogHits => !listed.has(row) && !('parts' in row));
  if (!expandedKeys.has(HIDDEN_LOGS)) return { shown, silent: [...hidden], copies };
  return { shown: [...shown, ...copies, ...foldRotatedFiles([...hidden])], silent: [], copies: [] };
}

/** How many rows fit above the previewed log, not counting the cause row and the final row. */
const MAX_ROWS = 10;

/**
 * Shortens a long list: GC logs without a notable pause are folded into one row, where the first of them was.
 */
function foldRoutineGc(rows: (LogHits | FoldedLogs)[], answer: Correlation): (LogHits | FoldedLogs)[] {
  if (rows.length + (answer.keyLines?.length ?? 0) <= MAX_ROWS) return rows;
  const { gc = [], overlappingPauses = [] } = answer;
  const longGcPauses = gc.flatMap(({ pauses }) => pauses).filter(({ from, to }) => to - from >= 1_000);
  const notableUris = new Set([...longGcPauses, ...overlappingPauses].map(({ uri }) => uri));
  const gcLogUris = new Set(gc.flatMap(({ logs }) => logs));
  const isRoutine = ({ uri, hits, remark }: LogHits): boolean =>
    gcLogUris.has(uri) && hits.length > 0 && remark === undefined && !notableUris.has(uri);
  const parts = rows.filter(
    (row): row is LogHits => !('parts' in row) && isRoutine(row) && !(row.clockNote ?? row.provisional),
  );
  if (parts.length < 2) return rows;
  const folded = {
    parts,
    key: 'routine GC',
    words: t('{0} GC logs show no long pause near this time', parts.length),
  };
  const routine = new Set<LogHits | FoldedLogs>(parts);
  return rows.flatMap((row) => (row === parts[0] ? [folded] : routine.has(row) ? [] : [row]));
}

/** Names the client or server of a log: `server 4`, with its folder if another folder has the same myid. */
export function serverNameOf(uri: string, { pivot, logs }: Correlation): string | undefined {
  const all = [pivot, ...logs];
  const { member, client, node } = all.find((log) => log.uri === uri) ?? {};
  const excerptLine = /#L(\d+)(?:\.\d+)?$/.exec(uri)?.[1];
  // The row already shows the Markdown line at which the excerpt starts.
  if (member?.myid === undefined && excerptLine && node === t('excerpt at line {0}', excerptLine))
    return undefined;
  if (member?.myid === undefined) return member?.name ?? client ?? node;
  const server = t('server {0}', member.myid);
  const isShared = all.some((log) => log.member?.myid === member.myid && log.member?.name !== member.name);
  return isShared && member.name !== `myid-${member.myid}` ? t('{0} ({1})', server, member.name) : server;
}

/** Formats the distance from the correlated time, short enough for a row: `−9.2 s`, `+3 ms`. */
export function distanceText(ms: number): string {
  const absoluteMs = Math.abs(ms);
  if (absoluteMs < 0.5) return '0 ms';
  const sign = ms < 0 ? '−' : '+';
  if (absoluteMs < 999.5) return `${sign}${Math.round(absoluteMs)} ms`;
  return `${sign}${absoluteMs < 59_950 ? `${(absoluteMs / 1000).toFixed(1)} s` : formatSpan(absoluteMs)}`;
}

/** Adds the program to the name of a log's server or host, unless the file's name has it. */
function sourceNameOf(uri: string, answer: Correlation): string {
  const { client, program = '' } = answer.logs.find((log) => log.uri === uri) ?? {};
  const name = serverNameOf(uri, answer) ?? '';
  return client !== undefined || `${name} ${fileAndLine(uri, undefined)}`.includes(program)
    ? name
    : `${name} ${program}`.trim();
}

/** A file's name that would leave no room for the message, and the two ends to keep of it. */
const LONG_NAME = /^(.{10}).{12,}(.{22})$/u;

/** Formats `−9.2 s  server 4  gc.log:201`. */
export const lineLabel = (
  uri: string,
  hit: (Pick<Hit, 'line' | 'deltaMs'> & Pick<KeyLine, 'undated'>) | undefined,
  answer: Correlation,
): string =>
  [
    hit && !hit.undated && distanceText(hit.deltaMs),
    sourceNameOf(uri, answer),
    fileAndLine(uri, hit).replace(LONG_NAME, '$1…$2'),
  ]
    .filter(Boolean)
    .join('  ');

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
export function shortMessage({ brief, ...line }: Pick<KeyLine, 'text' | 'named' | 'brief'>): string {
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
  return brief === undefined ? message : `${brief.charAt(0).toUpperCase()}${brief.slice(1)} · ${message}`;
}

/** A row of the section "cause". */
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
      title: [t('JVM pause {0}', formatSpan(pause.to - pause.from)), serverNameOf(pause.uri, answer)]
        .filter(Boolean)
        .join(' · '),
      effect: `${pause.words} · ${pause.text}`,
      at: pause,
    }));
  if (!incident) return pauses;
  const { title, effect, lines } = incident;
  return [...pauses, { key: 'incident', title, effect, at: lines.find(isCauseLine) ?? cause ?? lines[0] }];
}
