import type { Dialect, Section } from '../../log/format.ts';
import { UNDATED } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { snapshotHeaderFinder } from './headerFinders.ts';
import { idsInSnapshot } from './ids.ts';

const SESSION = /^session (0x[0-9a-f]{1,16}) timeout (-?\d{1,10}) ms$/;
const SNAPSHOT = /^snapshot(?: of zxid (0x[0-9a-f]{1,16}))?, (\d{1,10}) sessions$/;

/** Whether a line is the first of a ZooKeeper snapshot that was decoded to text. */
export const beginsSnapshot = (line: string): boolean => SNAPSHOT.test(line);

/**
 * The dialect of a snapshot's live sessions, as `transactions/snapshotText.ts` prints them. It has no
 * timestamps.
 */
export const snapshotDialect: Dialect = {
  name: 'snapshot',
  timeBase: 'none',
  resolution: 1,
  describesState: true,
  headerFinder: () => snapshotHeaderFinder,
  read: recordsIn,
  tokens: (lines, index) => idsInSnapshot(lines[index] ?? ''),
  ids: idsInSnapshot,
};

function recordsIn({ lines, firstLine, offsets }: Section): LogRecord[] {
  return lines.flatMap((text, index): LogRecord[] => {
    const [, sessionId, timeout] = SESSION.exec(text) ?? [];
    const [, zxid, sessions] = SNAPSHOT.exec(text) ?? [];
    if (sessionId === undefined && sessions === undefined) return [];
    const line = firstLine + index;
    const byteOffset = offsets[index] ?? 0;
    const common = { line, endLine: line, byteOffset, stamp: UNDATED, message: text };
    if (sessionId !== undefined)
      return [{ ...common, kind: 'session', fields: { sessionId, timeoutMs: Number(timeout) } }];
    const fields = { ...(zxid === undefined ? {} : { zxid }), sessions: Number(sessions) };
    return [{ ...common, kind: 'snapshot', fields }];
  });
}
