import { ERROR_CODES, type ErrorCode, errorCodeOf } from './errorCodes.ts';
import type { Failure } from './failure.ts';
import { NETWORK_FAILURES } from './networkFailures.ts';

// Applications print ZooKeeper's names for states and errors inside sentences of their own.

/** A host named `zk-1` also runs other programs, so such a name does not count. */
const MENTION =
  /[Zz]oo ?[Kk]eeper|ZOOKEEPER|\bZOO_[A-Z]|Keeper(?:State|Exception|Error)|KEEPER_|\b[Zz][Nn]ode|(?:\bzk|Zk|(?<![A-Z])ZK)(?![a-z]|-?\d|-?(?:SNARK|EVM|Sync))|zkclient|ClientCnxn|apache\.curator|Curator[A-Z]|\bkazoo\.|:2181\b/;

export const mentionsZooKeeper = (text: string): boolean => MENTION.test(text);

/** Names that other libraries have too. They count only as the C client spells them, or in ZooKeeper's class. */
const COMMON_NAME = /Error$|Timeout$|^(?:Unimplemented|BadArguments|NotEmpty|QuotaExceeded|InvalidCallback)$/;

/** Matches `NoNode`, `NoNodeError`, `ErrNoNode`, `NO_NODE` and `ZNONODE`. */
function spellingsOf(name: string): RegExp {
  const upper = name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_?').toUpperCase();
  const forms = COMMON_NAME.test(name)
    ? `Z${upper}|KeeperException[$.+]${name}`
    : `(?:Z|ZOO_)?${upper}|(?:Err|Zk)?${name}`;
  return new RegExp(String.raw`\b(?:${forms})(?:Exception|Error|_STATE)?\b(?!=)`);
}

const stateNamed = (names: string): RegExp =>
  new RegExp(
    String.raw`(?:[Ss]tate|[Ss]tatus|[Ee]vent|[Cc]lient)\W{1,4}(?:\w{1,20}\W{1,4}){0,4}(?<!from )(?:${names})\b(?! ?(?:to|->) )`,
  );

/** The states, and the codes in plain words. */
const WORDINGS: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['AuthFailed', /\bauth(?:entication)?[ _]failed/i],
  [
    'SessionExpired',
    /(?<!\b(?:if|before|until|not?) (?:\w{1,12} ){0,2})session[ _](?:\w{0,20}\d\w{0,20} )?(?:(?:has|had|is|was|been) ){0,2}expired|expired_session/i,
  ],
  ['SessionExpired', stateNamed('Expired|EXPIRED')],
  ['NoNode', /\bno[ _]node(?! ?\w)/i],
  ['NodeExists', /\bz?node[ _](?:already )?exists(?! ?\w)/i],
  ['ConnectionLoss', /\bconnection[ _]?loss\b/i],
  ['ConnectionLoss', stateNamed('Disconnected|DISCONNECTED|SUSPENDED|LOST')],
];

let spellings: typeof WORDINGS | undefined;

/** Finds the error or state that a line names. The caller must know that the line is about ZooKeeper. */
export function errorNamedIn(text: string): ErrorCode | undefined {
  spellings ??= [...ERROR_CODES.map(({ name }) => [name, spellingsOf(name)] as const), ...WORDINGS];
  return errorCodeOf(spellings.find(([, pattern]) => pattern.test(text))?.[0]);
}

const SOCKET_ERRORS: readonly (readonly [RegExp, Failure])[] = [
  [/connection refused|ECONNREFUSED/i, NETWORK_FAILURES.refused],
  [/no route to host|EHOSTUNREACH/i, NETWORK_FAILURES.noRoute],
  [/no such host|service not known|ENOTFOUND|DNSError/, NETWORK_FAILURES.unresolved],
  [/read tcp \S{1,100} i\/o timeout/, NETWORK_FAILURES.readTimeout],
];

/** Finds the error of a socket, as languages other than Java word it. */
export const socketFailureIn = (text: string): Failure | undefined =>
  SOCKET_ERRORS.find(([pattern]) => pattern.test(text))?.[1];

const ABSENT =
  /(?:not|n't) (?:be )?(?:exists?|found|find|present)|unable to find|failed to find|\bmissing|\bis not(?= in )/
    .source;
const ABSENT_ZNODE = new RegExp(
  String.raw`(?:${ABSENT})(?: [^\s,;]{1,200}){0,6} (?:in|from|on) (?:zookeeper|zk)(?![\w/-]|\.\w| (?:conf|prop|sett|conn|quorum|url|class))|\b(?:znode|(?:zookeeper|zk) (?:node|path))(?::? [^\s,;]{1,200}){0,2} (?:does ?)?(?:${ABSENT})`,
  'i',
);

/** Whether an error says, in any words, that something is absent from ZooKeeper. */
export const statesMissingZnode = (text: string): boolean => ABSENT_ZNODE.test(text);
