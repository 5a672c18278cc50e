import { t } from '@vscode/l10n';
import { aheadWords } from '../correlation/skew/skewWords.ts';
import type { Instant } from '../log/instant.ts';
import { formatTime } from '../log/zone.ts';
import type { Correlation, LogHits } from '../protocol/correlation.ts';
import type { Highlight, Standstill } from '../protocol/incidents.ts';
import { saidIn } from '../protocol/member.ts';
import { formatDelta } from '../protocol/spans.ts';
import { visibleText } from '../protocol/visibleText.ts';
import { escapeMarkdown, inlineCode } from './markdown.ts';

type Format = 'text' | 'markdown';

/** Writes what happened, who stood still, and the lines that tell most, in sections; none where nothing of that is known. */
export function summarySections(
  answer: Correlation,
  format: Format,
  nameOf: (uri: string) => string,
): string[] {
  const { incident, still = [], highlights = [], pivot } = answer;
  if (!incident && still.length + highlights.length === 0) return [];
  const zone = pivot.zone.name;
  return [
    whatHappenedSection(answer, format, nameOf),
    section(t('Stood still'), stillRows(still, zone), format),
    linesOf(highlights, format, zone, nameOf),
    section(t('Other logs'), restRows(answer), format),
    section(t('Clocks that are off'), clockRows(answer, format), format),
  ].filter((one) => one !== '');
}

export const whatHappenedSection = (
  answer: Correlation,
  format: Format,
  nameOf: (uri: string) => string,
): string => section(t('What happened'), incidentRows(answer, nameOf), format);

/** A title with rows below it; empty without rows. */
export function section(title: string, rows: readonly string[], format: Format): string {
  if (rows.length === 0) return '';
  return format === 'text'
    ? [title, ...rows.map((row) => `  ${visibleText(row)}`)].join('\n')
    : [`#### ${title}`, '', ...rows.map((row) => `- ${escapeMarkdown(row)}`)].join('\n');
}

/** The incident's sentence, and the line of its cause, which is not among the lines that tell. */
function incidentRows({ incident, pivot }: Correlation, nameOf: (uri: string) => string): string[] {
  if (!incident) return [t('No incident that these logs tell of.')];
  const { at } = incident.cause;
  const cause = incident.lines.find(({ uri, line }) => uri === at?.uri && line === at.line);
  const isAskedAbout = at?.uri === pivot.uri && at?.line === pivot.line;
  return [
    incident.words,
    ...(cause && !isAskedAbout ? [`${nameOf(cause.uri)}:${cause.line + 1}  ${saidIn(cause)}`] : []),
  ];
}

const stillRows = (still: readonly Standstill[], zone: string): string[] =>
  still.length === 0
    ? [t('nobody, as far as these logs tell')]
    : still.map(({ words, from, to }) => t('{0} ({1} to {2})', words, timeOf(from, zone), timeOf(to, zone)));

const timeOf = (at: number, zone: string): string => formatTime(at as Instant, zone);

function linesOf(
  highlights: readonly Highlight[],
  format: Format,
  zone: string,
  nameOf: (uri: string) => string,
): string {
  if (highlights.length === 0) return '';
  const place = ({ uri, line }: Highlight): string => `${nameOf(uri)}:${line + 1}`;
  if (format === 'text') {
    const rows = highlights.map(
      (one) =>
        `  ${formatDelta(one.deltaMs).padStart(10)}  ${visibleText(one.title)}\n${' '.repeat(14)}${visibleText(`${place(one)}  ${saidIn(one)}`)}`,
    );
    return [t('Lines that tell'), ...rows].join('\n');
  }
  const rows = highlights.map((one) => {
    const cells = [formatDelta(one.deltaMs), timeOf(one.instant, zone), escapeMarkdown(one.title)];
    return `| ${[...cells, inlineCode(`${place(one)} ${visibleText(saidIn(one))}`).replaceAll('|', '\\|')].join(' | ')} |`;
  });
  const columns = [t('time'), t('what'), t('line')];
  return [
    `#### ${t('Lines that tell')}`,
    '',
    `| | ${columns.join(' | ')} |`,
    '| ---: | --- | --- | --- |',
    ...rows,
  ].join('\n');
}

/** What the other logs have, in a row for each kind of answer. */
function restRows({ logs }: Correlation): string[] {
  const near = logs.filter(({ hits }) => hits.length > 0);
  const lines = near.reduce((sum, { hits, more }) => sum + hits.length + more, 0);
  const mute = logs.filter(({ hits, landing }) => hits.length === 0 && !isUnread(landing));
  const unread = logs.filter(({ landing }) => isUnread(landing));
  return [
    ...(near.length === 0 ? [] : [t('{0} with {1} lines in the window', countOf(near), lines)]),
    ...(mute.length === 0 ? [] : [t('{0} silent about this moment', countOf(mute))]),
    ...unread.map(({ uri, explanation }) => t('{0}: {1}', uri.slice(uri.lastIndexOf('/') + 1), explanation)),
  ];
}

/** The clocks that spoil distances, and in a terminal what puts them right. */
export function clockRows({ logs, pivot }: Correlation, format: Format): string[] {
  const rows = logs.flatMap(({ node = '', clockNote, clockAheadMs: ahead, offsetMs }) => {
    if (ahead === undefined) return clockNote === undefined ? [] : [t('{0}: {1}', node, clockNote)];
    const words = t('{0}: {1}', node, aheadWords(ahead));
    const total = Math.round(ahead + offsetMs);
    const option = `--offset ${node}=${total < 0 ? '' : '+'}${total}ms`;
    return [format === 'text' ? t('{0}; {1} corrects it', words, option) : words];
  });
  const own = pivot.clockAheadMs;
  const asked = own === undefined ? [] : [t('the line asked about: {0}', aheadWords(own))];
  return [...new Set([...asked, ...rows])];
}

export const isUnread = (landing: LogHits['landing']): boolean =>
  landing === 'unreadable' || landing === 'no-time';

const countOf = (logs: readonly LogHits[]): string =>
  logs.length === 1 ? t('1 log') : t('{0} logs', logs.length);
