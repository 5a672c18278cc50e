import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { compactView } from '../../../server/src/features/document/compactView.ts';
import { detect } from '../../../server/src/formats/detect.ts';
import { packets } from '../../../server/src/formats/packets/index.ts';
import {
  type CompactParams,
  type CompactRange,
  requests,
  type TroubleLines,
} from '../../../server/src/protocol/index.ts';
import { root } from '../../grammar/grammars.ts';
import { zookeeperLine } from '../../support/lines.ts';
import { headOf } from '../../support/section.ts';
import { openEditor } from '../../support/testEditor.ts';

async function ask<Answer>(method: string, text: string, params: object = {}): Promise<Answer> {
  const { client, folder } = await openEditor({ 'a.log': text });
  return client.connection
    .sendRequest<Answer>(method, { uri: folder.uri('a.log'), ...params })
    .finally(() => client.dispose());
}

/** Returns the lines as the editor draws them, with dimmed text in ‹›. */
async function drawn(
  lines: readonly string[],
  params: Partial<CompactParams> = { offsetMinutes: 480 },
): Promise<string[]> {
  const ranges = await ask<CompactRange[]>(requests.compact, `${lines.join('\n')}\n`, {
    fromLine: 0,
    toLine: lines.length,
    ...params,
  });
  return lines.map((whole, index) =>
    ranges
      .filter(({ line }) => line === index)
      .sort((a, b) => b.start - a.start || b.end - a.end)
      .reduce(
        (line, { start, end, text = '', isDimmed }) =>
          line.slice(0, start) + (isDimmed ? `‹${line.slice(start, end)}›` : text) + line.slice(end),
        whole,
      ),
  );
}

const LEARNER = 'org.apache.zookeeper.server.quorum.Learner';
const GC_TIME = '2024-03-01T10:00:01.250+0100';
const sample = (field: string, second: number, port = 42652): string =>
  `tcp,LocalAddr=::ffff:10.20.0.143:2888,PeerAddr=::ffff:10.20.0.141:${port},Hostname=zk-9,Process=cmd:java;pid:1;fd:5 ${field} ${1698216120 + second}`;
const valueOf = (line = ''): string | undefined => line.split(' … ')[1];

