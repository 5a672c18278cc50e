import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { chooseHistory, partialHistoryNote } from '../../../server/src/facts/znodes/transactionHistory.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import {
  FIRST_SESSION as OWNER,
  javaConnects,
  kafkaLog,
  SECOND_SESSION as OTHER,
  serversWithSessions,
} from '../../support/clientLogs.ts';
import {
  type AnyFiles,
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  follows,
  runs,
} from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { openEditor } from '../../support/testEditor.ts';
import { transactionLog } from '../../support/transactionLog.ts';

const ID = 'client-request/ephemeral-deleted';
const FILE = 'zk-1/version-2/log.100000001';

/** Builds a log from `time session operation…`. A line `gap` skips some zxids, and `expire` is a server's close. */
function transactions(...lines: readonly string[]): Buffer {
  let zxid = 0x100000000;
  const rows = lines.flatMap((line) => {
    zxid += line === 'gap' ? 50 : 1;
    const [time = '', session = '', operation = '', ...rest] = line.split(' ');
    const [cxid, name] = operation === 'expire' ? ['0x0', 'closeSession'] : ['0x1', operation];
    return line === 'gap' ? [] : [`2026-03-02T${time}.000Z`, session, cxid, zxid, name, ...rest].join(' ');
  });
  return transactionLog(rows.join('\n'), 1000);
}

const withoutChroot = (lines: string): string => lines.replace('2181/app', '2181');

const clients = {
  'billing/app.log': kafkaLog(javaConnects('10:01:00')),
  'reports/app.log': kafkaLog(javaConnects('10:03:00', OTHER)),
};
const logsWith = (lines: readonly string[], others: AnyFiles = clients): AnyFiles => ({
  ...serversWithSessions(),
  ...others,
  [FILE]: transactions(`10:01:00 ${OWNER} createSession 6000`, ...lines),
});
const LOCKED = `10:01:01 ${OWNER} create /locks/a ephemeral`;
const DELETED = `10:03:30 ${OTHER} delete /locks/a`;
const TAKEN = `10:03:31 ${OTHER} create /locks/a ephemeral`;

describe("the deletion of another session's ephemeral znode", () => {
  it('is a problem that names both clients', () =>
    checkDiagnosis('client-request/ephemeral-deleted', logsWith([LOCKED, DELETED, TAKEN]), {
      certainty: 'proven',
      words: /^reports deleted the ephemeral znode “\/locks\/a” of billing\. Its session was still open/,
      evidence: /delete \/locks\/a/,
      fix: /why reports deleted under “\/locks”/,
    }));

  it('names the sessions if no client has a log, and is found inside a multi', async () => {
    const lines = [
      `10:01:01 ${OWNER} multi create=/locks/a=ephemeral create=/locks/b=ephemeral`,
      `10:03:30 ${OTHER} multi delete=/locks/a delete=/locks/b`,
      TAKEN,
    ];
    const [problem] = (await diagnose(logsWith(lines, {}))).problems;
    assert.equal(
      problem?.words.split('. ')[0],
      `Session ${OTHER} deleted 2 ephemeral znodes of session ${OWNER} under “/locks”`,
    );
  });

  it('is found in the longest copy of the transactions', async () => {
    const short = {
      ...clients,
      'zk-3/version-2/log.100000001': transactions(`10:01:00 ${OWNER} createSession 6000`),
    };
    assert.equal((await diagnose(logsWith([LOCKED, DELETED, TAKEN], short))).problems[0]?.cause.id, ID);
  });

  it('counts if the owner expired only long afterwards', async () => {
    const { problems } = await diagnose(logsWith([LOCKED, DELETED, TAKEN, `10:04:30 ${OWNER} expire`]));
    assert.ok(problems.some(({ cause }) => cause.id === ID));
  });

  const handOver = (path: string): string[] =>
    [LOCKED, DELETED].map((line) => line.replace('/locks/a', path));

  it('counts if the owner creates it again, or another session takes its place', async () => {
    const [queued = '', removed = ''] = handOver('/a/n-0000000001');
    for (const lines of [
      [LOCKED, DELETED, `10:03:40 ${OWNER} create /locks/a ephemeral`],
      [queued, removed, `10:03:40 ${OWNER} create /a/n-0000000002 ephemeral`],
      [queued, '10:03:10 0x300007a1b4e0001 create /a/n-0000000002 ephemeral', removed],
      [...handOver('/shards/7'), `10:03:31 ${OTHER} create /shards/7 ephemeral`],
    ])
      assert.equal((await diagnose(logsWith(lines))).problems[0]?.cause.id, ID);
  });

  const queue = Array.from({ length: 25 }, (_, index) => [
    `10:03:${10 + index} ${OWNER} create /queue/item-${index} ephemeral`,
    `10:03:${10 + index} ${OTHER} delete /queue/item-${index}`,
  ]);
  const harmless: Readonly<Record<string, readonly string[]>> = {
    'the owner deletes it': [LOCKED, `10:03:30 ${OWNER} delete /locks/a`, TAKEN],
    'it is persistent': [`10:01:01 ${OWNER} create /locks/a`, DELETED, TAKEN],
    'it was created again as a persistent znode': [
      LOCKED,
      `10:02:00 ${OWNER} closeSession`,
      `10:03:10 0x300007a1b4e0001 create /locks/a`,
      DELETED,
      TAKEN,
    ],
    'the deleter created it again': [
      LOCKED,
      `10:02:00 ${OWNER} closeSession`,
      `10:03:10 ${OTHER} create /locks/a ephemeral`,
      DELETED,
      TAKEN,
    ],
    'the owner was already gone, and expires': [LOCKED, DELETED, TAKEN, `10:03:34 ${OWNER} expire`],
    'missing transactions may have changed its owner': [LOCKED, 'gap', DELETED, TAKEN],
    'the znodes are the items of a queue': queue.flat(),
    'it hands work over': handOver('/workers/loadQueue/master-1:8083/part_7'),
    'nothing shows harm': [LOCKED, DELETED],
    'a persistent znode replaces it, as in the migration to KRaft': [
      `10:01:01 ${OWNER} create /controller ephemeral`,
      `10:03:30 ${OTHER} multi delete=/controller create=/controller`,
    ],
    'a short queue is filled again': [
      `10:03:29 ${OWNER} create /a/n-0000000001 ephemeral`,
      `10:03:30 ${OTHER} delete /a/n-0000000001`,
      `10:03:31 ${OWNER} create /a/n-0000000002 ephemeral`,
    ],
    'its multi failed': [LOCKED, `10:03:30 ${OTHER} multi delete=/locks/a error=-103`, TAKEN],
  };
  for (const [name, lines] of Object.entries(harmless))
    it(`is no problem if ${name}`, () =>
      checkNoDiagnosis('client-request/ephemeral-deleted', logsWith(lines)));

  it('is no problem if both sessions are of one application', () =>
    checkNoDiagnosis(
      ID,
      logsWith([LOCKED, DELETED, TAKEN], {
        'billing/app.log': kafkaLog(javaConnects('10:01:00'), javaConnects('10:03:00', OTHER)),
      }),
    ));
});

