import {
  FIRST_SESSION as OWNER,
  javaConnects,
  kafkaLog,
  SECOND_SESSION as OTHER,
  serversWithSessions,
} from '../../support/clientLogs.ts';
import { DataServer } from '../../support/dataServer.ts';
import type { AnyFiles } from '../../support/diagnosis.ts';
import { hoverIn } from '../../support/hoverIn.ts';
import { table } from '../../support/table.ts';
import { transactionLog } from '../../support/transactionLog.ts';

/** Builds a transaction log from `time session operation…`. `expire` is a close by the servers. */
function transactions(...lines: readonly string[]): AnyFiles {
  const rows = [`10:01:00 ${OWNER} createSession 6000`, ...lines].map((line, index) => {
    const [time, session, operation, ...rest] = line.split(' ');
    const request =
      operation === 'expire'
        ? ['0x0', 0x100000001 + index, 'closeSession']
        : ['0x1', 0x100000001 + index, operation];
    return [`2026-03-02T${time}.000Z`, session, ...request, ...rest].join(' ');
  });
  return { 'zk-1/version-2/log.100000001': transactionLog(rows.join('\n')) };
}

const connects = (chroot: string, time = '10:01:00', id = OWNER): string =>
  javaConnects(time, id).replace('2181/app', `2181${chroot}`);
const misses = (path: string): string =>
  `10:04:30 Failed\norg.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for <|>${path}`;

/** Hovers over `/locks/a` in the log of a client, which begins with `start`. */
const hoverBeside = (data: AnyFiles, start = connects('')): Promise<string> =>
  hoverIn(
    { ...serversWithSessions(), ...data, 'billing/app.log': kafkaLog(start, misses('/locks/a')) },
    { isVsCode: true },
  );

const CREATED = `10:01:01 ${OWNER} create /locks/a`;
const LOCKED = `${CREATED} ephemeral`;

table(
  'the hover on a znode says from the transactions',
  (lines: string[]) => hoverBeside(transactions(...lines)),
  [
    [
      'who created it',
      [CREATED],
      `
Znode /locks/a · UTC
Created | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
References · Correlate the creation → zk-1/version-2/log.100000001:2 · Copy`,
    ],
    [
      'how often it was created and written',
      [
        CREATED,
        `10:01:02 ${OTHER} delete /locks/a`,
        `10:01:03 ${OTHER} create /locks/a`,
        `10:01:04 ${OWNER} setData /locks/a`,
        `10:01:05 ${OTHER} setData /locks/a`,
      ],
      `
Znode /locks/a · UTC
Created | 2 times, last 2026-03-02 10:01:03 by 0x200007a1b3d0001
Data set | 2 times, last 2026-03-02 10:01:05 by 0x200007a1b3d0001
References · Correlate the creation → zk-1/version-2/log.100000001:4 · Copy`,
    ],
    [
      'who deleted it',
      [CREATED, `10:02:00 ${OTHER} delete /locks/a`],
      `
Znode /locks/a · UTC
Created | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
Deleted | 2026-03-02 10:02:00 by 0x200007a1b3d0001
References · Correlate the deletion → zk-1/version-2/log.100000001:3 · Copy`,
    ],
    [
      'that its owner deleted it',
      [LOCKED, `10:02:00 ${OWNER} delete /locks/a`],
      `
Znode /locks/a · UTC
Created (ephemeral) | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
Deleted | 2026-03-02 10:02:00 by 0x100007a1b2c0001 (billing)
References · Correlate the deletion → zk-1/version-2/log.100000001:3 · Copy`,
    ],
    [
      'that another session deleted it',
      [LOCKED, `10:02:00 ${OTHER} delete /locks/a`],
      `
Znode /locks/a · UTC
Created (ephemeral) | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
Deleted | 2026-03-02 10:02:00 by 0x200007a1b3d0001, which did not own it
References · Correlate the deletion → zk-1/version-2/log.100000001:3 · Copy`,
    ],
    [
      'that the servers deleted it',
      ['10:02:00 0x0 deleteContainer /locks/a'],
      `
Znode /locks/a · UTC
Deleted | 2026-03-02 10:02:00 by the servers
References · Correlate the deletion → zk-1/version-2/log.100000001:2 · Copy`,
    ],
    [
      'that its session expired',
      [LOCKED, `10:02:00 ${OWNER} expire`],
      `
Znode /locks/a · UTC
Created (ephemeral) | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
Deleted | 2026-03-02 10:02:00, when its session expired
References · Correlate the deletion → zk-1/version-2/log.100000001:3 · Copy`,
    ],
    [
      'that its session was closed',
      [LOCKED, `10:02:00 ${OWNER} closeSession`],
      `
Znode /locks/a · UTC
Created (ephemeral) | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
Deleted | 2026-03-02 10:02:00, when its session was closed
References · Correlate the deletion → zk-1/version-2/log.100000001:3 · Copy`,
    ],
    [
      'who set an ACL last',
      [
        CREATED,
        ...[1, 3, 9].map((bits) => `10:02:0${bits} ${OTHER} setACL /locks/a world:anyone:${bits}`),
        ...[1, 3, 5].map((bits) => `10:03:0${bits} ${OTHER} setACL /locks world:anyone:${bits}`),
      ],
      `
Znode /locks/a · UTC
Created | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
ACL set | 2026-03-02 10:02:09 by 0x200007a1b3d0001 · world:anyone:dr
Parent's ACL set | 2026-03-02 10:03:05 by 0x200007a1b3d0001 · world:anyone:cr
References · Correlate the ACL change → zk-1/version-2/log.100000001:5 · Copy`,
    ],
    [
      "who set its parent's ACL",
      [CREATED, `10:03:00 ${OTHER} setACL /locks world:anyone:1`],
      `
Znode /locks/a · UTC
Created | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
Parent's ACL set | 2026-03-02 10:03:00 by 0x200007a1b3d0001 · world:anyone:r
References · Correlate the ACL change → zk-1/version-2/log.100000001:3 · Copy`,
    ],
    [
      'what happened to its children',
      [`10:01:02 ${OTHER} create /locks/a/1`, `10:01:03 ${OTHER} delete /locks/a/1`],
      `
Znode /locks/a · UTC
Children | 1 created, 1 deleted
Newest child | 2026-03-02 10:01:02 by 0x200007a1b3d0001
References · Copy`,
    ],
  ],
);

