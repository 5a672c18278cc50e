import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { collected, COLLECTORS, type ProgramLog } from '../../scripts/cases/collectors.ts';
import { allLogs } from '../../server/src/features/allLogs/allLogs.ts';
import { notedLines } from '../../server/src/features/notes/notedLines.ts';
import type { Dialect } from '../../server/src/log/format.ts';
import { scanLog } from '../../server/src/passes/scanLog.ts';
import { sessions } from '../../server/src/passes/sessions.ts';
import { buildTimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import type { Settings } from '../../server/src/workspace/settings.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import {
  gcLogUntil,
  javaConnects,
  kafkaLog,
  SECOND_SESSION,
  serversWithSessions,
} from '../support/clientLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { tarball } from '../support/tarball.ts';
import { runCli } from '../support/terminal.ts';
import { createWorkspace } from '../support/workspace.ts';

type Files = ConstructorParameters<typeof LogFolder>[0];

const logOf = (host: string, program: string, text: string): ProgramLog => ({
  host,
  program,
  lines: text.trimEnd().split('\n'),
});
const textOf = ({ lines }: ProgramLog): string => `${lines.join('\n')}\n`;

const SERVERS = Object.entries(serversWithSessions())
  .filter(([name]) => name.endsWith('.log'))
  .map(([, text], at) => logOf(`coord-${at}`, 'zookeeper', text));
const REFUSED = `${kafkaLog('10:04:00 Session 0x0 for server zk1/10.0.0.1:2181, Closing socket connection.').trimEnd()}
java.net.ConnectException: Connection refused
\tat org.apache.zookeeper.ClientCnxn$SendThread.run(ClientCnxn.java:1290)`;
const brokerOn = (host: string, connects: string): ProgramLog =>
  logOf(host, 'kafka', `${kafkaLog(connects).trimEnd()}\n${REFUSED}`);
const BROKERS = [
  brokerOn('node-1', javaConnects('10:01:00')),
  brokerOn('node-2', javaConnects('10:03:00', SECOND_SESSION)),
];
const ENTRYPOINT = 'Using config: /conf/zoo.cfg\ntouch: cannot touch /srv/zookeeper/myid: Permission denied';

const snapshotOf = (
  files: Files,
  settings: Partial<Settings> = { zones: [{ pattern: '*', value: 'UTC' }] },
): Promise<Snapshot> => createWorkspace(new LogFolder(files), settings).snapshot('');

async function namesIn(files: Files): Promise<string[]> {
  const { members, clients = [] } = await (await snapshotOf(files)).ensemble();
  return [...members.map(({ node }) => node.name), ...clients.map(({ name }) => name).sort()];
}

const run = async (files: Files, ...args: string[]): Promise<string> =>
  (await runCli([...args, '.'], { cwd: new LogFolder(files).path })).out.replace(/\s+/g, ' ');

describe("clients in a collector's form, without a server", () => {
  for (const form of COLLECTORS)
    it(`${form}: keep their hosts, their times and their stack traces`, async () => {
      const files = collected(form, BROKERS);
      assert.deepEqual(
        await namesIn(files),
        form === 'Compose' ? ['node-1-kafka-1', 'node-2-kafka-1'] : ['Kafka on node-1', 'Kafka on node-2'],
      );
      const { clients = [] } = await (await snapshotOf(files)).ensemble();
      assert.deepEqual(
        clients.map(({ events }) => [events.at(-1)?.at, events.at(-1)?.kind]),
        BROKERS.map(() => [Date.parse('2026-03-02T10:04:00Z'), 'connection-refused']),
      );
      const { rows } = await allLogs(await snapshotOf(files), { filter: { grep: [{ text: 'refused' }] } });
      // In a syslog, each line is a row.
      assert.deepEqual(
        rows.map(({ text }) => /Closing socket.*Connection refused/.test(text)),
        BROKERS.map(() => !/syslog|journal/.test(form)),
      );
    });

  it("get their time zone from the collector's times", async () => {
    const text = collected('kubectl --timestamps', BROKERS).get('pods.log')?.replaceAll('T10:', 'T02:') ?? '';
    const logs = await (await snapshotOf({ 'pods.log': text }, { zones: [] })).dateOtherLogs();
    assert.deepEqual(
      logs.map(({ clock }) => clock.zone.name),
      ['+08:00', '+08:00'],
    );
  });
});

