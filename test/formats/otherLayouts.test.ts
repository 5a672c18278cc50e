import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detect, partsIn } from '../../server/src/formats/detect.ts';
import { learnCollector } from '../../server/src/formats/layouts/learnCollector.ts';
import { checkEditorFeatures } from '../properties/logs.ts';
import { SAMPLE_LINES } from '../properties/sampleLines.ts';
import { headOf, sectionOf, stampsOf } from '../support/section.ts';

/** The events that a server logs in these tests, independent of layout. */
const EVENTS = [
  {
    at: '10:32:29,004',
    level: 'INFO',
    thread: 'main',
    class: 'server.quorum.QuorumPeerConfig',
    message: 'Reading configuration from: /etc/zk/zoo.cfg',
  },
  {
    at: '10:32:31,666',
    level: 'WARN',
    thread: 'SyncThread:8',
    class: 'server.persistence.FileTxnLog',
    message:
      'fsync-ing the write ahead log in SyncThread:8 took 1204ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide',
  },
  {
    at: '10:32:33,101',
    level: 'WARN',
    thread: 'QuorumPeer[myid=8](plain=0.0.0.0:2181)(secure=disabled)',
    class: 'server.quorum.Follower',
    message: 'Exception when following the leader',
    trace: [
      'java.net.SocketTimeoutException: Read timed out',
      '\tat java.net.SocketInputStream.read(SocketInputStream.java:171)',
    ],
  },
  {
    at: '10:32:33,105',
    level: 'INFO',
    thread: 'QuorumPeer[myid=8](plain=0.0.0.0:2181)(secure=disabled)',
    class: 'server.quorum.QuorumPeer',
    message: 'LOOKING',
  },
  {
    at: '10:32:34,230',
    level: 'ERROR',
    thread: 'LearnerHandler-/10.255.0.96:41168',
    class: 'server.quorum.LearnerHandler',
    message: 'Unexpected exception causing shutdown while sock still open',
  },
  {
    at: '10:32:35,001',
    level: 'INFO',
    thread: 'SessionTracker',
    class: 'server.ZooKeeperServer',
    message: 'Expiring session 0x80000af480856bb, timeout of 4000ms exceeded',
  },
] as const;

type Event = (typeof EVENTS)[number];

const PACKAGE = 'org.apache.zookeeper.';
const simpleName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);
const abbreviated = (name: string): string => `o.a.z.${name.replace(/([a-z])[a-z]*\./g, '$1.')}`;