describe('a znode that another session created after an expiry', () => {
  it('may have had two owners, even if the first had noticed its lost connection', async () => {
    const timesOut = `Client session timed out, have not heard from server in 4001ms for sessionid ${OWNER}`;
    const { problems } = await diagnose(
      logsWith([LOCKED, `10:03:30 ${OWNER} expire /locks/a`, TAKEN], {
        'billing/app.log': kafkaLog(
          javaConnects('10:01:00'),
          `10:03:27 ${timesOut}`,
          '10:03:28 Opening socket connection to server zk2/10.0.0.2:2181.',
          `10:03:51 Unable to reconnect to ZooKeeper service, session ${OWNER} has expired`,
        ),
      }),
    );
    assert.match(problems[0]?.words ?? '', /For 20\ss, until .* two clients could believe/);
  });
});

describe('a request for a znode that never existed', () => {
  it('is referred to the transaction log only if that is missing', async () => {
    const app = {
      'billing/app.log': kafkaLog(javaConnects('10:01:00'), '10:04:00 KeeperErrorCode = NoNode for /x/y'),
    };
    assert.match((await diagnose(app)).problems[0]?.cause.fix ?? '', /transaction log/);
    assert.match((await diagnose(logsWith([LOCKED], app))).problems[0]?.cause.fix ?? '', /is running\.$/);
  });
});

describe('a request that an ACL denied', () => {
  const denied = {
    ...clients,
    'billing/app.log': kafkaLog(
      withoutChroot(javaConnects('10:01:00')),
      '10:04:00 Claim failed\norg.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /claims/c-',
    ),
  };
  const wordsWith = async (line: string): Promise<string | undefined> =>
    (await diagnose(logsWith([line], denied))).problems[0]?.words;

  it('names who had set the ACL of the parent, without the hash of a password', async () => {
    assert.equal(
      await wordsWith(`10:03:50 ${OTHER} setACL /claims digest:bob:c2VjcmV0:31`),
      `billing: an ACL denied the client's request for “/claims/c-” (NoAuth). Session ${OTHER} (reports) had set the ACL of “/claims” to “digest:bob:cdrwa”, 10 s earlier.`,
    );
  });

  it('ignores later changes, and those of other znodes', async () => {
    for (const line of [
      `10:04:10 ${OTHER} setACL /claims world:anyone:1`,
      `10:03:50 ${OTHER} setACL /claim world:anyone:1`,
    ])
      assert.match((await wordsWith(line)) ?? '', /\(NoAuth\)\.$/);
  });
});

