/** Asks how to draw the lines `[fromLine, toLine)` of an open log. */
export interface CompactParams {
  uri: string;
  fromLine: number;
  toLine: number;
  /** The UTC offset in which Unix times are shown. Without it, they are labelled as UTC. */
  offsetMinutes?: number;
  /** Set if the editor shows only about 40 characters. */
  isNarrow?: boolean;
}

/** Columns `[start, end)` of a line that are hidden, unless they are dimmed. */
export interface CompactRange {
  line: number;
  start: number;
  end: number;
  /** Drawn in their place. An empty range only adds this text. */
  text?: string;
  isDimmed?: true;
}

/** The 0-based lines of an open log that are marked in the overview ruler. */
export interface TroubleLines {
  errors: number[];
  warnings: number[];
}
