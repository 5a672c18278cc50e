// Decides which notes belong to a report. A README or the notes of another case may lie beside the logs.
import { t } from '#translate';
import { type KnownLines, knownLines, omittedLinesNotes } from '../../files/knownLines.ts';
import { isLog } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { hasCommand } from '../../log/commandSecrets.ts';
import type { Span } from '../../log/instant.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import type { NotedLine } from '../../protocol/notes.ts';
import type { Report } from '../../protocol/report.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { notedLines, type NotesAccess } from '../notes/notedLines.ts';
import { findNotesLead } from '../notes/notesLead.ts';

/** The report on one incident has the noted lines from this long before it, because a trigger comes first. */
const NOTE_LEAD_MS = 600_000;

/** Adds the lines that the user noted. Without a `period`, the report is on one finding, and gets no lead. */
export async function withUserNotes(
  report: Report,
  period: Span | undefined,
  snapshot: Snapshot,
  chosen: NotesAccess,
  control: TaskControl,
): Promise<Report> {
  const { from, to } = period ?? { from: report.from - NOTE_LEAD_MS, to: report.to };
  const all = await notedLines(snapshot, chosen, control);
  const isInPeriod = ({ original }: NotedLine): boolean =>
    original !== undefined &&
    (original.instant === undefined || (from <= original.instant && original.instant <= to));
  const own = ownNotes(report, all, snapshot, chosen);
  // A line that is gone has no time. It stays with the other entries of its notes.
  const quoted = from === -Infinity && to === Infinity ? own : all.filter(isInPeriod).map(({ uri }) => uri);
  const entries = all.filter((entry) => (entry.original ? isInPeriod(entry) : quoted.includes(entry.uri)));
  const quotes = await mapConcurrently(entries, 1, (entry) => knownQuote(entry, snapshot));
  const noted = entries.map((entry, at) => ({
    ...entry,
    text: quotes[at]?.lines.filter(Boolean).join('\n') ?? '',
  }));
  const lead = period && (await findNotesLead(snapshot, own, chosen));
  const fromNotes = { ...(lead && { lead }), ...(noted.length > 0 && { noted }) };
  const { shown, notes } = await prepareForDisplay(fromNotes, snapshot);
  notes.push(...omittedLinesNotes({ omitted: quotes.reduce((sum, { omitted }) => sum + omitted, 0) }));
  if (hasCommand(JSON.stringify([report, shown])))
    notes.push(t('A quoted command may still have a secret that looks like a word.'));
  return { ...report, ...shown, notes: [...new Set([...report.notes, ...notes])] };
}

function knownQuote({ text, original }: NotedLine, snapshot: Snapshot): Promise<KnownLines> {
  const log = original && snapshot.findAny(original.uri);
  return knownLines(text.split('\n'), log && isLog(log) ? log : undefined);
}

/** Lists the notes that the user chose, that lead to a line of the logs, or that hold the report's evidence. */
function ownNotes(
  { incidents, problems }: Report,
  noted: readonly NotedLine[],
  snapshot: Snapshot,
  { notesUri }: NotesAccess,
): string[] {
  const evidence = [...incidents, ...problems].flatMap(({ lines }) => lines.map(({ uri }) => fileOf(uri)));
  const proven = new Set([...evidence, ...noted.flatMap(({ uri, original }) => (original ? uri : []))]);
  return [...(notesUri === undefined ? [] : [notesUri]), ...snapshot.notes.filter((uri) => proven.has(uri))];
}
