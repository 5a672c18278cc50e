import type { LineLocation } from './incidents.ts';

/** Names the user's notes, which may be outside the workspace. */
export interface NotesParams {
  notesUri?: string | undefined;
}

/** Asks for the Markdown to append to the notes. */
export interface NoteEntryParams {
  notesUri: string;
  /** The lines to quote, each range up to and including its `endLine`. */
  ranges: (LineLocation & { endLine: number })[];
  comment: string;
}

/** Log lines that notes quote, with the user's comment. The location is that of the entry in the notes. */
export interface NotedLine extends LineLocation {
  comment: string;
  /** The quoted lines. */
  text: string;
  /** Where the first of them is now. Absent if no log has it. */
  original?: LineLocation & { instant?: number | undefined };
}

export interface NotesAnswer {
  /** URIs of the Markdown files next to the logs. */
  files: string[];
  /** In time order. */
  noted: NotedLine[];
}
