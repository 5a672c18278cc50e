import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { diagnose, ensemble, type Files, follows } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { timeAt, dropsOut, logsWith } from '../support/recurringDropouts.ts';
import { runCli } from '../support/terminal.ts';

const DROPS_OUT = `10:01:00.050 WARN Follower: Exception when following the leader
java.io.EOFException
10:01:00.100 INFO QuorumPeer: LOOKING`;

const dropout = (): Files => ensemble({ 1: [DROPS_OUT, follows('10:01:01')] });

async function commandFor(files: Files): Promise<string> {
  const { incidents } = await diagnose(files);
  assert.equal(incidents[0]?.cause.id, 'unknown/lost-connection');
  return incidents[0].cause.steps?.at(-1)?.command ?? '';
}

describe('the capture that records the next dropout', () => {
  it('uses the configured ports, and bounds what it writes', async () => {
    const config = `clientPort=2281\n${[1, 2, 3].map((id) => `server.${id}=zk-${id}:2988:3988\n`).join('')}`;
    const configs = Object.fromEntries([1, 2, 3].map((id) => [`zk-${id}/zoo.cfg`, config]));
    assert.equal(
      await commandFor({ ...dropout(), ...configs }),
      "tcpdump -i any -s 96 -C 100 -W 5 -w /var/tmp/zookeeper.pcap 'port 2988 or port 3988'",
    );
  });
});

describe('the capture in the output', () => {
  const TIMES = [410, 1_130, 1_420];
  const freezes = (seconds: number): string =>
    `${timeAt(seconds)} WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 14000 ms, total pause: info level: 0, warn level: 1
No GCs detected
${dropsOut(seconds)}`;

  async function incidentsOutput(files: Files, ...options: string[]): Promise<string> {
    const folder = new LogFolder(files);
    return (await runCli(['incidents', '.', '--zone', 'UTC', ...options], { cwd: folder.path })).out;
  }

  const AT_THE_END = /\nWhat to record\n {2}Until it happens again, record [^$]*\$ tcpdump .*\n$/;

  it('comes last, once for all unknown causes', async () => {
    const files = ensemble({
      1: [DROPS_OUT, follows('10:01:01')],
      2: [DROPS_OUT.replaceAll('10:01:', '10:03:'), follows('10:03:01')],
    });
    for (const options of [[], ['--all']]) {
      const text = await incidentsOutput(files, ...options);
      assert.match(text, /^2 incidents/);
      assert.match(text, AT_THE_END);
      assert.equal(text.match(/tcpdump/g)?.length, 1);
    }
  });

  it('is offered for a recurring freeze, and names the frozen server', async () => {
    const text = await incidentsOutput(logsWith(TIMES.map(freezes), 3_600));
    assert.match(text, /froze 3 times/);
    assert.match(text, AT_THE_END);
    assert.match(text, /quorum traffic on server 1,/);
  });

  it('is not offered for a single freeze', async () => {
    const text = await incidentsOutput(logsWith([freezes(410)], 3_600));
    assert.match(text, /froze/);
    assert.doesNotMatch(text, /tcpdump/);
  });

  it('is offered for a dropout that only the leader logged', async () => {
    const { 'zk-3/zookeeper.log': log = '' } = ensemble({
      3: [
        `10:01:00 WARN LearnerHandler: Closing connection to peer due to transaction timeout.
10:01:00.001 INFO LearnerHandler: Synchronously closing socket to learner 1.`,
      ],
    });
    const config = [1, 2, 3].map((id) => `server.${id}=zk-${id}:2888:3888\n`).join('');
    const text = await incidentsOutput({ 'zk-3/zookeeper.log': log, 'zk-3/zoo.cfg': config });
    assert.match(text, AT_THE_END);
    assert.match(text, /quorum traffic on servers 1 and 3,/);
  });

  it('is in the report once', async () => {
    const { path } = new LogFolder(logsWith(TIMES.map(dropsOut), 3_600));
    await runCli(['report', '.', '--zone', 'UTC', '--output', 'report.md'], { cwd: path });
    const text = readFileSync(join(path, 'report.md'), 'utf8');
    assert.equal(text.match(/tcpdump/g)?.length, 1);
    assert.match(text, /## What to record\n\nUntil it happens again/);
  });
});
