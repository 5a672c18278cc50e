/**
 * How many occurrences of a message the scan of a whole log keeps: the newest few thousand (`true`), all
 * (`unlimited`), or one per second with a line count (`counted`).
 */
export type ScanMode = true | 'unlimited' | 'counted';

/** An ASCII text that finds matching records without parsing the others. */
export interface SearchText {
  readonly text: string;
  /** The kinds of message that it finds. For an exception, the text itself. */
  readonly names: readonly string[];
  readonly mode: ScanMode;
  /** Set if the text is too short to be rare, and is therefore searched at the start of a message only. */
  readonly beginsMessage?: true;
  /**
   * Set if the text is not part of one kind of message. It is in an exception on any of a record's lines
   * (`exception`), in JVM output below the record (`output`), or it is the level (`warning`).
   */
  readonly finds?: 'exception' | 'output' | 'warning';
}

/** The text that begins a JVM thread dump. The scan stores the record before each dump under this name. */
export const THREAD_DUMP = 'Full thread dump';

/** The search texts for the messages of a server log. */
export interface Catalogue {
  /** The text right before the message on every header line. Empty if the layout guarantees none. */
  readonly beforeMessage: string;
  /** Says who wrote a line that begins no record here, if it would in another layout. */
  writerOfHeader(line: Uint8Array): 'server' | 'other' | undefined;
  /** Returns the texts that the scan of a whole log searches for. Always returns the same array. */
  scanTexts(): readonly SearchText[];
  /** Whether the scan finds every wording of a kind, or this exception. */
  isScanned(name: string): boolean;
  /** Returns the texts that find the given kinds, scanned exceptions or `warnings`. Equal names give the same array. */
  textsOf(names: readonly string[]): readonly SearchText[];
}

/** Whether a text is long enough to be on few other lines. */
export const isSpecific = ({ text, finds }: SearchText): boolean => text.length >= 7 || finds === 'warning';
