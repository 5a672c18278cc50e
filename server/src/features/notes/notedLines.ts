import type { OpenTexts } from '../../files/catalogue.ts';
import { readNotes } from '../../files/notes.ts';
import type { NotedLine, NotesParams } from '../../protocol/notes.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { allDatedLogs } from '../allLogs/sources.ts';
import { entriesIn } from './entries.ts';
import { findQuote } from './findQuote.ts';

/** Where notes are found in an editor. `texts` has their unsaved state. */
export interface NotesAccess extends NotesParams {
  readonly texts?: OpenTexts;
}

/** Returns the text of notes: '' if they cannot be read, and undefined if they are too large. */
export const notesText = async (
  { bundles }: Snapshot,
  uri: string,
  texts: OpenTexts | undefined,
): Promise<string | undefined> => texts?.unsaved(uri)?.text ?? readNotes(uri, bundles).catch(() => '');

/** A comment is shown as plain text. */
const BOLD = /\*\*([^\s*][^*]{0,500})\*\*/g;

/** Finds the entries of all notes, and the line that each quotes. Rejects with the signal's reason. */
export async function notedLines(
  snapshot: Snapshot,
  { notesUri, texts }: NotesAccess = {},
  control: TaskControl = {},
): Promise<NotedLine[]> {
  const noted: NotedLine[] = [];
  for (const uri of new Set([snapshot.notes, notesUri ?? []].flat())) {
    const entries = await entriesIn((await notesText(snapshot, uri, texts)) ?? '');
    const logs = entries.length > 0 ? await allDatedLogs(snapshot, control) : [];
    await mapConcurrently(entries, 1, async (entry) => {
      control.signal?.throwIfAborted();
      const { comment, quote, linkLine } = entry;
      const original = await findQuote(entry, uri, logs, snapshot);
      const text = quote.join('\n');
      noted.push({
        uri,
        line: linkLine,
        comment: comment.replaceAll(BOLD, '$1'),
        text,
        ...(original && { original }),
      });
    });
  }
  const timeOf = ({ original }: NotedLine): number => original?.instant ?? Number.MAX_VALUE;
  return noted.sort((a, b) => timeOf(a) - timeOf(b));
}
