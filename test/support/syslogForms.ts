type Entry = Record<'date' | 'host' | 'tag' | 'pid' | 'text', string>;

const tagged = ({ tag, pid, text }: Entry): string => `${tag}${pid && `[${pid}]`}: ${text}`;

const journalFields = ({ date, host, tag, pid, text }: Entry): Record<string, string> => ({
  __CURSOR: 's=1',
  __REALTIME_TIMESTAMP: `${Date.parse(date)}000`,
  PRIORITY: '6',
  _HOSTNAME: host,
  SYSLOG_IDENTIFIER: tag,
  ...(pid && { _PID: pid }),
  MESSAGE: text.replaceAll('#011', '\t'),
});

const rfc5424 =
  (data: string) =>
  ({ date, host, tag, pid, text }: Entry): string =>
    `<30>1 ${date} ${host} ${tag} ${pid || '-'} - ${data}  ${text}`;

const WRITERS = {
  ISO: (entry) => `${entry.date} ${entry.host} ${tagged(entry)}`,
  traditional(entry) {
    const [, day = '', month] = new Date(entry.date.slice(0, 10)).toUTCString().split(' ');
    const time = entry.date.slice(11).split(/[Z+-]/)[0];
    return `${month} ${day.replace(/^0/, ' ')} ${time} ${entry.host} ${tagged(entry)}`;
  },
  'facility after the host': (entry) => `${entry.date} ${entry.host} daemon.info ${tagged(entry)}`,
  'facility before the host': (entry) => `${entry.date} <daemon.info> ${entry.host} ${tagged(entry)}`,
  'RFC 5424': rfc5424('-'),
  'structured data': rfc5424(String.raw`[timeQuality tzKnown="1"][origin software="a \"b\" \]"]`),
  'journal JSON': (entry) => JSON.stringify(journalFields(entry)),
  'journal export': (entry) =>
    Object.entries(journalFields(entry))
      .map(([name, value]) => `${name}=${value}\n`)
      .join(''),
} satisfies Record<string, (entry: Entry) => string>;

export type SyslogForm = keyof typeof WRITERS;
export const SYSLOG_FORMS = Object.keys(WRITERS) as SyslogForm[];

/** Rewrites a syslog with ISO dates in another form. */
export const convertSyslog = (syslog: string, form: SyslogForm): string =>
  syslog.replace(
    /^(\S+) (\S+) ([^\s[:]+)(?:\[(\d+)\])?: ?(.*)/gm,
    (_, date: string, host: string, tag: string, pid: string | undefined, text: string) =>
      WRITERS[form]({ date, host, tag, pid: pid ?? '', text }),
  );
