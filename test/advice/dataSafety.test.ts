// `diagnose` applies `checkDataSafety` to the case of every rule and known bug. This file repeats those that touch
// data in every distribution, and fails if one of them is missing here.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { distributionOf, DISTRIBUTIONS } from '../../server/src/advice/distributions.ts';
import { knownBugs } from '../../server/src/diagnosis/bugs/index.ts';
import { config, environment, failsToLoad, stepsOf } from '../support/advice.ts';
import { CHANGES_DATA, checkDataSafety, checkStartSafety, STARTS_SERVER } from '../support/dataSafety.ts';
import { diagnose, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { type Setup, SETUPS } from '../support/setups.ts';
import { textsIn } from '../support/sourceTexts.ts';

const fails = (error: string): string => failsToLoad('10:02:00', error);
const refuses = (time: string): string =>
  `${time} INFO QuorumPeer: FOLLOWING\n${time}.100 WARN Follower: Exception when following the leader\njava.io.IOException: Leaders epoch, 1 is less than accepted epoch, 2\n${time}.200 INFO QuorumPeer: LOOKING`;

/** The lines of each cause, and the numbers of servers that log them: with a quorum left, and without. */
const CASES: Readonly<Record<string, readonly [lines: string, ...servers: number[]]>> = {
  'config-mismatch/standalone': [
    '10:02:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg\n10:02:00.100 WARN QuorumPeerMain: Either no config or no quorum defined in config, running in standalone mode\n10:02:00.200 INFO ZooKeeperServerMain: Starting server\n10:02:00.300 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181\n' +
      runs('10:05:00'),
    1,
  ],
  'data-damaged/diverged': ['10:02:00 ERROR DataTree: First digest mismatch on txn: 1,2,3', 1],
  'data-damaged/history-gap': [
    '10:02:00 ERROR ZKDatabase: Committed proposal cached out of order: 0x9 is not the next proposal of 0x5',
    1,
  ],
  'data-damaged/logs-ignored': [
    '10:02:00 WARN FileTxnSnapLog: No snapshot found, but there are log entries. This should only be allowed during upgrading.',
    3,
  ],
  'data-damaged/lost-writes': [
    `10:01:10 INFO FileTxnSnapLog: Snapshotting: 0x100000040 to /srv/zk/version-2/snapshot.100000040\n${starts('10:02:00')}\n10:02:01 INFO FastLeaderElection: New election. My id = 1, proposed zxid=0x0\n${leads('10:02:02')}`,
    1,
  ],
  'data-damaged/missing-acl': [fails('Failed to fetch acls for 3'), 1],
  'data-damaged/no-snapshot': [fails('No snapshot found, but there are log entries.'), 3],
  'data-damaged/snapshot': [fails('Not able to find valid snapshots in /srv/zk/version-2'), 1],
  'data-damaged/transaction-log': [fails('').replaceAll('IOException: ', 'EOFException'), 1, 3],
  'data-damaged/wiped': [fails('myid file is missing'), 1, 3],
  'disk/directories-swapped': [fails('Snapshot directory has log files'), 1],
  'disk/io-error': [fails('Input/output error'), 1],
  'disk/no-permission': [fails('Unable to create data directory /srv/txn/version-2'), 1, 3],
  'epoch/ahead-of-leader': [[starts('10:02:00'), refuses('10:02:02'), refuses('10:04:50')].join('\n'), 1],
  'epoch/files-disagree': [fails('The current epoch, 1, is older than the last zxid, 8589934597'), 1, 3],
};

/** Three servers of 3.5.6, which has most of the known bugs. The first `count` log `lines`. */
const ensembleOf = (
  { config: path, host, classPath = '/opt/zk.jar', script = '' }: Setup,
  lines: string,
  count: number,
): Files =>
  Object.fromEntries(
    [1, 2, 3].flatMap((id) => {
      const name = host?.replace('zk-0', `zk-${id}`) ?? `zk-${id}`;
      const log = serverLog(
        id,
        starts('10:00:00'),
        environment(
          '10:00:01',
          'zookeeper.version=3.5.6',
          `host.name=${name}`,
          `java.class.path=${classPath}`,
        ),
        id === 3 ? leads('10:00:02') : follows('10:00:02'),
        runs('10:01:00'),
        id <= count ? lines : runs('10:05:00'),
      );
      return [
        [`zk-${id}/zookeeper.log`, script + log.replaceAll('from: /conf/zoo.cfg', `from: ${path}`)],
        [`zk-${id}/zoo.cfg`, config()],
      ];
    }),
  );

const distributionName = ({ config: path, host, classPath = '', script = '' }: Setup): string =>
  distributionOf({
    signs: `config=${path}\nhost=\ndataLogDir=\nclassPath=${classPath}\n${script}`,
    launcher: host ? { kind: 'pod', name: undefined, namespace: undefined } : undefined,
  }).name;

const folder = join(import.meta.dirname, '../../server/src/diagnosis');
const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('.ts'),
);

