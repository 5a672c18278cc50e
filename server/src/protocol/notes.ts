import type { LineLocation } from './incidents.ts';

/** Names the user's notes, which may be outside the workspace. */
export interface NotesParams {
  notesUri?: string | undefined;
}

/** The heading with which the user's notes begin, and the paragraph below it. */
export interface NotesLead {
  title: string;
  text?: string;
}

/** Asks for the Markdown to append to the notes. */
export interface NoteEntryParams {
  notesUri: string;
  /** The lines to quote, each range up to and including its `endLine`. */
  ranges: (LineLocation & { endLine: number })[];
  comment: string;
}

/** Asks to append to the notes on disk. */
export interface NotesAddition {
  notesUri: string;
  /** The bytes, in the encoding of the notes. */
  base64: string;
}

/** How a notes file is stored. */
export interface NotesFormat {
  /** As `TextDecoder` names it. Absent if it is unknown. */
  encoding?: string | undefined;
  /** Its bytes. Absent if there is no such file. */
  base64?: string | undefined;
  lineEnd: string;
  isReadOnly: boolean;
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

/** Matches an id after its name, or a zxid after a role as `srvr` tools list them. */
const NAMED_ID =
  /(?:\bsession(?:[ _]?id)?|ephemeralOwner|会话)[\s:：=`*]{0,6}0x[1-9a-f][\da-f]{13,15}\b|zxid[\s:=`*]{0,6}0x[\da-f]|\b(?:leader|follower)\s{1,20}0x[\da-f]{9}/i;
/** Matches what may be a session id or a ping's payload. */
const BARE_ID = /\b0x[1-9a-f][\da-f]{14,15}\b|\bdata: ?[\w+/]{16}|^[\s>]{0,40}[a-z\d+/]{16,}\r?$/im;
const ZOOKEEPER_WORD = /zookeeper|\bzk|\b(?:znodes?|myid|zoo\.cfg)\b/i;

/** Whether a text has one of ZooKeeper's ids. A long number counts only if the text mentions ZooKeeper. */
export const quotesIds = (text: string): boolean =>
  NAMED_ID.test(text) || (ZOOKEEPER_WORD.test(text) && BARE_ID.test(text));

/** Removes the numbers of 16 hex digits, unless the text mentions ZooKeeper. Few servers have a myid above 15. */
export const withoutOtherIds = (text: string): string =>
  ZOOKEEPER_WORD.test(text) ? text : text.replace(/\b0x[\da-f]{16}\b/gi, '');
