// Cheap checks on a text, which decide whether it is worth asking the language server. They show nothing.

import { quotesIds } from '#protocol';

/** Matches a time of day, a JVM uptime or a tcpmon measurement. Every log has one of these on its lines. */
const LOG_LINE =
  /(?:^|\D)\d\d:\d\d:\d\d(?!\d)|^\uFEFF?(?:\d+[.,]\d{3}: |\[\d+(?:[.,]\d+)?(?:s|ms|ns)\]|\[\S{0,100}\]\[|\[(?:Full )?GC|(?:tcp|nic|net),|\{"|\p{Cc}\[)/mu;

const ZOOKEEPER =
  /\[myid|zookeeper\.server|o\.a\.z\.|QuorumPeer|QuorumCnx|ZooKeeperServer|ServerCnxn|Learner(?:Handler|@)|(?:Leader|Follower)@\d|FastLeaderElection|FileTxn|SessionTracker|AuditLogger|Server environment:|(?:[\]:-] |\t)(?:LOOKING|FOLLOWING|LEADING)\b|when following the leader|\*{7} GOODBYE|(?:zxid|sessionid):? ?0x|(?:Expiring|Established|Invalid|renew|closeSession request for) session 0x/;
const GC =
  /\[(?:Full )?GC[ \]]|\]\[gc[ ,\]]|GC\(\d+\) |^(?:CommandLine flags: -|Using (?:G1|Serial|Parallel)\b)|\[safepoint *\]|application threads were stopped/m;
const TCPMON =
  /\btype=(?:tcp|nic|net)[ ,]|^\uFEFF?(?:tcp|nic|net),(?:\w+=[^\s,]*,){0,9}(?:Hostname|hostname|LocalAddr)=|tcpmon[-/]/m;

/** Whether a text might be a log of any program. */
export const hasLogLines = (text: string): boolean => LOG_LINE.test(text);

/** Whether a text has words that ZooKeeper, a JVM's garbage collector or tcpmon write. */
export const hasKnownKeywords = (text: string): boolean =>
  GC.test(text) || TCPMON.test(text) || (ZOOKEEPER.test(text) && hasLogLines(text));

/** Whether JSON or a table might hold the lines of a server log. */
export const hasExportedLines = (text: string): boolean =>
  ZOOKEEPER.test(text) && /\d\d:\d\d:\d\d|\b1\d{12}/.test(text) && /\b(?:ERROR|WARN|INFO)\b/.test(text);

const CLIENT =
  /Zoo[Kk]eeper|ClientCnxn|org\.apache\.curator|kazoo\.client|, use_ssl: |:ZOO_[A-Z]{4,5}@|uthenticated: id=\d|Coordination(?:::| error)|ActiveStandbyElector|-zk-session|zookeeper\.connect|have not heard from server in|ession establishment complete/;

/** Whether a text might be an application's log with lines of a ZooKeeper client. */
export const hasClientLines = (text: string): boolean => CLIENT.test(text) && hasLogLines(text);

/** A longer text is not treated as a paste. It counts as a log only if it has timestamps. */
const MAX_PASTE_CHARACTERS = 64 * 1024;
const STACK_TRACE =
  /^.{0,80}?(?:\bat |Caused by: |^)org\.apache\.(?:zookeeper|curator)\.[\w.$]{1,200}(?:Exception\b|\(\w{1,80}\.java:\d)/m;
const MESSAGE =
  /[Ss]ession:? 0x[\da-f]{1,16}(?: for ser?ver| closed$| has expired$|, timeout of| with negotiated)|KeeperErrorCode|fsync-ing the|Cannot open channel to|Opening socket connection to server|Notification time out|, exiting abnormally|Too many connections from|election bind port|kazoo\.exceptions|Connection broken for id|Have smaller server identifier|Refusing session(?: request|\(0x)|Unable to load database/m;
/** Other programs have sessions too, so an id counts only in what the user has pasted. */
const SESSION_ID = /[Ss]ession(?: ?id)?[ :=]{1,3}0x[\da-f]/;
const LINE_WITH_LEVEL = /^.{0,80}?\b(?:ERROR|WARN|INFO)\b.*/gm;
const STARTS_WITH_MESSAGE = new RegExp(`^(?:[A-Z][a-z]{1,12} )?(?:${MESSAGE.source})`);

/**
 * Whether a short text might be lines of a server or client without timestamps. A saved file must look like a
 * log, and not only mention one.
 */
export function hasPastedLines(text: string, isSaved: boolean): boolean {
  if (text.length > MAX_PASTE_CHARACTERS) return false;
  const hasKeywords = (part: string): boolean =>
    [ZOOKEEPER, CLIENT, MESSAGE].some((pattern) => pattern.test(part));
  if (STACK_TRACE.test(text)) return true;
  return isSaved
    ? STARTS_WITH_MESSAGE.test(text) || (text.match(LINE_WITH_LEVEL) ?? []).some(hasKeywords)
    : hasKeywords(text) || SESSION_ID.test(text);
}

/** Matches the marks of quotes, lists, tables and inline code before a quoted line. */
const MARKS = /^(?:[\s>|`]|[-*+] |\d{1,9}[.)] ){1,40}/;

/** Whether notes quote a supported log or one of ZooKeeper's ids, wherever that stands. */
export function quotesLogs(notes: string): boolean {
  const isLogLine = (line: string): boolean =>
    (hasLogLines(line) && (hasKnownKeywords(line) || CLIENT.test(line))) ||
    (/\b(?:ERROR|WARN|INFO|org\.apache)\b/.test(line) && hasPastedLines(line, true));
  return quotesIds(notes) || notes.split('\n').some((line) => isLogLine(line.replace(MARKS, '')));
}
