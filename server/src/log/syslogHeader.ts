// The one reader of who wrote a syslog line. A record's message has the same form whatever its line has:
// `host program[pid]: text`.
import { fieldsIn } from './fieldNames.ts';

/** An abbreviated month in any locale: `Okt`, `déc.`, `окт`, `10月`, `十月`. In GBK, `月` is two invalid bytes. */
export const LOCAL_MONTH = String.raw`(?:\d\d?(?:[月월]|\ufffd{2})|[一二三四五六七八九十]{1,2}月|[A-Za-z\u00c0-\u04ff]{3,5}\.?)`;
/** The day of a syslog line. The journal follows the locale, and pads some months. */
export const SYSLOG_DAY = String.raw`(?:[A-Z][a-z]{2}|^ ?${LOCAL_MONTH}) {1,2}\d\d?`;

/** Who wrote a line of a syslog. */
export interface SyslogWriter {
  readonly host: string;
  /** The program, without its process id. */
  readonly tag: string;
}

/** The parts of a syslog line. One that the line lacks is ''. */
export interface SyslogLine extends SyslogWriter {
  /** The timestamp, as it is written. */
  readonly date: string;
  readonly pid: string;
  /** What the program logged. Except in the journal's own formats, this is the end of the line. */
  readonly text: string;
  /** Set only in the journal's own formats: from 0 (emergency) to 7 (debug). */
  readonly priority?: string;
}

