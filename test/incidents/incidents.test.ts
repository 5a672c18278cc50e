import assert from 'node:assert/strict';
import { basename, join } from 'node:path';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';

const FIXTURES = join(import.meta.dirname, '..', 'fixtures', 'incidents');
const SAMPLE = join(import.meta.dirname, '..', '..', 'samples', 'generated');

/**
 * Compares a folder's incidents and clock notes with the expected text. Each incident is one line:
 * `<kind>, <cause>, first <myid of the server at fault>: <description>`.
 */
async function checkIncidents(folder: string, expected: string): Promise<void> {
  const { snapshot } = await openPaths([folder], DEFAULT_SETTINGS);
  const answer = await incidents(snapshot);
  const rows = answer.incidents.map(
    ({ kind, cause, first, words }) => `${kind}, ${cause.kind}, first ${first.myid}: ${words}\n`,
  );
  const notes = answer.notes.filter((note) => note.startsWith('The clock of')).map((note) => `${note}\n`);
  assert.equal(`\n${rows.join('')}${notes.join('')}`, expected);
}

describe('a log that is not read', () => {
  it('is named with the reason', async () => {
    const folder = new LogFolder({
      'node8/notes.log': 'bread and butter\n',
      'node8/gc.log':
        '<?xml version="1.0" ?>\n<verbosegc xmlns="http://www.ibm.com/j9/verbosegc">\n</verbosegc>\n',
    });
    const { snapshot } = await openPaths([folder.path], DEFAULT_SETTINGS);
    const { unread } = await incidents(snapshot);
    assert.deepEqual(unread.map(({ uri, reason }) => `${basename(uri)}: ${reason}`).sort(), [
      'gc.log: OpenJ9 GC logs (XML) are not supported',
      'notes.log: the file is not a JVM GC log, ZooKeeper server log, tcpmon export or tcpmon log',
    ]);
  });
});

describe('a change that operators made', () => {
  it('is listed with the number of incidents before and after it', async () => {
    const folder = new LogFolder({
      ...incident,
      'notes.md': '# Upgrade\nTue Oct 24 10:31:00 CST 2023\n# Later\nWed Oct 25 10:31:00 CST 2023\n',
    });
    const { snapshot } = await openPaths([folder.path], {
      ...DEFAULT_SETTINGS,
      zones: [{ pattern: '*', value: '+08:00' }],
    });
    const { changes = [] } = await incidents(snapshot);
    assert.deepEqual(
      changes.map(({ uri, line, instant, words, before, after }) => [
        basename(uri),
        line,
        new Date(instant).toISOString(),
        words,
        before,
        after,
      ]),
      [
        ['notes.md', 1, '2023-10-24T02:31:00.000Z', 'Upgrade', 0, 1],
        ['notes.md', 3, '2023-10-25T02:31:00.000Z', 'Later', 1, 0],
      ],
    );
  });
});

