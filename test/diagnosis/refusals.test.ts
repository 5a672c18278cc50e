import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { kafkaLog } from '../support/clientLogs.ts';
import { diagnose, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';

const ABOUT_LOSS = /lost (?:all )?(?:its|their) data|data was lost|restore|copy version-2/i;

const refusal = (time: string, client: string, last: string): string =>
  `${time} INFO ZooKeeperServer: Refusing session request for client /10.4.1.7:50000 as it has seen zxid ${client} our last zxid is ${last} client must try another server`;

const refusals = (client: string, last: string): string[] =>
  ['05', '15', '25'].map((second) => refusal(`10:02:${second}`, client, last));

const paste = (...lines: string[]): Files => ({ 'paste.txt': serverLog(1, ...lines) });

/** Three servers start empty, and elect server 3 again at 10:01:00. Then server 1 logs `lines`. */
const afterElection = (lines: readonly string[]): Files =>
  Object.fromEntries(
    [1, 2, 3].map((id) => [
      `zk-${id}/zookeeper.log`,
      serverLog(
        id,
        starts('10:00:00'),
        `10:00:01 INFO FastLeaderElection: New election. My id = ${id}, proposed zxid=0x0`,
        id === 3 ? leads('10:00:02') : follows('10:00:02'),
        '10:00:59 INFO QuorumPeer: LOOKING',
        id === 3 ? leads('10:01:00', 2) : follows('10:01:00'),
        ...(id === 1 ? lines : []),
        runs('10:30:00'),
      ),
    ]),
  );

async function textOf(files: Files): Promise<string> {
  const { problems } = await diagnose(files);
  return problems.map(({ words, cause }) => `${words} ${cause.fix}`).join('\n');
}

describe('a client that has seen only the start of an epoch', () => {
  for (const last of ['0x100000004', '0x0'])
    it(`waits for the first write, if the follower has ${last}`, async () => {
      const lines = refusals('0x200000000', last);
      for (const files of [afterElection(lines), paste(...lines), paste(lines[0] ?? '')]) {
        const text = await textOf(files);
        assert.match(text, /only the start of epoch 2.*Write to any znode/);
        assert.doesNotMatch(text, ABOUT_LOSS);
      }
    });

  it('shows a loss if the servers work in an older epoch', async () => {
    assert.match(await textOf(afterElection(refusals('0x700000000', '0x100000004'))), /lost all its data/);
    const writes = ['05', '15', '25'].map((second) =>
      refusal(`10:02:${second}`, '0x700000000', `0x1000000${second}`),
    );
    assert.match(await textOf(paste(...writes)), /probably lost its data/);
  });

  it('does not hide another client that has seen lost writes', async () => {
    const lines = [
      refusal('10:02:00', '0x200000000', '0x100000004'),
      ...refusals('0x90000a000', '0x100000004'),
    ];
    assert.match(await textOf(paste(...lines)), /\(0x90000a000\).*probably lost its data/);
  });
});

describe('a server that is behind its client', () => {
  it('may lag by the first writes of an epoch', async () => {
    for (const [client, last] of [
      ['0x700000002', '0x6000001c4'],
      ['0x100000001', '0x0'],
    ] as const) {
      const text = await textOf(paste(refusal('10:02:00', client, last)));
      assert.match(text, /may only have been lagging.*If none has reached/);
      assert.doesNotMatch(text, ABOUT_LOSS);
    }
  });

  it('does not lag if it stays in the epoch before', async () =>
    assert.match(await textOf(paste(...refusals('0x700000002', '0x6000001c4'))), /probably lost its data/));

  it('does not lag if it is empty after many writes', async () =>
    assert.match(await textOf(paste(refusal('10:02:00', '0x10000002c', '0x0'))), /probably lost its data/));

  it('may lag for long as a follower in the same epoch', async () => {
    const text = await textOf(afterElection(refusals('0x200000900', '0x200000010')));
    assert.match(text, /may only have been lagging/);
    assert.doesNotMatch(text, ABOUT_LOSS);
  });

  it('cannot lag if it is standalone', async () => {
    for (const client of ['0x5c21f7', '0x8e'])
      assert.match(
        await textOf(paste(refusal('10:02:00', client, '0x8d'))),
        /probably lost its data.*restart the clients/,
      );
  });
});

describe('a loss of data', () => {
  const SESSION = '0x10002c4a9e10000';
  const standaloneStart = (time: string, zxid: string): string =>
    `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
${time}.100 INFO ZooKeeperServerMain: Starting server
${time}.200 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181
${time}.300 INFO FileTxnSnapLog: Snapshotting: 0x${zxid} to /data/version-2/snapshot.${zxid}`;

  /** The server starts empty at 10:10:00. A client connects at one minute, and loses its session at another. */
  async function verdictOfClient(connected: string, failed: string): Promise<string> {
    const { problems } = await diagnose({
      'zk-1/zookeeper.log': serverLog(
        1,
        standaloneStart('10:00:00', '60'),
        runs('10:09:58'),
        standaloneStart('10:10:00', '0'),
        runs('12:00:00'),
      ),
      'mq-1/server.log': kafkaLog(
        `${connected}:30.000 Initiating client connection, connectString=zk1:2181 sessionTimeout=18000 watcher=x`,
        `${connected}:30.010 Opening socket connection to server zk1/10.0.0.1:2181.`,
        `${connected}:30.050 Session establishment complete on server zk1/10.0.0.1:2181, session id = ${SESSION}, negotiated timeout = 18000`,
        `${failed}:30.000 Client session timed out, have not heard from server in 52310ms for session id ${SESSION}`,
        `${failed}:32.000 Unable to reconnect to ZooKeeper service, session ${SESSION} has expired`,
      ),
    });
    const ofClient = problems.find(({ title }) => title.includes('mq-1'));
    assert.ok(ofClient?.verdict);
    return JSON.stringify(ofClient.verdict);
  }

  it('is mentioned for a session that began before it', async () =>
    assert.match(await verdictOfClient('10:01', '10:12'), ABOUT_LOSS));

  it('is not mentioned for a session that began after it', async () => {
    assert.doesNotMatch(await verdictOfClient('10:10', '10:13'), ABOUT_LOSS);
    assert.doesNotMatch(await verdictOfClient('10:10', '11:30'), ABOUT_LOSS);
  });

  it('is not mentioned long afterwards', async () =>
    assert.doesNotMatch(await verdictOfClient('10:01', '11:30'), ABOUT_LOSS));
});
