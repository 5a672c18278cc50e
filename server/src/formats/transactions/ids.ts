import type { Token } from '../../log/token.ts';

const TRANSACTION = /^(\S{24} session )(0x[0-9a-f]{1,16})( cxid 0x[0-9a-f]{1,8} zxid )(0x[0-9a-f]{1,16}) /;
const SNAPSHOT = /^(snapshot of zxid )(0x[0-9a-f]{1,16})(?=,)/;
const LIVE_SESSION = /^(session )(0x[0-9a-f]{1,16})(?= timeout )/;

/** Finds the session id and zxid on a transaction line. */
export function idsOn(line: string): Token[] {
  const [, before = '', session = '', between = '', zxid = ''] = TRANSACTION.exec(line) ?? [];
  if (zxid === '') return [];
  const start = before.length;
  const end = start + session.length;
  const next = end + between.length;
  return [
    { kind: 'session', start, end, id: BigInt(session) },
    { kind: 'zxid', start: next, end: next + zxid.length, zxid: BigInt(zxid) },
  ];
}

/** Finds the session id or zxid on a snapshot line. */
export function idsInSnapshot(line: string): Token[] {
  const [, before = '', zxid] = SNAPSHOT.exec(line) ?? [];
  const [, sessionPrefix = '', session] = LIVE_SESSION.exec(line) ?? [];
  if (zxid !== undefined)
    return [{ kind: 'zxid', start: before.length, end: before.length + zxid.length, zxid: BigInt(zxid) }];
  if (session === undefined) return [];
  return [
    {
      kind: 'session',
      start: sessionPrefix.length,
      end: sessionPrefix.length + session.length,
      id: BigInt(session),
    },
  ];
}
