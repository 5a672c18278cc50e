import { t } from '@vscode/l10n';
import type { Explanation } from '../../log/token.ts';
import { lookUp } from '../lookUp.ts';
import { outerClass } from './classify.ts';

const EXCEPTION = /^(Caused by: |Suppressed: )?((?:\w+[.$])*\w*(?:Exception|Error|Throwable))\b(?:: ?(.*))?/;
/** Matches the top-level exception of a record, but not a `Caused by` or `Suppressed` line. */
const TOP_EXCEPTION = /^(?:[\w$]+\.)*[\w$]*(?:Exception|Error|Throwable)\b/;
const MAX_EXCEPTION_LENGTH = 400;

const topExceptionIndex = (lines: readonly string[]): number =>
  lines.findIndex((line, index) => index > 0 && TOP_EXCEPTION.test(line));

/** Returns the exception line (class and message) among a record's continuation lines. */
export function exceptionIn(lines: readonly string[]): string | undefined {
  const exceptionLine = lines[topExceptionIndex(lines)]?.trimEnd();
  return exceptionLine && exceptionLine.length > MAX_EXCEPTION_LENGTH
    ? `${exceptionLine.slice(0, MAX_EXCEPTION_LENGTH)}…`
    : exceptionLine;
}

const CAUSED_BY = 'Caused by: ';

/**
 * Returns a record's `Caused by` lines, without that prefix. Those of suppressed exceptions are indented, and
 * are skipped.
 */
export const causesIn = (lines: readonly string[]): string[] =>
  lines.flatMap((line) =>
    line.startsWith(CAUSED_BY) ? line.slice(CAUSED_BY.length, MAX_EXCEPTION_LENGTH).trimEnd() : [],
  );

interface ExceptionMeaning {
  /** Matches the exception's class and message, as in `SocketException: Connection reset`. */
  readonly pattern: RegExp;
  readonly title: string;
  readonly meaning: string;
  /** Set if this meaning applies only to an exception from file I/O. */
  readonly onlyFileIo?: true;
  /** The meaning on each side of a connection between leader and learner. */
  readonly onLeader?: string;
  readonly onLearner?: string;
}

