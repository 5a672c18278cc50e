import type { Stamp } from '../../log/instant.ts';

/** The subject of an export line: one TCP socket, one network interface, or the whole host. */
export type Measurement = 'tcp' | 'nic' | 'net';

/**
 * A `name=value` on a line, converted to the current name and form (those of dialectF.ts). Columns are in
 * UTF-16 units, with `end` excluded. Both are 0 if the pair is on an earlier line.
 */
export interface NameValue {
  readonly name: string;
  readonly value: string;
  readonly start: number;
  readonly end: number;
  /** The original text, if an older dialect writes another name or form. */
  readonly original?: string;
  /** The position of the value, in a dialect that separates it from its name. */
  readonly valueRange?: { readonly start: number; readonly end: number };
}

/** One parsed line of tcpmon's text export. All dialects (versions of that format) produce this type. */
export interface Sample {
  readonly measurement: Measurement;
  /**
   * The column of the measurement's name. It is above 0 after a byte order mark or other noise. It is -1 if
   * the name and tags are on an earlier line, as in dialect D.
   */
  readonly start: number;
  /** The host name, addresses, process or interface. Empty if the line's tags are damaged. */
  readonly tags: readonly NameValue[];
  /** The fields: usually one, and three on a timer line. */
  readonly values: readonly NameValue[];
  readonly stamp: Stamp;
  /** The start and end columns of the timestamp. */
  readonly stampStart: number;
  readonly stampEnd: number;
}

/** Returns the value of a tag. Undefined if the line has no such tag. */
export const tagValue = (sample: Sample, name: string): string | undefined =>
  sample.tags.find((pair) => pair.name === name)?.value;

/** Returns the value of a field, unparsed. Undefined if the line has no such field. */
export const fieldText = (sample: Sample, name: string): string | undefined =>
  sample.values.find((pair) => pair.name === name)?.value;
