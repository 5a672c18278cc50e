import { withEnglishErrors } from '../../zookeeper/exceptions/systemErrors.ts';
import { ERROR_CODES, errorCodeOf } from '../../zookeeper/exceptions/errorCodes.ts';
import { NETWORK_FAILURES } from '../../zookeeper/exceptions/networkFailures.ts';
import { type Thrown, thrownIn } from '../../zookeeper/exceptions/readException.ts';
import { isStoreFailure } from '../../zookeeper/exceptions/securityFailures.ts';
import { parseSessionId } from '../../zookeeper/ids.ts';
import { programAmong, programsIn } from '../../zookeeper/programs/index.ts';
import type { ClientLine, ClientReader, ParsedClientLine } from '../../log/clientEvent.ts';
import { textsOfFields } from '../layouts/json.ts';
import { type JsonValue, jsonValuesIn } from '../layouts/jsonLine.ts';
import { FRAME, jsonStart } from '../layouts/loggerTextStart.ts';
import { CLIENT_MESSAGES, CODE_WORDINGS, NETWORK_EXCEPTIONS, STATE_WORDINGS } from './messages.ts';
import {
  hasProgramText,
  type MessageGroup,
  PROGRAM_MESSAGES,
  PROGRAM_TEXTS,
  reactionOn,
} from './programLines.ts';

const MAX_TEXT_LENGTH = 300;
/** A message begins at most this far before the text that identifies it. */
const MAX_BEFORE_LENGTH = 100;
/** An HBase master quotes a region server below this text. */
const REMOTE_REPORT = 'reported a fatal error:';
/** What precedes the error of a process that the writer called. */
const REMOTE_ERROR = /Remote\w{0,20}Exception|Error from server at /;
/** The kinds of messages whose exception says why they happened. */
const HAS_REASON = new Set<ClientLine['kind']>([
  'auth-failed',
  'sasl-not-configured',
  'no-ticket',
  'tls-failed',
]);
const ALL_MESSAGES = [...PROGRAM_MESSAGES, ...CLIENT_MESSAGES];

/**
 * Reads the lines of ZooKeeper's client libraries by their messages alone, so the layout and a shaded class
 * name do not matter.
 */
export const clientReader: ClientReader = {
  texts: [
    ...new Set([
      ...CLIENT_MESSAGES.flatMap(([, messages]) => messages.map(([text]) => text)),
      ...PROGRAM_TEXTS,
      REMOTE_REPORT,
    ]),
  ],
  programsIn,
  parseLine: (line, below) => {
    const values = line.endsWith('}') ? jsonValuesIn(line.slice(jsonStart(line) ?? line.length)) : undefined;
    return values ? readJsonRecord(values, below) : readClientLine(line, below);
  },
};

/** Reads the decoded texts of a record in JSON, up to the first line that says more than a program's reaction. */
function readJsonRecord(values: readonly JsonValue[], below: string): ParsedClientLine | undefined {
  let reacted: ParsedClientLine | undefined;
  for (const text of textsOfFields(values)) {
    const lines = text.split(/\r?\n/);
    for (const [at, line] of lines.entries()) {
      if (FRAME.test(line)) continue;
      const rest = lines.length > 1 ? lines.slice(at + 1).join('\n') : below;
      const parsed = readClientLine(line, rest);
      if (parsed?.kind === 'reaction') reacted ??= parsed;
      else if (parsed) return reacted?.reaction ? { ...parsed, reaction: reacted.reaction } : parsed;
    }
  }
  return reacted;
}

function readClientLine(line: string, below: string): ParsedClientLine | undefined {
  if (line.endsWith(REMOTE_REPORT)) return { kind: 'routine', text: REMOTE_REPORT, isRemote: true };
  if (!hasProgramText(line)) return readMessage(line, below, CLIENT_MESSAGES);
  const parsed = readMessage(line, below, ALL_MESSAGES);
  const reaction = reactionOn(line);
  if (!reaction) return parsed;
  const start = line.indexOf(reaction) + reaction.search(/\w/);
  const text = line.slice(start, start + MAX_TEXT_LENGTH);
  return { ...(parsed ?? { kind: 'reaction', isAmbiguous: true, text }), reaction };
}

