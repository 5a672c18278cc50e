import type { NotesParams } from './notes.ts';
import type { ReportSubject } from './report.ts';

/** Asks to write the logs into a zip that can be handed on. */
export interface ShareParams extends NotesParams {
  about: ReportSubject;
  /** The `file:` URI of the zip. The user has confirmed that it replaces any file there. */
  zipUri: string;
  progressToken?: string;
}

/** What the sender should know before handing the zip on. */
export interface ShareSummary {
  /** The file, its size, and whether it gives the same findings. */
  headline: string;
  /** The lines below the headline. Those that are indented are items of a list, and are log text. */
  details: string[];
  /** The `file:` URI of the list of names. Absent if nothing was replaced. */
  namesUri?: string;
}

/** Returns the path of the private list of names that belongs to a zip. */
export const namesPathOf = (zipPath: string, number = 1): string =>
  zipPath.replace(/\.zip$/i, number === 1 ? '.names.txt' : `.names-${number}.txt`);
