import type { Location } from 'vscode-languageserver-types';
import { hasLogName } from '../../files/excerpts/notesLog.ts';
import { isLog } from '../../files/logFile.ts';
import { type Note, notesAmong, readNotes } from '../../files/notes.ts';
import { fileOf } from '../../files/partAt.ts';
import { Yielder } from '../../reading/yielder.ts';
import type { SearchTarget } from '../../search/searchTarget.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The maximum number of Markdown files that are searched. */
const MAX_MARKDOWN_FILES = 200;

interface NotesSearch {
  readonly signal?: AbortSignal | undefined;
  /** Gets the files that are too large, too many or unreadable. */
  readonly onSkipped?: (uri: string) => void;
  /** Returns the text of a document that is open in the editor. */
  readonly openText?: (uri: string) => string | undefined;
}

/**
 * Finds the mentions of a target in the small text files next to the logs, and those of a session also in Markdown.
 * Lines that `known` has are left out. Rejects with the signal's reason.
 */
export async function referencesInNotes(
  snapshot: Snapshot,
  { findInNotes, findBareNumbers }: SearchTarget,
  known: readonly Location[],
  search: NotesSearch = {},
): Promise<{ readonly location: Location; readonly text: string }[]> {
  if (!findInNotes) return [];
  const { signal, onSkipped } = search;
  const otherLogs = new Set(snapshot.otherLogs.map(({ uri }) => uri));
  const texts = snapshot.nonLogFiles.filter(
    ({ uri, manifest }) => !manifest && !(otherLogs.has(uri) && hasLogName(uri.slice(uri.lastIndexOf('/')))),
  );
  const notes = [
    ...(findBareNumbers ? await readMarkdown(snapshot, search) : []),
    ...(await notesAmong(texts, signal, (uri) => {
      // Another program's log is not notes.
      if (!otherLogs.has(uri)) onSkipped?.(uri);
    })),
  ];
  const seen = new Set(known.map(({ uri, range }) => `${fileOf(uri)}:${range.start.line}`));
  const found = [];
  const yielder = new Yielder({ signal });
  for (const { uri, lines } of notes) {
    for (const [line, text] of lines.entries()) {
      const mentions = findInNotes(text);
      if (mentions.length === 0 || seen.has(`${uri}:${line}`)) continue;
      seen.add(`${uri}:${line}`);
      for (const { start, end } of mentions) {
        const range = { start: { line, character: start }, end: { line, character: end } };
        found.push({ location: { uri, range }, text });
      }
    }
    await yielder.yieldIfDue();
  }
  return found;
}

async function readMarkdown(
  snapshot: Snapshot,
  { signal, onSkipped, openText }: NotesSearch,
): Promise<Note[]> {
  const notes: Note[] = [];
  for (const uri of snapshot.notes.slice(MAX_MARKDOWN_FILES)) onSkipped?.(uri);
  for (const uri of snapshot.notes.slice(0, MAX_MARKDOWN_FILES)) {
    signal?.throwIfAborted();
    const file = snapshot.findAny(uri);
    const knownText = openText?.(uri) ?? (file && isLog(file) ? file.notesText : undefined);
    const text = knownText ?? (await readNotes(uri, snapshot.bundles).catch(() => undefined));
    if (text === undefined) onSkipped?.(uri);
    else notes.push({ uri, lines: text.split(/\r\n|\n|\r/) });
  }
  return notes;
}
