import { sharedMoment, type SharedMomentReader } from '../../log/sharedMoment.ts';

const EVENT =
  /(?:(Creating new log file: log\.)|(Committing global session 0x)|(global closeSession request for session 0x)|Expiring session 0x)([0-9a-f]{1,16})(?![0-9a-f])/;

/** Finds the messages that a server logs at the moment of a transaction. */
export const sharedMoments: SharedMomentReader = {
  texts: [
    'Creating new log file: log.',
    'Committing global session 0x',
    'global closeSession request for session 0x',
    'Expiring session 0x',
  ],
  keyOfLine(line) {
    const [, newLogFile, begins, closes, id] = EVENT.exec(line) ?? [];
    if (id === undefined) return undefined;
    if (newLogFile !== undefined) return sharedMoment.fileBegan(id);
    if (begins !== undefined) return sharedMoment.sessionBegan(id);
    return closes === undefined ? sharedMoment.sessionExpired(id) : sharedMoment.sessionClosed(id);
  },
};
