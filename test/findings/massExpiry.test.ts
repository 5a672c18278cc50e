import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { checkDiagnosis, diagnose, ensemble, type Files, runs } from '../support/diagnosis.ts';

/** Twelve sessions that one server created. */
const sessionsOf = (myid: number): string[] =>
  Array.from({ length: 12 }, (_, index) => `0x${myid}000a00000100${10 + index}`);

const expire = (ids: readonly string[]): string[] =>
  ids.map((id) => `10:01:00 INFO ZooKeeperServer: Expiring session ${id}, timeout of 4000ms exceeded`);

const hangUp = (time: string, ids: readonly string[]): string[] =>
  ids.map(
    (id) =>
      `${time} INFO NIOServerCnxn: Unable to read additional data from client, it probably closed the socket: address = /10.0.0.60:41000, session = ${id}`,
  );

const reconnect = (time: string, ids: readonly string[]): string[] =>
  ids.map((id) => `${time} INFO Learner: Revalidating client: ${id}`);

const refuse = (time: string, ids: readonly string[]): string[] =>
  ids.map(
    (id) =>
      `${time} INFO ZooKeeperServer: Invalid session ${id} for client /10.0.0.60:42000, probably expired`,
  );

const fsync = (time: string, ms: number): string =>
  `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took ${ms}ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;

const gcLog = (end: string, ms: number): string =>
  `[2026-03-02T10:00:00.000+0000][0.010s][info][gc] Using G1
[2026-03-02T${end}+0000][60.000s][info][gc] GC(7) Pause Full (G1 Compaction Pause) 900M->300M(1024M) ${ms}.000ms\n`;

/** Checks the only incident, which is written as its cause, certainty and blamed servers. */
async function checkCause(files: Files, expected: string, words = /sessions expired/): Promise<void> {
  const { incidents } = await diagnose(files);
  const causes = incidents.map(({ cause }) =>
    [cause.id, cause.certainty, ...cause.servers.map(({ myid }) => myid)].join(' '),
  );
  assert.deepEqual(causes, [expected]);
  assert.match(incidents[0]?.words ?? '', words);
}

const UNKNOWN = 'client-silent/many-sessions possible';

describe('a mass expiry', () => {
  const ids = sessionsOf(1);
  const expiries = expire(ids);

  it('names a GC pause of the leader', () =>
    checkCause(
      { ...ensemble({ 3: expiries }), 'zk-3/gc.log': gcLog('10:00:59.990', 2_000) },
      'jvm-pause/gc proven 3',
      /^Server 3 \(leader\) paused for 2\ss \(Full GC\), and 12 sessions expired/,
    ));

  it('names a GC pause of the follower that the sessions had moved to', () =>
    checkCause(
      {
        ...ensemble({ 2: reconnect('10:00:10', ids), 3: expiries }),
        'zk-2/gc.log': gcLog('10:01:01.000', 5_000),
      },
      'jvm-pause/gc proven 2',
      /^Server 2 paused for 5\ss/,
    ));

  it('names a long fsync, and doubts between disk and pause', () =>
    checkDiagnosis('server-paused/session', ensemble({ 3: [fsync('10:01:00', 2_400), ...expiries] }), {
      certainty: 'possible',
      servers: [3],
      words: /server 3 stalled for 2\.4\ss in fsync.*a slow disk, or a process/,
      evidence: /fsync-ing/,
    }));

  for (const [name, lines] of Object.entries({
    'is short': { 1: [fsync('10:01:00', 1_100)] },
    'ended earlier': { 1: [fsync('10:00:55', 4_000)] },
    'is on another follower': { 2: [fsync('10:01:00', 4_000)] },
    'did not keep the leader from expiring them': { 3: [...expiries, fsync('10:01:01', 4_500)] },
  }))
    it(`does not blame an fsync that ${name}`, () =>
      checkCause(ensemble({ 3: expiries, ...lines }), UNKNOWN));

  it('names clients that ended, also beside a long fsync', () =>
    checkCause(
      ensemble({ 1: [...hangUp('10:00:55.500', ids), fsync('10:01:00', 3_000)], 3: expiries }),
      'client-ended/not-closed likely',
      /6 of 6 examined sessions show this\. All connected from “10\.0\.0\.60”/,
    ));

  it('says only what the sessions share if they disagree', () =>
    checkCause(
      ensemble({ 1: hangUp('10:00:55.500', ids.slice(0, 6)), 3: expiries }),
      UNKNOWN,
      /All were created on server 1\. Server 3/,
    ));

  it('names a leader that finds closed connections as it expires their sessions', () =>
    checkCause(
      ensemble({ 3: [...hangUp('10:00:59.990', sessionsOf(3)), ...expire([...sessionsOf(3), ...ids])] }),
      'frozen/process likely 3',
    ));

  it('names a leader whose own clients gave up, but only if the expired ones come back', async () => {
    const ofLeader = [...hangUp('10:00:59.990', sessionsOf(3)), ...expiries];
    await checkCause(ensemble({ 1: refuse('10:01:01.500', ids), 3: ofLeader }), 'frozen/process likely 3');
    await checkCause(
      ensemble({ 1: hangUp('10:00:55.500', ids), 3: ofLeader }),
      'client-ended/not-closed likely',
    );
  });

  const lateHangUps = hangUp('10:01:03', ids.slice(0, 4));
  const refusals = refuse('10:01:03.200', ids);

  it('names a follower that finds them seconds later', () =>
    checkCause(ensemble({ 1: [...lateHangUps, ...refusals], 3: expiries }), 'frozen/process likely 1'));

  for (const [name, lines] of Object.entries({
    'logged meanwhile': [runs('10:01:01'), ...lateHangUps, ...refusals],
    'may only have a wrong clock': lateHangUps,
    'lost new connections': [...reconnect('10:01:02.900', ids), ...lateHangUps, ...refusals],
  }))
    it(`does not blame a follower that ${name}`, () =>
      checkCause(ensemble({ 1: lines, 3: expiries }), UNKNOWN));
});