describe('incidents of real clusters', () => {
  it('finds the GC pause and the packet loss in the sample', () =>
    checkIncidents(
      SAMPLE,
      `
follower-lost, jvm-pause, first 8: Server 8 paused for 12.9 s (Full GC). Server 8 rejoined 0.2 s after it resumed. ZooKeeper kept its quorum.
follower-lost, network, first 8: Server 8 was cut off from server 9 by packet loss. Server 8 rejoined after about 13 s. ZooKeeper kept its quorum.
`,
    ));

  it('proves packet loss by the first retransmission in each direction', async () => {
    const { snapshot } = await openPaths([SAMPLE], DEFAULT_SETTINGS);
    const { incidents: found } = await incidents(snapshot);
    const lines = found.at(-1)?.traffic?.flatMap((direction) => direction.lines);
    assert.deepEqual(
      lines?.map(({ instant, myid, text }) => [new Date(instant).toISOString(), myid, text]),
      [
        ['2023-10-25T06:42:08.000Z', 9, 'RetransTotal 3 · 10.20.0.143:2888 → 10.20.0.141:42652 (java)'],
        ['2023-10-25T06:42:08.000Z', 8, 'RetransTotal 2 · 10.20.0.141:42652 → 10.20.0.143:2888 (java)'],
      ],
    );
  });

  it('lists the server at fault before those that were out earlier', async () => {
    const { snapshot } = await openPaths([join(FIXTURES, 'rolling-restart')], DEFAULT_SETTINGS);
    const { incidents: found } = await incidents(snapshot);
    assert.deepEqual(
      found.map(({ outages }) => outages.map(({ myid }) => myid).join(' ')),
      [['1', '2', '3 4 2 5', '4', '5 4 3 2'].join(' ')],
    );
  });

  it('reports servers that froze together as a lost quorum', () =>
    checkIncidents(
      join(FIXTURES, 'quorum-lost'),
      `
quorum-lost, stood-still, first 1: Servers 1, 2 and 4 logged nothing for up to about 13.5 s, while others waited for them. The cause is not proven. Possible causes: a freeze of the process or its host, a blocked thread, or a stalled link. Server 3 stepped down as leader. Server 5 lost the leader. All rejoined within 14.6 s. The quorum was lost, and no writes were possible for 14.6 s.
`,
    ));

  it('lists a rolling restart as one incident, although its first server stays down', () =>
    checkIncidents(
      join(FIXTURES, 'rolling-restart'),
      `
rolling-restart, ended, first 1: Servers 1, 2, 3, 4 and 5 were restarted one after another within 1 min 33 s. This looks planned. No writes were possible for 4.1 s.
`,
    ));

  it('names a full disk, and the server that flaps because of it', () =>
    checkIncidents(
      join(FIXTURES, 'full-disk'),
      `
leader-lost, disk, first 2: Server 2 (leader) ran out of disk space. The error was “IOException: No space left on device”. Servers 1 and 3 lost the leader. All rejoined within 18.9 s. No writes were possible for 0.6 s.
flapping, disk, first 2: Server 2 dropped out 3 times in 15.1 s. The first time, server 2 ran out of disk space. The error was “IOException: No space left on device”. Server 2 was out for 8.7 s in total. ZooKeeper kept its quorum.
`,
    ));

  it('corrects clocks before it compares times, and says so', () =>
    checkIncidents(
      join(FIXTURES, 'clocks-off'),
      `
leader-lost, stood-still, first 3: Server 3 (leader) logged nothing for 15 s, while others waited for it. The cause is not proven. Possible causes: a freeze of the process or its host, a blocked thread, or a stalled link. Servers 1, 2, 4 and 5 lost the leader. All rejoined within 33.1 s. No writes were possible for 17.3 s.
follower-lost, crashed, first 2: Server 2 was probably killed or crashed. Server 2 rejoined after 17.9 s. ZooKeeper kept its quorum.
The clock of server 2 is 3.201 s ahead of server 3 (corrected).
The clock of server 4 is 47.5 s behind server 3 (corrected).
`,
    ));
});

describe('a frozen leader', () => {
  it('is also the cause for a follower that stays connected until the leader resumes', async () => {
    const log = (myid: number, ...lines: readonly string[]): string =>
      lines
        .map((line) => {
          const [time = '', ...rest] = line.split(' ');
          const [level, where] = line.includes('xception') ? ['WARN ', 'Follower'] : ['INFO ', 'QuorumPeer'];
          return `2026-12-18 ${time},000 [myid:${myid}] - ${level} [QuorumPeer[myid=${myid}](plain=10.1.0.${myid}:2181)(secure=disabled):${where}@1] - ${rest.join(' ')}\n`;
        })
        .join('');
    const joins = (at: string): string[] => [
      `${at}:00 LOOKING`,
      `${at}:00 FOLLOWING`,
      `${at}:01 Peer state changed: following - broadcast`,
    ];
    const loses = (at: string, why: string): string =>
      `${at} Exception when following the leader\njava.${why}`;
    const heartbeats = Array.from(
      { length: 60 },
      (_, second) => `10:00:${String(second).padStart(2, '0')} Still here`,
    );
    const after = heartbeats.map((beat) => beat.replace('10:00', '10:02'));
    const folder = new LogFolder({
      'zk-1/zookeeper.log': log(
        1,
        ...joins('09:59'),
        // Without this line during the freeze, server 1 would count as frozen together with the leader.
        '10:01:15 Still here',
        loses('10:01:21', 'io.EOFException'),
        ...joins('10:01').map((line) =>
          line
            .replace(/:0(\d) /, ':2$1 ')
            .replace(':20', ':22')
            .replace(':21', ':23'),
        ),
        ...after,
      ),
      'zk-2/zookeeper.log': log(
        2,
        ...joins('09:59'),
        loses('10:01:10', 'net.SocketTimeoutException: Read timed out'),
        '10:01:10 LOOKING',
        '10:01:11 LEADING',
        '10:01:12 Peer state changed: leading - broadcast',
        ...after,
      ),
      'zk-3/zookeeper.log': log(
        3,
        '09:59:00 LOOKING',
        '09:59:00 LEADING',
        '09:59:01 Peer state changed: leading - broadcast',
        ...heartbeats,
        '10:01:21 LOOKING',
        '10:01:22 FOLLOWING',
        '10:01:23 Peer state changed: following - broadcast',
        ...after,
      ),
    });
    await checkIncidents(
      folder.path,
      `
leader-lost, stood-still, first 3: Server 3 (leader) logged nothing for 20.5 s, while others waited for it. The cause is not proven. Possible causes: a freeze of the process or its host, a GC pause, a blocked thread, or a stalled link. Servers 1 and 2 lost the leader. All rejoined within 22.5 s. No writes were possible for 11.5 s.
`,
    );
  });
});
