/** The unit of a value. `bool` is 0 or 1, and `code` is a number or word that represents something else. */
export type Unit =
  | 'bytes'
  | 'kbit/s'
  | 'ms'
  | 'µs'
  | 'segments'
  | 'packets'
  | 'datagrams'
  | 'messages'
  | 'connections'
  | 'times'
  | 'ACKs'
  | 'hops'
  | 'bits'
  | 'bool'
  | 'code';

/** The description of one field of an export. */
export interface Field {
  readonly name: string;
  readonly unit: Unit;
  /** True for a count that only grows. A new connection (tcp) or a reboot (nic, net) resets it to 0. */
  readonly isCounter: boolean;
  /** One sentence without its full stop. */
  readonly meaning: string;
}
