import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { explainSessionId } from '../../server/src/features/sessions/session.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { openEditor } from '../support/testEditor.ts';
import { createWorkspace } from '../support/workspace.ts';

const snapshotOf = (folder: Pick<LogFolder, 'uri'>): Promise<Snapshot> =>
  createWorkspace(folder, { zones: [{ pattern: '*', value: 'UTC' }] }).snapshot();

/** Returns `orders: 1 2 3` for each ensemble, or only the ids if there is just one. */
async function ensemblesIn(files: Files): Promise<string[]> {
  const descriptions: string[] = [];
  for (const part of await (await snapshotOf(new LogFolder(files))).ensembles()) {
    const ids = (await part.ensemble()).members
      .filter(({ node }) => node.logs.length > 0)
      .map(({ node }) => node.myid ?? '-');
    descriptions.push([part.ensembleName, ids.join(' ')].filter(Boolean).join(': '));
  }
  return descriptions;
}

interface EnsembleOptions {
  /** The path of each server's log. `#` is replaced by the myid. */
  readonly path: string;
  readonly ids?: readonly number[];
  readonly hour?: number;
  /** The servers start at `hour`:00:`second`. */
  readonly second?: number;
  readonly leader?: number;
  readonly epoch?: number;
  /** The first three octets of the addresses that the servers bind to. */
  readonly net?: string;
  /** The prefix of the host names: `zk` gives `zk-1`, `zk-2` and so on. */
  readonly host?: string;
  readonly hasConfig?: true;
  /** Additional log lines, by myid. */
  readonly lines?: Readonly<Record<number, string>>;
}

/** The files of an ensemble that starts, and runs for five minutes. */
function ensembleFiles({
  path,
  ids = [1, 2, 3],
  hour = 10,
  second = 0,
  leader = ids.at(-1),
  epoch = 1,
  ...rest
}: EnsembleOptions): Files {
  const timeAfter = (after: number): string => `${hour}:00:${String(second + after).padStart(2, '0')}`;
  const { net, host, hasConfig, lines } = rest;
  const config = ids.map((id) => `server.${id}=${net}.${id}:2888:3888\n`).join('');
  return Object.fromEntries(
    ids.flatMap((id) => {
      const file = path.replace('#', String(id));
      const log = serverLog(
        id,
        starts(timeAfter(0)),
        ...(host ? [`${timeAfter(1)} INFO Environment: Server environment:host.name=${host}-${id}`] : []),
        ...(net ? [`${timeAfter(1)} INFO QuorumCnxManager: My election bind port: /${net}.${id}:3888`] : []),
        id === leader ? leads(timeAfter(2), epoch) : follows(timeAfter(2)),
        ...(lines?.[id] === undefined ? [] : [lines[id]]),
        runs(`${hour}:05:00`),
      );
      return [[file, log], ...(hasConfig ? [[file.replace(/[^/]+$/, 'zoo.cfg'), config]] : [])];
    }),
  ) as Files;
}

const standalone = (myid: number, time: string): string =>
  serverLog(
    myid,
    `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`,
    `${time}.100 INFO ZooKeeperServerMain: Starting server`,
    runs('10:05:00'),
  );

const ORDERS = 'orders/zk-#/zookeeper.log';
const BILLING = 'billing/zk-#/zookeeper.log';
const BOTH = ['billing: 1 2 3', 'orders: 1 2 3'];

