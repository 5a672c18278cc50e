import { t } from '#translate';
import type { Page } from '../../output/blocks.ts';
import {
  evidenceQuote,
  omissionBlocks,
  recordingBlocks,
  type OutputStyle,
} from '../../output/incidentBlocks.ts';
import { verdictEntry } from '../../output/verdictEntry.ts';
import type { Correlation } from '../../protocol/correlation.ts';
import { layOutCorrelation } from '../../protocol/correlationLayout.ts';
import type { IncidentLine } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { windowNotes } from '../../protocol/omissions.ts';
import { lineBlocks, unusableLogRows } from './rowBlocks.ts';
import { clockRows, stateRows, describeZone } from './summary.ts';

/**
 * Lays out a correlation for a ticket: the incident, the evidence from all servers in time order, and notes
 * on clocks. Returns undefined if there is neither an incident nor a key line.
 */
export function ticketPageOf(answer: Correlation, style: OutputStyle): Page | undefined {
  const { incident, keyLines = [], pivot, logs, unread = [] } = answer;
  if (!incident && keyLines.length === 0) return undefined;
  const lines = evidenceOf(answer);
  const unusual = layOutCorrelation(answer).lines.filter(
    (line) => line.isUnusual && !lines.some((other) => isSameLine(line, other)),
  );
  const logsNeedingZoneNote = logs.filter(
    ({ uri, zone, offsetMs, clockAheadMs }) =>
      lines.some((line) => line.uri === uri) &&
      (zone.name !== pivot.zone.name || zone.assumed || (offsetMs !== 0 && clockAheadMs !== 0)),
  );
  const notes = [
    ...stateRows(answer, style),
    describeZone(pivot),
    ...logsNeedingZoneNote.map((log) => t('{0}: {1}', style.nameOf(log.uri), describeZone(log))),
    ...windowNotes(answer),
    ...clockRows(answer, 'markdown'),
    ...unusableLogRows(
      logs.filter(({ uri }) => !unread.some((file) => file.uri === uri)),
      style,
    ),
    ...unread.map(({ uri, reason }) => t('{0}: {1}', style.nameOf(uri), reason)),
  ];
  return {
    title: incident
      ? `${style.dateTime(incident.from)} · ${incident.title}`
      : t('Around {0}', style.dateTime(pivot.instant)),
    blocks: [
      ...omissionBlocks(answer),
      incident
        ? { entry: verdictEntry({ ...incident, lines }, style) }
        : { quotes: lines.map((line) => evidenceQuote(line, style)) },
      { list: notes },
      ...lineBlocks({ lines: unusual, foldedLines: [] }, answer, style, '', t('Unusual')),
      ...recordingBlocks(incident ? [incident] : []),
    ],
  };
}

/**
 * Returns the key lines, the incident's evidence and the line that the user asked about (the pivot), without
 * duplicates and in time order.
 */
function evidenceOf({ pivot, incident, keyLines = [] }: Correlation): IncidentLine[] {
  const { uri, line, instant, text } = pivot;
  const all: IncidentLine[] = [
    ...keyLines.map((keyLine) => {
      const role = incident?.lines.find((other) => isSameLine(keyLine, other))?.role;
      return { ...keyLine, count: 1, ...(role && { role }) };
    }),
    ...(incident?.lines ?? []),
    ...(uri === undefined || line === undefined
      ? []
      : [{ uri, line, instant, text, ...('decoded' in pivot && { decoded: true }) }]),
  ];
  return all
    .filter((candidate, index) => all.findIndex((other) => isSameLine(candidate, other)) === index)
    .sort((a, b) => Number(a.undated ?? false) - Number(b.undated ?? false) || a.instant - b.instant);
}
