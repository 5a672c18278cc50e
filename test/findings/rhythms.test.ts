import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { judgeChanges, type Observation } from '../../server/src/findings/recurring/changeEffects.ts';
import { changesIn } from '../../server/src/workspace/changes/changesIn.ts';
import { diagnose } from '../support/diagnosis.ts';
import { dropsOut, logsWith, notesWithCommand, syslog } from '../support/recurringDropouts.ts';

/** Day 0 is a Monday. */
const at = (day: number, hour = 0, minute = 0): number => Date.UTC(2026, 5, 1 + day, hour, minute);

function verdict(starts: number[], change: number, end: number, more: Partial<Observation> = {}): string {
  const covered = [{ from: at(0), to: end }];
  const observation = { starts, covered, end, lookalikes: [], elsewhere: [], zone: 'UTC', isExcerpt: false };
  return judgeChanges([change], { ...observation, ...more })[0]?.verdictWords ?? '';
}

describe('the verdict on a change', () => {
  const anyHour = Array.from({ length: 14 }, (_, index) => at(0, 5 + 10 * index));

  it('waits for the next nights, and counts a burst once', () => {
    const nightly = [0, 1, 2, 3, 4, 5].flatMap((day) => [0, 4, 9, 13].map((minute) => at(day, 3, minute)));
    assert.match(
      verdict(nightly, at(5, 6), at(6, 1)),
      /^Too early.* between 02:45 and 03:15\. Wait for 3 more/,
    );
    assert.match(
      verdict(nightly, at(5, 6), at(8, 6)),
      /^Probably helped.* 3 were expected\. A burst counts once/,
    );
  });

  it('does not count a weekend for a fault of office hours, but for one of any hour', () => {
    const office = [0, 1, 2, 3, 4].flatMap((day) => [9, 12, 16].map((hour) => at(day, hour)));
    assert.match(verdict(office, at(4, 19), at(6, 23)), /^Too early.* only on weekdays/);
    assert.match(verdict(office, at(4, 19), at(7, 23)), /^Probably helped/);
    assert.match(verdict(anyHour.slice(0, 11), at(4, 19), at(6, 23)), /^Probably helped/);
  });

  it('does not take one more occurrence for no effect', () => {
    assert.match(verdict([...anyHour, at(6, 9)], at(6), at(6, 15)), /^Did not end it, and too few/);
  });

  it('names a gap in the logs', () => {
    const covered = [
      { from: at(0), to: at(6) },
      { from: at(14), to: at(16) },
    ];
    assert.match(
      verdict(anyHour, at(6), at(16), { covered }),
      /^The logs show .* only (?:2 d|48 h) of the 10 d/,
    );
  });

  it('is no success if the fault began on another server, unlike one that was always there', () => {
    assert.match(verdict(anyHour, at(6), at(12), { elsewhere: [at(7), at(9)] }), /^It may only have moved/);
    assert.match(verdict(anyHour, at(6), at(12), { elsewhere: [at(2), at(9)] }), /^Probably helped/);
  });
});

describe('a dated block in the notes', () => {
  for (const [heading, command, count] of [
    ['Load', 'vmstat 1 5', 0],
    ['Started a capture', './record.sh', 0],
    ['Replaced the cable', 'uptime', 1],
    ['Offloading', 'ethtool -K eth0 tso off', 1],
    ['Check again', 'systemctl restart zookeeper', 1],
  ] as const)
    it(`is ${count === 0 ? 'no' : 'a'} change with "${heading}" and ${command}`, async () =>
      assert.equal((await changesIn(notesWithCommand(60, heading, command))).length, count));
});

describe('what dropouts have in common', () => {
  const END = 48_000;
  const inCommon = async (starts: number[], messages: [number, string][]): Promise<string[]> => {
    const log = syslog([[1, 'kernel: up'], ...messages, [END, 'kernel: still up']]);
    const { recurrences } = await diagnose({ ...logsWith(starts.map(dropsOut), END), 'zk-1/messages': log });
    return recurrences[0]?.inCommon.filter(({ template }) => template).map(({ words }) => words) ?? [];
  };

  it('is one message for each program, the earliest first, from minutes before', async () => {
    const starts = [4_000, 13_100, 22_700, 31_000, 42_300];
    const [first = '', second = '', ...rest] = await inCommon(
      starts,
      starts.flatMap((start): [number, string][] => [
        [start - 200, 'trim[7]: discarding blocks'],
        [start - 199, 'trim[7]: this may take a while'],
        [start - 3, 'probe[9]: no answer'],
      ]),
    );
    assert.match(first, /discarding blocks.* before all 5\. For comparison, it never came/);
    assert.match(second, /no answer/);
    assert.deepEqual(rest, []);
  });

  it('says that a job is hourly, and keeps its name', async () => {
    const runs = Array.from({ length: 13 }, (_, hour): [number, string] => [
      600 + hour * 3_600,
      'CROND[5]: (root) CMD (/opt/s3sync)',
    ]);
    const [words = ''] = await inCommon(
      [1, 4, 8, 11].map((hour) => 603 + hour * 3_600),
      runs,
    );
    assert.match(words, /\/opt\/s3sync.* It comes every hour/);
  });
});
