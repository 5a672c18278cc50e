import type { Level } from './record.ts';

/** A line of a short text, at its 0-based number in the document. */
export interface TextLine {
  readonly line: number;
  readonly text: string;
}

/** What any program printed, with its stack trace. It is found line by line, without a layout. */
export interface LooseRecord {
  readonly line: number;
  readonly lines: readonly TextLine[];
  /** The first line without its time and level. */
  readonly message: string;
  /** Without a logged level, `ERROR` if the text reads like an error. Undefined for prose and code. */
  readonly level: Level | undefined;
  /** Whether each line is a dated one, a stack trace or a known message. Any other text must not be quoted. */
  readonly isQuotable: boolean;
  /** Set if the reader of that kind of log knows it. */
  readonly writer: 'server' | 'client' | undefined;
  /** The error code that the reader of clients finds in it. */
  readonly code: string | undefined;
  /** Set if the reader of clients knows the message, but not the error in it. */
  readonly hasUnknownError: boolean;
  /** Its row in the catalogue of ZooKeeper's messages. The meaning is translated when it is shown. */
  readonly known: { readonly kind: string; readonly meaning: string } | undefined;
  /** The text of a reaction in the table of programs. */
  readonly reaction: string | undefined;
}

/** What programs wrote in a text. */
export interface LooseText {
  readonly records: readonly LooseRecord[];
  /** The lines of each excerpt that would be console output if they were a file. */
  readonly outputs: readonly (readonly TextLine[])[];
}
