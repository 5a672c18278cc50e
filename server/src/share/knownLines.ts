// Lists the lines that go into a zip without being cited. What is not listed here stays out.
import { knownPart } from '../files/knownLines.ts';
import { plainText } from '../log/copiedText.ts';
import type { Dialect } from '../log/format.ts';
import { hostActivity } from '../log/hostActivity.ts';
import { syslogMessageOn } from '../log/syslogHeader.ts';
import { ATTACHMENT_FORMATS, type AttachmentKind, isStartOutput } from '../zookeeper/attachments.ts';
import { statementOn } from '../zookeeper/docker/statements.ts';

const matchesAny = (patterns: readonly RegExp[], text: string): boolean =>
  patterns.some((pattern) => pattern.test(text));

/** The later lines of known messages, and what a JVM prints between them. */
const SERVER_OUTPUT = [
  // ClickHouse lists the error of each attempt to connect.
  /^(?:Code: \d{1,4}[.,] |Poco::Exception\. Code: )/,
  /^(?:version=[\da-f]{1,16}|(?:server|group|weight)\.\d{1,19}=\S{1,600})(?:$| )/,
  /^(?:No GCs detected|GC pool '|Full thread dump |Found (?:one|\d{1,9}) .{0,20}deadlock|"[^"]{1,200}"(?::$| .{0,80}\btid=))/,
  /^\s{1,8}(?:(?:waiting to lock|waiting for ownable|which is held by) |\.\.\. \d{1,9} (?:more|common frames))/,
  /^(?:Dumping heap to |Heap dump file created|# {1,9}(?:-XX:|Executing|There is insufficient|Native memory))/,
];

/** Whether a line that begins no record is part of a stack trace, or is other output that a reader understands. */
export function isKnownOutput(line: string): boolean {
  const text = plainText(line);
  if (text.trim() === '' || knownPart(text) === text) return true;
  return matchesAny(SERVER_OUTPUT, text) || isStartOutput(text) || statementOn(text, 0) !== undefined;
}

/** The details of a GC in JDK 8, and the heading of its file. */
const GC_DETAILS = [
  /^[\s:,[{]{0,12}[A-Za-z[][\w ()[\]:,.=%<>/+-]{0,200}\d(?:[.,]\d{1,9})? ?(?:[KMGB]|[kK]B?|ms|secs|bytes|%)(?![a-z])/,
  /^[\s:,]{0,12}(?:\d|[\]}]\s*$|\{?Heap\b|- age |\[[A-Z][\w ()-]{1,40}:)/,
  /^(?:OpenJDK |Java HotSpot|CommandLine flags: )/,
];

export const isKnownInGcLog = (line: string): boolean => matchesAny(GC_DETAILS, line) || isKnownOutput(line);

/** The loggers of ZooKeeper's client libraries. */
const CLIENT_LOGGER =
  /\b(?:org\.apache|o\.a)\.(?:zookeeper|curator|z|c\.f)\.|\bClientCnxn|\bkazoo\.(?:client|protocol)|:ZOO_[A-Z]{4,5}@|Client environment:/;

/** In a syslog, the second line of a pause is a record of its own. */
const PAUSE_DETAILS = /(?:^|\s)(?:No GCs detected$|GC pool ')/;

const TIME_DAEMON = /\b(?:chronyd|ntpd|ntpdate|systemd-timesyncd|timesyncd)(?:\[\d{1,10}\])?: /;
const KERNEL_MESSAGES =
  /Linux version \d|Out of memory|invoked oom-killer|blocked for more than|soft lockup|I\/O error|Remounting filesystem|-fs error|Link (?:is )?(?:[Dd]own|[Uu]p)|table full|SYN flooding|[Cc]locksource|PM: suspend/;
const SYSTEMD_MESSAGES =
  /: (?:Failed with result|Scheduled restart|Main process exited|Deactivated succ|Start request rep)|Time has been changed/;

/** Whether a line is a known message of the kernel, systemd or a time daemon. */
function isSystemLine(line: string): boolean {
  const { needles } = ATTACHMENT_FORMATS['system-log'];
  const { host, program, pid, text } = syslogMessageOn(line);
  const hasNeedle = needles.some((needle) => line.includes(needle));
  if (
    program === 'kernel' ||
    (/^\[[^\]]{8,30}\] [^[]/.test(line) && /Killed process |oom-kill|Task in \//.test(line))
  )
    return hasNeedle || KERNEL_MESSAGES.test(line);
  if (!program.startsWith('systemd')) return TIME_DAEMON.test(line);
  const activity = hostActivity(`${host} ${program}[${pid || 1}]: ${text}`.trimStart());
  if (activity !== undefined) return activity === 'action';
  return hasNeedle || SYSTEMD_MESSAGES.test(text) || TIME_DAEMON.test(line);
}

/** Whether a line of another program's log is one of ZooKeeper's client, of a known program or of the system. */
export const isKnownInOtherLog = (line: string, { clients }: Dialect): boolean =>
  CLIENT_LOGGER.test(line) ||
  PAUSE_DETAILS.test(line) ||
  clients?.parseLine(line, '') !== undefined ||
  isSystemLine(line);

const KUBERNETES_LINES = [
  // Tables of pods and events.
  /^(?:NAMESPACE +)?(?:LAST SEEN +TYPE|NAME +READY) /,
  /^(?:[a-z\d-]{1,63} +)?(?:\S{1,40} (?:\(x\d{1,9} over \w{1,12}\))? *)?(?:Normal|Warning) +\w{1,60} +\S/,
  /^(?:[a-z\d-]{1,63} +)?[a-z\d./-]{1,253} +\d{1,2}\/\d{1,2} +[A-Z][\w:/]{1,40} +\d/,
  // The fields of a description, by their indentation. A variable is indented further.
  /^(?:Name|Namespace|Node|Status|Reason|Message|Containers|Init Containers|Volumes|Events|Update Strategy|StrategyType):/,
  /^ {2}(?:[a-z\d-]{1,63}:$|Type +Reason +Age|(?:Normal|Warning) )/,
  /^ {4}(?:Image|Ports?|State|Last State|Ready|Restart Count|Limits|Requests|Mounts|ClaimName):/,
  /^ {6}(?:(?:Reason|Exit Code|Started|Finished|cpu|memory): {1,20}[\w ,:+.-]{1,40}$|\/\S{0,200} from \S{1,253} \(r[ow]\)$)/,
];

const KNOWN_IN_ATTACHMENT: Readonly<Record<AttachmentKind, (line: string) => boolean>> = {
  'jvm-crash': (line) => /^(?:#[^"]*$|(?:Command Line|java_command|[Tt]ime): )/.test(line),
  kubernetes: (line) => matchesAny(KUBERNETES_LINES, line),
  docker: (line) => statementOn(line, 0) !== undefined || /^(?:NAME|CONTAINER ID) {2}/.test(line),
  'unit-status': (line) =>
    /^\W{0,3}\S{1,200}\.service - |^ {1,9}(?:Loaded|Active|Main PID): /.test(line) || isSystemLine(line),
  'thread-dump': isKnownOutput,
  'four-letter-word': (line) =>
    isKnownOutput(line) ||
    /^ ?\/\S{1,60}\[\d\]\(queued=|^Clients:$|^(?:Proposal sizes|zk_)[\w/ ]{1,80}[:\t]/.test(line),
  'system-log': isSystemLine,
  output: isKnownOutput,
};

/** Whether the reader of a kind of attachment understands a line. */
export const isKnownInAttachment = (kind: AttachmentKind, line: string): boolean =>
  KNOWN_IN_ATTACHMENT[kind](line);