describe('a stated host', () => {
  const NAMES = ['coord-0', 'coord-1', 'coord-2', 'Kafka on node-1', 'Kafka on node-2'];

  for (const form of ['kubectl', 'CRI', 'Docker', 'journal'] as const)
    it(`${form}: names servers and clients, and is not taken for the server with its number`, async () => {
      assert.deepEqual(await namesIn(collected(form, [...SERVERS, ...BROKERS])), NAMES);
    });

  it("is that of a host's archive, whatever its folders are called", async () => {
    const archives = [...SERVERS, ...BROKERS].map(async (log) => {
      const content = await tarball({
        [`mnt/vol1/${log.program}/live/${log.program}.log`]: Buffer.from(textOf(log)),
      });
      return [`logs-${log.host}.tar`, content] as const;
    });
    assert.deepEqual(await namesIn(Object.fromEntries(await Promise.all(archives))), NAMES);
  });

  it("gives way to the containers' names if several servers share it", async () => {
    const files = SERVERS.flatMap((log, at): [string, string][] => {
      const id = String(at).repeat(64);
      const folder = `build7/var/lib/docker/containers/${id}`;
      return [
        [`${folder}/config.v2.json`, JSON.stringify({ ID: id, Name: `/${log.host}` })],
        [
          `${folder}/${id}-json.log`,
          log.lines.map((line) => `${JSON.stringify({ log: `${line}\n` })}\n`).join(''),
        ],
      ];
    });
    assert.deepEqual(await namesIn(new Map(files)), NAMES.slice(0, 3));
  });

  it('gives its time zone to its syslog', async () => {
    const files = SERVERS.flatMap((log, at): [string, string][] => [
      [`servers/${log.host}/zookeeper.log`, textOf(log)],
      [`servers/${log.host}/gc.log`, gcLogUntil('10:00:40', at === 0 ? '+0000' : '+0800')],
    ]);
    const syslog = [1, 2, 3]
      .map((day) => `Mar  ${day} 10:00:00 coord-0 CROND[7]: (root) CMD (backup)\n`)
      .join('');
    const snapshot = await snapshotOf(new Map([...files, ['hosts/first/cron', syslog]]), { zones: [] });
    assert.match((await snapshot.dateOtherLogs())[0]?.clock.zone.name ?? '', /^(?:UTC|\+00:00)$/);
  });
});

describe('the output of Docker Compose', () => {
  it('does not call another container ZooKeeper', async () => {
    const redis = logOf(
      'cache',
      'redis',
      '1:M 02 Mar 2026 10:01:00.100 * Ready\n1:M 02 Mar 2026 10:01:01.100 * Saved',
    );
    const text = await run(collected('Compose', [...SERVERS, redis]), 'clocks');
    assert.match(text, /compose\.log cache-redis-1 /);
  });

  it("gives a failed entrypoint its own error, and not a client's", async () => {
    const text = await run(
      collected('Compose', [logOf('coord', 'zookeeper', ENTRYPOINT), ...BROKERS]),
      'incidents',
    );
    assert.match(text, /ZooKeeper was denied permission.* touch: cannot[^()]*\(compose\.log:2\)/);
  });

  it('shows a quiet server in the middle of a large file, and reads each log as it would without its fast paths', async () => {
    const noise = `kafka-1  | ${kafkaLog('10:00:30 Rolled a segment').trimEnd()}\n`.repeat(23_000);
    const { logs, otherLogs } = await snapshotOf({
      'compose.log':
        noise.slice(noise.length / 10) + (collected('Compose', SERVERS).get('compose.log') ?? '') + noise,
    });
    assert.deepEqual([logs.length, otherLogs.length], [3, 1]);
    for (const log of logs) {
      const { prefix: _prefix, ...plain } = log.dialect;
      const passesWith = (dialect: Dialect): Promise<unknown> =>
        log.read(async (source) => [
          (await scanLog.read(source, dialect)).table,
          await sessions.read(source, dialect),
        ]);
      assert.deepEqual(await passesWith(log.dialect), await passesWith(plain));
    }
    for (const log of [...logs, ...otherLogs])
      assert.deepEqual(
        await log.timeIndex(),
        await log.read((source) => buildTimeIndex(source, log.dialect.headerFinder())),
      );
  });
});

