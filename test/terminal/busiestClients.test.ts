import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { sessionIdsOn, sessionReader } from '../../server/src/formats/zookeeper/sessions.ts';
import { stamp } from '../../server/src/log/instant.ts';
import { sessionTable } from '../../server/src/passes/sessionTable.ts';
import { SessionTableBuilder } from '../../server/src/passes/sessionTableBuilder.ts';
import type { SessionsAnswer } from '../../server/src/protocol/session.ts';
import { serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Opener, serversWithOpeners } from '../support/sessionFlood.ts';
import { runCli } from '../support/terminal.ts';

const CLIENTS: readonly Opener[] = [
  ['10.1.0.11', 10_000, 30, 290],
  ['10.1.0.77', 200, 120, 180],
];
const ID = '0x100000a4c100000';

const sessions = (hasAddresses: boolean, ...options: string[]): ReturnType<typeof runCli> =>
  runCli(['sessions', '.', '--zone', 'UTC', ...options], {
    cwd: new LogFolder(serversWithOpeners(CLIENTS, hasAddresses)).path,
  });

describe('the clients in log-lens sessions', () => {
  it('come first, the busiest before the others, and beside each session', async () => {
    const [first, second] = (await sessions(true)).out.split('\n');
    assert.equal(first, 'Busiest clients, of 326 new sessions: 300 from 10.1.0.77 · 26 from 10.1.0.11');
    assert.match(second ?? '', /^0x100000a4c100000 +10\.1\.0\.11 +server 1 /);
  });

  it('are those of --from and --to', async () => {
    const { out } = await sessions(true, '--from', '10:02:30', '--to', '10:03:59', '--json');
    const answer = JSON.parse(out) as SessionsAnswer;
    assert.deepEqual(answer.busiestClients, [
      { address: '10.1.0.77', names: [], sessions: 150 },
      { address: '10.1.0.11', names: [], sessions: 9 },
    ]);
    assert.deepEqual([answer.sessions.length, answer.more], [159, 0]);
  });

  it('are none in a time without sessions, and a reversed time is refused', async () => {
    const empty = await sessions(true, '--to', '10:00:10');
    assert.deepEqual([empty.code, empty.out], [1, '']);
    assert.match(empty.err, /no session ids found in that time/);
    assert.equal((await sessions(true, '--from', '10:04', '--to', '10:02')).code, 2);
  });

  it('give way to what else shows them, if the servers log no address', async () => {
    assert.match((await sessions(false)).out, /^These logs do not show which clients .* Send cons /);
  });
});

describe("the address of a session's client", () => {
  for (const [message, address] of [
    [
      `ZooKeeperServer: Established session ${ID} with negotiated timeout 9 for client /10.1.0.7:4`,
      '10.1.0.7',
    ],
    [`ZooKeeperServer: Client attempting to renew session ${ID} at web/10.1.0.7:4`, '10.1.0.7'],
    [
      `ZooKeeperServer: Invalid session ${ID} for client /[fd00:0:0:0:0:0:0:7]:4, probably expired`,
      'fd00:0:0:0:0:0:0:7',
    ],
    [
      `NIOServerCnxn: Closed socket connection for client /0:0:0:0:0:0:0:1:4 which had sessionid ${ID}`,
      '0:0:0:0:0:0:0:1',
    ],
    [`ClientCnxn: Session establishment complete on server zk/10.0.0.1:2181, sessionid = ${ID}`, undefined],
  ] as const)
    it(message, () => {
      assert.equal(sessionReader.parseLine(serverLog(1, `10:00:00 INFO ${message}`))?.address, address);
    });

  it('is in the audit log', () => {
    assert.equal(sessionIdsOn(`session=${ID}\tuser=ana\tip=10.1.0.7\toperation=create`)?.address, '10.1.0.7');
  });

  it('stays with its session when older ones are forgotten, and their addresses go', async () => {
    const builder = new SessionTableBuilder();
    for (let line = 0; line < 250_010; line++)
      builder.add(
        { ids: [BigInt(line + 1)], address: `host ${line}` },
        { line, byteOffset: 0, stamp: stamp(0) },
      );
    const columns = await builder.finish();
    assert.equal(columns.addresses.length, columns.ids.length);
    for (const line of [130_000, 250_005])
      assert.equal(sessionTable(columns).get(BigInt(line + 1))?.address, `host ${line}`);
  });
});
