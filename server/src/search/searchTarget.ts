import { type Endpoint, isSameEndpoint, printedEndpoint } from '../log/endpoint.ts';
import type { Dialect } from '../log/format.ts';
import type { Token } from '../log/token.ts';
import { printedForms, printedZxids } from '../zookeeper/ids.ts';
import { endpointsOnPastedLine } from './pastedEndpoints.ts';
import { mentionsOfPath } from './znodePaths.ts';

/** Something that many logs mention: a session, a transaction, an endpoint or a znode. */
export interface SearchTarget {
  /** All spellings to search for. */
  readonly spellings: readonly string[];
  /** The unsigned id of a session or a transaction. Only logs that have such ids are searched for it. */
  readonly id?: bigint;
  readonly endpoint?: Endpoint;
  /** The path of a znode. It is found in the text of any log, without tokens. */
  readonly path?: string;
  /** Whether a token refers to the target. */
  isNamedBy(token: Token): boolean;
  /**
   * Finds the target on a line of the user's notes, which are small text files next to the logs. Returns UTF-16
   * columns. Absent if notes are not searched for this kind of target.
   */
  readonly findInNotes?: FindOnLine;
  /** Finds a session's number where no format marks it as an id, as in `held by 288232701816537088`. */
  readonly findBareNumbers?: FindOnLine | undefined;
}

type FindOnLine = (line: string) => readonly { readonly start: number; readonly end: number }[];

export function searchTargetOfSession(id: bigint): SearchTarget {
  // A small number is too often something else.
  const findBareNumbers = id >> 32n === 0n ? undefined : numberFinder(id);
  return {
    spellings: printedForms(id),
    id,
    isNamedBy: (other) =>
      (other.kind === 'session' && other.id === id) ||
      (other.kind === 'touches' && other.touches.some(({ session }) => session === id)),
    ...(findBareNumbers && { findBareNumbers, findInNotes: findBareNumbers }),
  };
}

/** Finds a 64-bit number in hex, or as a signed or unsigned decimal, unless it is part of a longer number. */
function numberFinder(id: bigint): FindOnLine {
  const hex = String.raw`(?<![\da-f])(?:0x)?0{0,8}${id.toString(16)}(?![\da-f])`;
  const decimal = String.raw`(?<!\d)(?:${id}|${BigInt.asIntN(64, id)})(?!\d)`;
  const pattern = new RegExp(`${hex}|${decimal}`, 'gi');
  return (line) =>
    [...line.matchAll(pattern)].map(({ 0: text, index }) => ({ start: index, end: index + text.length }));
}

/** Returns the search target for a token, or undefined if the token has no meaning in other logs. */
export function searchTargetOf(token: Token): SearchTarget | undefined {
  if (token.kind === 'session' && token.id !== 0n) return searchTargetOfSession(token.id);
  if (token.kind === 'zxid' && token.zxid !== 0n) {
    const { zxid } = token;
    return {
      spellings: printedZxids(zxid),
      id: zxid,
      isNamedBy: (other) => other.kind === 'zxid' && other.zxid === zxid,
    };
  }
  if (token.kind === 'endpoint') {
    const { endpoint } = token;
    return {
      spellings: printedEndpoint(endpoint),
      endpoint,
      isNamedBy: (other) => other.kind === 'endpoint' && isSameEndpoint(other.endpoint, endpoint),
      findInNotes: (line) =>
        line.includes(String(endpoint.port))
          ? endpointsOnPastedLine(line).filter((candidate) => isSameEndpoint(candidate.endpoint, endpoint))
          : [],
    };
  }
  return undefined;
}

export const searchTargetOfPath = (path: string): SearchTarget => ({
  spellings: [path],
  path,
  isNamedBy: () => false,
  findInNotes: (line) => mentionsOfPath(path, line),
});

/**
 * Finds the parts of a line that refer to the target. `columns` has the UTF-16 columns at which a spelling
 * was found.
 */
export function mentionsOn(
  line: string,
  dialect: Dialect,
  target: SearchTarget,
  columns: readonly number[],
): { start: number; end: number }[] {
  if (target.path !== undefined) return mentionsOfPath(target.path, line);
  const tokens = target.id === undefined ? dialect.tokens([line], 0) : (dialect.ids?.(line) ?? []);
  const named = tokens.filter(
    (token) =>
      columns.some((column) => token.start <= column && column < token.end) && target.isNamedBy(token),
  );
  // A server's known message says what each of its numbers is.
  const taken = dialect.catalogue ? tokens : named;
  const bare = (target.findBareNumbers?.(line) ?? []).filter(
    ({ start, end }) => !taken.some((token) => token.start < end && start < token.end),
  );
  return [...named, ...bare].sort((a, b) => a.start - b.start);
}
