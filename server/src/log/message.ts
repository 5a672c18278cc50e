import type { Stamp } from './instant.ts';
import type { LogRecord } from './record.ts';

/** The kinds of messages between servers that logs show. */
export type TraceKind = 'vote' | 'join' | 'epoch' | 'loss' | 'session' | 'transaction';

/**
 * One end of a message between servers, as a log shows it. A `cause` was logged before the message was sent,
 * and an `effect` after it arrived. In true time, every effect therefore follows the cause with the same key,
 * whatever the servers' clocks say.
 */
export interface MessageTrace {
  readonly side: 'cause' | 'effect';
  readonly kind: TraceKind;
  /** Identifies the message, and is the same in both servers' logs. A key with two causes is unusable. */
  readonly key: string;
  /**
   * The keys of the messages that opened the connection on which this one was sent. If one of those has two
   * causes, this key is ambiguous and unusable.
   */
  readonly openedBy?: readonly string[];
  readonly stamp: Stamp;
  /** The 0-based line of the record. */
  readonly line: number;
  readonly byteOffset: number;
}

/** When a connection between two servers ended, according to the log of one. */
export interface SocketEnd {
  /** The address of the other side: `10.255.0.141:41168`. */
  readonly address: string;
  readonly stamp: Stamp;
}

/**
 * Collects the traces of messages from the records of one log, given in file order. Some are added only after
 * a later record.
 */
export interface MessageCollector {
  add(record: LogRecord): void;
  /** All traces so far, unordered. */
  readonly traces: readonly MessageTrace[];
  /** Connections that ended, in file order. */
  readonly ends: readonly SocketEnd[];
}

/** Reads messages between the servers of a cluster from the records of their logs. */
export interface MessageReader {
  /** The kinds of record that show elections, joins and losses. */
  readonly kinds: readonly string[];
  /** The kinds that show sessions. They may be on millions of lines. */
  readonly sessionKinds: readonly string[];
  /** Creates a collector for one log. */
  createCollector(): MessageCollector;
}