/** Layouts by their logger pattern, such as `%d{ISO8601} %-5p [%t] %c - %m`. */
const LAYOUTS: Record<string, (event: Event) => string> = {
  '%d %-5p [%t] %c - %m': (e) =>
    `2023-10-24 ${e.at} ${e.level.padEnd(5)} [${e.thread}] ${PACKAGE}${e.class} - ${e.message}`,
  '%d %p %c: %m': (e) => `2023-10-24 ${e.at} ${e.level} ${PACKAGE}${e.class}: ${e.message}`,
  '%d [%t] %-5p %c{1} - %m': (e) =>
    `2023-10-24 ${e.at} [${e.thread}] ${e.level.padEnd(5)} ${simpleName(e.class)} - ${e.message}`,
  '%d [%t] %-5p %c{1}:%L - %m': (e) =>
    `2023-10-24 ${e.at} [${e.thread}] ${e.level.padEnd(5)} ${simpleName(e.class)}:208 - ${e.message}`,
  '[%d] %p %m (%c)': (e) => `[2023-10-24 ${e.at}] ${e.level} ${e.message} (${PACKAGE}${e.class})`,
  '[%d] [%p] [%t] [%c] %m': (e) =>
    `[2023-10-24 ${e.at}] [${e.level}] [${e.thread}] [${PACKAGE}${e.class}] ${e.message}`,
  '%d{dd MMM yyyy} %5p (%F:%L) - %m': (e) =>
    `24 Oct 2023 ${e.at} ${e.level.padStart(5)} (${simpleName(e.class)}.java:208) - ${e.message}`,
  '%p %d %c{1.} [%t] %m': (e) =>
    `${e.level} 2023-10-24 ${e.at} ${abbreviated(e.class)} [${e.thread}] ${e.message}`,
  '%d | %-5p | %t | %c | %m': (e) =>
    `2023-10-24 ${e.at} | ${e.level.padEnd(5)} | ${e.thread} | ${PACKAGE}${e.class} | ${e.message}`,
  '%d{yyyy/MM/dd} %p %c{2}: %m': (e) =>
    `2023/10/24 ${e.at} ${e.level} ${e.class.split('.').slice(-2).join('.')}: ${e.message}`,
  '%d{yy/MM/dd} %p %c{1}: %m': (e) =>
    `23/10/24 ${e.at.slice(0, 8)} ${e.level} ${simpleName(e.class)}: ${e.message}`,
  '%d %t %p %c: %m': (e) => `2023-10-24 ${e.at} ${e.thread} ${e.level} ${PACKAGE}${e.class}: ${e.message}`,
  '[%p] %d [%t] %c %M - %m': (e) =>
    `[${e.level}] 2023-10-24 ${e.at} [${e.thread}] ${PACKAGE}${e.class} run - ${e.message}`,
  'spring boot': (e) =>
    `2023-10-24 ${e.at.replace(',', '.')}  ${e.level.padStart(5)} 4711 --- [${e.thread.slice(-15).padStart(15)}] ${abbreviated(e.class).padEnd(40)} : ${e.message}`,
  shipped: (e) =>
    `2023-10-24 ${e.at} [myid:8] - ${e.level.padEnd(5)} [${e.thread}:${simpleName(e.class)}@208] - ${e.message}`,
};

/** The prefixes that log collectors and other tools put on every line. */
const PREFIXES: Record<string, (event: Event) => string> = {
  'no collector': () => '',
  'docker compose': () => 'zoo8  | ',
  'docker compose with colours': () => '\x1b[36mzk-zoo8-1  |\x1b[0m ',
  'kubectl --timestamps': (e) => `2023-10-24T${e.at.replace(',', '.')}260371Z `,
  'docker -t, without trailing zeros': (e) => `2023-10-24T${e.at.replace(',', '.').replace(/0+$/, '')}Z `,
  'kubectl --prefix': () => '[pod/zk-8/zookeeper] ',
  containerd: (e) => `2023-10-24T${e.at.replace(',', '.')}260371+00:00 stderr F `,
  syslog: (e) => `Oct 24 ${e.at.slice(0, 8)} zk8 zookeeper[4711]: `,
  'journalctl -o short-iso': (e) => `2023-10-24T${e.at.slice(0, 8)}+0000 zk8 java[4711]: `,
  'journalctl, a one-digit day': (e) => `Oct  4 ${e.at.slice(0, 8)} zk8 java[4711]: `,
  'grep -H': () => 'logs/zk-8/zookeeper.log:',
  'grep -Hn': (e) => `logs/zk-8/zookeeper.log:${String(1000 + EVENTS.indexOf(e))}:`,
  'a mail': () => '> ',
};

/** Loggers and collectors that write each record, or each line, as a JSON object. */
const OBJECTS: Record<string, (event: Event) => readonly object[]> = {
  'docker, json-file': (e) =>
    linesOf(e).map((line) => ({ log: `${line}\n`, stream: 'stdout', time: `2023-10-24T${iso(e)}123456Z` })),
  logstash: (e) => [
    {
      '@timestamp': `2023-10-24T${iso(e)}Z`,
      '@version': '1',
      message: e.message,
      logger_name: PACKAGE + e.class,
      thread_name: e.thread,
      level: e.level,
      level_value: 20_000,
      ...('trace' in e ? { stack_trace: `${e.trace.join('\n')}\n` } : {}),
    },
  ],
  'Elastic Common Schema': (e) => [
    {
      '@timestamp': `2023-10-24T${iso(e)}Z`,
      log: { level: e.level, logger: PACKAGE + e.class },
      message: e.message,
      process: { thread: { name: e.thread } },
      ...('trace' in e ? { error: { type: 'x', stack_trace: e.trace.join('\n') } } : {}),
    },
  ],
  'log4j 2, JsonLayout': (e) => [
    {
      timeMillis: Date.parse(`2023-10-24T${iso(e)}Z`),
      thread: e.thread,
      level: e.level,
      loggerName: PACKAGE + e.class,
      message: e.message,
      ...('trace' in e ? { thrown: { extendedStackTrace: e.trace.join('\n') } } : {}),
    },
  ],
};