function readMessage(
  line: string,
  below: string,
  known: readonly MessageGroup[],
): ParsedClientLine | undefined {
  const message = firstMessageIn(line, below, known);
  if (!message) return undefined;
  const { library, program, kind, isAmbiguous, start, groups } = message;
  const { id, state } = groups;
  const header = line.slice(0, start);
  const rest = line.slice(start);
  const thrown =
    library === 'Java' && (!kind || HAS_REASON.has(kind))
      ? thrownIn([rest, ...exceptionLinesIn(below)])
      : undefined;
  if (kind === 'tls-failed' && thrown?.failure?.category !== 'tls') return undefined;
  const { next, exception, attempts, hasException } = readContinuation(message, line, below);
  const before = header.slice(-MAX_BEFORE_LENGTH);
  const text = firstWordIn(before) + rest.replace(/ \([\w.$]+\)$/, '') + (attempts || exception);
  // An object literal that begins with a spread is much slower to extend.
  return {
    text: text.trim().slice(0, MAX_TEXT_LENGTH),
    ...(kind ? { kind } : classifyConnectionLoss(rest + exception + attempts, thrown)),
    ...(thrown && { thrown: thrown.frame ? [thrown.text, `at ${thrown.frame}()`] : [thrown.text] }),
    ...(library && { library }),
    ...(program && !isAmbiguous && { program }),
    ...readConnection(message, before, rest),
    ...((id === '0x0' || attempts !== '') && { isSessionless: true as const }),
    ...readValues(groups),
    ...(hasException && { hasException }),
    ...(state && readState(state, header)),
    ...(state && programAmong([program])?.reportsSlowReplyAsLoss && { isProbed: true as const }),
    ...(kind === 'paused' && readGcFlag(rest + next)),
    ...(isAmbiguous && { isAmbiguous }),
    ...(REMOTE_ERROR.test(header) && { isRemote: true as const }),
  };
}

/** What the lines below a message add to it. `exception` and `attempts` are empty, or begin with a space. */
interface Continuation {
  readonly next: string;
  readonly exception: string;
  readonly attempts: string;
  /** True if the next line is the exception of the message, or repeats it. */
  readonly hasException: boolean;
}

function readContinuation({ library, kind, start }: MessageMatch, line: string, below: string): Continuation {
  // Some layouts put an empty line before an exception.
  const [next = '', second = ''] = below
    .trimStart()
    .split('\n', 2)
    .map((text) => withoutPrefix(text).trim());
  const isExplainedBelow = kind ? kind === 'routine' || kind === 'not-connected' : !EXCEPTION.test(line);
  const exception = isExplainedBelow && EXCEPTION.test(next) ? ` ${next}` : '';
  const isRepeatedBelow =
    EXCEPTION.test(next.replace('Caused by: ', '')) && next.includes(line.slice(start, start + 20));
  // ClickHouse lists the error of each connection attempt below its message. Only the first error, which may
  // take two lines, is about the first address.
  const attempts =
    library === 'ClickHouse' && !kind ? ` ${next} ${/^(?:Code: |Poco::)/.test(second) ? '' : second}` : '';
  return { next, exception, attempts, hasException: exception !== '' || isRepeatedBelow };
}

/** Returns the start of a message whose identifying text begins inside a word. */
function firstWordIn(before: string): string {
  if (before.endsWith(' ')) return '';
  return /(?:Client \w+|Socket \S+|[\w:-]{1,60})$/.exec(before)?.[0] ?? '';
}

/** Reads the session and the two ends of its connection. */
function readConnection(
  { library, groups }: MessageMatch,
  before: string,
  rest: string,
): Pick<ClientLine, 'session' | 'server' | 'client'> {
  // The C client prints the socket, and HBase the session id, before the text that identifies the message.
  const socket = /Socket (\S+)$/.exec(before)?.[1];
  const owner = /-(0x[0-9a-f]{1,16})$/.exec(before)?.[1];
  const endpoints = library === 'Go' ? /tcp (\S{1,60})->(\S{1,60}): /.exec(rest) : null;
  const session = parseSessionId(groups['id'] ?? owner ?? `0x${groups['hex']}`);
  const server = addressOf(groups['server'] ?? socket ?? endpoints?.[2]) ?? groups['host'];
  const client = addressOf(groups['client'] ?? endpoints?.[1]);
  return { ...(session && { session }), ...(server && { server }), ...(client && { client }) };
}

/** Reads the values that the pattern of a message captured. */
function readValues(
  groups: MessageMatch['groups'],
): Pick<
  ClientLine,
  'connectString' | 'version' | 'code' | 'path' | 'reason' | 'timeoutMs' | 'ms' | 'limitMs'
