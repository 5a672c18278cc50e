import type { MessageTrace, TraceKind } from '../../../log/message.ts';
import type { LogRecord } from '../../../log/record.ts';
import { exceptionOf } from '../exceptions.ts';
import { firstPacketKey, syncDataKey } from './traceKeys.ts';

export type AddTrace = (trace: MessageTrace) => void;

/**
 * Creates a trace: a record that shows a message between servers being sent (`cause`) or received (`effect`).
 */
export const traceOf = (
  side: MessageTrace['side'],
  kind: TraceKind,
  key: string,
  { stamp, line, byteOffset }: LogRecord,
): MessageTrace => ({ side, kind, key, stamp, line, byteOffset });

/**
 * Creates the trace for the end of a join's connection. An idle server may join at the same zxid repeatedly,
 * so `openedBy` names the messages that opened this connection.
 */
export const lossTraceOf = (
  side: MessageTrace['side'],
  keyOf: (join: string) => string,
  join: string,
  record: LogRecord,
): MessageTrace => ({
  ...traceOf(side, 'loss', keyOf(join), record),
  openedBy: [firstPacketKey(join), syncDataKey(join)],
});

/** Whether the server that logged the record timed out, so that it had the connection open until then. */
export const timedOutReading = (record: LogRecord): boolean => exceptionOf(record).includes('Read timed out');

/** Whether the other side had already closed the connection. */
export const wasClosedByPeer = (record: LogRecord): boolean =>
  /EOFException|Connection reset|Broken pipe/.test(exceptionOf(record));
