import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose, ensemble, serverLog } from '../support/diagnosis.ts';

describe("a program that loads the server's classes", () => {
  const line = (second: number, logger: string, text: string): string =>
    `2026-03-02 10:00:${10 + second} o.a.z.${logger} ${text}\n`;
  const banner = (logger: string, side: string): string[] =>
    ['zookeeper.version=3.4.6', 'host.name=app-1', 'java.version=1.8.0', 'os.name=Linux'].map((property) =>
      line(0, logger, `[INFO] ${side} environment:${property}`),
    );
  const start = [...banner('ZooKeeper', 'Client'), ...banner('s.ZooKeeperServer', 'Server')];

  it('is a client', async () => {
    const failures = [1, 2, 3].flatMap((second) => [
      line(second, 'ClientCnxn', '[INFO] Opening socket connection to server zk-1/10.0.0.1:2181'),
      line(
        second,
        'ClientCnxn',
        '[WARN] Session 0x0 for server null, unexpected error, closing socket connection and attempting reconnect',
      ),
      'java.net.ConnectException: Connection refused\n',
    ]);
    const { servers, problems } = await diagnose({ 'app.log': [...start, ...failures].join('') });
    assert.equal(servers, 0);
    assert.match(problems[0]?.words ?? '', /refused the connection/);
  });

  it('is a server if it grants sessions', async () => {
    const sessions = [1, 2, 3].map((second) =>
      line(
        second,
        's.ZooKeeperServer',
        `[INFO] Established session 0x10000aa0000000${second} with negotiated timeout 20000 for client /10.0.0.9:4000${second}`,
      ),
    );
    assert.equal((await diagnose({ 'app.log': [...start, ...sessions].join('') })).servers, 1);
  });
});

describe("a nohup.out outside the servers' folders", () => {
  it("is ZooKeeper's only if its text says so", async () => {
    const count = async (script: string): Promise<number> =>
      (await diagnose({ ...ensemble(), 'tools/nohup.out': `nohup: ${script}: Permission denied\n` })).problems
        .length;
    assert.equal(await count('./load.sh'), 0);
    assert.equal(await count('./zkServer.sh'), 1);
  });
});

describe("a program's standalone server that is restarted often", () => {
  it('is not said to have stopped writes in only some outages', async () => {
    const runs = ['10:00', '11:00', '11:01', '11:02', '12:00', '13:00', '14:00'].flatMap((minute, run) => [
      `${minute}:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`,
      `${minute}:01 INFO ZooKeeperServerMain: Starting server`,
      ...['02', ...(run === 1 || run === 2 ? [] : ['59'])].map(
        (second) =>
          `${minute}:${second} INFO ZooKeeperServer: Established session 0x10000a${run}000000${second} with negotiated timeout 6000 for client /10.0.0.9:40000`,
      ),
    ]);
    const { summary } = await diagnose({ 'zk/zookeeper.log': serverLog(1, ...runs) });
    assert.match(summary[0]?.words ?? '', /went down 6 times.*stopped in at least \d of them/);
  });
});