const iso = (event: Event): string => event.at.replace(',', '.');
const linesOf = (event: Event): string[] => [
  LAYOUTS['shipped']?.(event) ?? '',
  ...('trace' in event ? event.trace : []),
];

it('removes terminal colour codes from messages', () => {
  const lines = EVENTS.map((event) => `zoo8  | ${LAYOUTS['shipped']?.(event) ?? ''}`);
  const coloured = lines.map((line) => `${line.replace(' - ', ' - \x1b[33m')}\x1b[0m`);
  const dialect = detect(headOf(coloured.join('\n')))?.dialect;
  assert.deepEqual(
    dialect?.read(sectionOf(coloured.join('\n'))).map(({ message }) => message),
    EVENTS.map(({ message }) => message),
  );
});

describe('grep output with context lines', () => {
  const [headerLine = '', exception = '', frame = ''] = linesOf(EVENTS[2]);
  const sourcesOf = (lines: readonly string[]): string[] => {
    const collector = learnCollector(lines);
    return [...new Set(lines.map((line) => collector?.(line).source ?? 'none'))].filter(Boolean);
  };

  it('is read if only the exception matched', () => {
    const group = (file: string, line: number): string =>
      [
        `${file}-${line}-${headerLine}`,
        `${file}:${line + 1}:${exception}`,
        `${file}-${line + 2}-${frame}`,
      ].join('\n');
    const text = [group('zk-4/zk.log', 99), group('zk-4/zk.log', 344), group('zk-4/zk.log', 400)].join(
      '\n--\n',
    );
    assert.deepEqual(sourcesOf(text.split('\n')), ['zk-4/zk.log']);
    const records = detect(headOf(text))?.dialect.read(sectionOf(text));
    assert.deepEqual(
      records?.map(({ fields }) => fields['exception']),
      Array.from({ length: 3 }, () => 'java.net.SocketTimeoutException: Read timed out'),
    );
  });

  it('keeps a number at the end of a file name', () => {
    const files = ['zk.log-20231024', 'zk.log-20231025'];
    assert.deepEqual(
      sourcesOf(files.flatMap((file) => [`${file}-${headerLine}`, `${file}:${exception}`])),
      files,
    );
  });
});

describe('a server log in JSON', () => {
  for (const [name, format] of Object.entries(OBJECTS)) {
    it(name, () => {
      const lines = EVENTS.flatMap((event) =>
        format(event).map((object) => JSON.stringify({ ...object, host: 'zk8'.repeat(300) })),
      );
      const dialect = detect(headOf(lines.join('\n')))?.dialect;
      assert.ok(dialect);
      const records = dialect.read(sectionOf(lines.join('\n')));
      assert.deepEqual(
        records.map(({ stamp, level, message, fields }) => [
          new Date(stamp).toISOString().slice(11, 23),
          level,
          message,
          fields['class'],
          fields['thread'],
        ]),
        EVENTS.map((event) => [
          iso(event),
          event.level,
          event.message,
          simpleName(event.class),
          event.thread,
        ]),
      );
      assert.deepEqual(
        stampsOf(dialect, lines.join('\n')).filter((stamp) => !Number.isNaN(stamp)),
        records.map(({ stamp }) => stamp),
      );
      assert.equal(records[2]?.fields['exception'], 'java.net.SocketTimeoutException: Read timed out');
      const line = lines.at(-1) ?? '';
      const sessions = dialect.tokens([line], 0).filter(({ kind }) => kind === 'session');
      assert.deepEqual(
        sessions.map(({ start, end }) => line.slice(start, end)),
        ['0x80000af480856bb'],
      );
    });
  }
});

