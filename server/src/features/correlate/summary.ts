import { t } from '@vscode/l10n';
import { sentences } from '../../advice/step.ts';
import type { Instant } from '../../log/instant.ts';
import { formatTime } from '../../log/zone.ts';
import { type Correlation, isAboutPeriod, type KeyLine, type LogHits } from '../../protocol/correlation.ts';
import type { IncidentLine, PauseOrFreeze } from '../../protocol/incidents.ts';
import { displayText } from '../../protocol/member.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { neededLabelOf } from '../../protocol/unusual.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';
import { type OutputBlock, listSection } from '../render/blocks.ts';
import {
  adviceFields,
  evidenceQuote,
  incidentEntry,
  locationText,
  type OutputStyle,
  recordingScriptBlocks,
  quoteSection,
} from '../render/incidentBlocks.ts';
import { shortText } from '../unusual/unusualBlocks.ts';

export type EvidenceFormat = 'text' | 'markdown';

const MAX_ROW_LENGTH = 140;

/** Lays out the answer, and then the advice. Returns nothing if the incidents are not known yet. */
export function summaryBlocks(
  answer: Correlation,
  format: EvidenceFormat,
  style: OutputStyle,
): OutputBlock[] {
  const { incident, state, pivot, still: pauses = [], keyLines = [] } = answer;
  if (!incident && !state && pauses.length + keyLines.length === 0) return [];
  const finding = incident && { ...incident, lines: [] };
  return [
    ...whatHappenedBlocks({ ...answer, ...(finding && { incident: finding }) }, style),
    ...beforeBlocks(answer, style),
    ...keyLineBlocks(
      format === 'text' ? keyLines.map((line) => ({ ...line, text: displayText(line) })) : keyLines,
      style,
    ),
    ...listSection(
      t('Pauses and freezes'),
      pauses.map((pause) => pauseRow(pause, pivot.zone.name)),
    ),
    ...adviceBlocks(answer),
    ...listSection(t('Clock skew'), clockRows(answer, format)),
    ...recordingScriptBlocks(incident ? [incident] : []),
  ];
}

/** Lays out any pause that explains a reported duration, the finding without its advice, and ZooKeeper's state. */
export function whatHappenedBlocks(answer: Correlation, style: OutputStyle): OutputBlock[] {
  const { incident, overlappingPauses = [] } = answer;
  const pauses = overlappingPauses
    .filter(({ isCause }) => isCause)
    .map(({ words, text }) => t('A pause on this server {0}: {1}.', words, text));
  const state = stateRows(answer, style);
  return [
    { heading: t('What happened') },
    ...(pauses.length > 0 ? [{ list: pauses }] : []),
    ...(incident ? [{ entry: incidentEntry(incident, style, '', false) }] : []),
    ...(state.length > 0 ? [{ list: state }] : []),
  ];
}

/** States whether ZooKeeper was serving and, without a finding at this time, where the nearest one is. */
export function stateRows(
  { state, incident, nearestFinding: nearest, omissions }: Correlation,
  style: OutputStyle,
): string[] {
  return [
    state && sentences(state.title, state.details),
    !incident && omissions && t('The analysis is incomplete.'),
    !incident && nearest && t('Nearest finding: {0}, from {1}.', nearest.title, style.dateTime(nearest.from)),
  ].filter((row) => typeof row === 'string');
}

export function adviceBlocks({ incident }: Correlation): OutputBlock[] {
  const fields = incident ? adviceFields(incident) : [];
  return fields.length > 0 ? [{ fields }] : [];
}

/** Lays out the rows before the pivot. Those of a period have their time, and others their distance. */
export function beforeBlocks({ before, pivot }: Correlation, style: OutputStyle): OutputBlock[] {
  if (!before || before.rows.length + before.notes.length === 0) return [];
  const rows = before.rows.map((row) => {
    const line = row.lines[0] as IncidentLine;
    const label = neededLabelOf(row);
    const isOnSameDay =
      style.dateTime(row.instant).slice(0, 10) === style.dateTime(pivot.instant).slice(0, 10);
    return [
      {
        time:
          isAboutPeriod(pivot) && isOnSameDay
            ? style.time(row.instant).slice(0, 8)
            : formatDelta(row.instant - pivot.instant),
      },
      row.source,
      { code: shortText(line, MAX_ROW_LENGTH) },
      `(${[label, locationText(line, style)].filter(Boolean).join(' · ')})`,
    ];
  });
  return [
    { heading: pivot.uri === undefined ? t('Unusual up to this time') : t('Before this line') },
    ...(rows.length > 0
      ? [{ columns: [t('Time'), t('Where'), t('Log text'), ''], rows, isDense: true as const }]
      : []),
    ...(before.notes.length > 0 ? [{ list: before.notes }] : []),
  ];
}

export const pauseRow = ({ words, from, to }: PauseOrFreeze, zone: string): string =>
  t('{0} ({1} to {2})', words, formatTime(from as Instant, zone), formatTime(to as Instant, zone));

export const keyLineBlocks = (keyLines: readonly KeyLine[], style: OutputStyle): OutputBlock[] =>
  quoteSection(
    t('Key lines'),
    keyLines.map((line) => ({
      ...evidenceQuote({ ...line, count: 1 }, style),
      time: line.undated ? '' : formatDelta(line.deltaMs),
    })),
  );

/** Counts the other logs, and names those that could not be searched. */
export function otherLogRows({ logs }: Correlation, format: EvidenceFormat): string[] {
  const near = logs.filter(({ hits }) => hits.length > 0);
  const lines = near.reduce((sum, { hits, more }) => sum + hits.length + more, 0);
  const silent = logs.filter(({ hits, landing }) => hits.length === 0 && !isUnusable(landing));
  const counts = [
    lines === 1 && t('1 log with 1 line in the window'),
    lines > 1 && t('{0} with {1} lines in the window', logCountText(near), lines),
    silent.length > 0 && t('{0} with nothing near this time', logCountText(silent)),
  ].filter(Boolean);
  const hint = format === 'text' ? [t('--all lists them')] : [];
  return [...(counts.length > 0 ? [[...counts, ...hint].join(' · ')] : []), ...unusableLogRows(logs)];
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
