import type { SessionReader, SessionStepKind } from '../../log/session.ts';
import { parseLine } from './line.ts';

const TRANSACTION =
  /^\S{24} session (0x[0-9a-f]{1,16}) cxid (0x[0-9a-f]{1,8}) zxid 0x[0-9a-f]{1,16} (\w{1,40})/;

/** Reads the session of each transaction: who wrote, and when sessions began and ended. */
export const sessions: SessionReader = {
  isTransactionLog: true,
  texts: [{ text: ' session 0x' }],
  parseLine(line) {
    const [, id, cxid = '', operation = ''] = TRANSACTION.exec(line) ?? [];
    // The servers remove containers and TTL znodes under session 0.
    if (id === undefined || id === '0x0') return undefined;
    const step = stepOf(operation, cxid);
    const timeoutMs = step === 'creation-committed' ? parseLine(line)?.timeoutMs : undefined;
    return {
      ids: [BigInt(id)],
      ...(step === undefined ? {} : { step }),
      ...(timeoutMs === undefined ? {} : { timeoutMs }),
    };
  },
};

function stepOf(operation: string, cxid: string): SessionStepKind | undefined {
  if (operation === 'createSession') return 'creation-committed';
  if (operation !== 'closeSession') return undefined;
  // A server's own requests have cxid 0.
  return cxid === '0x0' ? 'expiry-committed' : 'close-committed';
}
