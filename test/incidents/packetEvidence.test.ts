import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import type { Correlation, IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';
import { runCli } from '../support/terminal.ts';

const RECORDED = join(import.meta.dirname, '../fixtures/cutAndFrozen');

/** Formats each incident as the myid at fault, the kind of cause and the seconds, such as `1 network 17`. */
async function causesIn(cwd: string, ...paths: readonly string[]): Promise<string[]> {
  const { incidents } = JSON.parse(
    (await runCli(['incidents', '--json', ...paths], { cwd })).out,
  ) as IncidentsAnswer;
  return incidents.map(
    ({ first, cause, from, to }) => `${first.myid!} ${cause.kind} ${Math.round((to - from) / 1000)}`,
  );
}

it("the leader's capture distinguishes a cut link from a frozen process, without either server's log", async () => {
  assert.deepEqual(await causesIn(RECORDED, 'zk-3'), ['1 network 17', '2 stood-still 14']);
});

it('a cut link is proven by its packets', async () => {
  const { out } = await runCli(['incidents', '.'], { cwd: RECORDED });
  assert.match(out, /Server 1 was cut off from server 3 by packet loss/);
  assert.match(out, /server 1 → server 3: lost, 0 of 8 packets arrived .*quorum\.pcap:265/);
});

it('a correlation claims no freeze of a follower from packets alone', async () => {
  const { out } = await runCli(['correlate', 'zk-3', '--at', '2026-12-23T13:43:50+08:00'], { cwd: RECORDED });
  assert.match(out, /Server 2 did not reply to server 3 in time.*The network delivered the packets/s);
  assert.doesNotMatch(out, /froze/);
});

it('a follower that only acknowledged packets and logged nothing gets a thread dump first', async () => {
  const { out } = await runCli(['incidents', '.', '--incident', '2'], { cwd: RECORDED });
  assert.match(out, /Server 2 logged nothing.*1\. If it happens again, a thread dump of server 2/s);
});

it('the sample incident is explained by its GC pause, its packets and its transactions', async () => {
  const cwd = join(import.meta.dirname, '../../samples/recorded/incident');
  assert.deepEqual(await causesIn(cwd, '.'), ['4 jvm-pause 16', '4 network 17']);
  const { out } = await runCli(['correlate', '.', '--at', 'zk-5/zookeeper.log:286'], { cwd });
  assert.match(
    out,
    /What happened\n +Server 4 paused for 15\.7 s \(Full GC\)\.\n +Impact +ZooKeeper kept its quorum/,
  );
  assert.match(out, /GC\(66\) Pause Full.*server 4 paused for 15\.7 s · zk-4\/gc\.log:201/);
  const unfolded = await runCli(['correlate', '.', '--at', 'zk-5/zookeeper.log:286', '--all'], { cwd });
  assert.match(unfolded.out, /server 5 → server 4: 34 packets acknowledged, no reply in time/);
  const session = await runCli(['session', '0x400021d7c6d0000', '.'], { cwd });
  assert.match(session.out, /version-2\/log\.100000001:118/);
});

it('refreshing the server details of a complete correlation changes nothing', async () => {
  const folder = new LogFolder({});
  cpSync(join(import.meta.dirname, '../../samples/recorded/incident'), folder.path, { recursive: true });
  const client = await connectClient({ folders: [folder] });
  const question = { uri: folder.uri('zk-5/zookeeper.log'), line: 285, provisional: false };
  const correlation = (await client.execute('logLens.correlate', question)) as Correlation;
  const renewed = await client.connection.sendRequest<Correlation>('logLens/members', { correlation });
  client.dispose();
  assert.match(renewed.incident?.traffic?.[0]?.words ?? '', /^server 5 → server 4/);
  assert.deepEqual(renewed, correlation);
});
