// Lists what may be quoted to others. Any other text can be a password, so a line that is not known here stays out.
import { plainText } from '../../log/copiedText.ts';
import { fieldsIn } from '../../log/fieldNames.ts';
import { readSyslogLine } from '../../log/syslogHeader.ts';
import { jsonValuesIn } from '../layouts/jsonLine.ts';
import { jsonStart, loggerTextStart } from '../layouts/loggerTextStart.ts';
import { readLine } from '../paste/readLine.ts';
import { findDate } from '../timed/findDate.ts';

/** What a mail, grep, an editor or a container runtime puts before a line. */
const PREFIXES = [
  /^[\s>]*/,
  /^(?:[\w./-]{0,250}[./][\w.-]{1,100}:(?:\d{1,9}:)?|[\w./-]{1,250}-\d{1,9}-|\d{1,9}[:\t -])\s*/,
  /^(?:\[pod\/[\w./-]{1,320}\]|[\w./-]{1,250} {1,80}\|)\s*/,
];

/** How a record begins if no date of the calendar does. */
const OTHER_TIMES = [
  // A time of day, glog, and the uptime of a JVM or the kernel.
  /^(?:\[?\d\d:\d\d:\d\d[.,]\d|[IWEF]\d{4,8} \d\d:\d\d|\[?\d{1,12}[.,]\d{3}(?::|s\])|\[ {0,5}\d{1,9}\.\d{6}\] )/,
  /^\[(?:Full )?GC[ (]/,
  // A measurement of tcpmon, a web server's access log, and the scripts in Bitnami's images.
  /^(?:tcp|nic|net),\w{1,20}=/,
  /^[\da-f.:]{3,45} - \S{1,100} \[\d\d\/\w{3}\/\d{4}:\d\d:/,
  /^[a-z]{2,20} \d\d:\d\d:\d\d\.\d\d /,
];

/** The lines of a stack trace that the reader of Java's does not know, and those of a thread dump. */
const TRACES = [
  /^(?:Caused by: )?(?:[\w$]{1,80}\.){0,12}[A-Z][\w$]{0,120}(?:Exception|Error)(?::|$)/,
  /^(?:kazoo\.(?:\w{1,40}\.){1,3}[A-Z]\w{1,80}(?::|$)|Traceback \(most recent call last\):$)/,
  /^File "[^"]{1,300}", line \d{1,9}(?:, in \S{1,100})?$/,
  /^at (?:[\w$.<>/@-]{1,300} ?\([^()]{0,300}\)|\/\S{1,300}:\d{1,9}:\d{1,9})$/,
  /^(?:"[^"]{1,200}" #\d{1,9} |java\.lang\.Thread\.State: [A-Z]|- (?:locked|waiting \w{2,7}|parking to wait for)[\w ]{1,6}<0x)/,
];

/** What the readers of four-letter words, configurations, start scripts and kubectl understand. */
const OUTPUTS = [
  /^(?:Zookeeper version: |zk_version\s)\d\.\d/,
  /^(?:(?:Mode:|zk_(?:server|peer)_state)\s+[a-z -]{1,30}|zk_\w{1,100}\s+-?[\d.]{1,30})$/,
  /^(?:Latency min\/avg\/max|Received|Sent|Connections|Outstanding|Zxid|Node count): [\d./a-fx]{1,60}$/,
  /^(?:tickTime|initLimit|syncLimit|(?:secureC|c)lientPort|maxClientCnxns|m(?:in|ax)SessionTimeout) ?= ?\d{1,12}$/,
  /^(?:data(?:Log)?Dir ?= ?\/[\w./-]{1,300}|server\.\d{1,19} ?= ?[\w.:[\]-]{1,300}:\d{1,5}[\w.:;]{0,60})$/,
  /^(?:(?:ZooKeeper )?JMX enabled by default|Using config: \/|Starting zookeeper \.|Error contacting service\. )/,
  /^(?:This ZooKeeper instance is not currently serving|\w{4} is not executed because it is not in the whitelist)/,
  /^(?:# |(?:Terminating|Aborting) due to )java\.lang\.\w{1,30}Error\b/,
  /^(?:Error: (?:Could not|JAVA_HOME|Exception thrown)|[\w ]{1,30}, exiting abnormally$)/,
  /^[^=]{1,300}: (?:Permission denied|No space left on device|Read-only file system|Operation not permitted)$/,
  /^(?:[a-z\d-]{1,63} +){1,2}\d{1,2}\/\d{1,2} +[A-Z][\w:/]{1,40} +\d{1,6}(?: \(\w{1,12} ago\))? +\w{1,12}$/,
];

/** Enough for the start of any record, and for the whole of every other known line. */
const MAX_JUDGED_LENGTH = 2_000;

/**
 * Returns the part of a line that is the first line of a record, a line of a stack trace, or output that one of
 * our readers understands. Undefined if it has no such part.
 */
export function knownPart(line: string): string | undefined {
  const text = plainText(line).trimEnd();
  let own = text;
  for (const prefix of PREFIXES) {
    own = own.replace(prefix, '');
    if (isKnown(own)) return line;
  }
  const start = embeddedStart(own.slice(0, MAX_JUDGED_LENGTH));
  return start === undefined ? undefined : own.slice(start);
}

function isKnown(text: string): boolean {
  if (jsonStart(text) === 0) return isStructuredRecord(text);
  const judged = text.slice(0, MAX_JUDGED_LENGTH);
  return (
    startsWithDate(judged) ||
    [OTHER_TIMES, TRACES, OUTPUTS].some((forms) => forms.some((form) => form.test(judged))) ||
    embeddedStart(judged) === 0
  );
}

/** The description of a pod has times and messages too, but no message at its top level. */
function isStructuredRecord(text: string): boolean {
  const { time, message } = fieldsIn(jsonValuesIn(text) ?? []);
  return time !== undefined && message !== undefined && /^(?:[^.]*$|body\.)/.test(message.name);
}

function startsWithDate(text: string): boolean {
  const date = findDate(text);
  return (
    (date !== undefined && /^[[(<]?$/.test(text.slice(0, date.start))) || readSyslogLine(text) !== undefined
  );
}

/** Finds where a record or an exception begins on a line. What precedes it is not known. */
function embeddedStart(text: string): number | undefined {
  const logged = jsonStart(text) === undefined ? loggerTextStart(text) : undefined;
  // After `=` or a quotation mark, a date is a value.
  if (logged !== undefined && !/[^\s:|`]$/.test(text.slice(0, logged))) return logged;
  const read = readLine(text);
  if (read.kind === 'text') return undefined;
  if (read.kind !== 'header') return text.startsWith('Exception in thread "') ? 0 : read.start;
  const { isKnown: isInCatalogue, writer, hasPrefix } = read.header;
  if (!isInCatalogue && writer === undefined) return undefined;
  return hasPrefix ? 0 : read.start;
}
