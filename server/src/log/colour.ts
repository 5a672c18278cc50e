/**
 * The kinds of span that get a colour. The TextMate grammars can produce all but the last two, which require
 * parsing values.
 */
export const COLOUR_KINDS = [
  'timestamp',
  /** Text that is rarely read: source locations, stack frames, levels below INFO, concurrent phases. */
  'quiet',
  'error',
  'warning',
  'info',
  'keyword',
  'function',
  'thread',
  'package',
  'class',
  'tag',
  'key',
  'field',
  'operator',
  'number',
  'unit',
  'duration',
  'session',
  'zxid',
  'server',
  'address',
  'exception',
  'string',
  'constant',
  /** Worth noticing: a pause of more than 200 ms, or a loss counter that increased. */
  'notable',
  /** A pause long enough to expire a session or break a quorum connection. */
  'severe',
] as const;

export type ColourKind = (typeof COLOUR_KINDS)[number];

/** A part of one line. Columns count UTF-16 units from the line's start, `end` excluded. */
export interface Colour {
  readonly start: number;
  readonly end: number;
  readonly kind: ColourKind;
}
