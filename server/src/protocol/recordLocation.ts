/** The location of a log record that is cited as evidence. */
export interface RecordLocation {
  uri: string;
  /** 0-based. Absent if the preceding lines were not counted. */
  line?: number;
  byteOffset: number;
}
