/** Asks for the records of all logs between two instants, in order of true time. */
export interface MergedParams {
  from: number;
  to: number;
  /** The instant from which time differences are measured. */
  around: number;
}

/** The records of all logs as one text, with one line per record. */
export interface MergedLog {
  text: string;
  /** The URIs of the merged logs. */
  uris: string[];
  /** For each line of the text: an index into `uris`, and the 0-based line in that log. */
  places: [log: number, line: number][];
  /** The line of the text that is nearest to `around`. */
  nearest: number;
  /** The number of characters before the message on each line. */
  prefixLength: number;
  /** For each line of the text, the column of its message in the log. -1 if the text is not from the log. */
  columns: number[];
  /** Semantic tokens of the text, using the legend that the server announces to our own extension. */
  tokens: number[];
  /** Set if there are more records than are shown: the last instant that is complete. */
  cutAt?: number;
  /** Sentences that give the time zone, and say which logs were left out and why. */
  notes: string[];
}