const created = (...paths: string[]): AnyFiles =>
  transactions(...paths.map((path) => `10:01:01 ${OWNER} create ${path}`));

table(
  'the hover on a znode finds its full path',
  ([data, start]: [AnyFiles, string]) => hoverBeside(data, start),
  [
    [
      "under the client's chroot",
      [created('/app/locks/a', '/other/locks/a'), connects('/app')],
      `
Znode /app/locks/a · UTC
Created | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
References · Correlate the creation → zk-1/version-2/log.100000001:2 · Copy`,
    ],
    [
      'under each of several chroots',
      [
        created('/app/locks/a', '/other/locks/a'),
        `${connects('/app')}\n${connects('/other', '10:03:00', OTHER)}`,
      ],
      `
Znode /other/locks/a · UTC
Created | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
Under another chroot of this client, the path means /app/locks/a.
References · Correlate the creation → zk-1/version-2/log.100000001:3 · Copy`,
    ],
    [
      'by its end, if the log shows no chroot',
      [created('/app/locks/a'), connects('').replace(/.*\n/, '')],
      `
Znode /app/locks/a · UTC
Created | 2026-03-02 10:01:01 by 0x100007a1b2c0001 (billing)
This log shows no chroot. This is the only znode found whose path ends in /locks/a.
References · Correlate the creation → zk-1/version-2/log.100000001:2 · Copy`,
    ],
    [
      'not by its end under another chroot',
      [created('/other/locks/a'), connects('/app')],
      `
NoNodeException
Meaning | The znode or its parent does not exist. It was never created, was deleted, or was ephemeral and its session ended. Check the path and the chroot in the connect string, and that the program which creates the znode is running. If the znode existed, the transaction log of that time shows what deleted it.`,
    ],
  ],
);

const snapshotAfter = (...requests: string[]): AnyFiles =>
  new DataServer()
    .run('create /locks', ...requests)
    .snapshot()
    .files('zk-1/version-2', /^snapshot/);

table('the hover on a znode says from a snapshot', hoverBeside, [
  [
    'when it was created, and what it holds',
    snapshotAfter('create /locks/a hello', 'create /locks/a/1'),
    `
Znode /locks/a · UTC
Created | 2026-03-01 10:00:02
snapshot.100000003 | 5 B of data · children: 1
References · Copy`,
  ],
  [
    'who owns it',
    snapshotAfter(`@${OWNER} ephemeral /locks/a`),
    `
Znode /locks/a · UTC
Created (ephemeral) | 2026-03-01 10:00:02 by 0x100007a1b2c0001 (billing)
snapshot.100000002 | 0 B of data · children: 0
References · Copy`,
  ],
  [
    'that it went with its session',
    { ...snapshotAfter(`@${OWNER} ephemeral /locks/a`), ...transactions(`10:02:00 ${OWNER} expire`) },
    `
Znode /locks/a · UTC
Created (ephemeral) | 2026-03-01 10:00:02 by 0x100007a1b2c0001 (billing)
Deleted | 2026-03-02 10:02:00, when its session expired
snapshot.100000002 | 0 B of data · children: 0
References · Correlate the deletion → zk-1/version-2/log.100000001:2 · Copy`,
  ],
]);
