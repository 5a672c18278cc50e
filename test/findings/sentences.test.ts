import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { causeSentences } from '../../server/src/findings/causeTexts.ts';
import type { Incident } from '../../server/src/protocol/incidents.ts';
import { diagnose, ensemble, follows, starts } from '../support/diagnosis.ts';
import { cron, sudo, syslog } from '../support/hostLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

describe('the proven causes of a series', () => {
  const dropout = (node: string, label: string, how: string): Incident => {
    const fault = { id: 'network/packet-loss', kind: 'network', certainty: 'proven', label };
    const outages = [{ node, fault, how }];
    return { kind: 'follower-dropped', first: { node }, label, cause: fault, outages } as unknown as Incident;
  };
  const loss = dropout('zk-1', 'Packet loss', 'was cut off by packet loss');
  const sentencesOf = (...all: Incident[]): string => causeSentences(all).filter(Boolean).join(' ');

  it('say what the server did', () => {
    assert.equal(
      sentencesOf(loss, dropout('zk-1', 'Not reading', 'did not read in time'), loss),
      'Twice it was cut off by packet loss. Once it did not read in time.',
    );
  });

  it('have no "it" for several servers', () => {
    assert.equal(
      sentencesOf(loss, dropout('zk-2', 'Not reading', 'did not read in time'), loss),
      'Cause of 2 of them: Packet loss. Cause of 1 of them: Not reading.',
    );
  });
});

describe("a server's problem", () => {
  it('comes before the kept quorum', async () => {
    const slow = ['10:01:00', '10:01:20', '10:01:40'].map(
      (time) =>
        `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took 6000ms which will adversely effect operation latency. File size is 67108880 bytes. See the ZooKeeper troubleshooting guide`,
    );
    const [problem] = (await diagnose(ensemble({ 1: slow }))).problems;
    assert.match(problem?.verdict?.words ?? '', /^[^.]*server 1[^.]*\. .*ZooKeeper kept its quorum\.$/);
  });
});

describe('one command that restarts the servers in turn', () => {
  it('gets one check', async () => {
    const restart = (minute: string): string[] => [
      `${minute}:00 INFO QuorumPeerMain: Exiting normally`,
      starts(`${minute}:03`),
      follows(`${minute}:04`),
    ];
    const { incidents } = await diagnose({
      ...ensemble({ 1: restart('10:01'), 2: restart('10:02') }),
      ...syslog('zk-1', [sudo('10:00:59.800', 'systemctl restart zookeeper')]),
      ...syslog('zk-2', [sudo('10:01:59.800', 'systemctl restart zookeeper')]),
    });
    assert.deepEqual(incidents[0]?.cause.fix?.match(/on [^.]* was planned/g), [
      'on zk-1 and zk-2 was planned',
    ]);
  });
});

describe('a cron log', () => {
  it('is read if it has only one line', async () => {
    const line = `Mar  2 ${cron('10:01:01', 'backup').replace(' ', ' zk-1 ')}\n`;
    const folder = new LogFolder({ ...ensemble(), 'zk-1/cron': line });
    const { out, err } = await runCli(['merge', '.', '--zone', 'UTC'], { cwd: folder.path });
    assert.doesNotMatch(err, /not read/);
    assert.match(out, /backup/);
  });
});