describe('what earlier releases stored', () => {
  const STARTING = '[2026-03-02 10:00:01,000] INFO starting (kafka.server.KafkaServer)';
  const rows = [
    ['kafka', '[2026-03-02 10:00:00,000] INFO Registered MBean (kafka.utils.Log4j)'],
    ['kafka', STARTING],
    ['proxy', '2026-03-02 10:00:02,000 INFO listening'],
    ['proxy', '2026-03-02 10:00:03,000 INFO ready'],
  ].map(([container, text], at) => `2026-03-02 10:00:0${at}.000,mq-0,${container},"${text}"\n`);
  const EXPORT = { 'export.csv': `time,pod,container,message\n${rows.join('')}` };

  async function notedLine(
    files: Readonly<Record<string, string>>,
    link: string,
    quote: string,
  ): Promise<number | undefined> {
    const snapshot = await snapshotOf({
      ...files,
      'notes.md': `[a line](${link})\n\`\`\`\n${quote}\n\`\`\`\n`,
    });
    return (await notedLines(snapshot))[0]?.original?.line;
  }

  for (const [release, program] of [
    ['1.3.0', ''],
    ['1.4.0', '//kafka'],
  ]) {
    it(`${release}: a note in an export finds its line`, async () => {
      const quote = `mq-0${program} | 2026-03-02T10:00:01.000 ${STARTING}`;
      assert.equal(await notedLine(EXPORT, 'export.csv%21/export.log#L2', quote), 1);
    });

    it(`${release}: a template with the prefix matches`, async () => {
      const like = [`${program && `…${program} `}| […] INFO starting (kafka.server.KafkaServer)`];
      assert.equal((await allLogs(await snapshotOf(EXPORT), { filter: { like } })).rows.length, 1);
    });
  }

  for (const pattern of ['export.log!/mq-0/zookeeper.log', 'export.log!/mq-0/kafka/kafka.log', 'export.log'])
    it(`the time zone of ${pattern} applies`, async () => {
      const snapshot = await snapshotOf(EXPORT, { zones: [{ pattern, value: '+02:00' }] });
      assert.equal((await snapshot.dateOtherLogs())[0]?.clock.zone.name, '+02:00');
    });

  it("a filter and an assignment by host apply in rsyslog's JSON, which is now split by program", async () => {
    const snapshot = await snapshotOf(collected('rsyslog as JSON', [...SERVERS, ...BROKERS]), {
      servers: [{ pattern: 'all.json!/coord-0/zookeeper.log', value: '9' }],
    });
    const logs = [snapshot.logs[0]?.uri.replace(/#.*/, '#coord-0') ?? ''];
    const { rows, sources } = await allLogs(snapshot, { filter: { logs } });
    assert.deepEqual([...new Set(rows.map(({ source }) => sources[source]?.server))], ['9']);
  });

  it("a filter by a kubelet's folder shows or hides its pod", async () => {
    const files = collected('CRI', BROKERS);
    const folder = [...files.keys()][0]?.split('/').at(-3) ?? '';
    for (const [key, pod] of Object.entries({ servers: 'node-1', notServers: 'node-2' })) {
      const { rows, sources } = await allLogs(await snapshotOf(files), { filter: { [key]: [folder] } });
      assert.deepEqual([...new Set(rows.map(({ source }) => sources[source]?.server))], [pod]);
    }
  });

  it("a note in Compose's output, which was converted like a table, finds its line", async () => {
    const files = Object.fromEntries(collected('Compose', BROKERS));
    assert.equal(await notedLine(files, 'compose.log%21/compose.log#L1', BROKERS[0]?.lines[2] ?? ''), 2);
  });
});