describe('the compact view of a line', () => {
  const cases: Record<string, readonly [line: string, shown: string]> = {
    'in the default layout': [
      '2024-03-01T10:00:01,250 [myid:] - WARN  [QuorumPeer[myid=3](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled):Follower@100] - Closing [a] - b',
      '10:00:01,250 … WARN  … Closing [a] - b',
    ],
    'whose message is also in its thread name': [
      '2024-03-01 10:00:01,250 [myid:1] - INFO  [LEADING-1:QuorumPeer@100] - LEADING',
      '10:00:01,250 … INFO  … LEADING',
    ],
    'with a logger and no thread': [
      `2024-03-01 10:00:01,250 WARN ${LEARNER}: Got zxid 0x100000001`,
      '10:00:01,250 WARN … Got zxid 0x100000001',
    ],
    'in the layout of Kafka': [
      `[2024-03-01 10:00:01,250] WARN Got zxid 0x1 - closing (${LEARNER})`,
      `10:00:01,250 WARN Got zxid 0x1 - closing (${LEARNER})`,
    ],
    'from the journal': [
      'Mar 01 10:00:02 zk-1 java[812]: 2024-03-01 10:00:01,250 [myid:1] - ERROR [main:QuorumPeerMain@91] - Invalid config',
      '10:00:01,250 … ERROR … Invalid config',
    ],
    'in JSON': [
      `{"@timestamp":"2024-03-01T10:00:01.250Z","level":"WARN","thread_name":"main","logger_name":"${LEARNER}","message":"Got zxid \\"1\\""}`,
      '10:00:01.250 … WARN … Got zxid \\"1\\""}',
    ],
    'of an application': [
      '2024-03-01 10:00:01,250 INFO  [main-SendThread(zk-1:2181)] zookeeper.ClientCnxn: Socket closed',
      '10:00:01,250 INFO  … Socket closed',
    ],
    'of Spring, whose logger is cut off': [
      '2024-03-01T10:00:01.250Z  WARN 12 --- [read | shop] .clients.internals.Sender : [Producer clientId=shop] Timed out',
      '10:00:01.250 …  WARN … [Producer clientId=shop] Timed out',
    ],
    'with the thread before the level, and a long context': [
      '2024-03-01 10:00:01,250 [pool-1] WARN  a.b.Fetcher - [Fetcher replicaId=2, leaderId=1, fetcherId=0] Timed out',
      '10:00:01,250 … WARN  … [Fetcher … ] Timed out',
    ],
    'of the journal in JSON': [
      '{"__REALTIME_TIMESTAMP":"1709287201250000","_HOSTNAME":"db1","SYSLOG_IDENTIFIER":"sshd","_PID":"4","MESSAGE":"Accepted key"}',
      '18:00:01  db1 … sshd … Accepted key"}',
    ],
    'of ClickHouse': [
      '2024.03.01 10:00:01.250000 [ 43 ] {} <Error> Table: No node',
      '10:00:01.250000 … Error Table: No node',
    ],
    'with a level in its message': [
      '2024-03-01 10:00:01,250 backup finished with status ERROR [disk full on /data] - retrying',
      '10:00:01,250 backup finished with status ERROR [disk full on /data] - retrying',
    ],
    'of unified GC logging': [
      `[${GC_TIME}][12.500s][info][gc] GC(7) Pause Full (System.gc()) 90M->20M(128M) 812.1ms`,
      '10:00:01.250 … GC(7) Pause Full (System.gc()) 90M->20M(128M) 812.1ms',
    ],
    'of unified GC logging without dates': [
      '[12.500s][warning][gc,alloc] GC(7) Retried waiting for GCLocker too often',
      '12.500s warning … GC(7) Retried waiting for GCLocker too often',
    ],
    'of a JDK 8 pause': [
      `${GC_TIME}: 12.500: [Full GC (System.gc()) ${GC_TIME}: 12.500: [Tenured: 900K->70K(999K), 0.0100000 secs] 1900K->800K(4000K), 2.5000000 secs] [Times: user=0.10 sys=0.00, real=2.50 secs]`,
      '10:00:01.250 … [Full GC (System.gc()) … 2.5000000 secs]',
    ],
    'of a JDK 8 pause that failed': [
      '12.500: [GC (Allocation Failure) 12.500: [ParNew (promotion failed): 900K->900K(999K), 0.0100000 secs] 1900K->800K(4000K), 2.5000000 secs]',
      '12.500 [GC (Allocation Failure) … (promotion failed) … 2.5000000 secs]',
    ],
    'of a JDK 8 pause that continues below': [
      `${GC_TIME}: 12.500: [GC (Allocation Failure) [ParNew: 900K->70K(999K)`,
      '10:00:01.250 … [GC (Allocation Failure) [ParNew: 900K->70K(999K)',
    ],
  };
  for (const [name, [line, shown]] of Object.entries(cases))
    it(name, async () =>
      assert.equal(
        (await drawn([1, 2, 3, 4, 5, 6].map((second) => line.replace(':00:01', `:00:0${second}`))))[0],
        shown,
      ),
    );
});

describe('the compact view of a server log', () => {
  it('shortens a record without a message', async () => {
    const lines = await drawn(['LOOKING', ''].map((text) => zookeeperLine('10:00:01,250', text).trimEnd()));
    assert.match(lines[1] ?? '', /^10:00:01,250 … \w+ +… $/);
  });

  it('keeps stack traces, and the date of a new day', async () => {
    const trace = [
      'java.net.SocketTimeoutException: Read timed out',
      `\tat ${LEARNER}.readPacket(Learner.java:153)`,
    ];
    const nextDay = zookeeperLine('00:00:01,000', 'b', 'INFO', '2023-10-25').trim();
    assert.deepEqual(await drawn([zookeeperLine('23:59:59,000', 'a').trim(), ...trace, nextDay, nextDay]), [
      '2023-10-24 23:59:59,000 … INFO  … a',
      ...trace,
      '2023-10-25 00:00:01,000 … INFO  … b',
      '00:00:01,000 … INFO  … b',
    ]);
  });

  it('keeps the container of each line if several share the file', async () => {
    const lines = [1, 2, 1, 2].map(
      (id) => `zk-${id}  | ${zookeeperLine('10:00:01,250', `Step ${id}`).trim()}`,
    );
    assert.equal((await drawn(lines))[1], 'zk-2  | … 10:00:01,250 … INFO  … Step 2');
  });
});

