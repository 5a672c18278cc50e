import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import type { Instant } from '../../log/instant.ts';
import { formatTime } from '../../log/zone.ts';
import { type OutputBlock, listSection } from '../../output/blocks.ts';
import { trafficTexts } from '../../output/findingBlock.ts';
import { adviceFields, type OutputStyle, recordingBlocks } from '../../output/incidentBlocks.ts';
import { hasOpenCause } from '../../output/storyFields.ts';
import { verdictEntry } from '../../output/verdictEntry.ts';
import type { Correlation, LogHits } from '../../protocol/correlation.ts';
import { layOutCorrelation } from '../../protocol/correlationLayout.ts';
import { hostChangesText } from '../../protocol/hostChanges.ts';
import type { PauseOrFreeze } from '../../protocol/incidents.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { directionLines, trafficRows } from '../../protocol/traffic.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';
import { hostChangeBlocks } from './hostChanges.ts';
import { lineBlocks, serverBlocks } from './rowBlocks.ts';

export type EvidenceFormat = 'text' | 'markdown';

/** Lays out the answer, and then the advice. With `all`, each log follows in full, in place of the servers' rows. */
export function summaryBlocks(
  answer: Correlation,
  format: EvidenceFormat,
  style: OutputStyle,
  all: boolean,
): OutputBlock[] {
  const { incident, pivot, still: pauses = [], before: { changes } = {} } = answer;
  const layout = layOutCorrelation(answer, { except: all ? trafficRows(incident) : [] });
  const rowStyle = { ...style, isTerminal: format === 'text' };
  const isExplained = rowStyle.isTerminal && incident !== undefined && !hasOpenCause(incident.cause);
  const hint = format === 'text' ? t('--all lists them') : '';
  return [
    ...whatHappenedBlocks(answer, style, all),
    ...lineBlocks(layout, answer, rowStyle, hint),
    ...(all ? hostChangeBlocks(changes, pivot.instant, style) : []),
    ...(!all && changes && hint ? [{ list: [`… ${hostChangesText(changes)} (${hint})`] }] : []),
    ...(all
      ? listSection(
          t('Pauses and freezes'),
          pauses.map((pause) => pauseRow(pause, pivot.zone.name)),
        )
      : serverBlocks(layout, answer, rowStyle, hint, isExplained)),
    ...adviceBlocks(answer),
    ...listSection(t('Clock skew'), clockRows(answer, format)),
    ...recordingBlocks(incident ? [incident] : []),
  ];
}

/**
 * Lays out any pause that explains a reported duration, the finding without its advice, and ZooKeeper's state.
 * With `all`, the traffic is listed even if it decides nothing.
 */
export function whatHappenedBlocks(answer: Correlation, style: OutputStyle, all = false): OutputBlock[] {
  const { incident, overlappingPauses = [] } = answer;
  const pauses = overlappingPauses
    .filter(({ isCause }) => isCause)
    .map(({ words, text }) => t('A pause on this server {0}: {1}.', words, text));
  const state = stateRows(answer, style);
  if (!incident && pauses.length + state.length === 0) return [];
  const foldedTraffic = all ? trafficRows(incident) : [];
  // The entry itself says what the data misses.
  const traffic = incident?.trafficFolded ? foldedTraffic : directionLines(incident);
  return [
    { heading: t('What happened') },
    ...(pauses.length > 0 ? [{ list: pauses }] : []),
    ...(incident ? [{ entry: verdictEntry({ ...incident, lines: [] }, style, false) }] : []),
    ...(state.length > 0 ? [{ list: state }] : []),
    ...listSection(t('Traffic'), trafficTexts(traffic, style)),
  ];
}

/** States whether ZooKeeper was serving and, without a finding at this time, where the nearest one is. */
export function stateRows(
  { state, incident, nearestFinding: nearest, omissions }: Correlation,
  style: OutputStyle,
): string[] {
  // Beside a finding, a bare "unknown" would seem to doubt it.
  const isBare =
    incident !== undefined && state?.writes === 'unknown' && state.details === '' && !state.clients;
  const isStated = (state?.resumed ? 'yes' : state?.writes) === incident?.verdict?.state?.writes;
  return [
    state && !isBare && sentences(!isStated && state.title, state.details),
    !incident && omissions && t('The analysis is incomplete.'),
    !incident && nearest && t('Nearest finding: {0}, from {1}.', nearest.title, style.dateTime(nearest.from)),
  ].flatMap((row) => row || []);
}

export function adviceBlocks({ incident }: Correlation): OutputBlock[] {
  if (!incident) return [];
  // The answer has the unusual rows itself.
  const steps = incident.cause.steps?.filter(({ linkToUnusual }) => linkToUnusual === undefined);
  const fields = adviceFields({ ...incident, cause: { ...incident.cause, ...(steps && { steps }) } });
  return fields.length > 0 ? [{ fields }] : [];
}

const pauseRow = ({ words, from, to }: PauseOrFreeze, zone: string): string =>
  t('{0} ({1} to {2})', words, formatTime(from as Instant, zone), formatTime(to as Instant, zone));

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
    : t('{0}, clock corrected by {1}', text, formatDelta(-offsetMs));
}
