/**
 * A file or folder that looks like a log, an archive or supported data but was not read. `reason` is shown
 * after the file's name.
 */
export interface UnreadFile {
  uri: string;
  reason: string;
  /** Present for an archive of which only some entries were left out, and for a file that has a lesser use. */
  partly?: true;
  /** Present if a limit or damage kept files in this archive or folder from being read. */
  incomplete?: true;
}
