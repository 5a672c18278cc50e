import { parseSessionId } from '../../zookeeper/ids.ts';
import { PROGRAMS } from '../../zookeeper/programs/index.ts';
import type { SessionReader } from '../../log/session.ts';
import type { Token } from '../../log/token.ts';
import { mayBeHexSessionId, maySessionIdFollow } from '../zookeeper/sessions.ts';

/** Matches a session id after `session`, `owner` or go-zookeeper's `authenticated: id`. */
const SESSION_ID =
  /(?:session(?:[ _]?id)?|owner|authenticated: id)["']? ?[:=]? ?["']?(0x[0-9a-f]{1,16}|-?\d{14,19})\b/dgi;

/**
 * Words that tie a line to ZooKeeper. Other programs have sessions too, so without one of these words only a
 * long hex id is accepted.
 */
const ZOOKEEPER_WORDS =
  /zookeeper|\bzk|\bzoo_|znode|ephemeral|ClientCnxn|SendThread|kazoo|authenticated: id=/i;
const MIN_HEX_LENGTH = '0x'.length + 15;

const NOTATIONS = PROGRAMS.flatMap(({ ids = [] }) => ids);

/** The session ids on a line of any program. */
export const clientIdsOn = (line: string): Token[] => withProgramIds(labelledIdsOn(line), line);

/** Whether a line has a session id that can only be ZooKeeper's, by the words beside it. */
export const hasZooKeeperId = (line: string): boolean =>
  ZOOKEEPER_WORDS.test(line) && clientIdsOn(line).length > 0;

/** Adds to the tokens of a line the ids in the notations of known programs. */
export function withProgramIds(others: readonly Token[], line: string): Token[] {
  const tokens = [...others];
  for (const [text, pattern, base] of NOTATIONS) {
    if (!line.includes(text)) continue;
    for (const { 1: digits = '', indices } of line.matchAll(pattern)) {
      const [start = 0, end = 0] = indices?.[1] ?? [];
      const id = parseSessionId(base === 'hex' ? digits.replace(/^(?:0x)?/i, '0x') : digits);
      if (id) tokens.push({ kind: 'session', id, start, end });
    }
  }
  // A program's notation wins, because a hex id without its prefix may have only decimal digits.
  return tokens
    .sort((a, b) => a.start - b.start)
    .filter(({ start }, index) => start !== tokens[index + 1]?.start);
}

function labelledIdsOn(line: string): Token[] {
  return [...line.matchAll(SESSION_ID)].flatMap((match): Token[] => {
    const [start = 0, end = 0] = match.indices?.[1] ?? [];
    const text = line.slice(start, end);
    const id = parseSessionId(text);
    const isId = (text.startsWith('0x') && text.length >= MIN_HEX_LENGTH) || ZOOKEEPER_WORDS.test(line);
    return id && isId ? [{ kind: 'session', id, start, end }] : [];
  });
}

/** Finds the sessions that an application's log mentions. */
export const clientSessionReader: SessionReader = {
  texts: [
    { text: 'ession', isWanted: maySessionIdFollow },
    { text: 'uthenticated: id=' },
    ...NOTATIONS.map(([text]): SessionReader['texts'][number] =>
      text.endsWith('0x')
        ? { text, isWanted: (bytes, at) => mayBeHexSessionId(bytes, at + text.length - 2) }
        : { text },
    ),
  ],
  parseLine(line) {
    const ids = new Set(clientIdsOn(line).flatMap((token) => (token.kind === 'session' ? token.id : [])));
    return ids.size > 0 ? { ids: [...ids] } : undefined;
  },
};
