import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { serverName } from '../../facts/names.ts';
import { fileOf } from '../../files/partAt.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { formatMoment } from '../../log/zone.ts';
import { BUNDLE_SCHEME } from '../../protocol/documentUris.ts';
import type { NoteEntryParams } from '../../protocol/notes.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { locateRecord } from '../allLogs/logLine.ts';
import { serverOf } from '../allLogs/sources.ts';
import { entriesIn, formatEntry, separatorAfter } from './entries.ts';
import { quotableLines } from './findQuote.ts';
import { notesText, type NotesAccess } from './notedLines.ts';

const MAX_LINES = 500;

/** Answers `logLens/noteEntry` with the text to append. Rejects with {@link CannotAnswer} or the signal's reason. */
export async function newEntries(
  snapshot: Snapshot,
  { notesUri, ranges, comment, texts }: NoteEntryParams & NotesAccess,
  control: TaskControl = {},
): Promise<string> {
  if (ranges.reduce((sum, { line, endLine }) => sum + endLine - line + 1, 0) > MAX_LINES)
    throw new CannotAnswer(t('Select at most {0} lines for a note.', MAX_LINES));
  const entries = await mapConcurrently(ranges, 1, async (range) => {
    const located = await locateRecord(snapshot, range, control);
    const { log, node, record, line, at } = located;
    const ensemble = await snapshot.ensemble(control.signal);
    const myid = serverOf(located, snapshot)?.myid;
    const label = [
      node === undefined ? snapshot.nameOf(log.uri) : serverName({ node, myid }),
      ...(at === undefined ? [] : [formatMoment(at, mostCommonZone(ensemble)).replace('.000 ', ' ')]),
    ];
    // The quote begins with the record's first line, whose timestamp finds it again, and has its exception.
    const exceptionLine = record.line + Number(record.fields['exception'] !== undefined);
    const quote = await quotableLines(
      log,
      record.line,
      Math.max(exceptionLine, line + range.endLine - range.line),
    );
    const target = relativeUri(fileOf(log.uri), notesUri);
    return formatEntry(
      { comment: range === ranges[0] ? comment : '', target, line: record.line, quote },
      visibleText(label.join(' · ')),
    );
  });
  const notes = await notesText(snapshot, notesUri, texts);
  if (notes === undefined) throw new CannotAnswer(t('These notes are too large. Choose another file.'));
  const addition = (await separatorAfter(notes, comment.trim() !== '')) + entries.join('\n');
  const firstLine = notes.split('\n').length - 1;
  const readBack = (await entriesIn(notes + addition)).filter(({ linkLine }) => linkLine >= firstLine);
  if (readBack.length < entries.length)
    throw new CannotAnswer(t('The note would be unreadable. Close the open code blocks in your notes.'));
  return addition;
}

/** The parts of `file:///folder` between slashes. */
const ROOT_PARTS = 4;

/** Makes a URI relative to another, if they share a folder. An archive counts as a folder, with `!` after its name. */
function relativeUri(uri: string, base: string): string {
  const asFile = uri.replace(new RegExp(`^${BUNDLE_SCHEME}:(?://)?`), 'file://');
  const parts = asFile.split('/');
  const folders = base.split('/').slice(0, -1);
  const shared = parts.findIndex((part, index) => part !== folders[index]);
  return shared < ROOT_PARTS ? uri : '../'.repeat(folders.length - shared) + parts.slice(shared).join('/');
}
