import type { Endpoint } from './endpoint.ts';
import type { Stamp } from './instant.ts';
import type { LogRecord } from './record.ts';

/** The measurements of one end of a connection. Values that were not reported are absent. */
export interface ConnectionValues {
  /** `ESTABLISHED`. */
  readonly state?: string;
  /** Segments retransmitted since the connection began. 0 may mean "not reported". */
  readonly retransmitted?: number;
  /** Bytes that were written and that the peer has not acknowledged. */
  readonly unackedBytes?: number;
  /** Bytes that were received and that the process has not read. */
  readonly unreadBytes?: number;
}

/** The measurements of a socket in one second, from one line. */
export interface SocketSample {
  readonly stamp: Stamp;
  /** Undefined for a wildcard address. */
  readonly local: Endpoint | undefined;
  /** Undefined for a socket that is not connected. */
  readonly peer: Endpoint | undefined;
  readonly values: ConnectionValues;
}

/** The fields on one line about a socket, an interface or a host, by their names in the log. */
export interface FieldSample {
  readonly stamp: Stamp;
  /** The 0-based line in the text that was read. */
  readonly line: number;
  readonly host: string;
  /** The local address of a socket, or the name of an interface. Empty for the host. */
  readonly subject: string;
  /** Set for a socket. */
  readonly peer: string | undefined;
  readonly values: readonly { readonly name: string; readonly value: string }[];
}

/** One TCP segment in a capture. */
export interface TcpSegment {
  /** The sender and the receiver, as printed on the line. */
  readonly from: string;
  readonly to: string;
  /** The size of its payload. */
  readonly bytes: number;
  /** Whether its sender has a zero window. */
  readonly hasZeroWindow: boolean;
  /** Whether it is a retransmission. */
  readonly isRetransmission: boolean;
  /** Whether it has the SYN flag. */
  readonly opens: boolean;
  /** How it ends the connection, if it does. */
  readonly ends: 'FIN' | 'RST' | undefined;
}

/** A TCP segment with the numbers that its printed line leaves out. */
export interface WirePacket extends TcpSegment {
  /** In ms since 1970. */
  readonly at: number;
  readonly line: number;
  readonly sequence: number;
  readonly ack: number | undefined;
  readonly ipId: number;
  readonly isPing: boolean;
}

/** Returns how far sequence number `a` is ahead of `b`, allowing for wraparound at 2^32. */
export const sequenceDiff = (a: number, b: number): number => (a - b) | 0;

/** Reads TCP connections from the lines and records of a log. */
export interface ConnectionReader {
  /**
   * Creates a stateful parser, to be called with each line in file order. It returns a sample when a line
   * completes one. The first line passed must name a socket. Absent if the log has no socket measurements.
   */
  readonly reader?: () => (line: string) => SocketSample | undefined;
  /** Creates a parser of whole blocks, for some fields of the sockets with a port, and of their host. */
  readonly fields?: (
    port: RegExp,
    socketFields: readonly string[],
    hostFields: readonly string[],
  ) => (text: string) => FieldSample[];
  /** Parses the segment on a line. Absent if the log has no packets. */
  readonly segment?: (line: string) => TcpSegment | undefined;
  /** A sentence that explains why an existing connection may be missing from the log. */
  readonly whyMissing?: string;
  /** Whether the record is the start or the end of the connection that it names. */
  readonly change?: (record: LogRecord) => 'began' | 'ended' | undefined;
}
