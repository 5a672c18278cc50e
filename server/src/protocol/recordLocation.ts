/** A line with information about a server. */
export interface RecordLocation {
  uri: string;
  /** 0-based. Absent if the preceding lines were not counted. */
  line?: number;
  byteOffset: number;
}
