import { sharedEventKey, type SharedEventReader } from '../../log/sharedEvent.ts';

const EVENT =
  /(?:(Creating new log file: log\.)|(Committing global session 0x)|(global closeSession request for session 0x)|Expiring session 0x)([0-9a-f]{1,16})(?![0-9a-f])/;

/** Finds the lines of a server log whose event is also in its transaction log, such as a session expiry. */
export const sharedEventReader: SharedEventReader = {
  texts: [
    'Creating new log file: log.',
    'Committing global session 0x',
    'global closeSession request for session 0x',
    'Expiring session 0x',
  ],
  keyOfLine(line) {
    const [, newLogFile, begins, closes, id] = EVENT.exec(line) ?? [];
    if (id === undefined) return undefined;
    if (newLogFile !== undefined) return sharedEventKey.fileBegan(id);
    if (begins !== undefined) return sharedEventKey.sessionBegan(id);
    return closes === undefined ? sharedEventKey.sessionExpired(id) : sharedEventKey.sessionClosed(id);
  },
};
