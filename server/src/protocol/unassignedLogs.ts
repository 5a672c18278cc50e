import type { IncidentsAnswer } from './incidents.ts';

/** The incidents as an editor gets them, with the logs that the user may assign to a server. */
export interface IncidentsWithUnassigned extends IncidentsAnswer {
  /** `note` is the entry of `notes` that names the log. Absent if there are none. */
  unassigned?: { uri: string; note: string }[];
  /** The notes on doubtful time zones, which lead to the Files page. */
  timeNotes?: string[];
  /** The files with evidence that are decoded to text. An editor cannot open them at a line by itself. */
  decodedFiles?: string[];
  /** How many copies of the data were collected. Absent if there are none. */
  dataCopies?: number;
}