> {
  const { connectString, version, code, path, reason, timeoutMs, ms, plannedMs = 0, limitMs } = groups;
  return {
    ...(connectString && { connectString }),
    ...(version && { version }),
    ...(code && { code: codeNameOf(code) }),
    ...(path && { path }),
    ...(reason && { reason }),
    ...(timeoutMs && { timeoutMs: Number(timeoutMs) }),
    ...(ms && { ms: Number(ms) - Number(plannedMs) }),
    ...(limitMs && { limitMs: Number(limitMs) }),
  };
}

/** Returns Java's name for an error code in any library's spelling. */
const codeNameOf = (code: string): string =>
  CODE_WORDINGS.get(code) ??
  errorCodeOf(code)?.name ??
  ERROR_CODES.find(({ name }) => name.toUpperCase() === code)?.name ??
  code.replace(/ \w/, (letter) => letter.trim().toUpperCase());

interface MessageMatch {
  readonly start: number;
  readonly program: string | undefined;
  readonly library: ClientLine['library'] | undefined;
  readonly kind: ClientLine['kind'] | undefined;
  readonly isAmbiguous: true | undefined;
  readonly groups: Partial<Record<string, string>>;
}

/** Finds the leftmost message on a line. A later one is part of an exception that it quotes. */
function firstMessageIn(
  line: string,
  below: string,
  known: readonly MessageGroup[],
): MessageMatch | undefined {
  let first: MessageMatch | undefined;
  for (const [library, messages, program] of known)
    for (const message of messages) {
      const start = line.indexOf(message[0]);
      if (start < 0 || (first && start >= first.start)) continue;
      const [, pattern, kind, isAmbiguous] = message;
      const match = pattern.exec(line.slice(start));
      if (match && (messages !== NETWORK_EXCEPTIONS || isThrownInClient(below)))
        first = { library, program, kind, isAmbiguous, start, groups: match.groups ?? {} };
    }
  return first;
}

/** Whether the stack trace at the start of `below` has a frame of ZooKeeper's client. */
function isThrownInClient(below: string): boolean {
  const lines = below.split('\n').filter((line) => line.trim() !== '');
  const end = lines.findIndex((line) => !/\bat [\w.$/<>]+ ?\(/.test(line));
  return lines
    .slice(0, end < 0 ? undefined : end)
    .some((line) => /zookeeper\.(?:ClientCnxn|client\.StaticHostProvider)/.test(line));
}

/**
 * Removes a log collector's prefix before an exception. A prefix with a log level is kept, because that line
 * is a record of its own.
 */
function withoutPrefix(line: string): string {
  const start = line
    .slice(0, 200)
    .search(/(?<=[\]|:] )(?:java|javax|org\.apache\.zookeeper)\.[\w.$]{1,100}(?:Exception|Error)\b/);
  const prefix = line.slice(0, Math.max(0, start));
  return /\b(?:DEBUG|INFO|WARN|ERROR|Caused by)|Exception/.test(prefix) ? line : line.slice(prefix.length);
}

const EXCEPTION = /^[\w.$]{0,200}(?:Exception|Error)\b/;

