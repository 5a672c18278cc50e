import type { Columns } from '../../log/compact.ts';

/**
 * A transaction as `transactions/printTransaction.ts` prints it. A path may contain anything except a line
 * break, even text that looks like the fields after it, so those fields are matched at the end of the line.
 * Only one repetition is unbounded, which keeps the time linear.
 */
const TRANSACTION =
  /^(?<time>\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z) session (?<session>0x[0-9a-f]{1,16}) cxid (?<cxid>0x[0-9a-f]{1,8}) zxid (?<zxid>0x[0-9a-f]{1,16}) (?<operation>\w{1,40})(?: (?<target>.*))?, (?<bytes>\d{1,9}) bytes(?:, timeout (?<timeout>-?\d{1,10}) ms)?(?<badChecksum>, wrong checksum)?$/;
const WITH_INDICES = new RegExp(TRANSACTION.source, 'd');

/** A parsed transaction line. */
export interface TransactionLine {
  readonly session: string;
  readonly cxid: string;
  readonly zxid: string;
  readonly operation: string;
  /**
   * The operation's target: a path, the members of a `multi`, why a request failed, or who closed a session.
   */
  readonly target: string;
  readonly bytes: number;
  readonly timeoutMs: number | undefined;
  readonly hasValidChecksum: boolean;
}

/** Parses a line. Undefined if it is not a transaction. */
export function parseLine(line: string): TransactionLine | undefined {
  const parts = TRANSACTION.exec(line)?.groups;
  if (!parts) return undefined;
  return {
    session: parts['session'] ?? '',
    cxid: parts['cxid'] ?? '',
    zxid: parts['zxid'] ?? '',
    operation: parts['operation'] ?? '',
    target: parts['target'] ?? '',
    bytes: Number(parts['bytes']),
    timeoutMs: parts['timeout'] === undefined ? undefined : Number(parts['timeout']),
    hasValidChecksum: parts['badChecksum'] === undefined,
  };
}

/** Returns the columns of a line's parts. */
export function partPositions(line: string): Partial<Readonly<Record<TransactionPart, Columns>>> {
  const positions: Partial<Record<TransactionPart, Columns>> = {};
  const groups: Readonly<Record<string, readonly [number, number] | undefined>> =
    WITH_INDICES.exec(line)?.indices?.groups ?? {};
  for (const [part, range] of Object.entries(groups))
    if (range) positions[part as TransactionPart] = { start: range[0], end: range[1] };
  return positions;
}

/** The names of the parts of a line. */
export type TransactionPart =
  | 'time'
  | 'session'
  | 'cxid'
  | 'zxid'
  | 'operation'
  | 'target'
  | 'bytes'
  | 'timeout'
  | 'badChecksum';

/** Whether the operation's target is a znode path. */
export const hasPath = ({ operation, target }: TransactionLine): boolean =>
  target.startsWith('/') && operation !== 'multi';
