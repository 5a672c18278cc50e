import type { MessageKind } from '../../formats/zookeeper/catalogue/kinds.ts';
import type { Instant } from '../../log/instant.ts';
import type { Fields, Level, LogRecord } from '../../log/record.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';

export type { MessageKind, ScannedException, ScannedKind } from '../../formats/zookeeper/catalogue/kinds.ts';

/** A record of a server log, with its time corrected for the time zone and clock offset. */
export interface LogMessage extends LineLocation {
  readonly at: Instant;
  readonly byteOffset: number;
  /** Its `kind` in the catalogue of ZooKeeper's messages. */
  readonly kind: MessageKind | undefined;
  readonly level: Level | undefined;
  /** The message without date, level, thread and class. */
  readonly text: string;
  /** The values parsed from the message, such as `peerMyid`, `address`, `durationMs`. */
  readonly fields: Fields;
  /** The exception and each `Caused by`, outermost first. */
  readonly exceptions: readonly JavaException[];
  /**
   * How many lines it represents. More than 1 only for frequent messages, such as session expiries, whose
   * lines are merged into one message per second.
   */
  readonly count: number;
}

export interface JavaException {
  /** The class without its package: `UnknownHostException`. */
  readonly type: string;
  /** Empty if it has none. */
  readonly message: string;
}

/** Converts a parsed record, or a row of a log's scan table, to a message. */
export function messageOf(record: LogRecord & { readonly count?: number }, datedLog: DatedLog): LogMessage {
  const { line, byteOffset, stamp, kind, level, message, fields, causes, count = 1 } = record;
  // Some messages have their exception on the same line.
  const firstException = exceptionIn(String(fields['exception'] ?? message));
  return {
    uri: datedLog.log.uri,
    line,
    byteOffset,
    at: datedLog.clock.toInstant(stamp),
    kind: kind as MessageKind | undefined,
    level,
    text: message,
    fields,
    exceptions: causes ? [...firstException, ...causes.flatMap(exceptionIn)] : firstException,
    count,
  };
}

/** The message followed by its outermost exception, as they are logged. */
export const loggedText = ({ text, fields }: LogMessage): string =>
  [text.trim(), fields['exception']].filter(Boolean).join(' ');

const EXCEPTION = /\b[a-z]\w{0,30}\.(?:[A-Z]\w{0,60}\$)?([A-Z]\w{0,60}(?:Exception|Error))\b(?:: ?(.*))?/;
const BARE_EXCEPTION = /^(\w{0,60}(?:Exception|Error))(?:: ?(.*))?$/;

const NONE: readonly JavaException[] = [];

function exceptionIn(text: string): readonly JavaException[] {
  if (!text.includes('Exception') && !text.includes('Error')) return NONE;
  const [, type, message = ''] = BARE_EXCEPTION.exec(text) ?? EXCEPTION.exec(text) ?? [];
  return type === undefined ? NONE : [{ type, message }];
}
