/** A line of a log, 0-based. */
export interface LineLocation {
  uri: string;
  line: number;
}

export const isSameLine = (a: LineLocation, b: LineLocation | undefined): boolean =>
  a.uri === b?.uri && a.line === b.line;