/** Returns the exception at the start of `below`, and its causes, each with its first frame. */
function exceptionLinesIn(below: string): string[] {
  const lines: string[] = [];
  let needsFrame = true;
  for (const [text] of below.matchAll(/\S.*/g)) {
    if (/\bat [\w.$/<>@-]{1,300} ?\(|\.\.\. \d/.test(text)) {
      if (needsFrame) lines.push(text);
      needsFrame = false;
      continue;
    }
    needsFrame = true;
    const line = withoutPrefix(text);
    if (!line.includes('Caused by: ') && (lines.length > 0 || !EXCEPTION.test(line))) break;
    lines.push(line);
  }
  return lines;
}

/** Whether an exception shows a fault in the client itself. Failed lookups and TLS handshakes may not be. */
function isOwnFault({ failure }: Thrown): boolean {
  return failure?.category === 'tls' ? isStoreFailure(failure) : (failure?.category ?? 'dns') !== 'dns';
}

/** Derives from a message and its exception why a connection was lost or could not be made. */
function classifyConnectionLoss(
  text: string,
  thrown: Thrown | undefined,
): Pick<ClientLine, 'kind' | 'ms' | 'bytes' | 'maxBytes' | 'failure'> {
  if (thrown && isOwnFault(thrown)) return { kind: 'connection-closed', failure: 'unstated' };
  const [, bytes, maxBytes] =
    /Packet len ?(\d+) is out of range/.exec(text) ??
    /with length (\d+), which exceeds max buffer size (\d+)/.exec(text) ??
    [];
  if (bytes)
    return {
      kind: 'packet-too-large',
      bytes: Number(bytes),
      ...(maxBytes && { maxBytes: Number(maxBytes) }),
    };
  const ms = /have not heard from server in (\d+)ms/.exec(text)?.[1];
  if (ms) return { kind: ENDS_SESSION.test(text) ? 'expiry-injected' : 'read-timeout', ms: Number(ms) };
  if (text.includes(' has expired')) return { kind: 'expired' };
  if (text.includes('Keeper server rejected')) return { kind: 'connection-closed', failure: 'keeper' };
  const english = withEnglishErrors(text);
  const failure = CONNECT_FAILURES.find(([, pattern]) => pattern.test(english))?.[0];
  if (failure) return { kind: 'connection-refused', failure };
  if (thrown?.failure?.category === 'tls') return { kind: 'connection-closed', failure: 'tls' };
  if (CONNECT_TIMEOUT.test(english)) return { kind: 'connect-timeout' };
  // The operating system's error text may be in another language.
  if (text.includes('ConnectException')) return { kind: 'connection-refused' };
  if (/i\/o timeout|timed out|Timeout: while|Timeout exceeded while/.test(english))
    return { kind: 'read-timeout' };
  const isStated = thrown ? isClosed(thrown) : CLOSED.test(english);
  return { kind: 'connection-closed', ...(!isStated && { failure: 'unstated' }) };
}

const CONNECT_TIMEOUT =
  /error: None|dial tcp.{0,300}time(?:d )?out|Connect(?:Exception: .{0,30}timed out|Timeout)|connect timed out/;
/** The C client reports the end of the stream as "Host is down". */
const CLOSED =
  /Unable to read additional|Cannot read all data|connection (?:reset|broken)|broken pipe|forcibly closed|\bEOF\b|Host is down.{0,60}while receiving/i;

function isClosed({ failure }: Thrown): boolean {
  const { serverLeft, clientLeft, closed, reset, brokenPipe, closedLocally, otherLanguage } =
    NETWORK_FAILURES;
  return [serverLeft, clientLeft, closed, reset, brokenPipe, closedLocally, otherLanguage].some(
    (other) => other === failure,
  );
}

/** From 3.9.3 the Java client does not reconnect after this exception: it ends its session. */
const ENDS_SESSION = /or SessionTimeoutException\..{0,200}Client session timed out/;

const CONNECT_FAILURES: readonly (readonly [NonNullable<ClientLine['failure']>, RegExp])[] = [
  [
    'unresolved',
    /no such host|UnknownHost|UnresolvedAddress|not resolvable|not known|(?:Unable to|Cannot) resolve|<unresolved>:\d+.{0,200}IllegalArgument/,
  ],
  ['refused', /refused/i],
  ['unreachable', /no ?route|unreachable/i],
];

/** Reads a state. `header` is the part of the line before the message. */
function readState(word: string, header: string): Pick<ClientLine, 'state' | 'thread'> {
  const state = (STATE_WORDINGS.get(word) ?? word.toUpperCase()) as NonNullable<ClientLine['state']>;
  if (state !== 'SUSPENDED') return { state };
  if (header.includes('EventThread')) return { state, thread: 'event' };
  return /(?:ator-|Curator)Framework-\d/.test(header) ? { state, thread: 'background' } : { state };
}

/** Reads whether a pause was a GC. JvmPauseMonitor lists the GCs below its message. */
function readGcFlag(text: string): Pick<ClientLine, 'isGc'> {
  if (text.includes('No GCs detected')) return { isGc: false };
  return text.includes('GC pool ') ? { isGc: true } : {};
}

/** Extracts `10.0.0.1:2181` from `zk-1/10.0.0.1:2181,`, `zk-1(10.0.0.1):2181` or `[10.0.0.1:2181]`. */
function addressOf(text = ''): string | undefined {
  const [, host, port] = /^(.{1,300}):(\d{1,5})(?![\w:.]*\w)/.exec(text) ?? [];
  const names = host?.split(/[/()]/).filter((name) => name !== '' && name !== '<unresolved>');
  const name = names?.at(-1)?.replace(/^\[(?=[^\]]*$)/, '');
  return name && `${name}:${port}`;
}
