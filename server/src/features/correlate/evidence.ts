import { t } from '#translate';
import { isDecodedFormat, levelOrDecoded } from '../../log/decodedFormats.ts';
import type { OutputBlock, Page } from '../../output/blocks.ts';
import { omissionBlocks, type OutputStyle, outputStyleFor } from '../../output/incidentBlocks.ts';
import { asMarkdown } from '../../output/markdown.ts';
import { escapeMarkdown } from '../../output/markdownText.ts';
import { pageWithHosts } from '../../output/hostNames.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { asText } from '../../output/text.ts';
import {
  type Correlation,
  type Hit,
  isAboutPeriod,
  type LogHits,
  withPrecisionOf,
} from '../../protocol/correlation.ts';
import { lineOfLog } from '../../protocol/marks.ts';
import { type LogWriter, nodeLabel, roleLabel, displayText } from '../../protocol/member.ts';
import { windowNotes } from '../../protocol/omissions.ts';
import { rankLogs } from '../../protocol/rankLogs.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';
import { type ServerHost, serverHostsOf } from '../../workspace/nodes/serverHosts.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { type EvidenceFormat, summaryBlocks, describeZone } from './summary.ts';
import { ticketPageOf } from './ticket.ts';

/** The level of the title in Markdown, which is pasted into notes. */
const TITLE_LEVEL = 3;

/**
 * Formats a correlation like {@link formatEvidence}, but with the logs' original text and with secrets
 * masked.
 */
export async function evidenceToShare(
  answer: Correlation,
  snapshot: Snapshot,
  format: EvidenceFormat,
  nameOf: (uri: string) => string,
  all?: boolean,
): Promise<string> {
  const { shown, notes } = await prepareForDisplay(answer, snapshot);
  const text = formatEvidence(shown, format, nameOf, { all, hosts: serverHostsOf(snapshot) });
  return [text, ...notes.map((note) => `${format === 'text' ? note : escapeMarkdown(note)}\n`)].join('\n');
}

/**
 * Formats a correlation as terminal text or as Markdown for notes.
 *
 * Times are in the pivot's time zone, and each log states its own zone and the source of it. `nameOf` gives
 * the display name of a uri. The lines of each log appear only with `all`.
 */
export function formatEvidence(
  answer: Correlation,
  format: EvidenceFormat,
  nameOf: (uri: string) => string,
  {
    all = false,
    hosts = [],
  }: { readonly all?: boolean | undefined; readonly hosts?: readonly ServerHost[] } = {},
): string {
  const style = outputStyleFor(answer.pivot.zone.name, nameOf);
  const ticketPage = format === 'markdown' && !all ? ticketPageOf(answer, style) : undefined;
  const page = pageWithHosts(ticketPage ?? correlationPage(answer, format, style, all), hosts);
  return format === 'text'
    ? asText([{ heading: page.title }, ...page.blocks])
    : asMarkdown(page, TITLE_LEVEL);
}

function correlationPage(
  answer: Correlation,
  format: EvidenceFormat,
  style: OutputStyle,
  all: boolean,
): Page {
  const title = correlationTitle(answer, style);
  const { pivot, gc = [] } = answer;
  const notes = [describeZone(pivot), pivot.reason ?? [], windowNotes(answer)].flat();
  // Until the incidents are known, the logs are the whole answer.
  const listsLogs = all || !answer.state;
  const summary = summaryBlocks(answer, format, style, listsLogs);
  const headerBlocks = [
    ...omissionBlocks(answer),
    { list: notes },
    ...(isAboutPeriod(pivot) ? [] : [{ code: lineText(format, pivot) }]),
    ...summary,
  ];
  if (!listsLogs) return { title, blocks: headerBlocks };
  const shownServers = new Set<string>();
  const pauses = gc.map(({ node, writerName = node, logs, words }) => [
    writerName ?? style.nameOf(logs[0] ?? ''),
    words,
  ]);
  const blocks = [
    ...headerBlocks,
    ...(pauses.length === 0
      ? []
      : [{ heading: t('GC pauses by server') }, { columns: [t('Server'), 'GC'], rows: pauses }]),
    ...rankLogs(answer).flatMap((log) => [
      { heading: logHeading(log, style) },
      { list: [clockNote(log, pivot.zone.name), ...roleChangesNote(log, shownServers)] },
      ...hitBlocks(log, format, style),
    ]),
  ];
  return { title, blocks };
}

