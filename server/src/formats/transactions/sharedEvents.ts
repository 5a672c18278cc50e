import { sharedEventKey, type SharedEventReader } from '../../log/sharedEvent.ts';
import { parseLine } from './line.ts';

/** Finds the transactions that also appear in server logs. */
export const sharedEventReader: SharedEventReader = {
  texts: [' createSession, ', ' closeSession'],
  keyOfLine(line, isFirst) {
    const transaction = parseLine(line);
    if (!transaction) return undefined;
    const { operation, zxid, session, cxid } = transaction;
    // A server logs that it creates a transaction log file when it writes the file's first transaction. Keys
    // hold ids without `0x`.
    if (isFirst) return sharedEventKey.fileBegan(zxid.slice(2));
    if (operation === 'createSession') return sharedEventKey.sessionBegan(session.slice(2));
    if (operation !== 'closeSession') return undefined;
    // A closeSession with cxid 0 is the server's own request, which means that the session expired.
    const { sessionExpired, sessionClosed } = sharedEventKey;
    return (cxid === '0x0' ? sessionExpired : sessionClosed)(session.slice(2));
  },
};
