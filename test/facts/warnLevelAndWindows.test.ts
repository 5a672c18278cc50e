import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

/** Builds a log line. `at` is the minutes and seconds after 10:00, such as `01:20`. */
const line = (at: string, level: string, source: string, message: string): string =>
  `2024-03-04 10:${at},000 [myid:] - ${level} [${source}@7] - ${message}\n`;

const peer = (myid: number, name: string): string =>
  `QuorumPeer[myid=${myid}](plain=10.7.0.${myid}:2181)(secure=disabled):${name}`;
const handler = (myid: number): string => `LearnerHandler-/10.7.0.${myid}:5001:LearnerHandler`;

const joins = (at: string, myid: number): string =>
  line(at, 'INFO ', handler(myid), `Follower sid: ${myid} : info : 10.7.0.${myid}:2888:3888:participant`);
const lost = (at: string, exception: string): string =>
  `${line(at, 'ERROR', handler(2), 'Unexpected exception causing shutdown while sock still open')}${exception}\n` +
  line(at, 'WARN ', handler(2), '******* GOODBYE /10.7.0.2:5001 ********');
const timesOut = (at: string): string => lost(at, 'java.net.SocketTimeoutException: Read timed out');
const broken = (at: string, myid: number): string =>
  line(
    at,
    'WARN ',
    `RecvWorker:${myid}:QuorumCnxManager$RecvWorker`,
    `Connection broken for id ${myid}, my id = 3`,
  );
const votesLooking = (at: string): string =>
  line(
    at,
    'INFO ',
    'WorkerReceiver[myid=3]:FastLeaderElection$Messenger$WorkerReceiver',
    'Notification: my state:LEADING; n.sid:2, n.state:LOOKING, n.leader:2, n.round:0x2, n.peerEpoch:0x1, n.zxid:0x100000014, message format version:0x2, n.config version:0x0',
  );
const idle = (at: string): string =>
  line(at, 'INFO ', 'NIOWorkerThread-1:NIOServerCnxn', 'Processing ruok command from /10.7.0.9:4000');

const LEADER_LOG =
  line('00:00', 'INFO ', peer(3, 'QuorumPeer'), 'LEADING') +
  joins('00:00', 1) +
  joins('00:00', 2) +
  line(
    '00:01',
    'INFO ',
    peer(3, 'Leader'),
    'Have quorum of supporters, sids: [[1, 3]]; starting up and setting last processed zxid: 0x100000000',
  );

/** The log of server 2, which has just one irrelevant warning. All evidence is in the leader's log. */
const WARN_LEVEL_LOG = line('00:00', 'WARN ', peer(2, 'Learner'), 'Got zxid 0x100000001 expected 0x1');

async function incidentsIn(files: Record<string, string>): Promise<IncidentsAnswer['incidents']> {
  const { out } = await runCli(['incidents', '.', '--zone', 'UTC', '--json'], {
    cwd: new LogFolder(files).path,
  });
  return (JSON.parse(out) as IncidentsAnswer).incidents;
}

async function rowsWith(...lines: readonly string[]): Promise<string[]> {
  const incidents = await incidentsIn({
    'zk-2/zookeeper.log': WARN_LEVEL_LOG,
    'zk-3/zookeeper.log': LEADER_LOG + lines.join(''),
  });
  return incidents.map(({ title, effect }) => `${title}: ${effect}`);
}

describe('a server that logs at level WARN, judged from the log of its leader', () => {
  it('has not stopped if only its election connection closes', async () =>
    assert.deepEqual(await rowsWith(broken('01:00', 2), idle('05:00')), []));

  it('has rejoined even if the leader does not find it in the configuration', async () => {
    const returns = line('01:20', 'INFO ', handler(2), 'Follower sid: 2 not in the current config 100000000');
    assert.deepEqual(
      await rowsWith(timesOut('01:00'), returns, idle('05:00')),
      await rowsWith(timesOut('01:00'), joins('01:20', 2), idle('05:00')),
    );
  });

  it('has stopped if its quorum connection closes too', async () =>
    assert.deepEqual(
      await rowsWith(lost('01:00', 'java.io.EOFException'), broken('01:00', 2), idle('05:00')),
      ['Stopped or crashed (probably) · server 2: quorum kept · still down when the logs end'],
    ));

  it('has no outage before it first joins', async () =>
    assert.deepEqual(await rowsWith(broken('01:00', 4), joins('01:03', 4), idle('05:00')), []));

  it('has not rejoined just because it votes', async () =>
    assert.deepEqual(await rowsWith(timesOut('01:00'), votesLooking('01:01'), idle('05:00')), [
      'Dropped out · server 2: quorum kept · still outside the quorum when the logs end',
    ]));

  it('has rejoined when the leader logs its join', async () =>
    assert.deepEqual(
      await rowsWith(timesOut('01:00'), votesLooking('01:01'), joins('01:02', 2), idle('05:00')),
      ['Dropped out · server 2: quorum kept · rejoined after at least 2 s'],
    ));
});

describe('a time window cut out of a log', () => {
  const follower = (end: string): string =>
    line('00:00', 'INFO ', peer(2, 'QuorumPeer'), 'FOLLOWING') +
    line('00:01', 'INFO ', peer(2, 'Learner'), 'Learner received UPTODATE message') +
    line('01:00', 'WARN ', peer(2, 'Follower'), 'Exception when following the leader') +
    'java.io.EOFException\n' +
    line('01:00', 'INFO ', peer(2, 'QuorumPeer'), 'LOOKING') +
    idle(end);
  const endsOf = async (text: string): Promise<unknown[]> =>
    (await incidentsIn({ 'window.txt': text })).map(({ effect, open, endUnknown }) => [
      effect,
      open,
      endUnknown,
    ]);
  const UNKNOWN = [['quorum unknown · duration unknown', undefined, true]];

  it('shows neither duration nor recovery if it ends seconds after the dropout', async () => {
    assert.deepEqual(await endsOf(LEADER_LOG + timesOut('01:00') + idle('01:02')), UNKNOWN);
    assert.deepEqual(await endsOf(follower('01:02')), UNKNOWN);
  });

  it('shows that the server stayed down if it covers minutes after the dropout', async () => {
    assert.deepEqual(await endsOf(LEADER_LOG + timesOut('01:00') + idle('03:00')), [
      ['quorum kept · still unresponsive when the logs end', true, undefined],
    ]);
    assert.deepEqual(await endsOf(follower('03:00')), [
      ['quorum unknown · still outside the quorum when the logs end', true, undefined],
    ]);
  });
});

it('a report says which part of its period a GC log covers', async () => {
  const gc = (at: string): string =>
    `[2024-03-04T10:${at}.000+0000][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 3.000ms\n`;
  const folder = new LogFolder({
    'zk-3/zookeeper.log': LEADER_LOG + idle('05:00'),
    'zk-3/gc.log': gc('00:10') + gc('04:40'),
  });
  await runCli(['report', '.', '--output', 'report.md'], { cwd: folder.path });
  assert.match(
    readFileSync(folder.at('report.md'), 'utf8'),
    /no pause over 50 ms in this period, but gc\.log does not cover the first 10 s, gc\.log does not cover the last 20 s/,
  );
});
