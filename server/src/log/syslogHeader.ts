/** The header of RFC 3164, and of rsyslog or the journal with ISO dates. */
const TRADITIONAL =
  /^(?:[A-Z][a-z]{2} [ \d]\d [\d:.]{8,15}|\d{4}-\d\d-\d\dT\S{8,24}) ([\w.-]{1,255}) (\S{1,80}): /;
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
