import type { IncidentsAnswer } from './incidents.ts';

/** The incidents as an editor gets them, with the logs that the user may assign to a server. */
export interface IncidentsWithUnassigned extends IncidentsAnswer {
  /** The positions of all findings, the worst first. The problems count on from the last incident. */
  ranking?: number[];
  /** `note` is the entry of `notes` that names the log. Absent if there are none. */
  unassigned?: { uri: string; note: string }[];
  /** The notes on doubtful time zones, which lead to the Files page. */
  timeNotes?: string[];
  /** The files with evidence that are decoded to text. An editor cannot open them at a line by itself. */
  decodedFiles?: string[];
  /** How many copies of the data were collected. Absent if there are none. */
  dataCopies?: number;
}