const HOST = String.raw`[\w.-]{1,255}`;
/** RFC 3164 with any month, ISO, and `short-full` and `short-unix` of journalctl. */
const DATE = String.raw` ?\S{1,12} {1,2}\d\d? \d\d:\d\d:[\d.]{2,12}|\d{4}-\d\d-\d\dT\S{8,24}|[A-Z][a-z]{2} [\d-]{10} [\d:]{8} \S{3,5}|\d{10}\.\d{6}`;
/** A column such as `daemon.info`, before or after the host. */
const FACILITY = String.raw`(?:[<[]?(?:kern|user|mail|daemon|auth|authpriv|syslog|cron|local\d)[.: ](?:emerg|alert|crit|err|error|warn|warning|notice|info|debug)[>\]:]? )?`;
/** rsyslog writes no colon if it received the line as RFC 5424. */
const TRADITIONAL = new RegExp(
  String.raw`^(?:<\d{1,3}>)?(${DATE}) ${FACILITY}(${HOST}) ${FACILITY}([^\s[]{1,80})(?:\[(\d{1,10})\]:?|:)(?: |$)`,
);
/** rsyslog's imfile sends a tag as it is configured, which is often without a colon. */
const WITHOUT_COLON = new RegExp(
  String.raw`^(?:<\d{1,3}>)?(${DATE}) (?!std(?:out|err) |\d{4}-)(${HOST}) ([a-zA-Z][\w./-]{0,79})(?: |$)`,
);
/** Such a header is only two words, so the start of a logger's line must confirm it. */
const LOGGED_TEXT =
  /^(?:\[?\d{4}-\d\d-\d\d[T ]\d\d:|#011|(?:Caused by: )?[a-z]{2,9}\.[\w.$]{1,200}(?:Exception|Error)\b)/;
const STRUCTURED_DATA = String.raw`(?:\[[^\s\]]{1,64}(?: [^\s=\]]{1,64}="(?:[^"\\]|\\.){0,2000}"){0,64}\]){1,16}`;
/** rsyslog keeps the space that followed the program's colon. */
const RFC_5424 = new RegExp(
  String.raw`^<\d{1,3}>1 (\S{19,35}) (\S{1,255}) (\S{1,80}) (\S{1,128}) \S{1,32} (?:-|${STRUCTURED_DATA})(?: {1,2}\ufeff?|$)`,
);
/** Other layouts have a level and a logger in the same places. */
const LEVEL =
  /^(?:trace|debug|info|notice|warn|warning|error|severe|critical|fatal|trc|dbg|inf|wrn|err|ftl)$/i;

export const isLevelName = (word: string): boolean => LEVEL.test(word);

let last: { readonly line: string; readonly parts?: SyslogLine | undefined } = { line: '' };

/** Reads a line of a syslog in any form, also in the JSON of journalctl, rsyslog and syslog-ng. Undefined for any other line. */
export function readSyslogLine(line: string): SyslogLine | undefined {
  // Each log in a shared file asks about the same line.
  if (line !== last.line) last = { line, parts: line.startsWith('{') ? readJson(line) : readText(line) };
  return last.parts;
}

const withoutNil = (field = '-'): string => (field === '-' ? '' : field);

function readText(line: string): SyslogLine | undefined {
  const parts = partsOf(line, TRADITIONAL.exec(line) ?? RFC_5424.exec(line));
  const bare = parts ? undefined : readWithoutColon(line);
  const isConfirmed = bare && (LOGGED_TEXT.test(bare.text) || bare.tag === 'kernel' || bare.tag === 'sudo');
  return isConfirmed && !LEVEL.test(bare.tag) ? bare : parts;
}

/** Reads a line whose tag has no colon, in a file that is known to be a syslog. */
export const readWithoutColon = (line: string): SyslogLine | undefined =>
  partsOf(line, WITHOUT_COLON.exec(line));

function partsOf(line: string, match: RegExpExecArray | null): SyslogLine | undefined {
  const [header, date = '', host = '', tag, pid] = match ?? [];
  if (header === undefined || LEVEL.test(host)) return undefined;
  const text = line.slice(header.length);
  return { date, host: withoutNil(host), tag: withoutNil(tag), pid: withoutNil(pid), text };
}

function readJson(line: string): SyslogLine | undefined {
  if (!line.includes('"MESSAGE"') && !line.includes('"programname"')) return undefined;
  try {
    const json = JSON.parse(line) as Record<string, unknown>;
    // Elasticsearch wraps each record.
    const record = (json['_source'] ?? json) as typeof json;
    return fromFields(Object.keys(record).map((name) => textField(name, record[name])));
  } catch {
    return undefined;
  }
}

interface TextField {
  readonly name: string;
  readonly text: string;
}

function textField(name: string, value: unknown): TextField {
  // The journal writes a text with control characters as an array of bytes.
  if (Array.isArray(value) && typeof value[0] === 'number')
    return { name, text: Buffer.from(value).toString() };
  return { name, text: typeof value === 'string' ? value : '' };
}

function exportedField(line: string): TextField {
  const at = line.indexOf('=');
  return { name: line.slice(0, Math.max(0, at)), text: line.slice(at + 1) };
}

/** Reads the record that some lines begin with. `journalctl -o export` has a line for each field. */
export const readSyslogEntry = (lines: readonly string[]): SyslogLine | undefined =>
  /^__(?:CURSOR|REALTIME_TIMESTAMP)=/.test(lines[0] ?? '')
    ? fromFields(lines.map(exportedField))
    : readSyslogLine(lines[0] ?? '');

/** Reads the records in a piece of a syslog. */
export function syslogEntriesIn(text: string): SyslogLine[] {
  // The last field of an export may be cut off.
  const entries = text.includes('\n__REALTIME_TIMESTAMP=')
    ? text.slice(0, text.lastIndexOf('\n')).split('\n\n')
    : text.split('\n');
  return entries.flatMap((entry) => readSyslogEntry(entry.split('\n')) ?? []);
}

function fromFields(values: readonly TextField[]): SyslogLine {
  const { time, source, program, pid, message, priority } = fieldsIn(values);
  const text = message?.text ?? '';
  return {
    date: time?.text ?? '',
    host: source?.text ?? '',
    tag: program?.text ?? '',
    pid: withoutNil(pid?.text),
    // rsyslog keeps the space that followed the tag.
    text: message?.name === 'MESSAGE' ? text : text.replace(/^ /, ''),
    priority: priority?.text ?? '',
  };
}

/** Restores the tabs before a text, which rsyslog writes as `#011`. */
export const withTabs = (text: string): string =>
  text.replace(/^(?:#011)+/, (tabs) => '\t'.repeat(tabs.length / 4));

/** Builds the message of a record. */
export const syslogMessage = ({ host, tag, pid, text }: SyslogLine): string =>
  (tag ? `${host} ${tag}${pid && `[${pid}]`}: ${text}` : text).trim();

const HOST_PROGRAM = /^(?:kernel|sudo|su|systemd(?:-logind)?|rsyslogd|ansible-[\w.]{1,80}|\([\w-]{1,20}\))$/;

/** Whether a program is one of those on any host that may log without a process id. */
export const isHostProgram = (tag: string): boolean => HOST_PROGRAM.test(tag);

/** Whether a program's lines are about its host: what ran, started and ended there. */
export const isSystemProgram = (tag: string): boolean =>
  isHostProgram(tag) || /^(?:systemd-[a-z-]{1,30}|crond?|anacron|sshd|chronyd|ntpd)$/i.test(tag);

export type SyslogMessage = Readonly<Record<'host' | 'program' | 'pid' | 'text', string>>;

const WRITER = new RegExp(String.raw`^(?:(${HOST}) )?([\w./@()-]{1,80})(?:\[(\d{1,10})\])?:(?: |$)`);

/**
 * Splits any record's message into its writer, which may be none, and the rest. Without a process id, only the
 * host's own programs can be told from the start of a sentence.
 */
export function splitSyslogMessage(message: string): SyslogMessage {
  const [prefix = '', host = '', program = '', pid = ''] = WRITER.exec(message) ?? [];
  return pid !== '' || isHostProgram(program)
    ? { host, program, pid, text: message.slice(prefix.length) }
    : { host: '', program: '', pid, text: message };
}

/** Returns the host with which a message of a syslog begins, and the space after it. Otherwise ''. */
export function hostPrefix(message: string): string {
  const { host } = splitSyslogMessage(message);
  return host && `${host} `;
}

/** Splits the message of a line, which may have any prefix, such as a file's name from grep. */
export function syslogMessageOn(line: string): SyslogMessage {
  const parts = readSyslogLine(line);
  if (parts) return splitSyslogMessage(syslogMessage(parts));
  const tagStart = line.lastIndexOf(' ', line.indexOf(': '));
  const withHost = splitSyslogMessage(line.slice(line.lastIndexOf(' ', tagStart - 1) + 1));
  return withHost.program ? withHost : splitSyslogMessage(line.slice(tagStart + 1));
}
