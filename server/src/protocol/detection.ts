export interface DetectionParams {
  uri: string;
}

/** The detected format of a file, and the lines that show it. */
export interface DetectionAnswer {
  /** The name of the format. Absent if the file is not a recognised log. */
  format?: string;
  /** How its lines are written: `log4j 2 layout, [myid:]`. */
  dialect?: string;
  /** Why the file was or was not recognised. */
  reason: string;
  /** Each format's reason for rejecting the file, if all did. */
  refusals?: string[];
  zone?: { name: string; reason: string; assumed: boolean };
  /** The software versions and similar facts that individual lines show, the most important first. */
  clues: { what: string; value: string; line: number }[];
}
