import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const DAY = serverLog(1, runs('10:00:00')).slice(0, 10);
const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';
const FULL = 'GC(2) Pause Full (Allocation Failure)';

const line = (time: string, tags: string, text: string): string =>
  `[${DAY}T${time}+0000][info][${tags}] ${text}\n`;
const young = (time: string, ms: number): string =>
  line(time, 'gc', `GC(1) Pause Young (Allocation Failure) 80M->50M(950M) ${ms}.000ms`);
const unified = (time: string, before = ''): string =>
  line('10:00:00.000', 'gc', 'Using Serial') +
  young('10:00:05.000', 3) +
  before +
  line(time, 'gc,start', FULL);
const legacy = (end: string): string =>
  `${DAY}T10:00:05.000+0000: 5.000: [GC (Allocation Failure)  8000K->5000K(95000K), 0.0030000 secs]\n${DAY}T10:01:00.300+0000: 60.300: ${end}`;

/** The leader last hears from server 1 at 10:01:00. */
const withGcLog = (gcLog: string, lastLine = '10:00:20'): Files => ({
  ...ensemble({
    3: [
      `10:01:10 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${TIMED_OUT}`,
      '10:01:10.001 INFO LearnerHandler: Synchronously closing socket to learner 1.',
    ],
  }),
  'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), runs(lastLine)),
  'zk-1/gc.log': gcLog,
});

const answer = async (files: Files, command: string, ...options: string[]): Promise<string> =>
  (await runCli([command, '.', ...options], { cwd: new LogFolder(files).path })).out.replaceAll(/\s+/g, ' ');

describe('a GC log that ends in a pause', () => {
  const begun = unified('10:01:00.300');
  const expected = {
    certainty: 'likely',
    servers: [1],
    evidence: /Allocation Failure/,
    fix: /swapping/,
  } as const;

  for (const [form, gcLog, words] of [
    ['its start', begun, /began a Full GC at 10:01:00 UTC, and its GC log shows no end/],
    [
      'a phase',
      begun + line('10:01:06.000', 'gc,phases', 'GC(2) Phase 1: Mark live objects 5700.000ms'),
      /began a Full GC at 10:01:00/,
    ],
    [
      'the second of two pauses',
      unified('10:01:03.300', young('10:01:03.300', 3_000)),
      /began a Full GC at 10:01:03/,
    ],
    ['an open Full GC of JDK 8', legacy('[Full GC (Allocation Failure) '), /began a Full GC at 10:01:00/],
    [
      'the old generation of JDK 8',
      legacy('[GC (Allocation Failure) 60.300: [DefNew: 900K->900K(900K), 0.0000200 secs]60.300: [Tenured'),
      /began a GC pause at 10:01:00/,
    ],
  ] as const)
    it(`explains a timeout, if it ends with ${form}`, () =>
      checkDiagnosis('jvm-pause/unfinished', withGcLog(gcLog), { ...expected, words }));

  it('explains why the followers lost their leader', () => {
    const loss = [
      `10:01:10 WARN Learner: Exception when following the leader\n${TIMED_OUT}`,
      '10:01:10.010 INFO QuorumPeer: LOOKING',
    ];
    const files = {
      ...ensemble({ 1: [...loss, follows('10:01:11')], 2: [...loss, leads('10:01:11', 2)] }),
      'zk-3/zookeeper.log': serverLog(3, starts('10:00:00'), leads('10:00:02', 1), runs('10:00:20')),
      'zk-3/gc.log': begun,
    };
    return checkDiagnosis('jvm-pause/unfinished', files, {
      ...expected,
      servers: [3],
      words: /began a Full GC/,
    });
  });

  it('is named after a pause that caused the timeout', async () =>
    assert.match(
      await answer(withGcLog(unified('10:01:11.300', young('10:01:11.300', 11_000))), 'incidents'),
      /paused for 11 s \(Young GC\), and then began a Full GC/,
    ));

  for (const [reason, files] of Object.entries({
    'no peer timed out': {
      ...withGcLog(begun),
      'zk-3/zookeeper.log': ensemble()['zk-3/zookeeper.log'] ?? '',
    },
    'the server answered afterwards': withGcLog(unified('10:00:58.000')),
    'the server logged afterwards': withGcLog(begun, '10:01:00.600'),
    'the silence began long before': withGcLog(unified('10:01:05.000')),
    'the pause ended': withGcLog(begun + line('10:01:00.400', 'gc', `${FULL} 80M->50M(950M) 100.000ms`)),
    'a newer GC log goes on': { ...withGcLog(begun + young('10:01:04.000', 3)), 'zk-1/gc.log.0': begun },
  }))
    it(`is no finding if ${reason}`, () => checkNoDiagnosis('jvm-pause/unfinished', files));

  it('is in a correlation, which rules out no pause', async () => {
    const text = await answer(withGcLog(begun), 'correlate', '--at', '10:01:05', '--all');
    assert.match(text, /Server 1 began a Full GC/);
    assert.match(text, /the GC log ends in a Full GC that began 4\.7 s before/);
  });
});
