import { t } from '#translate';
import type { Cluster } from '../../facts/cluster.ts';
import { longSpanNote } from '../../facts/messages/messages.ts';
import { newestPartNote } from '../../facts/messages/repeatedWarnings.ts';
import { samplingNote } from '../../facts/messages/scannedRows.ts';
import { enclosingSpan, type Omission, omissionText } from '../../facts/omissions.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import type { Interval } from '../../log/instant.ts';
import type { Correlation } from '../../protocol/correlation.ts';
import { type IncidentsAnswer, otherNotes } from '../../protocol/incidents.ts';
import { mostCommonZone } from '../clusterHistory.ts';

type Notes = Pick<IncidentsAnswer, 'omissions' | 'notes'>;

/**
 * Describes the data that a limit or a damaged file kept out of the analysis of a span. `extraOmissions` are
 * those that apply only to the current answer.
 * With `isTerse`, the limits that a flood of messages reached share a note.
 */
export function omissionNotes(
  { cluster, omissions }: ClusterIncidents,
  span: { readonly from: number; readonly to: number },
  extraOmissions: readonly Omission[] = [],
  isTerse = false,
): string[] {
  const all = [...omissions, ...cluster.omissions.within(span), ...extraOmissions];
  return (isTerse ? withOneFloodNote(all) : all).map((omission) =>
    omissionText(omission, mostCommonZone(cluster.ensemble)),
  );
}

function withOneFloodNote(all: readonly Omission[]): readonly Omission[] {
  const floodNotes = new Set([samplingNote(), longSpanNote(), newestPartNote()]);
  const spans = all.flatMap(({ note, span }) => (floodNotes.has(note) && span) || []);
  if (spans.length < 2) return all;
  const note = t('Some messages are too many, and were read or counted only in part.');
  return [
    { note, span: enclosingSpan(spans) },
    ...all.filter((other) => !floodNotes.has(other.note) || !other.span),
  ];
}

/**
 * Returns an answer's omissions and notes, with the omissions recorded for the span since the answer was
 * built.
 */
export function withLaterOmissions(
  { omissions = [], notes }: Notes,
  cluster: Cluster,
  span: Interval,
): Notes {
  const later = cluster.omissions
    .within(span)
    .filter(({ note }) => !omissions.some((text) => text.startsWith(note)))
    .map((omission) => omissionText(omission, mostCommonZone(cluster.ensemble)));
  const all = [...later, ...omissions];
  return { ...(all.length > 0 && { omissions: all }), notes: [...later, ...notes] };
}

/**
 * Sets the omissions of a correlation, replacing earlier ones, and repeats them at the start of its notes.
 */
export function withOmissions(correlation: Correlation, omissions: string[]): Correlation {
  const { omissions: earlier = [], ...answer } = correlation;
  if (omissions.length + earlier.length === 0) return answer;
  const notes = [...omissions, ...otherNotes({ omissions: earlier, notes: answer.window.notes ?? [] })];
  return { ...answer, ...(omissions.length > 0 && { omissions }), window: { ...answer.window, notes } };
}
