import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { changeFiguresText } from '../../server/src/output/changeFigures.ts';
import type { Change } from '../../server/src/protocol/incidents.ts';
import { diagnose, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { timeAt, dropsOut, logsWith, notesWithCommand } from '../support/recurringDropouts.ts';
import { runCli } from '../support/terminal.ts';

const EARLIER_DROPOUTS = [400, 1_100, 1_500, 2_300, 2_900, 3_400];
const notes = notesWithCommand(3_600, 'Pinned the interrupts', 'systemctl restart irqbalance');

async function changeWith(
  after: readonly number[],
  end: number,
  ...options: string[]
): Promise<Change | undefined> {
  const files = { ...logsWith([...EARLIER_DROPOUTS, ...after].map(dropsOut), end), 'notes.md': notes };
  return (await diagnose(files, ['--zone', 'UTC', ...options])).changes?.[0];
}

describe('a change that the notes record', () => {
  it('probably helped if the dropouts stop for long enough', async () => {
    const change = await changeWith([], 7_200);
    assert.deepEqual(
      [change?.heading, change?.verdict, change?.verdictWords, change?.observedAfterMs],
      [
        'Pinned the interrupts',
        'helped',
        'Probably helped: none in 60 min since, where 6 were expected.',
        3_600_000,
      ],
    );
  });

  it('is too early to judge if the logs or the --to range end soon after it', async () => {
    for (const change of [await changeWith([], 3_900), await changeWith([], 7_200, '--to', timeAt(3_900))])
      assert.deepEqual(
        [change?.verdict, change?.verdictWords],
        ['too-early', 'Too early to tell: none in 5 min since. Wait at least another 23 min.'],
      );
  });

  it('had no effect if the rate is unchanged, and made things worse if it rises', async () => {
    assert.equal(
      (await changeWith([4_000, 4_700, 5_900, 6_300, 7_000], 7_200))?.verdictWords,
      'No effect: 6 in 60 min before, 5 in 60 min after.',
    );
    const often = Array.from({ length: 9 }, (_, index) => 3_700 + index * 150);
    assert.equal((await changeWith(often, 5_000))?.verdict, 'worse');
  });

  it('gets no credit if the dropouts had stopped long before it', async () => {
    const files = { ...logsWith([200, 500, 700, 900].map(dropsOut), 20_000), 'notes.md': notes };
    assert.match(
      (await diagnose(files)).changes?.[0]?.verdictWords ?? '',
      /^It had already stopped 45 min earlier/,
    );
  });

  it('is judged only up to the next change', async () => {
    const files = {
      ...logsWith([...EARLIER_DROPOUTS, 4_000, 4_700].map(dropsOut), 9_000),
      'notes.md': notes + notesWithCommand(4_800, 'Cable', 'sysctl -w a=1'),
    };
    const { changes = [] } = await diagnose(files);
    assert.deepEqual(
      changes.map(({ verdict, observedAfterMs }) => [verdict, observedAfterMs]),
      [
        ['no-effect', 1_200_000],
        ['helped', 4_200_000],
      ],
    );
  });

  it('gets no credit if the server stays out of the quorum after it', async () => {
    const looking = [3_590, 5_000, 7_100].map((seconds) => `${timeAt(seconds)} INFO QuorumPeer: LOOKING`);
    const { changes } = await diagnose({
      ...logsWith([...EARLIER_DROPOUTS.map(dropsOut), ...looking], 7_200),
      'notes.md': notes,
    });
    assert.equal(changes?.[0]?.verdictWords, 'The logs do not show the server in service after it.');
  });

  it('is listed even if it comes after the last log line', async () => {
    const change = await changeWith([], 3_480);
    assert.deepEqual(
      [change?.verdict, change?.verdictWords],
      ['unknown', 'No verdict: the logs end 2 min before it. Add later logs.'],
    );
    assert.equal(
      change && changeFiguresText(change),
      'Before → after: dropouts 6 → ?, expired sessions 0 → ?, logs 58 min → none.',
    );
  });

  it('has its numbers and a reason, even without a verdict', async () => {
    const expiry = (seconds: number, id: number): string =>
      `${timeAt(seconds)} INFO ZooKeeperServer: Expiring session 0x30000000000000${id}, timeout of 4000ms exceeded`;
    const pause = (seconds: number, ms: number): string =>
      `${timeAt(seconds)} WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately ${ms} ms, total pause: info level: 1, warn level: 0`;
    const lines = [
      expiry(900, 1),
      pause(1_000, 1_500),
      expiry(3_599, 2),
      expiry(3_601, 3),
      pause(4_000, 1_200),
      pause(4_100, 1_300),
    ];
    const files = {
      ...logsWith([dropsOut(400)], 7_200),
      'zk-3/zookeeper.log': serverLog(
        3,
        starts('10:00:00'),
        leads('10:00:02'),
        ...lines,
        runs(timeAt(7_200)),
      ),
      'notes.md': notes,
    };
    const { out } = await runCli(['incidents', '.', '--zone', 'UTC', '--all'], {
      cwd: new LogFolder(files).path,
    });
    assert.equal(
      /No verdict.*/.exec(out)?.[0],
      'No verdict: no fault repeats in these logs. Before → after: dropouts 1 → 0, expired sessions 2 → 1, pauses of 1 s or more 1 → 2, logs 60 min → 60 min.',
    );
  });

  it('is not judged a success from log excerpts', async () => {
    const lost = (seconds: number): string =>
      `${timeAt(seconds)} WARN Follower: Exception when following the leader\n--`;
    const log = serverLog(
      1,
      ...EARLIER_DROPOUTS.map(lost),
      `${timeAt(30_000)} WARN NIOServerCnxn: Unexpected exception`,
    );
    const { changes } = await diagnose({ 'zk-1/grep.log': log, 'notes.md': notes });
    assert.deepEqual(
      [changes?.[0]?.verdict, changes?.[0]?.verdictWords],
      ['unknown', 'No verdict: excerpts cannot show that it stopped. Add the whole server logs.'],
    );
    assert.deepEqual(changes?.[0]?.figures?.after, { dropouts: 0, dropoutsAtLeast: true });
  });
});

describe('a restart', () => {
  const run = (seconds: number, syncLimit: number, heapMb: number): string =>
    `${runs(timeAt(seconds - 2))}
${starts(timeAt(seconds))}
${timeAt(seconds)}.500 INFO QuorumPeer: syncLimit set to ${syncLimit}
${timeAt(seconds)}.600 INFO Environment: Server environment:os.memory.max=${heapMb}MB
${follows(timeAt(seconds + 2))}`;
  const files = logsWith([run(600, 5, 990), run(1_200, 5, 981), run(1_800, 10, 1_980)], 3_600);

  it('counts as a change if a setting or the heap size differs afterwards', async () => {
    const { changes = [] } = await diagnose(files);
    assert.deepEqual(
      changes.map(({ words }) => words),
      ['Server 1: syncLimit 5 → 10, maximum heap 981MB → 1980MB'],
    );
  });

  it('is planned if the notes record it, and then needs no advice and comes last', async () => {
    const { incidents, summary, changes } = await diagnose({
      ...files,
      'notes.md': notesWithCommand(1_799, 'More heap', 'systemctl restart zookeeper'),
    });
    assert.deepEqual(
      incidents.map(({ planned, cause }) => [planned?.line, cause.fix !== undefined]),
      [
        [undefined, true],
        [undefined, true],
        [4, false],
      ],
    );
    assert.match(summary.at(-1)?.words ?? '', /^Server 1 was restarted as planned\./);
    assert.match(changes?.[0]?.logged ?? '', /syncLimit 5 → 10/);
  });

  it('does not count as planned if the command is for another service or host', async () => {
    for (const text of [
      notesWithCommand(1_799, 'A', 'systemctl restart irqbalance'),
      notesWithCommand(1_799, 'B', 'systemctl restart zookeeper', 'zk-2'),
    ])
      assert.ok((await diagnose({ ...files, 'notes.md': text })).incidents.every(({ planned }) => !planned));
  });
});
