// The layout of another program's log is not known, so its messages still begin with a thread or a logger.

const BRACKETS = String.raw`(?:\[.{0,200}?\]|\(.{0,200}?\))`;
const QUALIFIED = String.raw`(?:[\w$-]{1,60}\.){1,15}`;
const NOT_EXCEPTION = String.raw`(?<!Exception|Error)`;
const HEADERS = [
  // `4711 --- [main] a.b.Class : `. Spring cuts off the start of a long logger.
  String.raw`\d{1,10} --- (?:${BRACKETS} {1,3}){1,3}\S{1,200} {1,60}: `,
  // `[main] a.b.Class - `, `(qtp-17) [x:core] a.b.Class ` or `a.b.Class [] - `.
  String.raw`(?:\d{1,10} --- )?(?:${BRACKETS} {1,3}){0,3}${QUALIFIED}[A-Z][\w$]{0,80}${NOT_EXCEPTION}` +
    String.raw`(?:(?: {1,60}\[\])? {1,60}[-:] |: )`,
  String.raw`(?:${BRACKETS} {1,3}){1,3}${QUALIFIED}[A-Z][\w$]{0,80}${NOT_EXCEPTION} `,
  // `[main] a.b.c - ` or `[main:Class@12] - `.
  String.raw`\[.{0,200}?\] (?:- |${QUALIFIED}[\w$]{1,80}${NOT_EXCEPTION}(?::| -) )`,
  String.raw`(?!\d)${QUALIFIED}[\w$]{1,80} - `,
  // `[ 23 ] {query-id} <Error> `.
  String.raw`\[ \d{1,10} \] (?:\{[^\s}]{0,100}\} )?<[A-Z][a-z]{1,12}> `,
  // `main | Class | `.
  String.raw`(?:[^\s|]{1,120} {1,40}\| {1,3}){2,3}`,
];
/** Logback's default layout has the level between the thread and the logger. */
const UP_TO_LEVEL = String.raw`\[.{0,200}?\] (?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL) {1,3}`;
const HEADER = new RegExp(`^(?:${UP_TO_LEVEL})?(?:${HEADERS.join('|')})(?=.)`);

/** Returns the length of the thread and logger with which a message of another program begins, or 0. */
export const headerLength = (message: string): number => HEADER.exec(message)?.[0].length ?? 0;

const LOGFMT_MESSAGE = /(?:^| )(?:msg|message)=(?:"((?:[^"\\]|\\.){0,2000})"|(\S{1,2000}))/;
const LOGFMT_HEADER_FIELD =
  /(?:^| )(?:time|ts|t|level|lvl|logger|caller|thread)=(?:"[^"]{0,200}"|\S{0,200})/g;
const SYSLOG_TAG = /^(?:\S{1,255} )?[^\s=]{1,80}: /;

/** Returns a message of another program without its thread and logger. Of logfmt, `msg` comes first. */
export function withoutHeader(message: string): string {
  const found = message.includes('=') ? LOGFMT_MESSAGE.exec(message) : null;
  const tag = found ? (SYSLOG_TAG.exec(message.slice(0, found.index + 1))?.[0] ?? '') : '';
  const before = found ? message.slice(tag.length, found.index) : '';
  const otherFields = before.replace(LOGFMT_HEADER_FIELD, '');
  // Without a header field before it, `msg=` is a part of the message.
  if (!found || otherFields === before) return message.slice(headerLength(message));
  const rest = `${otherFields.trim()} ${message.slice(found.index + found[0].length).trim()}`.trim();
  return `${tag}${found[1] ?? found[2] ?? ''} ${rest}`.trimEnd();
}
