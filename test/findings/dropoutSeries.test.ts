import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { screenBlocks } from '../../server/src/output/findingBlocks.ts';
import { outputStyleFor } from '../../server/src/output/incidentBlocks.ts';
import { asText } from '../../server/src/output/text.ts';
import {
  answerForViews,
  diagnose,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { dropsOut, logsWith, syslog, timeAt } from '../support/recurringDropouts.ts';
import { runCli } from '../support/terminal.ts';

const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';
const BROKEN_PIPE = 'java.net.SocketException: Broken pipe';

/** A follower, how many ms after the leader's timeout it reacts, with which error, and when if not in its turn. */
type Dropout = readonly [myid: number, lateMs: number, error: string, seconds?: number];
const freezes = (myid: number): Dropout => [myid, 350, BROKEN_PIPE];
const isCutOff = (myid: number): Dropout => [myid, 20, TIMED_OUT];

/** Server 3 leads with a syncLimit of 2, and drops a follower every 100 s. */
function logsOf(tickTime: number, dropouts: readonly Dropout[], isLeaderQuiet = false): Files {
  const start = starts('10:00:00').replace(
    '10:00:00.400',
    `10:00:00.300 INFO QuorumPeer: tickTime set to ${tickTime}\n10:00:00.301 INFO QuorumPeer: syncLimit set to 2\n$&`,
  );
  const linesOf = (writer: number): string[] =>
    dropouts.flatMap(([myid, lateMs, error, at], index) => {
      const seconds = at ?? 100 * (index + 1);
      const time = timeAt(seconds);
      const late = `${time}.${String(lateMs).padStart(3, '0')}`;
      if (writer === 3 && !isLeaderQuiet)
        return `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${TIMED_OUT}
${time}.001 INFO LearnerHandler: Synchronously closing socket to learner ${myid}.`;
      if (writer !== myid) return [];
      return `${late} WARN Learner: Exception when following the leader\n${error}
${late} INFO QuorumPeer: LOOKING\n${follows(timeAt(seconds + 1))}`;
    });
  return Object.fromEntries(
    [1, 2, 3].map((myid) => [
      `zk-${myid}/zookeeper.log`,
      serverLog(myid, start, (myid === 3 ? leads : follows)('10:00:02'), ...linesOf(myid), runs('10:15:00')),
    ]),
  );
}

const summaryOf = async (files: Files): Promise<string> =>
  (await diagnose(files)).summary.map(({ words }) => words).join('\n');

describe('a follower that drops out again and again', () => {
  const mixed = [freezes(1), isCutOff(1), freezes(1)];

  it('is one entry with the total, the causes and the short timeout', async () => {
    for (const [tickTime, timeout] of [
      [200, /syncLimit is too short/],
      [1_000, /syncLimit is 2 s/],
    ] as const) {
      const summary = await summaryOf(logsOf(tickTime, mixed));
      assert.match(
        summary,
        /^Server 1 dropped out 3 times\. Cause of 1 of them: Network timeout \(probably\)\. The timeout .*$/,
      );
      assert.match(summary, timeout);
    }
  });

  it('rules a cause out only in the block of the dropouts that this holds for', async () => {
    const answer = await answerForViews(logsOf(1_000, [freezes(1), freezes(1), freezes(1), isCutOff(1)]));
    const recurrences = answer.recurrences.map((recurrence) => ({ ...recurrence, ruledOut: ['Not GC.'] }));
    const style = { ...outputStyleFor('UTC', String), isBrief: true };
    const blocks = asText(screenBlocks({ ...answer, recurrences }, style)).split('\n\n');
    assert.deepEqual(
      blocks.map((block) => [block.split(' ', 1)[0], block.includes('Not GC')]),
      [
        ['#1–4', false],
        ['#1–3', true],
        ['#4', false],
      ],
    );
  });

  it('keeps the advice for each cause, and gets that for the timeout once', async () => {
    const { out } = await runCli(['incidents', '.'], { cwd: new LogFolder(logsOf(200, mixed)).path });
    assert.match(out, /host of server 1[^]*syncLimit=50[^]*Check firewalls/);
    assert.equal(out.match(/syncLimit=50/g)?.length, 1);
  });

  it('has reacted at once by the standard of a usual timeout, which is not mentioned', async () => {
    const summary = await summaryOf(logsOf(5_000, mixed));
    assert.match(summary, /^Server 1 dropped out 3 times, for 11 s\. Cause: Network fault \(probably\)/);
    assert.doesNotMatch(summary, /syncLimit/);
  });

  it('is named alone, although all servers need the setting', async () => {
    assert.match(
      await summaryOf(logsOf(200, [1, 1, 1].map(isCutOff), true)),
      /^Server 1 dropped out 3 times.*too short/,
    );
  });

  it('shares its entry only if a short timeout hits the others as often', async () => {
    const inTurn = [1, 2, 1, 2].map(freezes);
    assert.match(await summaryOf(logsOf(200, inTurn)), /^Servers 1 and 2 dropped out 4 times in total\..*$/);
    assert.doesNotMatch(await summaryOf(logsOf(5_000, inTurn)), /Servers/);
    assert.match(
      await summaryOf(logsOf(200, [...mixed, freezes(2)])),
      /^Server 1 dropped out 3 times.*\nServer 2/,
    );
  });

  it('did not freeze if it reacts a moment late on a link that keeps failing', async () => {
    const summary = await summaryOf(logsOf(200, [isCutOff(1), freezes(1), isCutOff(1)]));
    assert.match(summary, /^Server 1 dropped out 3 times.* Observed: Timeout\./);
  });

  it('is not cleared of a slow fsync by a missing warning', async () => {
    const { recurrences } = await diagnose(logsOf(5_000, [1, 1, 1].map(isCutOff)));
    assert.deepEqual(recurrences[0]?.ruledOut, []);
  });

  it('has a limit of 2 s mentioned, whichever servers reached it', async () => {
    assert.match(await summaryOf(logsOf(1_000, [1, 2, 1].map(freezes))), /syncLimit is 2 s/);
    assert.doesNotMatch(await summaryOf(logsOf(1_000, [1, 2].map(isCutOff))), /syncLimit/);
  });
});

describe('the leader at the end of all failed links', () => {
  it('is not suspected for that alone', async () => {
    assert.doesNotMatch(await summaryOf(logsOf(5_000, [1, 2, 1, 2].map(isCutOff))), /^Server 3/m);
  });

  it('is named first if its links also failed together, with one block of advice', async () => {
    const { summary, recurrences } = await diagnose(
      logsOf(200, [...[1, 2, 1].map(isCutOff), [2, 20, TIMED_OUT, 306]]),
    );
    assert.deepEqual([summary.length, recurrences.map(({ host }) => host?.myid)], [1, [3]]);
    assert.match(
      summary[0]?.words ?? '',
      /^Server 3 lost its connection to other servers 4 times.* lost servers 1 and 2\./,
    );
    assert.match(summary[0]?.cause.fix ?? '', /^Check the host of server 3 .*syncLimit=50/);
  });

  it('is not suspected if one follower accounts for them', async () => {
    assert.match(await summaryOf(logsOf(5_000, [1, 1, 2, 1].map(isCutOff))), /^Server 1 dropped out 3 times/);
  });
});

describe('a line of another program during each dropout', () => {
  const times = [410, 1_130, 1_420, 2_610, 3_050];
  const during = times.map((seconds) => seconds + 1);
  const steady = Array.from({ length: 180 }, (_, index) => index * 20);
  const UNREACHABLE = 'ntpd[7]: sendto failed: Network is unreachable';
  async function inCommon(text: string, at: readonly number[]): Promise<string> {
    const messages = syslog([
      ...steady.map((seconds) => [seconds, 'monitor[5]: all checks passed'] as const),
      ...at.map((seconds) => [seconds, text] as const),
    ]);
    const { recurrences } = await diagnose({
      ...logsWith(times.map(dropsOut), 3_600),
      'zk-1/messages': messages,
    });
    return recurrences.flatMap((recurrence) => recurrence.inCommon.map(({ words }) => words)).join();
  }

  it('is what they have in common', async () => {
    assert.match(await inCommon(UNREACHABLE, during), /Network is unreachable” came during all 5\./);
  });

  it('is left out if it also comes at other times, or is about ZooKeeper', async () => {
    assert.equal(await inCommon(UNREACHABLE, [...during, 800, 2_000, 2_200]), '');
    assert.equal(await inCommon('shop[9]: lost the connection to ZooKeeper', during), '');
  });
});
