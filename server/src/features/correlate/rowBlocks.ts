import { t } from '#translate';
import { whyHarmless } from '../../facts/messages/harmless.ts';
import { shortMessage } from '../../facts/routine/shortMessage.ts';
import { isDecodedFormat } from '../../log/decodedFormats.ts';
import { markedReason } from '../../output/assistant.ts';
import { type Cell, cellText, isCodeCell, type OutputBlock } from '../../output/blocks.ts';
import { locationText, type OutputStyle } from '../../output/incidentBlocks.ts';
import { type Correlation, isAboutPeriod, type LogHits } from '../../protocol/correlation.ts';
import {
  type CorrelationLayout,
  type ListedLine,
  moreLinesText,
  otherLogsText,
} from '../../protocol/correlationLayout.ts';
import { hasRelatedLine, type LogRow } from '../../protocol/logRows.ts';
import { markReason } from '../../protocol/marks.ts';
import { displayText, type MemberAt, roleLabel } from '../../protocol/member.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { truncated } from '../../protocol/truncated.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';

const MAX_TEXT_LENGTH = 180;

/** Only a terminal shortens messages and names addresses. Elsewhere, grep must find what is quoted. */
type RowStyle = OutputStyle & { readonly isTerminal?: boolean };

function textCell(line: Pick<ListedLine, 'text' | 'named' | 'isUnusual'>, { isTerminal }: RowStyle): Cell {
  const text = isTerminal && !line.isUnusual ? shortMessage(displayText(line)) : line.text;
  const short = text.replaceAll(/[\r\n]\s*/g, ' ').trim();
  // A long message must not cut off its exception.
  const parts = short.split(' · ').map((part) => truncated(part, MAX_TEXT_LENGTH));
  return { code: parts.join(' · ') };
}

const notesCell = (...notes: readonly (string | false | undefined)[]): string =>
  `(${notes.filter(Boolean).join(' · ')})`;

const foldText = (count: string, hint: string): string => ['…', count, hint && `(${hint})`].join(' ').trim();

function section(heading: string, columns: string[], rows: Cell[][], notes: string[]): OutputBlock[] {
  if (rows.length + notes.length === 0) return [];
  const hasLogText = rows.some((row) => row.some(isCodeCell));
  const list = [
    ...(hasLogText ? [] : rows.map((row) => row.map(cellText).filter(Boolean).join('  '))),
    ...notes,
  ];
  return [
    { heading },
    ...(hasLogText ? [{ columns: [...columns, t('Log text'), ''], rows, isDense: true as const }] : []),
    ...(list.length > 0 ? [{ list }] : []),
  ];
}

/** Lays out the one list. Lines of a period have their time, and others their distance. `hint` says how to unfold. */
export function lineBlocks(
  { lines, foldedLines }: Pick<CorrelationLayout, 'lines' | 'foldedLines'>,
  { pivot, before }: Correlation,
  style: RowStyle,
  hint: string,
  heading = t('In time order'),
): OutputBlock[] {
  const dayOf = (at: number): string => style.dateTime(at).slice(0, 10);
  const timeOf = ({ instant, deltaMs }: ListedLine): string =>
    isAboutPeriod(pivot) && dayOf(instant) === dayOf(pivot.instant)
      ? style.time(instant).slice(0, 8)
      : formatDelta(deltaMs);
  const rows = lines.map((line) => [
    { time: line.undated ? '' : timeOf(line) },
    line.source,
    textCell(line, style),
    notesCell(line.brief ?? line.title, 'decoded' in line && t('decoded'), locationText(line, style)),
  ]);
  return section(heading, [t('Time'), t('Where')], rows, [
    ...(foldedLines.length > 0 ? [foldText(moreLinesText(foldedLines.length), hint)] : []),
    ...(before?.notes ?? []),
  ]);
}

/** The heading says so if the time zone of the asked line is assumed. */
const isZoneOfPivot = ({ zone }: LogHits, { pivot }: Correlation): boolean =>
  pivot.zone.assumed && pivot.zone.name === zone.name;

/** Lays out one row for each server and open log, the other end first, and names the folded logs that could not be searched. */
export function serverBlocks(
  { otherEnds, servers, logs, foldedLogs }: CorrelationLayout,
  answer: Correlation,
  style: RowStyle,
  hint: string,
  isExplained = false,
): OutputBlock[] {
  const open = [...new Set([...otherEnds, ...servers, ...logs])].filter(
    ({ isListed, log }) => !style.isTerminal || !isListed || log?.remark,
  );
  const rows = open.map((row) => {
    const { name, host, member, uri, log, line } = row;
    // Beside a known cause, a server's ordinary line only happens to be the nearest.
    const isIncidental = isExplained && servers.some((server) => server === row) && isOrdinary(row);
    const status = row.status ?? (isIncidental ? t('nothing else stands out') : undefined);
    return [
      name || (log?.format === 'zookeeper' ? t('server unknown') : ''),
      [host, member && rolesText(member)].filter(Boolean).join(' · '),
      { time: line && !status ? formatDelta(line.deltaMs) : '' },
      line && !status ? textCell(line, style) : markedReason(status ?? ''),
      notesCell(
        !status && log && markReason(log, answer),
        log?.remark,
        !status && log?.clockNote,
        log?.zone.assumed &&
          line &&
          !isZoneOfPivot(log, answer) &&
          t('time zone {0} assumed', zoneLabel(log.zone.name)),
        !status && isDecodedFormat(log?.format ?? '') && t('decoded'),
        // The nearest line of a silent log is not about this moment.
        line?.line === undefined || (status && log?.landing === 'silent')
          ? style.nameOf(uri)
          : locationText({ uri, line: line.line }, style),
      ),
    ];
  });
  return section(t('At this moment'), [t('Where'), '', t('Time')], rows, [
    ...(foldedLogs.length > 0 ? [foldText(otherLogsText(foldedLogs.length), hint)] : []),
    ...unusableLogRows(
      foldedLogs.flatMap(({ log }) => log ?? []),
      style,
    ),
  ]);
}

function isOrdinary({ line, log }: LogRow): boolean {
  if (!line || log?.remark || (log && hasRelatedLine(log))) return false;
  const { kind = '' } = line;
  return line.level === 'INFO' || whyHarmless({ kind, message: line.text, fields: {} }) !== undefined;
}

/** Formats a role, and the one at the end of the window: `looking → leader`. */
function rolesText({ state, role = state, unsynced, turns = [] }: MemberAt): string {
  const last = turns.findLast(({ deltaMs }) => deltaMs > 0)?.role ?? role;
  return `${roleLabel(role ?? '', unsynced)} ${last && last !== role ? `→ ${roleLabel(last)}` : ''}`.trim();
}

export const unusableLogRows = (logs: readonly LogHits[], { nameOf }: OutputStyle): string[] =>
  logs
    .filter(({ landing }) => landing === 'unreadable' || landing === 'no-time')
    .map(({ uri, explanation }) => t('{0}: {1}', nameOf(uri), markedReason(explanation)));
