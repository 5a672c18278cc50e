/** An abbreviated month in any locale: `Okt`, `déc.`, `окт`, `10月`, `十月`. In GBK, `月` is two invalid bytes. */
export const LOCAL_MONTH = String.raw`(?:\d\d?(?:[月월]|\ufffd{2})|[一二三四五六七八九十]{1,2}月|[A-Za-z\u00c0-\u04ff]{3,5}\.?)`;
/** The day of a syslog line. The journal follows the locale, and pads some months. */
export const SYSLOG_DAY = String.raw`(?:[A-Z][a-z]{2}|^ ?${LOCAL_MONTH}) {1,2}\d\d?`;

/** The header of RFC 3164, and of rsyslog or the journal with ISO dates. */
const TRADITIONAL = new RegExp(
  String.raw`^(?:${SYSLOG_DAY} [\d:.]{8,15}|\d{4}-\d\d-\d\dT\S{8,24}) ([\w.-]{1,255}) (\S{1,80}): `,
);
const RFC_5424 = /^<\d{1,3}>1 \S{19,35} ([\w.-]{1,255}) (\S{0,80})/;
/** Other layouts have a level and a logger in the same places. */
const LEVEL = /^(?:trace|debug|info|notice|warn|warning|error|severe|critical|fatal)$/i;

/** Who wrote a line of a syslog. */
export interface SyslogWriter {
  readonly host: string;
  /** The program, without its process id. */
  readonly tag: string;
}

/** Reads the host and tag of a syslog line. Undefined for any other line. */
export function syslogWriterOf(line: string): SyslogWriter | undefined {
  const [, host, tag = ''] = TRADITIONAL.exec(line) ?? RFC_5424.exec(line) ?? [];
  return host === undefined || LEVEL.test(host) ? undefined : { host, tag: tag.replace(/\[\d+\]$|^-$/, '') };
}
