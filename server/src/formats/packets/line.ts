/** Patterns for the parts of a line. */
const PARTS = {
  time: String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z`,
  from: String.raw`(?:\d[\d.]{6,14}|\[[\da-f:.]{2,45}\]):\d{1,5}`,
  message: String.raw`[A-Z]{3,20}`,
  id: String.raw`0x[\da-f]{1,16}`,
};

const PATTERN =
  `^(?<time>${PARTS.time}) (?<from>${PARTS.from}) {1,20}> (?<to>${PARTS.from}) {1,20}` +
  String.raw`\[(?<flags>[SFRP.]{1,5}|none)\] {1,6}length (?<length>\d{1,7}) {1,6}win (?<window>\d{1,5})(?: {1,6}(?:(?<retransmission>retransmission)|duplicate))?` +
  `(?: {1,6}(?<message>${PARTS.message})(?: (?<details>(?:server|LOOKING|FOLLOWING|LEADING|OBSERVING)(?: [a-z]{1,6}| \\d{1,10}){1,5}))?` +
  `(?: zxid (?<zxid>${PARTS.id}))?(?: session (?<session>${PARTS.id}))?)? *$`;

const LINE = new RegExp(PATTERN);
const LINE_WITH_INDICES = new RegExp(PATTERN, 'd');

/** The parsed line of a TCP segment. */
export interface SegmentLine {
  readonly from: string;
  readonly to: string;
  /** The TCP flags, as tcpdump prints them: `P.`. */
  readonly flags: string;
  readonly length: number;
  readonly window: number;
  readonly isRetransmission: boolean;
  /** The first ZooKeeper message in the segment: `PING`. */
  readonly message: string | undefined;
  /** The details of an election message, such as its sender, state and vote. */
  readonly details: string | undefined;
  readonly zxid: string | undefined;
  readonly session: string | undefined;
}

/** Parses the line of a TCP segment. Undefined for any other line. */
export function parseLine(line: string): SegmentLine | undefined {
  const groups = LINE.exec(line)?.groups;
  if (!groups) return undefined;
  const {
    from = '',
    to = '',
    flags = '',
    length,
    window,
    retransmission,
    message,
    details,
    zxid,
    session,
  } = groups;
  return {
    from,
    to,
    flags,
    length: Number(length),
    window: Number(window),
    isRetransmission: retransmission !== undefined,
    message,
    details,
    zxid,
    session,
  };
}

/** The names of the parts of a line. */
export type PacketPart =
  | 'time'
  | 'from'
  | 'to'
  | 'flags'
  | 'length'
  | 'window'
  | 'retransmission'
  | 'message'
  | 'details'
  | 'zxid'
  | 'session';

/** Finds the positions of a line's parts, in UTF-16 columns with an exclusive end. */
export function partPositions(
  line: string,
): Partial<Record<PacketPart, readonly [start: number, end: number]>> {
  return LINE_WITH_INDICES.exec(line)?.indices?.groups ?? {};
}