describe('ensembles in one folder', () => {
  const cases: readonly (readonly [title: string, files: Files, expected: readonly string[]])[] = [
    [
      'are two if the same myids ran at the same time',
      { ...ensembleFiles({ path: ORDERS }), ...ensembleFiles({ path: BILLING, second: 7 }) },
      BOTH,
    ],
    [
      'are two if their server lists differ',
      {
        ...ensembleFiles({ path: ORDERS, net: '10.0.1', hasConfig: true }),
        ...ensembleFiles({ path: BILLING, net: '10.0.2', hasConfig: true, hour: 12, epoch: 5 }),
      },
      BOTH,
    ],
    [
      'are two if the epoch went back',
      {
        ...ensembleFiles({ path: ORDERS, net: '127.0.0', epoch: 4 }),
        ...ensembleFiles({ path: BILLING, net: '127.0.0', hour: 12, second: 7 }),
      },
      BOTH,
    ],
    [
      'are two if they have different myids and server lists',
      {
        ...ensembleFiles({ path: 'h#/zookeeper.log', net: '10.0.1', hasConfig: true }),
        ...ensembleFiles({ path: 'h#/zookeeper.log', net: '10.0.2', hasConfig: true, ids: [4, 5, 6] }),
      },
      ['h1, h2, h3: 1 2 3', 'h4, h5, h6: 4 5 6'],
    ],
    [
      'are two even if all their files are in one folder',
      {
        ...ensembleFiles({ path: 'orders-zk-#.log' }),
        ...ensembleFiles({ path: 'billing-zk-#.log', second: 7 }),
      },
      BOTH,
    ],
    [
      'are two even if their folders are grouped by host',
      {
        ...ensembleFiles({ path: 'host#/orders/zookeeper.log' }),
        ...ensembleFiles({ path: 'host#/billing/zookeeper.log', second: 7 }),
      },
      BOTH,
    ],
    [
      'are two if one is an unrelated standalone server',
      { ...ensembleFiles({ path: ORDERS }), 'dev/zookeeper.log': standalone(1, '10:01:00') },
      ['dev: 1', 'orders: 1 2 3'],
    ],
    [
      'are one if a member runs standalone',
      {
        ...ensembleFiles({ path: ORDERS, net: '10.0.1', hasConfig: true }),
        'orders/zk-1/zookeeper.log': standalone(1, '10:01:00'),
      },
      ['1 2 3'],
    ],
    [
      'are one if every server runs standalone',
      { 'n1/zookeeper.log': standalone(1, '10:00:01'), 'n2/zookeeper.log': standalone(2, '10:00:02') },
      ['1 2'],
    ],
    [
      'are one if they are copies',
      { ...ensembleFiles({ path: ORDERS }), ...ensembleFiles({ path: BILLING }) },
      ['1 2 3'],
    ],
    [
      'are one if they were collected on two occasions',
      {
        ...ensembleFiles({ path: ORDERS, net: '10.0.1' }),
        ...ensembleFiles({ path: BILLING, net: '10.0.1', hour: 12, epoch: 2 }),
      },
      ['1 2 3'],
    ],
    [
      'are one if pods changed their addresses',
      {
        ...ensembleFiles({ path: ORDERS, net: '10.0.1', host: 'zk' }),
        ...ensembleFiles({ path: BILLING, net: '10.0.2', host: 'zk', hour: 12, epoch: 2 }),
      },
      ['1 2 3'],
    ],
    [
      'are one if a server lists more servers',
      {
        ...ensembleFiles({ path: ORDERS, net: '10.0.1', hasConfig: true }),
        'orders/zk-1/zoo.cfg': [1, 2, 3, 4, 5].map((id) => `server.${id}=10.0.1.${id}:2888:3888\n`).join(''),
      },
      ['1 2 3'],
    ],
    [
      'are one if two servers share a myid, and both servers are kept',
      {
        ...ensembleFiles({ path: ORDERS, ids: [2, 3], net: '10.0.1', host: 'zk' }),
        ...ensembleFiles({
          path: 'orders/zk-1/zookeeper.log',
          ids: [2],
          net: '10.0.1',
          host: 'other',
          second: 20,
          leader: 3,
        }),
      },
      ['2 2 3'],
    ],
  ];
  for (const [title, files, expected] of cases)
    it(title, async () => {
      assert.deepEqual(await ensemblesIn(files), expected);
    });
});

describe('a console output among two ensembles', () => {
  const OUTPUT = '#\n# java.lang.OutOfMemoryError: Java heap space\n';
  const both = { ...ensembleFiles({ path: ORDERS }), ...ensembleFiles({ path: BILLING, second: 7 }) };

  /** Returns the ensembles that are said to have run out of memory, and the whole answer. */
  async function blamedIn(files: Files) {
    const answer = await incidents(await snapshotOf(new LogFolder(files)));
    const found = [...answer.incidents, ...answer.problems].filter(({ words }) =>
      /out of memory/.test(words),
    );
    return { blamed: found.map(({ ensemble }) => ensemble), text: JSON.stringify(answer) };
  }

  it('stays with its own if the logs beside it are copies', async () => {
    const copies = ensembleFiles({ path: 'ticket/zk-#/zookeeper.log' });
    const { blamed } = await blamedIn({ ...both, ...copies, 'ticket/zk-2/zookeeper.out': OUTPUT });
    assert.deepEqual(blamed, ['orders']);
  });

  for (const name of ['old/zk-2/zookeeper.out', 'old/zookeeper-zk-2.out'])
    it(`is named as unused if both have the server of ${name}`, async () => {
      const { blamed, text } = await blamedIn({ ...both, [name]: OUTPUT });
      assert.deepEqual(blamed, []);
      assert.match(text, /\.out was not used, because it fits several ensembles/);
    });

  it('is used if only one has its server', async () => {
    const { blamed, text } = await blamedIn({
      ...ensembleFiles({ path: ORDERS }),
      ...ensembleFiles({ path: 'billing/node#/zookeeper.log', second: 7 }),
      'old/zk-2/zookeeper.out': OUTPUT,
    });
    assert.deepEqual(blamed, ['orders']);
    assert.doesNotMatch(text, /was not used/);
  });
});

describe('an id in one of two ensembles', () => {
  const ID = '0x2000000a1b20000';
  const lines = {
    2: `10:01:00 INFO ZooKeeperServer: Established session ${ID} with negotiated timeout 6000 for client /10.0.9.9:40000
10:01:01 WARN Follower: Got zxid 0x100000007 expected 0x1`,
  };
  const files = {
    ...ensembleFiles({ path: BILLING, net: '10.0.2', second: 7, leader: 1 }),
    ...ensembleFiles({ path: ORDERS, net: '10.0.1', lines }),
  };

  it('is attributed to the server in its own ensemble, if it is a session id', async () => {
    const snapshot = await snapshotOf(new LogFolder(files));
    const answer = explainSessionId(ID, {
      catalogue: await snapshot.sessions.all(),
      nameOf: snapshot.nameOf,
    });
    assert.deepEqual(answer?.logs?.mintedBy?.logs.map(snapshot.nameOf), [
      join('orders', 'zk-2', 'zookeeper.log'),
    ]);
  });

  it("is attributed to the epoch's leader in its own ensemble, if it is a zxid", async () => {
    const editor = await openEditor(files);
    const name = 'orders/zk-2/zookeeper.log';
    const line = (files[name] ?? '').split('\n').findIndex((text) => text.includes('Got zxid'));
    const text = await editor.hover(name, line, '0x100000007');
    editor.client.dispose();
    assert.match(text, /10\.0\.1\.3/);
    assert.doesNotMatch(text, /10\.0\.2\./);
  });
});