describe('the transactions that are searched for znodes', () => {
  it('are the newest files that fit, not counting padding, and the others are named', async () => {
    const folder = new LogFolder(serversWithSessions());
    for (const minute of [1, 2, 3])
      folder.write(
        `zk-1/version-2/log.10000000${minute}`,
        transactionLog(`2026-03-02T10:0${minute}:00.000Z 0x4 0x1 0x10000000${minute} setData /a`, 6 << 20),
      );
    const logs = await (await openPaths([folder.path], DEFAULT_SETTINGS)).snapshot.datedLogs();
    assert.equal(partialHistoryNote(await chooseHistory(logs, 6 << 20)), undefined);
    assert.match(
      partialHistoryNote(await chooseHistory(logs, 4 << 20)) ?? '',
      /before log\.100000002 were not/,
    );
  });
});

describe('the path of a znode in a log', () => {
  const files = {
    ...serversWithSessions(),
    ...clients,
    'reports/app.log': kafkaLog(
      withoutChroot(javaConnects('10:03:00', OTHER)),
      '10:03:30 Removed /locks/a.',
      '10:03:31 Listed /locks, but not /locks/ab or /var/locks/a',
    ),
  };
  const open = async (): ReturnType<typeof openEditor> =>
    openEditor(files, {
      zone: 'UTC',
      binaryFiles: {
        [FILE]: transactions(
          `10:01:00 ${OWNER} create /locks`,
          LOCKED,
          `10:01:02 ${OWNER} create /locks/b ephemeral`,
          `10:01:03 ${OWNER} create /locks/c`,
          `10:03:20 ${OTHER} setACL /locks world:anyone:9`,
          DELETED,
          `10:04:00 ${OWNER} expire`,
        ),
      },
    });

  it('has a hover with who created it, set its ACL and deleted it', async () => {
    const { hover } = await open();
    // A path may be that of a file, so it has no hover until the transactions have been read.
    const cardOf = async (line: number, path: string): Promise<string> => {
      let card = '';
      for (let tries = 0; card === '' && tries < 100; tries++)
        card = await hover('reports/app.log', line, path);
      return card;
    };
    const text = await cardOf(4, '/locks/a');
    assert.match(text, new RegExp(`Created \\(ephemeral\\).*2026-03-02 10:01:01 by ${OWNER} \\(billing\\)`));
    assert.match(text, new RegExp(`Deleted.*10:03:30 by ${OTHER} \\(reports\\), which did not own it`));
    assert.match(text, /Parent's ACL set.*10:03:20 .* · world:anyone:dr/);
    assert.match(await cardOf(5, '/locks'), /Children.*3 created, 2 deleted/);
  });

  it('has none if no transaction has it', async () => {
    assert.equal(await (await open()).hover('reports/app.log', 5, '/var/locks/a'), '');
  });

  it('has references in logs and transactions, but not in longer paths', async () => {
    const found = await (await open()).references('reports/app.log', 4, '/locks/a');
    assert.deepEqual(
      found.filter((place) => !place.includes('log.100000001')),
      ['reports/app.log:4'],
    );
    assert.equal(found.length, 3);
  });

  it("shows a session's client in the first line of its hover", async () => {
    assert.match(
      await (await open()).hover('zk-2/zookeeper.log', 5, OWNER),
      /^Session 0x1\S+ = .* · billing\n/,
    );
  });
});

describe('the names of clients', () => {
  it('are beside the ids in the list of sessions, and in evidence from transactions', async () => {
    const folder = new LogFolder();
    for (const [name, content] of Object.entries(logsWith([LOCKED, DELETED, TAKEN])))
      folder.write(name, content);
    const run = async (command: string): Promise<string> =>
      (await runCli([command, folder.path, '--zone', 'UTC'])).out;
    assert.match(await run('sessions'), new RegExp(`^${OWNER} +billing +server 1`));
    assert.match(
      await run('incidents'),
      new RegExp(`delete /locks/a, \\d+ bytes, session ${OTHER} \\(reports\\)`),
    );
  });

  it('are in the impact of the incident that disconnected them, and of no other', async () => {
    const dropout = (time: string, back: string): string[] => [
      `${time} WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out`,
      `${time}.100 INFO QuorumPeer: LOOKING`,
      follows(back),
    ];
    const { incidents } = await diagnose({
      ...serversWithSessions({
        1: dropout('10:01:30', '10:01:32'),
        2: dropout('10:02:40', '10:02:42'),
        3: ['10:01:25', '10:01:29', '10:02:35', '10:02:39'].map(runs),
      }),
      ...clients,
      'billing/app.log': kafkaLog(
        javaConnects('10:01:00'),
        `10:01:30.200 Unable to read additional data from server sessionid ${OWNER}, likely server has closed socket, closing socket connection and attempting reconnect`,
        `10:01:33 Session establishment complete on server zk1/10.0.0.1:2181, session id = ${OWNER}, negotiated timeout = 6000`,
      ),
    });
    assert.deepEqual(
      incidents.map(({ clientImpact }) => clientImpact),
      [['billing lost its connection.'], undefined],
    );
  });
});
