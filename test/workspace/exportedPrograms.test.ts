import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { allLogs } from '../../server/src/features/allLogs/allLogs.ts';
import {
  FIRST_SESSION,
  javaConnects,
  kafkaLog,
  SECOND_SESSION,
  serversWithSessions,
} from '../support/clientLogs.ts';
import type { Files } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';
import { createWorkspace } from '../support/workspace.ts';

interface Event {
  readonly time: string;
  readonly host: string;
  readonly program: string;
  readonly text: string;
}

const eventsOf = (host: string, program: string, log: string): Event[] =>
  log
    .trimEnd()
    .split('\n')
    .map((text) => {
      const [, day, time, ms] = /(\d{4}-\d\d-\d\d) (\S{8}),(\d{3})/.exec(text) ?? [];
      return { time: `${day}T${time}.${ms}Z`, host, program, text };
    });

const rolled = (count: number): string[] =>
  Array.from({ length: count }, (_, at) => `10:00:30 Rolled segment ${at}`);
const probes = Array.from(
  { length: 25 },
  (_, at) =>
    `10:02:${10 + at}.000 INFO NIOServerCnxn: Processing ruok command from /127.0.0.1:${40_000 + at}`,
);

const SERVERS = Object.entries(serversWithSessions({ 1: probes, 2: probes, 3: probes }))
  .filter(([name]) => name.endsWith('.log'))
  .flatMap(([, log], at) => eventsOf(`mq-${at + 1}`, 'zookeeper', log));
const brokers = (noise = 30): Event[] => [
  ...eventsOf(
    'mq-1',
    'kafka',
    kafkaLog(
      ...rolled(noise),
      javaConnects('10:01:00'),
      `10:02:01 Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`,
    ),
  ),
  ...eventsOf('mq-2', 'kafka', kafkaLog(...rolled(noise), javaConnects('10:03:00', SECOND_SESSION))),
];
const inOrder = (events: readonly Event[]): Event[] =>
  events.toSorted((a, b) => a.time.localeCompare(b.time));

const csv =
  (header: string, cellsOf: (event: Event) => string) =>
  (events: readonly Event[]): Files => ({
    'export.csv': `time,${header},message\n${events.map((event) => `${event.time},${cellsOf(event)},"${event.text}"\n`).join('')}`,
  });
const pathOf = ({ program, time }: Event): string =>
  `/var/log/${program}/server.log${time < '2026-03-02T10:01:30' ? '.1' : ''}`;
const byFile = csv('host.name,log.file.path', (event) => `${event.host},${pathOf(event)}`);

const FORMS: Record<string, (events: readonly Event[]) => Files> = {
  'a file, which is rotated': byFile,
  'a Windows path': csv('host,source', ({ host, program }) => `${host},D:\\${program}\\logs\\server.log`),
  'a service': csv('Host,Service', ({ host, program }) => `${host},${program}`),
  "OpenTelemetry's labels": csv(
    'k8s_pod_name,k8s_container_name',
    ({ host, program }) => `${host},${program}`,
  ),
  "OpenTelemetry's body": (events) => ({
    'export.json': JSON.stringify(
      events.map(({ time, host, program, text }) => ({
        timestamp: time,
        body: text,
        resource: { 'host.name': host, 'service.name': program },
      })),
      undefined,
      1,
    ),
  }),
  'a file in lines of JSON': (events) => ({
    'export.jsonl': events
      .map(
        (event) =>
          `${JSON.stringify({ time: event.time, host: event.host, filename: pathOf(event), line: event.text })}\n`,
      )
      .join(''),
  }),
};

/** Lists the servers, and each client with the number of its sessions' events. */
async function programsIn(files: Files): Promise<string[]> {
  const { members, clients = [] } = await (await createWorkspace(new LogFolder(files)).snapshot()).ensemble();
  return [
    ...members.map(({ node }) => `server ${node.myid} on ${node.name}`),
    ...clients
      .map(({ host, sessions }) => `client on ${host}: ${sessions.flatMap(({ events }) => events).length}`)
      .sort(),
  ];
}

const CLIENTS = ['client on mq-1: 5', 'client on mq-2: 4'];
const ALL = ['server 1 on mq-1', 'server 2 on mq-2', 'server 3 on mq-3', ...CLIENTS];

describe('an export of hosts that run a broker beside ZooKeeper', () => {
  for (const [name, form] of Object.entries(FORMS))
    it(`keeps the programs apart by ${name}`, async () =>
      assert.deepEqual(await programsIn(form(inOrder([...SERVERS, ...brokers()]))), ALL));

  it('has its servers if the brokers wrote nearly all lines', async () => {
    const later = brokers(1_000).map((event) => ({ ...event, time: '2026-03-02T11:00:00.000Z' }));
    const events = [...SERVERS, ...brokers(1_000), ...later.filter(({ text }) => text.includes('Rolled'))];
    assert.deepEqual(await programsIn(byFile(inOrder(events))), ALL);
  });

  it('has each broker without the servers', async () =>
    assert.deepEqual(await programsIn(byFile(inOrder(brokers()))), CLIENTS));

  it('keeps the meaning of a filter that names a pod, which was one log', async () => {
    const sidecar = eventsOf('app-1', 'proxy', kafkaLog(...rolled(3)));
    const events = [...SERVERS, ...sidecar, ...eventsOf('app-1', 'shop', kafkaLog(...rolled(4)))];
    const files = csv('pod,container', ({ host, program }) => `${host},${program}`)(inOrder(events));
    const snapshot = await createWorkspace(new LogFolder(files)).snapshot();
    const logs = snapshot.otherLogs.slice(0, 1).map(({ uri }) => uri.replace(/%2F\w+$/, ''));
    const { rows } = await allLogs(snapshot, { filter: { logs } });
    assert.equal(
      rows.reduce((sum, { flood }) => sum + (flood?.count ?? 1), 0),
      7,
    );
  });

  it('names hosts that are addresses', async () => {
    const events = SERVERS.map((event) => ({ ...event, host: event.host.replace('mq-', '10.0.0.') }));
    assert.deepEqual((await programsIn(byFile(inOrder(events))))[0], 'server 1 on 10.0.0.1');
  });

  for (const noise of [8, 100])
    it(`gives no all-clear if no field names the program: ${noise} more lines`, async () => {
      const files = csv('host', ({ host }) => host)(inOrder([...SERVERS, ...brokers(noise)]));
      const { out, err } = await runCli(['incidents', '.'], { cwd: new LogFolder(files).path });
      assert.match(
        out,
        /^.*\nIncomplete: In export\.csv\S*, the lines of a server and another program are mixed/,
      );
      assert.doesNotMatch(out + err, /No incident found(?!.*the analysis is incomplete)/);
    });
});
