import assert from 'node:assert/strict';
import { it } from 'node:test';
import { gzipSync } from 'node:zlib';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const START = Date.parse('2023-10-01T00:00:00Z');
const MINUTES = 6_000;

function line(second: number, source: string, message: string): string {
  const time = new Date(START + second * 1000).toISOString().slice(0, 19).replace('T', ' ');
  return `${time},000 [myid:2] - WARN  [main:${source}@7] - ${message}\n`;
}

const paused = (second: number, ms: number): string =>
  line(
    second,
    'JvmPauseMonitor$JVMMonitor',
    `Detected pause in JVM or host machine (eg GC): pause of approximately ${ms} ms, total pause: info level: 1, warn level: 0`,
  );
const expired = (second: number): string =>
  line(second, 'ZooKeeperServer', 'Expiring session 0x2001776d0d90000, timeout of 4000ms exceeded');
const joins = (second: number): string =>
  (
    line(second, 'QuorumPeer', 'FOLLOWING') + line(second, 'Learner', 'Learner received UPTODATE message')
  ).replaceAll('WARN', 'INFO');

it('an incident after thousands of routine warnings keeps its cause and its count of expired sessions', async () => {
  const everyday = Array.from(
    { length: MINUTES },
    (_, minute) => paused(60 * minute + 5, 1_100) + expired(60 * minute + 9),
  );
  const end = 60 * MINUTES + 600;
  const incident = [
    paused(end, 14_000),
    line(end, 'Follower', 'Exception when following the leader'),
    expired(end + 1).repeat(3),
  ];
  const folder = new LogFolder({
    'zk-2/zookeeper.log': [joins(0), ...everyday, ...incident, joins(end + 2)].join(''),
  });
  const { out } = await runCli(['incidents', folder.path, '--zone', 'UTC', '--format', 'json']);
  const { incidents, notes } = JSON.parse(out) as IncidentsAnswer;
  assert.match(incidents[0]?.words ?? '', /^Server 2 paused or froze for 14 s/);
  assert.equal(incidents[0]?.sessionsExpired, 3);
  assert.deepEqual(incidents[0].clientImpact, ['Meanwhile, 3 client sessions expired.']);
  assert.match(notes.join('\n'), /thousands of times\..* to 2023-10-01 16:40/);
});

it('an incident before thousands of routine warnings keeps its cause and its count of expired sessions', async () => {
  const incident = [
    paused(600, 14_000),
    line(600, 'Follower', 'Exception when following the leader'),
    expired(601).repeat(3),
    joins(602),
  ];
  const everyday = Array.from(
    { length: MINUTES },
    (_, minute) => paused(60 * minute + 905, 1_100) + expired(60 * minute + 909),
  );
  const folder = new LogFolder({ 'zk-2/zookeeper.log': [joins(0), ...incident, ...everyday].join('') });
  const { out } = await runCli(['incidents', folder.path, '--zone', 'UTC', '--format', 'json']);
  const { incidents } = JSON.parse(out) as IncidentsAnswer;
  assert.match(incidents[0]?.words ?? '', /^Server 2 paused or froze for 14 s/);
  assert.equal(incidents[0]?.sessionsExpired, 3);
  assert.deepEqual(incidents[0].clientImpact, ['Meanwhile, 3 or more client sessions expired.']);
});

it('several logs that repeat a problem thousands of times share one note', async () => {
  const pauses = (from: number): string =>
    Array.from({ length: MINUTES }, (_, minute) => paused(60 * (from + minute), 1_100)).join('');
  const folder = new LogFolder({
    'zk-2/zookeeper.log.1': joins(0) + pauses(1),
    'zk-2/zookeeper.log': pauses(1 + MINUTES),
  });
  const { out } = await runCli(['incidents', folder.path, '--zone', 'UTC', '--format', 'json']);
  const notes = (JSON.parse(out) as IncidentsAnswer).notes.filter((note) => note.includes('thousands'));
  assert.equal(notes.length, 1);
  assert.match(notes[0] ?? '', /^Some messages repeat thousands of times\..* to 2023-10-05 20:40/);
});

it('repeated warnings are sampled from the newest log, not from a compressed older one', async () => {
  const warnings = (from: number, text: string): string =>
    Array.from({ length: 30_000 }, (_, index) => line(from + index, 'Widget', text)).join('');
  const folder = new LogFolder({
    'zk-2/zookeeper.log.1.gz': gzipSync(joins(0) + warnings(1, 'Old cache is cold')),
    'zk-2/zookeeper.log': warnings(30_001, 'New cache is cold'),
  });
  const { out } = await runCli(['incidents', folder.path, '--zone', 'UTC', '--format', 'json']);
  const { patterns } = JSON.parse(out) as IncidentsAnswer;
  assert.deepEqual(
    patterns.map(({ template }) => template),
    ['New cache is cold'],
  );
});

it('a large log that never shows the server rejoining yields one incident per dropout, not one long outage', async () => {
  const routine = (from: number): string =>
    Array.from({ length: 15_000 }, (_, index) =>
      line(
        from + index,
        'ZooKeeperServer',
        'Established session 0x2001776d0d90000 with negotiated timeout 4000',
      ),
    )
      .join('')
      .replaceAll('WARN', 'INFO');
  const flood = (from: number): string =>
    Array.from({ length: 8_000 }, (_, index) =>
      line(from + Math.floor(index / 400), 'Follower', 'Exception when following the leader'),
    ).join('');
  const floods = [15_000, 45_000, 75_000];
  const folder = new LogFolder({
    'zk-2/zookeeper.log': routine(0) + floods.map((from) => flood(from) + routine(from + 100)).join(''),
  });
  const { out } = await runCli(['incidents', folder.path, '--zone', 'UTC', '--format', 'json']);
  const { incidents, notes } = JSON.parse(out) as IncidentsAnswer;
  assert.deepEqual(
    incidents.map(({ from, open, endUnknown }) => [(from - START) / 1000, open, endUnknown]),
    floods.map((second) => [second, undefined, true]),
  );
  assert.match(notes.join('\n'), /thousands of times/);
});