/** The meanings of exceptions in a ZooKeeper server log. The first match wins. */
export const EXCEPTION_MEANINGS: readonly ExceptionMeaning[] = [
  {
    pattern: /^\w+: .{0,300}(?:No space left on device|Disk quota exceeded)/,
    title: 'Disk full',
    meaning:
      'The disk is full, and the server stops if it cannot write. Free space in dataDir and dataLogDir, and set autopurge.purgeInterval.',
  },
  {
    pattern: /^\w+: .{0,300}(?:Input\/output error|Read-only file system)/,
    title: 'Disk error',
    meaning:
      'The disk returns errors, or its file system is read-only. Check dmesg and how the volume is mounted.',
  },
  {
    pattern:
      /^(?:FileNotFoundException: .{0,300}\(Permission denied|\w+: (?:Cannot write to|Unable to create) (?:data|snap) directory)/,
    title: 'No access to a file',
    meaning:
      'The user that runs ZooKeeper cannot access this path. Check its owner and permissions (chown -R, or fsGroup in Kubernetes).',
  },
  {
    pattern: /^(?:Log|Snap)DirContentCheckException/,
    title: 'dataDir and dataLogDir mixed up',
    meaning:
      'Snapshots belong in dataDir, and transaction logs in dataLogDir. Correct the two settings, or copy the files and then move them.',
  },
  {
    pattern: /^IOException: No snapshot found, but there are log entries/,
    title: 'Transaction logs without a snapshot',
    meaning:
      'The data directory has no valid snapshot. That is expected after an upgrade from 3.4. In any other case, snapshots were lost or damaged.',
  },
  {
    pattern: /^IOException: (?:CRC check failed|Not able to find valid snapshots|Transaction log: )/,
    title: 'Damaged data file',
    meaning: 'A transaction log or snapshot is damaged, so the data cannot be loaded from it.',
  },
  {
    pattern: /^IOException: The (?:current|accepted) epoch, /,
    title: 'Inconsistent epoch files',
    meaning:
      'The epoch files do not fit the data. The server ended while it joined, or its files were restored in part.',
  },
  {
    pattern: /^IOException: Leaders epoch, /,
    title: 'Leader has an older epoch',
    meaning:
      "This server's data is from another ensemble, or the other servers lost theirs. Find out which servers have the right data before you move any aside.",
  },
  {
    pattern: /^IllegalArgumentException: .{0,300}myid file is missing/,
    title: 'No myid file',
    meaning:
      'dataDir has no myid file. If this server has run before, its data directory was emptied or is not mounted. On a new server, write its id into that file.',
  },
  {
    pattern: /^OutOfMemoryError: [Uu]nable to create (?:new )?native thread/,
    title: 'Out of threads',
    meaning:
      'The operating system refused another thread: ulimit -u, TasksMax or the pids limit was reached. This is not a lack of heap.',
  },
  {
    pattern: /^OutOfMemoryError/,
    title: 'Out of memory',
    meaning:
      'The JVM ran out of memory, so any part of the process may fail from here on. All znodes and watches must fit in the heap.',
  },
  {
    pattern: /^SocketTimeoutException: (?:Read timed out|timeout)/,
    title: 'Read timeout',
    meaning:
      'No data arrived before the socket timeout. Between leader and learner, that is tickTime × syncLimit, or tickTime × initLimit during the initial sync.',
    onLeader:
      'The leader timed out waiting for the learner. If the learner later logs "Broken pipe", "EOFException" or "Connection reset", it probably paused or froze. If it also logs "Read timed out", suspect the network.',
    onLearner:
      'This server timed out waiting for the leader. If all followers log this at once, the leader probably paused or froze. If the leader also logs "Read timed out", suspect the network.',
  },
  {
    pattern: /^(?:SocketTimeoutException: [Cc]onnect timed out|ConnectException: Connection timed out)/,
    title: 'Connection timeout',
    meaning: 'The host is down, or a firewall or the network is dropping packets.',
  },
  {
    pattern: /^ConnectException: Connection refused/,
    title: 'Connection refused',
    meaning:
      'Nothing is listening on this port. The host is up, but the process is down or has not opened the port yet.',
  },
  {
    pattern:
      /^(?:NoRouteToHostException|ConnectException: Network is unreachable|SocketException: Network is unreachable)/,
    title: 'No route to host',
    meaning: 'There is no route to the host, or a firewall rejected the connection. Check the network first.',
  },
  {
    pattern: /^(?:UnknownHostException|UnresolvedAddressException)/,
    title: 'Unknown host',
    meaning: 'The host name could not be resolved. Check DNS and /etc/hosts.',
  },
  {
    pattern: /^BindException/,
    title: 'Cannot bind the port',
    meaning: 'Another process is using the port, or the address does not belong to this host.',
  },
  {
    pattern: /^EndOfStreamException/,
    title: 'Client closed the connection',
    meaning:
      'The client closed its connection or crashed. This is harmless for the server. The session stays valid until it times out.',
  },
  {
    pattern: /^EOFException/,
    onlyFileIo: true,
    title: 'Truncated file',
    meaning:
      'A transaction log or snapshot is empty or truncated, typically after a full disk or a power loss. The preceding lines show which file was being read.',
  },
  {
    pattern: /^IOException: (?:Unreasonable length|Len error)/,
    onlyFileIo: true,
    title: 'Invalid length in a data file',
    meaning:
      'A file in the data directory contains an invalid record length. The file is corrupt, or jute.maxbuffer is smaller than when the file was written.',
  },
  {
    pattern: /^EOFException/,
    title: 'Connection closed by peer',
    meaning: 'The peer closed the connection, or its process exited.',
    onLeader: 'The learner disconnected. Its own log shows why.',
    onLearner:
      'The leader closed the connection. Look for GOODBYE in its log. If that came much earlier, this server probably paused or froze.',
  },
  {
    pattern: /^(?:SocketException|IOException): (?:Broken pipe|Software caused connection abort)/,
    title: 'Write to a closed connection',
    meaning: 'The peer had already closed the connection. This side noticed only when it tried to write.',
    onLearner:
      'This is typical of a server that has just resumed. Look for a GC pause or a host freeze before this line.',
  },
  {
    pattern: /^(?:SocketException|IOException): Connection reset/,
    title: 'Connection reset by peer',
    meaning:
      "The peer's process was killed, or the peer closed the connection while data was still in transit.",
    onLearner: 'If the leader dropped this learner much earlier, this server probably paused or froze.',
  },
  {
    pattern: /^(?:SocketException: Socket (?:is )?closed|ClosedChannelException|AsynchronousCloseException)/,
    title: 'Connection closed locally',
    meaning: 'Another thread of this server closed the connection. The preceding lines show why.',
  },
  {
    pattern: /^(?:InterruptedException|ClosedByInterruptException)/,
    title: 'Thread interrupted',
    meaning: 'Harmless. A waiting thread was interrupted in order to stop it.',
  },
  {
    pattern: /^CancelledKeyException/,
    title: 'Connection already closed',
    meaning: 'Harmless. One thread closed the connection while another thread was still using it.',
  },
  {
    pattern: /^Exception: shutdown (?:Follower|Observer|Learner)/,
    title: 'Not an error',
    meaning: "Harmless. This stack trace only shows which code ended the server's role.",
  },
  {
    pattern: /^Exception: shutdown Leader! reason: /,
    title: 'Leader stepped down',
    meaning: 'This is not an error in itself. The text after "reason" shows why the leader stepped down.',
  },
  {
    pattern: /^IOException: ZooKeeperServer not running/,
    title: 'Server not serving clients',
    meaning:
      'A client connected while this server was out of the quorum or still starting. The server is unavailable for as long as these messages continue.',
  },
  {
    pattern:
      /^IOException: (?:Unreasonable length|Len error|Packet len\s?\S* is out of range|Received packet with invalid packet)/,
    title: 'Invalid packet length',
    meaning:
      'The packet exceeds jute.maxbuffer, or the peer does not use the ZooKeeper protocol (a port scanner, or TLS on only one side).',
  },
  {
    pattern:
      /^(?:SSL\w{0,20}|Decoder)Exception: .{0,80}Received fatal alert: (?:bad_certificate|certificate_unknown|unknown_ca)/,
    title: 'Certificate rejected',
    meaning:
      'The other end rejected the certificate of this one, or got none. Its log has the reason. Check its trust store and the host names in the certificate.',
  },
  {
    pattern: /^(?:SSL\w*Exception|NotSslRecordException)/,
    title: 'TLS error',
    meaning: 'A certificate was rejected, the TLS settings do not match, or only one side uses TLS.',
  },
  {
    pattern: /^SaslException/,
    title: 'SASL authentication failed',
    meaning: 'One side failed to authenticate. Check the keytab, the Kerberos ticket or the password.',
  },
  {
    pattern: /^(?:\w*Exception): changes proposed in reconfig|^(?:\w*Exception): learned about role change/,
    title: 'Reconfiguration',
    meaning: "The server's role ended because the ensemble was reconfigured.",
  },
];

/** The classes at the leader's and the learner's end of their connection. */
const LEADER_CLASSES = new Set(['LearnerHandler', 'Leader', 'LearnerMaster']);
const LEARNER_CLASSES = new Set(['Follower', 'Observer', 'Learner', 'SendAckRequestProcessor']);

/** Frames that show whether a file or a connection was being accessed. The first such frame decides. */
const FILE_FRAME =
  /^\s*at (?:[\w.]+\.persistence\.|java\.io\.(?:File|RandomAccessFile)|java\.nio\.file\.|sun\.nio\.(?:fs|ch\.File))/;
const CONNECTION_FRAME = /^\s*at [\w.$]*(?:\.quorum\.|Socket|ServerCnxn|ClientCnxn|\.ssl\.|netty)/;
const MAX_FRAMES = 40;

/**
 * Whether an exception came from file I/O, judging by its stack trace or else by the class that logged it.
 */
function isFromFile(following: readonly string[], className = ''): boolean {
  const decisive = following.find((line) => FILE_FRAME.test(line) || CONNECTION_FRAME.test(line));
  return decisive === undefined ? FILE_IO_CLASS.test(outerClass(className)) : FILE_FRAME.test(decisive);
}

const FILE_IO_CLASS = /^(?:File(?:Header|Snap|TxnLog|TxnSnapLog)|SnapStream|SnapshotInfo|TxnLogToolkit)$/;

/** Returns the lines after `index` that can show where an exception came from. */
export const linesAfter = (lines: readonly string[], index: number): readonly string[] =>
  lines.slice(index + 1, index + 1 + MAX_FRAMES);

/**
 * Finds and explains an exception class on a line. Undefined if there is none. `following` are the next
 * lines, whose stack frames show whether it came from file I/O.
 */
export function exceptionOn(
  line: string,
  className: string,
  following: readonly string[] = [],
): { start: number; end: number; explanation: Explanation } | undefined {
  const match = EXCEPTION.exec(line);
  if (!match) return undefined;
  const [, before = '', name = '', message] = match;
  const meaning = meaningOf(name, message, isFromFile(following, className));
  if (!meaning) return undefined;
  return {
    start: before.length,
    end: before.length + name.length,
    explanation: explanationOf(meaning, name, className),
  };
}

/**
 * Explains an exception class anywhere in a line. `message` is the text after it. Undefined if it is unknown.
 */
export function explainException(
  name: string,
  message: string | undefined,
  className: string,
): Explanation | undefined {
  const meaning =
    meaningOf(name, message, isFromFile([], className)) ??
    lookUp(GENERIC_EXCEPTION_MEANINGS, name.replace(/^.*[.$]/, ''));
  return meaning && explanationOf(meaning, name, className);
}

function explanationOf(
  meaning: Omit<ExceptionMeaning, 'pattern'>,
  name: string,
  className: string,
): Explanation {
  const outer = outerClass(className);
  const sideMeaning = LEADER_CLASSES.has(outer)
    ? meaning.onLeader
    : LEARNER_CLASSES.has(outer)
      ? meaning.onLearner
      : undefined;
  return {
    title: meaning.title === '' ? name.replace(/^.*[.$]/, '') : t(meaning.title),
    rows: [
      [t('Meaning'), t(meaning.meaning)],
      ...(sideMeaning === undefined ? [] : ([[t('On this server'), t(sideMeaning)]] as const)),
    ],
  };
}

const generic = (meaning: string): Omit<ExceptionMeaning, 'pattern'> => ({ title: '', meaning });

/** Generic explanations of exception classes, used if the message adds nothing. */
export const GENERIC_EXCEPTION_MEANINGS: Readonly<Record<string, Omit<ExceptionMeaning, 'pattern'>>> = {
  IOException: generic('A network, disk or parsing operation failed. The exception message has the details.'),
  SocketException: generic('A socket operation failed. The exception message has the details.'),
  ConnectException: generic('A connection could not be established. The exception message shows why.'),
  SocketTimeoutException: generic('A socket operation timed out.'),
  TimeoutException: generic('An operation timed out.'),
  FileNotFoundException: generic('A file does not exist or cannot be opened.'),
  NoSuchFileException: generic('A file does not exist.'),
  AccessDeniedException: generic('The process does not have permission to access a file.'),
  NullPointerException: generic('The code used a null reference. This is usually a bug.'),
  ClassCastException: generic('An object had an unexpected type. This is a bug, or the data is corrupt.'),
  IllegalStateException: generic('An operation was called in a state that does not allow it.'),
  IllegalArgumentException: generic('A method received an invalid argument.'),
  NumberFormatException: generic('A value that should be a number could not be parsed.'),
  UnsupportedOperationException: generic('This version does not support the requested operation.'),
  ClassNotFoundException: generic(
    'A class was not found. A setting has the wrong class name, or a JAR is missing.',
  ),
  NoClassDefFoundError: generic('A class could not be loaded. A JAR is missing or has the wrong version.'),
  NoSuchMethodError: generic('The classpath contains incompatible JAR versions.'),
  StackOverflowError: generic('The call stack overflowed because of deeply nested data or a bug.'),
  ExecutionException: generic('A task on another thread failed. The "Caused by" line shows why.'),
  RejectedExecutionException: generic('A thread pool rejected a task because it is shutting down or full.'),
  ConfigException: generic('The configuration is invalid. The exception message shows what is wrong.'),
  KeeperException: generic('A ZooKeeper request failed. The error code shows why.'),
};

function meaningOf(name: string, message = '', isFile = false): ExceptionMeaning | undefined {
  const text = `${name.replace(/^.*[.$]/, '')}: ${message.slice(0, MAX_EXCEPTION_LENGTH)}`;
  return EXCEPTION_MEANINGS.find(({ pattern, onlyFileIo }) => (isFile || !onlyFileIo) && pattern.test(text));
}

/** Explains a record's exception in one sentence. Undefined if it is unknown. */
export function meaningOfException(lines: readonly string[], className: string): string | undefined {
  const at = topExceptionIndex(lines);
  const [, , name = '', message] = EXCEPTION.exec(lines[at] ?? '') ?? [];
  const meaning = meaningOf(name, message, isFromFile(linesAfter(lines, at), className));
  return meaning && t(meaning.meaning);
}
