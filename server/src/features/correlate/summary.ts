import { t } from '@vscode/l10n';
import type { Instant } from '../../log/instant.ts';
import { formatTime } from '../../log/zone.ts';
import type { Correlation, KeyLine, LogHits } from '../../protocol/correlation.ts';
import type { PauseOrFreeze } from '../../protocol/incidents.ts';
import { displayText } from '../../protocol/member.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';
import { type OutputBlock, listSection } from '../render/blocks.ts';
import {
  evidenceQuote,
  incidentEntry,
  type OutputStyle,
  recordingScriptBlocks,
  quoteSection,
} from '../render/incidentBlocks.ts';

export type EvidenceFormat = 'text' | 'markdown';

/** Lays out the incident, the pauses and freezes, and the key lines. Returns nothing if there are none. */
export function summaryBlocks(
  answer: Correlation,
  format: EvidenceFormat,
  style: OutputStyle,
): OutputBlock[] {
  const { incident, still: pauses = [], keyLines = [] } = answer;
  if (!incident && pauses.length + keyLines.length === 0) return [];
  return [
    ...whatHappenedBlocks({ ...answer, ...(incident && { incident: { ...incident, lines: [] } }) }, style),
    ...listSection(t('Pauses and freezes'), pauseRows(answer)),
    ...keyLineBlocks(
      format === 'text' ? keyLines.map((line) => ({ ...line, text: displayText(line) })) : keyLines,
      style,
    ),
    ...listSection(t('Other logs'), otherLogRows(answer)),
    ...listSection(t('Clock skew'), clockRows(answer, format)),
    ...recordingScriptBlocks(incident ? [incident] : []),
  ];
}

/** Lays out the incident, and any pause that explains a reported duration. */
export function whatHappenedBlocks(
  { incident, omissions, overlappingPauses = [] }: Correlation,
  style: OutputStyle,
): OutputBlock[] {
  const list = overlappingPauses
    .filter(({ isCause }) => isCause)
    .map(({ words, text }) => t('A pause on this server {0}: {1}.', words, text));
  if (!incident)
    list.push(
      omissions
        ? t('No outage found around this time, but the analysis is incomplete.')
        : t('No outage found around this time.'),
    );
  return [
    { heading: t('What happened') },
    ...(list.length > 0 ? [{ list }] : []),
    ...(incident ? [{ entry: incidentEntry(incident, style) }] : []),
  ];
}

function pauseRows({ still: pauses = [], gc = [], pivot }: Correlation): string[] {
  // A GC log may have pauses that are too short for this list.
  const isAllClear = pauses.length === 0 && !gc.some(({ verdict }) => verdict === 'paused');
  return isAllClear
    ? [t('None found in these logs.')]
    : pauses.map((pause) => pauseRow(pause, pivot.zone.name));
}

export const pauseRow = ({ words, from, to }: PauseOrFreeze, zone: string): string =>
  t('{0} ({1} to {2})', words, formatTime(from as Instant, zone), formatTime(to as Instant, zone));

export const keyLineBlocks = (keyLines: readonly KeyLine[], style: OutputStyle): OutputBlock[] =>
  quoteSection(
    t('Key lines'),
    keyLines.map((line) => ({
      ...evidenceQuote({ ...line, count: 1 }, style),
      time: formatDelta(line.deltaMs),
    })),
  );

/** Summarises the other logs, with one row for each kind of result. */
function otherLogRows({ logs }: Correlation): string[] {
  const near = logs.filter(({ hits }) => hits.length > 0);
  const lines = near.reduce((sum, { hits, more }) => sum + hits.length + more, 0);
  const silent = logs.filter(({ hits, landing }) => hits.length === 0 && !isUnusable(landing));
  return [
    ...(near.length === 0
      ? []
      : [
          lines === 1
            ? t('1 log with 1 line in the window')
            : t('{0} with {1} lines in the window', logCountText(near), lines),
        ]),
    ...(silent.length === 0 ? [] : [t('{0} with nothing near this time', logCountText(silent))]),
    ...unusableLogRows(logs),
  ];
}

/**
 * Lists the servers whose clocks are wrong. Plain text also gives the `--offset` option for an uncorrected
 * one.
 */
export function clockRows({ logs, pivot }: Correlation, format: EvidenceFormat): string[] {
  const rows = [pivot, ...logs].flatMap((log) => {
    const { node = '', clockAheadMs = 0, offsetMs = 0 } = log;
    if (clockAheadMs === 0) return 'clockNote' in log ? t('{0}: {1}', node, log.clockNote) : [];
    const total = Math.round(clockAheadMs + offsetMs);
    const option = `--offset ${node}=${total < 0 ? '' : '+'}${total}ms`;
    return format === 'text' ? t('{0}: correct it with {1}', node, option) : [];
  });
  return [...new Set(rows)];
}

export const unusableLogRows = (logs: readonly LogHits[]): string[] =>
  logs
    .filter(({ landing }) => isUnusable(landing))
    .map(({ uri, explanation }) =>
      t('{0}: {1}', decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1)), explanation),
    );

/**
 * Describes a log's time zone, its source, and any configured offset. Automatic corrections are reported
 * elsewhere.
 */
export function describeZone({
  zone,
  offsetMs = 0,
  clockAheadMs,
}: Pick<LogHits, 'zone' | 'clockAheadMs'> & { readonly offsetMs?: number }): string {
  const text = t('time zone {0} {1}', zoneLabel(zone.name), zone.reason);
  return offsetMs === 0 || clockAheadMs === 0
    ? text
    : t('{0}, clock corrected by {1}', text, formatDelta(offsetMs));
}

const isUnusable = (landing: LogHits['landing']): boolean =>
  landing === 'unreadable' || landing === 'no-time';

const logCountText = (logs: readonly LogHits[]): string =>
  logs.length === 1 ? t('1 log') : t('{0} logs', logs.length);