describe('a server log in another layout', () => {
  for (const [layout, format] of Object.entries(LAYOUTS)) {
    for (const [prefix, prefixOf] of Object.entries(PREFIXES)) {
      it(`${layout} with the prefix of ${prefix}`, () => {
        const text = EVENTS.flatMap((event) =>
          [format(event), ...('trace' in event ? event.trace : [])].map((line) => prefixOf(event) + line),
        ).join('\n');
        const dialect = detect(headOf(text))?.dialect;
        assert.ok(dialect, text);
        const records = dialect.read(sectionOf(text));
        assert.deepEqual(
          records.map(({ stamp, level, message, fields, endLine, line }) => [
            new Date(stamp).toISOString().slice(11, 19),
            level,
            message,
            fields['class'],
            endLine - line,
          ]),
          EVENTS.map((event) => [
            event.at.slice(0, 8),
            event.level,
            event.message,
            simpleName(event.class),
            'trace' in event ? 2 : 0,
          ]),
        );
        assert.equal(records[2]?.fields['exception'], 'java.net.SocketTimeoutException: Read timed out');
        const tokens = dialect.tokens(
          [format(EVENTS[5])].map((line) => prefixOf(EVENTS[5]) + line),
          0,
        );
        const line = prefixOf(EVENTS[5]) + format(EVENTS[5]);
        assert.deepEqual(
          tokens.filter(({ kind }) => kind === 'session').map(({ start, end }) => line.slice(start, end)),
          ['0x80000af480856bb'],
        );
      });
    }
  }
});

it('starts no record on a line of spaces and brackets, in a layout with many free-text parts', () => {
  const text = EVENTS.map(
    (e) => `2023-10-24 ${e.at} ${e.level} 47 [a] [b] [c] [d] ${PACKAGE}${e.class} - ${e.message}`,
  ).join('\n');
  const dialect = detect(headOf(text))?.dialect;
  const endless = `2023-10-24 10:32:36,000 INFO ${`${' '.repeat(60)}[] `.repeat(10_000)}`;
  assert.equal(dialect?.read(sectionOf(`${text}\n${endless}`)).length, EVENTS.length);
});

it('does not split off a transaction-like line in a server log as a separate log', () => {
  const transaction =
    '2023-10-24T02:32:24.118Z session 0x1 cxid 0x1 zxid 0x700000002 setData /config, 43 bytes';
  const head = headOf([...EVENTS.flatMap(linesOf), transaction].join('\n'));
  assert.deepEqual(partsIn(head, detect(head)!), []);
});

it('tokens do not overlap on a damaged line of a CSV export', () =>
  checkEditorFeatures(
    [
      '2023-10-24T10:32:32.666Z,zk-2,"2023-10-24 10:32:32,666 [myid:2] - WARN  [main:ZooKeeperServer@14] - ""a"" session 0x80000af480856bb"',
      '2023-10-24T10:32:31.666Z,z023-10-24 10:32:31,666 [myid:1] - INFO\rmain:QuorumPeer@1400] - LOOKING"',
      '2023-10-24T10:32:31.666Z,zk-1,"2023-10-24 10:32:31,666 [myid:1] - INFO  [main:QuorumPeer@1400] - LOOKING"\n',
    ].join('\n'),
  ));

it('infers no time zone from a collector that read the log days later', async () => {
  const log =
    '2023-10-27T10:32:31.666123456Z 2023-10-24 10:32:31,666 [myid:1] - INFO  [main:QuorumPeer@1400] - LOOKING\n'.repeat(
      3,
    );
  assert.equal(detect(headOf(log))?.dialect.timeBase, 'local');
  await checkEditorFeatures(log);
});

it('survives an impossible UTC offset', async () => {
  for (const lines of Object.values(SAMPLE_LINES))
    for (const offset of ['-18:32', '+23:59', '+9999'])
      await checkEditorFeatures(
        `${lines.join('\n').replace(/(:\d\d:\d\d(?:[.,]\d{1,9})?)(?:Z|\+08:?00)?/g, `$1${offset}`)}\n`,
      );
});
