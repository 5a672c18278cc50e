import { sharedEventKey, type SharedEventReader } from '../../log/sharedEvent.ts';
import { parseLine } from './line.ts';

/** Finds the transactions that also appear in server logs. */
export const sharedEventReader: SharedEventReader = {
  texts: [' createSession, ', ' closeSession'],
  keyOfLine(line, isFirst) {
    const transaction = parseLine(line);
    if (!transaction) return undefined;
    const { operation, zxid, session, cxid } = transaction;
    // A server logs the creation of a file at its first transaction. Keys have their ids without `0x`.
    if (isFirst) return sharedEventKey.fileBegan(zxid.slice(2));
    if (operation === 'createSession') return sharedEventKey.sessionBegan(session.slice(2));
    if (operation !== 'closeSession') return undefined;
    // A server's own requests have cxid 0, and it closes a session when that expires.
    const { sessionExpired, sessionClosed } = sharedEventKey;
    return (cxid === '0x0' ? sessionExpired : sessionClosed)(session.slice(2));
  },
};
