// Writes the lines of several hosts into one file, as collectors and log platforms do.
import { csvFormat } from 'd3-dsv';
import { type ProgramLog, type Row, rowsOf } from '../../scripts/cases/collectors.ts';

/** A row whose time is unique in its source. */
export interface Event extends Row {
  /** The microseconds after `at`. */
  readonly micros: number;
  /** Its place in its log. */
  readonly offset: number;
}

/** Lists the lines of all programs, oldest first. */
export function eventsOf(logs: readonly ProgramLog[]): Event[] {
  const last = new Map<string, Event>();
  return rowsOf(logs).map((row) => {
    const before = last.get(row.host + row.program);
    const time = Math.max(row.at * 1_000, before ? before.at * 1_000 + before.micros + 1 : 0);
    const event = {
      ...row,
      at: Math.floor(time / 1_000),
      micros: time % 1_000,
      offset: (before?.offset ?? 0) + 1,
    };
    last.set(row.host + row.program, event);
    return event;
  });
}

const millis = ({ at }: Event): string => new Date(at).toISOString();
const digits = ({ micros }: Event): string => String(micros).padStart(3, '0');
const precise = (event: Event): string => millis(event).replace('Z', `${digits(event)}Z`);
const pathOf = ({ program }: Event): string => `/var/log/${program}/${program}.log`;

const syslogLine = (event: Event): string =>
  `${precise(event)} ${event.host} ${event.program}[7]: ${event.text.replaceAll('\t', '#011')}`;

type Platform = (events: readonly Event[]) => string;

const textLines =
  (write: (event: Event) => string): Platform =>
  (events) =>
    events.map((event) => `${write(event)}\n`).join('');
const jsonLines = (write: (event: Event) => object): Platform =>
  textLines((event) => JSON.stringify(write(event)));

/** Filebeat has only milliseconds, so the offset orders the lines of a stack trace. */
const filebeatHit = (event: Event, path = pathOf(event)): object => ({
  _index: 'logs',
  _source: {
    '@timestamp': millis(event),
    log: { offset: event.offset, file: { path } },
    message: event.text,
    host: { name: event.host },
  },
});

const attribute = (key: string, stringValue: string): object => ({ key, value: { stringValue } });

/** Writes the answer of Elasticsearch to a search that matched `total` lines. */
export const searchResult = (events: readonly Event[], total = events.length): string =>
  JSON.stringify({
    hits: { total: { value: total, relation: 'eq' }, hits: events.map((event) => filebeatHit(event)) },
  });

/** The writers by file name. They keep the order of the events. */
export const PLATFORMS = {
  'compose.log': textLines((event) => `${event.host}-1  | ${precise(event)} ${event.text}`),
  'pods.log': textLines((event) => `[pod/${event.host}/${event.program}] ${precise(event)} ${event.text}`),
  syslog: textLines(syslogLine),
  'logcli.txt': textLines(
    (event) =>
      `${precise(event)} {detected_level="${/WARN/.test(event.text) ? 'warn' : 'info'}", filename="${pathOf(event)}", host="${event.host}"}   ${event.text}`,
  ),
  'journal.json': jsonLines((event) => ({
    MESSAGE: event.text,
    _HOSTNAME: event.host,
    _PID: '7',
    SYSLOG_IDENTIFIER: event.program,
    __REALTIME_TIMESTAMP: `${event.at}${digits(event)}`,
  })),
  'filebeat-dump.json': jsonLines(filebeatHit),
  'filebeat-syslog.json': jsonLines((event) =>
    filebeatHit({ ...event, text: syslogLine(event) }, '/var/log/syslog'),
  ),
  'rsyslog-dump.json': jsonLines((event) => ({
    _source: {
      '@timestamp': precise(event),
      host: event.host,
      severity: 'notice',
      tag: `${event.program}[7]:`,
      message: ` ${event.text}`,
    },
  })),
  'rsyslog.json': jsonLines((event) => ({
    '@timestamp': precise(event),
    host: event.host,
    tag: `${event.program}[7]:`,
    message: ` ${event.text}`,
  })),
  'rsyslog-jsonmesg.json': jsonLines((event) => ({
    msg: ` ${event.text}`,
    rawmsg: `<30>${syslogLine(event)}`,
    timereported: precise(event),
    hostname: event.host,
    syslogtag: `${event.program}[7]:`,
    programname: event.program,
    procid: '7',
  })),
  'victorialogs.jsonl': jsonLines((event) => ({
    _time: precise(event),
    _msg: event.text,
    hostname: event.host,
    app_name: event.program,
  })),
  'otlp.json': jsonLines((event) => ({
    resourceLogs: [
      {
        resource: {
          attributes: [attribute('host.name', event.host), attribute('service.name', event.program)],
        },
        scopeLogs: [
          {
            scope: {},
            logRecords: [
              {
                timeUnixNano: '0',
                observedTimeUnixNano: `${event.at}${digits(event)}000`,
                body: { stringValue: event.text },
              },
            ],
          },
        ],
      },
    ],
  })),
  'search.json': (events) => searchResult(events),
  'export.csv': (events) =>
    `${csvFormat(events.map((event) => ({ time: precise(event), host: event.host, program: event.program, message: event.text })))}\n`,
} satisfies Record<string, Platform>;
