import type { ChangeFilter } from '../../log/format.ts';
import type { Stamp } from '../../log/instant.ts';
import type { Token } from '../../log/token.ts';
import type { Precision } from './epoch.ts';
import type { Sample } from './sample.ts';

/** Parses the lines of one file, in order. Undefined for a line without a complete sample. */
export type Parser = (line: string) => Sample | undefined;

/**
 * The syntax of one dialect of tcpmon's text export. Successive tcpmon builds wrote different dialects, which
 * are named by letters.
 */
export interface ExportSyntax {
  /** The dialect's letter. */
  readonly id: string;
  /** A description of the dialect and its period: `tcpmon line protocol since 2023-10-11`. */
  readonly name: string;
  /** Creates a parser for one pass. It may remember earlier lines. */
  parser(): Parser;
  /**
   * Reads only the timestamp, from bytes. It must accept the same lines as {@link parser}, and allocate
   * nothing.
   */
  stampAt(bytes: Uint8Array, start: number, end: number, precision: Precision): Stamp;
  /**
   * True for a line that is part of a sample but has no timestamp, such as the first lines of a multi-line
   * tag.
   */
  isPartOfSample?(line: string): boolean;
  /** True for a line that only this dialect writes. One such line identifies a file from a broken build. */
  isDistinctiveLine?(line: string): boolean;
  /** True if a value is written in this dialect's style. The default accepts numbers and quoted words. */
  readonly isValue?: (text: string) => boolean;
  /** Set if lines can be checked for changes without parsing them. See `Dialect.changeFilter`. */
  readonly changeFilter?: (minLines: number) => ChangeFilter;
  /** Finds the tokens on a line that is not a sample, if the dialect has such lines. */
  tokens?(line: string): Token[];
}