describe('the date of the first line', () => {
  const onDay = (day: string): string => zookeeperLine('10:00:00,000', 'a', 'INFO', day).trim();
  const frames = Array<string>(80).fill(`\tat ${LEARNER}.readPacket(Learner.java:153)`);

  it('stays in a log of several days, also if a long trace ends it', async () => {
    const lines = [onDay('2023-10-24'), onDay('2023-10-24'), onDay('2023-10-26'), ...frames];
    assert.deepEqual((await drawn(lines, { toLine: 2 })).slice(0, 2), [
      '2023-10-24 10:00:00,000 … INFO  … a',
      '10:00:00,000 … INFO  … a',
    ]);
  });

  it('is the local one where times are converted', async () => {
    const beforeMidnight = 33_479;
    const lines = [0, 1, 2].map((second) => sample('SendQ=0', beforeMidnight + second));
    assert.deepEqual(
      (await drawn(lines)).map((line) => line.split('  ')[0]),
      ['2023-10-25 23:59:59', '2023-10-26 00:00:00', '00:00:01'],
    );
  });
});

describe('the compact view of a shared file', () => {
  const server = `[2024-03-01 10:00:01,250] WARN Got zxid 0x1 (${LEARNER})`;
  const broker = '[2024-03-01 10:00:01,250] INFO Created log for orders-1 (kafka.log.LogManager)';
  const inSyslog = (text: string, host = 'mq1'): string => `2024-03-01T10:00:01.251733+00:00 ${host} ${text}`;
  const drawnOnce = async (...lines: string[]): Promise<string[]> =>
    (await drawn([lines, lines, lines, lines].flat()))
      .slice(0, lines.length)
      .map((line) => line.replace(/ \(.*/, ''));

  it('shortens the lines of a broker too', async () =>
    assert.deepEqual(await drawnOnce(server, broker), [
      '10:00:01,250 WARN Got zxid 0x1',
      '10:00:01,250 INFO Created log for orders-1',
    ]));

  it('keeps one time and the program in a syslog', async () => {
    const texts = [
      `zookeeper-server-start.sh[11]: ${server}`,
      `kafka-server-start.sh[19]: ${broker}`,
      'kafka-server-start.sh[19]: java.io.IOException: Broken pipe',
      'kernel: eth0: link down',
    ];
    assert.deepEqual(await drawnOnce(...texts.map((text) => inSyslog(text))), [
      '10:00:01.251 … zookeeper … WARN Got zxid 0x1',
      '10:00:01.251 … kafka … INFO Created log for orders-1',
      '10:00:01.251 … kafka … java.io.IOException: Broken pipe',
      '10:00:01.251 … kernel: eth0: link down',
    ]);
  });

  it('keeps the host or the process id if it tells logs apart', async () => {
    const [ofHost] = await drawnOnce(
      ...['mq1', 'mq2'].map((host) => inSyslog('sshd[4]: Accepted key', host)),
    );
    assert.equal(ofHost, '10:00:01.251 … mq1 sshd … Accepted key');
    const [ofProcess] = await drawnOnce(...[7, 8].map((pid) => inSyslog(`java[${pid}]: ${broker}`)));
    assert.equal(ofProcess, '10:00:01.251 … java 7 … INFO Created log for orders-1');
    const [ofRestart] = await drawn([7, 7, 7, 8, 8, 8].map((pid) => inSyslog(`java[${pid}]: ${broker}`)));
    assert.match(ofRestart ?? '', / java … INFO/);
  });
});

describe('the compact view of a tcpmon export', () => {
  it('shows time and socket, dims unchanged values, and adds the increase of counters', async () => {
    const shown = await drawn([
      sample('RetransTotal=3', 6),
      sample('RetransTotal=3', 7),
      sample('SendQ=1', 7),
      sample('RetransTotal=9', 7, 50000),
      sample('RetransTotal=4', 8),
      sample('SendQ=2', 8),
    ]);
    assert.equal(shown[4], '14:42:08  :2888 → 10.20.0.141:42652 … RetransTotal=4   (+1)');
    assert.deepEqual(shown.map(valueOf), [
      'RetransTotal=3',
      '‹RetransTotal=3›',
      'SendQ=1',
      'RetransTotal=9',
      'RetransTotal=4   (+1)',
      'SendQ=2',
    ]);
  });

  it('finds the previous sample far above the view, and says when times are in UTC', async () => {
    const others = Array.from({ length: 3_000 }, (_, port) => sample('SendQ=0', 0, port + 1));
    const lines = [sample('RetransTotal=3', 0), ...others, sample('RetransTotal=5', 1)];
    assert.match((await drawn(lines, { fromLine: 3_001 })).at(-1) ?? '', /^06:42:01 UTC .*\(\+2\)$/);
  });

  it('shows the peer without its IPv6 wrapping, and keeps a real IPv6 address', async () => {
    const line = (local: string, peer: string): string =>
      `tcp,LocalAddr=${local}:42952,PeerAddr=${peer}:2888,Hostname=zk-8 SendQ=20 1698216120`;
    assert.deepEqual(
      await drawn([line('[::ffff:10.2.0.15]', '[::ffff:10.2.0.140]'), line('[fd00::8]', '[fd00::9]')]),
      ['14:42:00  :42952 → 10.2.0.140:2888 … SendQ=20', '14:42:00  :42952 → [fd00::9]:2888 … SendQ=20'],
    );
  });

  it("leaves room for a packet's flags in a narrow editor", async () => {
    const packet = (from: string, to: string): string =>
      `2026-12-25T09:48:55.089627Z ${from} > ${to}  [P.]  length 20   win 64    retransmission PING`;
    const packets = [
      packet('10.30.0.15:2888', '10.30.0.14:35690'),
      packet('127.0.0.1:2888', '127.0.0.1:35690'),
    ];
    assert.deepEqual(await drawn(packets, { offsetMinutes: 480, isNarrow: true }), [
      '17:48:55.089 …15>14 [P.] retransmission PING',
      '17:48:55.089 …:2888>:35690 [P.] retransmission PING',
    ]);
  });

  it('leaves room for the value in a narrow editor', async () => {
    const ofHost = (host: string): string => `net,Hostname=${host} TcpRetransSegs=7 1698216120`;
    const narrow = { offsetMinutes: 480, isNarrow: true };
    assert.deepEqual(
      await drawn([sample('RetransTotal=3', 7), sample('RetransTotal=4', 8), ofHost('zk-9')], narrow),
      [
        '14:42:07 …141:42652 RetransTotal=3',
        '14:42:08 …141:42652 RetransTotal=4 (+1)',
        '14:42:00 TcpRetransSegs=7',
      ],
    );
    assert.equal((await drawn(['zk-8', 'zk-9'].map(ofHost), narrow))[1], '14:42:00 zk-9 TcpRetransSegs=7');
  });

  it('compares samples in time order', async () => {
    const shown = await drawn([
      sample('RetransTotal=1', 0),
      sample('RetransTotal=5', 2),
      sample('RetransTotal=2', 1),
    ]);
    assert.deepEqual(shown.slice(1).map(valueOf), ['RetransTotal=5   (+3)', 'RetransTotal=2   (+1)']);
  });

  const fixtures = join(root, 'test/fixtures/tcpmon');
  for (const name of readdirSync(fixtures).filter((file) => file.startsWith('dialect-')))
    it(`fits ${name} into a narrow editor`, async () => {
      const shown = await drawn(readFileSync(join(fixtures, name), 'utf8').split('\n'));
      const counters = shown.filter((line) => line.includes('RetransTotal'));
      assert.ok(counters.length > 0);
      for (const line of counters) assert.match(line, /^\d\d:\d\d:\d\d .{1,60}$/);
    });

  it('reads only nearby lines of a large file', () => {
    let linesRead = 0;
    const lines = (from: number, to: number): string[] => {
      linesRead += to - from;
      return Array.from({ length: to - from }, (_, index) => sample('SendQ=0', from + index));
    };
    const dialect = detect(headOf(lines(0, 10).join('\n')))?.dialect ?? assert.fail();
    compactView({ lineCount: 1e6, lines }, dialect, { fromLine: 500_000, toLine: 500_100 });
    assert.ok(linesRead < 2_000, String(linesRead));
  });
});

it('shows the local time of a packet, or says that it is UTC', () => {
  const packet = '2024-03-01T05:22:41.271056Z 10.2.0.1:46272 > 10.2.0.3:2888 [P.] length 80 win 62';
  const source = { lineCount: 1, lines: () => [packet] };
  const { dialect = assert.fail() } = packets.recognise(headOf(packet));
  const timeIn = (zone: Pick<CompactParams, 'offsetMinutes'>): unknown =>
    compactView(source, dialect, { fromLine: 0, toLine: 1, ...zone });
  const hidden = { line: 0, start: 0, end: 27 };
  assert.deepEqual(timeIn({ offsetMinutes: 330 }), [{ ...hidden, end: 0, text: '10:52:41.271056' }, hidden]);
  assert.deepEqual(timeIn({}), [{ ...hidden, end: 0, text: '05:22:41.271056 UTC' }, hidden]);
});

describe('the overview ruler', () => {
  const trouble = (lines: readonly string[]): Promise<TroubleLines> => ask(requests.trouble, lines.join(''));

  it('marks errors and notable warnings', async () => {
    const lines = [
      zookeeperLine(
        '10:00:00,000',
        'Connection request from old client /10.0.0.1:4000; will be dropped if server is in r-o mode',
        'WARN',
      ),
      zookeeperLine('10:00:01,000', 'Something new', 'ERROR'),
      zookeeperLine('10:00:02,000', 'Exception when following the leader', 'WARN').replace(
        'QuorumPeer',
        'Follower',
      ),
    ];
    assert.deepEqual(await trouble(lines), { errors: [1], warnings: [2] });
  });

  it('marks long pauses and retransmissions', async () => {
    const pauses = [5, 1500, 9000].map(
      (ms, id) =>
        `[${id + 1}0.000s][info][gc] GC(${id}) Pause Young (Allocation Failure) 9M->2M(30M) ${ms}.000ms\n`,
    );
    assert.deepEqual(await trouble(pauses), { errors: [2], warnings: [1] });
    const samples = [3, 3, 4].map((count, second) => `${sample(`RetransTotal=${count}`, second)}\n`);
    assert.deepEqual(await trouble(samples), { errors: [], warnings: [2] });
  });

  it('marks a flood from start to end with a limited number of marks', async () => {
    const { errors } = await trouble(
      Array<string>(5_000).fill(zookeeperLine('10:00:01,000', 'Flood', 'ERROR')),
    );
    assert.ok(errors.length <= 1_000 && (errors.at(-1) ?? 0) > 4_990);
  });
});

it("keeps the pod and the logger's time of a client's line in a shared file", async () => {
  const lines = [0, 1, 0, 1].map(
    (pod, second) =>
      `[pod/mq-${pod}/kafka] 2024-03-01T09:00:0${second}.001234567Z [2024-03-01 10:00:0${second},000] INFO Rolled a segment`,
  );
  assert.match(
    (await drawn(lines))[1] ?? '',
    /^\[pod\/mq-1\/kafka\]\D+10:00:01,000\W+INFO Rolled a segment$/,
  );
});

describe('colour codes in the compact view', () => {
  it('are hidden in a start script’s lines, and in a server’s', async () => {
    const script =
      '\u001b[38;5;6mzookeeper \u001b[38;5;5m09:20:01.52 \u001b[0m\u001b[38;5;2mINFO \u001b[0m ==> Starting';
    const record =
      '2026-03-02 09:20:03,120 [myid:1] - INFO  [main:QuorumPeerMain@151] - Starting \u001b[1mquorum\u001b[0m peer';
    assert.deepEqual(await drawn([script, record, record]), [
      'zookeeper 09:20:01.52 INFO  ==> Starting',
      '09:20:03,120 … INFO  … Starting quorum peer',
      '09:20:03,120 … INFO  … Starting quorum peer',
    ]);
  });

  it('change nothing else, around a level or in the prefix of Docker Compose', async () => {
    const line = (prefix: string, level: string): string =>
      `${prefix}2026-03-02 09:20:03,120 [myid:1] - ${level} [main:QuorumPeerMain@151] - Starting quorum peer`;
    const drawnTwice = (text: string): Promise<string[]> => drawn([text, text]);
    assert.deepEqual(
      await drawnTwice(line('', '\u001b[34mINFO \u001b[m')),
      await drawnTwice(line('', 'INFO ')),
    );
    assert.deepEqual(
      await drawnTwice(line('\u001b[36mzk-1  |\u001b[0m ', 'INFO ')),
      await drawnTwice(line('zk-1  | ', 'INFO ')),
    );
  });
});
