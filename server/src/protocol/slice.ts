import type { Slice } from './documentUris.ts';
import type { TextPattern } from './merged.ts';

/**
 * The position to cut a slice around: a 0-based line, the byte offset of a hit without a line, or a time. A
 * time without a time zone is on the log's own clock.
 */
export type SlicePosition = { line: number } | { byte: number } | { time: string } | { instant: number };

/**
 * Asks for a slice: around a position in a log, before or after another slice, or a known slice again. `end`
 * extends a slice to the end of its log, or cuts a new one there if it would be twice the usual size.
 */
export type SliceParams = SliceOptions &
  (
    | { source: string; at: SlicePosition }
    | { slice: string; step: 'earlier' | 'later' | 'end' }
    | { slice: string }
  );

export interface SliceOptions {
  /** The maximum size of a slice: 64 KiB to 16 MiB. Default: 2 MiB. */
  bytes?: number;
}

export interface SliceAnswer {
  /** URI of the slice's own document. */
  uri: string;
  slice: Slice;
  languageId: string;
  /**
   * The text, with the log's line endings. A carriage return inside a line is shown as `␍`, so that it does
   * not end the line.
   */
  text: string;
  /** 0-based line of the log that was asked for, or that is nearest to the time asked for. */
  line: number;
  /** The number of lines in the whole log. */
  lineCount: number;
  /** How far `line` is from the requested time, as text for the user: `0.6 s before`. */
  words?: string;
  /** Set if that distance is outside the window of a correlation. */
  isFar?: true;
  /** False for a log that is not a text file on disk. An editor cannot open such a log in full. */
  isText: boolean;
  /** Whether the slice begins at the start of the log, and whether it reaches its end. */
  isStart: boolean;
  isEnd: boolean;
  /** Sentences about this text for the user. */
  notes: string[];
}

/** Asks for the next match in the whole log of a slice. */
export interface FindParams {
  slice: string;
  pattern: TextPattern;
  /** Where the search starts: a 0-based line of the log, and a column. */
  from: { line: number; character: number };
  isBackwards?: boolean;
  /** Receives the share of the log that has been searched. */
  progressToken?: string;
}

export interface FindAnswer {
  /** A 0-based line of the log, and the columns in it. Absent if nothing matches. */
  match?: { line: number; start: number; end: number };
  /** Set if the search reached one end of the log, and continued at the other. */
  hasWrapped?: true;
  /** Set if a line was too long for a slice, so that only its beginning was searched. */
  hasLongLines?: true;
}

export interface SliceStateParams {
  slice: string;
  /** Whether the slice reached the end of the log when it was cut. */
  isEnd: boolean;
}

/** Whether a slice's log has changed since the slice was cut. */
export interface SliceState {
  /** `grown` only when the slice showed the end of the log. */
  state: 'same' | 'grown' | 'replaced' | 'gone';
  /** A sentence for the user. Absent for `same`. */
  words?: string;
}

export interface LogDisplayInfoParams {
  uri: string;
  /** The byte offset of a hit without a line number, to look up its line. */
  byte?: number;
}

/** The answer to `logLens/showing`. An editor uses it to decide whether to open a log or a slice of it. */
export interface LogDisplayInfo {
  /** The size of the file. */
  bytes: number;
  /** False for a log that is not a text file on disk. It can only be shown as slices. */
  isText: boolean;
  /** The editor's language for the log. Absent if the file is not a log. */
  languageId?: string;
  /** The 0-based line at the requested byte. Absent if that is past the end. */
  line?: number;
  /**
   * The UTC offset that the log's timestamps are written with, such as `+08:00`. If present, no setting
   * changes the log's time zone.
   */
  writtenOffset?: string;
  /** Why the file is not a readable log, shown after the file's name. Absent if it is one. */
  refusal?: string;
}

/** A log that can be sliced, with its display name. */
export interface NamedLog {
  uri: string;
  /** For a compressed or archived log: the path that settings are matched against. */
  path?: string;
  name: string;
  format: string;
  bytes: number;
}