describe('no server starts beside an empty one before the copy and the comparison', () => {
  const logOf = (id: number, ...lines: readonly string[]): string =>
    serverLog(
      id,
      starts('10:00:00'),
      id === 3 ? leads('10:00:02') : follows('10:00:02'),
      '10:00:10 INFO FileTxnLog: Creating new log file: log.100000001',
      ...lines,
    );
  const errors = [
    'No space left on device',
    'Read-only file system',
    'Missing data directory /srv/txn',
    'Cannot write to data directory /srv/txn',
    'An unknown error',
  ];

  it('whatever keeps it down', async () => {
    const failures = Object.values(CASES).flatMap(([lines]) =>
      lines.includes('exiting abnormally') ? lines : [],
    );
    for (const lines of [...failures, ...errors.map(fails)]) {
      const { incidents, problems } = await diagnose({
        'zk-1/zookeeper.log': logOf(1, runs('10:00:30'), lines),
        'zk-2/zookeeper.log': logOf(
          2,
          runs('10:01:30'),
          starts('10:02:00'),
          '10:02:01 INFO FastLeaderElection: New election. My id = 2, proposed zxid=0x0',
          runs('10:03:00'),
        ),
        'zk-3/zookeeper.log': logOf(3, runs('10:01:30')),
      });
      const causes = [...incidents, ...problems].map(({ cause }) => cause);
      assert.ok(
        causes.some(({ fix = '' }) => STARTS_SERVER.test(fix)),
        lines,
      );
      for (const { id, steps } of causes) checkStartSafety(id, steps);
    }
  });

  it('covers every rule and known bug that words a start itself', () => {
    // These start a client, or only add a condition to a later step.
    const exempt = /^Give the client|^If the broker|start it empty only while/;
    const unmarked = paths.flatMap((path) =>
      /isStart: true|dataPlan\.ts/.test(readFileSync(join(folder, path), 'utf8'))
        ? []
        : textsIn(join(folder, path)).filter((text) => STARTS_SERVER.test(text) && !exempt.test(text)),
    );
    assert.deepEqual(unmarked, [], `Use advice/restart.ts, or set isStart: ${unmarked.join(' ')}`);
  });

  it('rejects such steps', () => {
    for (const words of ['Unless the stop was intended, start server 2.', 'Correct that and restart.'])
      assert.throws(() => checkStartSafety('example', [{ words }]));
  });
});

describe('no step can lose data before the copy and the comparison', () => {
  for (const { name } of DISTRIBUTIONS)
    it(name, async () => {
      const setup = Object.values(SETUPS).find((other) => distributionName(other) === name);
      assert.ok(setup, 'Add it to SETUPS.');
      for (const [id, [lines, ...counts]] of Object.entries(CASES))
        for (const count of counts) {
          const steps = await stepsOf(id, ensembleOf(setup, lines, count));
          checkDataSafety(id, steps);
          assert.match(
            steps.map(({ words }) => words).join('\n'),
            /^Before you stop[^]*znodes that you noted/m,
            id,
          );
        }
    });

  it('covers every rule and known bug that touches data', () => {
    const missing = paths.flatMap((path) => {
      const code = readFileSync(join(folder, path), 'utf8');
      if (
        !/risk: 'data'|dataPlan\.ts/.test(code) &&
        !textsIn(join(folder, path)).some((text) => CHANGES_DATA.test(text))
      )
        return [];
      const bugs = knownBugs.filter(({ id, workaround }) => workaround && code.includes(`id: '${id}'`));
      const ids =
        bugs.length > 0 ? bugs.flatMap(({ causes }) => causes) : [/ id: '(.+)'/.exec(code)?.[1] ?? path];
      return ids.filter((id) => !(id in CASES));
    });
    assert.deepEqual(missing, []);
  });

  it('rejects such steps', () => {
    for (const words of [
      'Replace version-2 with a backup.',
      'Stop it, and then delete the pod.',
      'Go back to dataDir=/a.',
    ])
      assert.throws(() => checkDataSafety('example', [{ words }]));
  });
});
