/**
 * Reads the events that both a server log and its transaction log record, so that their times can be
 * compared.
 */
export interface SharedEventReader {
  /** ASCII texts to search for. Each line about such an event contains one. */
  readonly texts: readonly string[];
  /**
   * Returns the key of the event on a line, which is the same in both logs. `isFirst` marks the first line of
   * a file.
   */
  keyOfLine(line: string, isFirst: boolean): string | undefined;
}

/** Builds the key that identifies an event in both logs. */
export const sharedEventKey = {
  /** The first transaction of a file, whose zxid is in the file's name. */
  fileBegan: (zxid: string): string => `file ${zxid}`,
  sessionBegan: (id: string): string => `session ${id}`,
  sessionExpired: (id: string): string => `expiry ${id}`,
  /** A client asks to close its session. */
  sessionClosed: (id: string): string => `close ${id}`,
};