/** Formats a log's heading: `8 · 10.255.0.141 · leader · node8/zookeeper.log:12  0.6 s after`. */
function logHeading(log: LogHits, { nameOf }: OutputStyle): string {
  const line = lineOfLog(log);
  const isNearest = !line || line.byteOffset === log.nearest?.byteOffset;
  const distance = isNearest
    ? log.explanation
    : [formatDelta(line.deltaMs), log.remark, log.clockNote].filter(Boolean).join(t('; '));
  return `${logTitle(log, nameOf(log.uri))}${line ? lineSuffix(line) : ''}  ${distance}`;
}

function correlationTitle({ pivot, window }: Correlation, { dateTime, nameOf }: OutputStyle): string {
  if (pivot.uri === undefined)
    return t('Around {0} ({1})', withPrecisionOf(pivot, dateTime(pivot.instant)), window.reason);
  const location = `${logTitle(pivot, nameOf(pivot.uri))}${lineSuffix(pivot)}`;
  return t('Around {0} on {1} ({2})', dateTime(pivot.instant), location, window.reason);
}

function hitBlocks(
  { hits, more, format: logFormat }: LogHits,
  format: EvidenceFormat,
  { time }: OutputStyle,
): OutputBlock[] {
  const rows = hits.map((hit) => [
    { time: formatDelta(hit.deltaMs) },
    { time: time(hit.instant) },
    { time: String((hit.line ?? 0) + 1) },
    format === 'text' && isDecodedFormat(logFormat) ? '' : levelOrDecoded(logFormat, hit.level),
    { code: lineText(format, hit) },
  ]);
  return [
    ...(rows.length === 0 ? [] : [{ columns: ['', t('time'), t('line'), t('level'), t('message')], rows }]),
    ...(more === 0 ? [] : [{ list: [t('and {0} more in the window', more)] }]),
  ];
}

function clockNote(log: LogHits, displayZone: string): string {
  return zoneLabel(log.zone.name) === zoneLabel(displayZone)
    ? describeZone(log)
    : t('{0}; times shown in {1}', describeZone(log), zoneLabel(displayZone));
}

/** Lists a server's role changes in the window, once for all its logs: `8 becomes looking +0.021 s`. */
function roleChangesNote({ member }: LogHits, shownServers: Set<string>): string[] {
  const roleChanges = member?.turns ?? [];
  const server = member && String(member.myid ?? member.name);
  if (server === undefined || roleChanges.length === 0 || shownServers.has(server)) return [];
  shownServers.add(server);
  const changeTexts = roleChanges.map(({ role, deltaMs }) => `${roleLabel(role)} ${formatDelta(deltaMs)}`);
  return [
    t(
      '{0} becomes {1}',
      member?.myid === undefined ? server : t('server {0}', server),
      changeTexts.join(t(', ')),
    ),
  ];
}

/**
 * Formats `8 · 10.255.0.141 · leader · node8/zookeeper.log`. A label that the path's folders give is left
 * out.
 */
function logTitle(log: LogWriter, name: string): string {
  const label = nodeLabel(log);
  const words = name.split(/[\\/]/);
  const isInPath = log.client
    ? log.client.split(' ').every((word) => name.includes(word))
    : words.includes(label ?? '');
  return label === undefined || isInPath ? name : `${label} · ${name}`;
}

const lineSuffix = ({ line }: Pick<Hit, 'line'>): string => (line === undefined ? '' : `:${line + 1}`);

/** Terminal text adds server names to addresses. Markdown gets shared, so it keeps the log's own text. */
const lineText = (format: EvidenceFormat, line: Pick<Hit, 'text' | 'named'>): string =>
  (format === 'text' ? displayText(line).replace(/\s+/g, ' ') : line.text.replace(/[\r\n]\s*/g, ' ')).trim();
