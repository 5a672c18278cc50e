import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type Instant, instant } from '../../server/src/log/instant.ts';
import { hostBoots, type RoleEntry, type Tenure } from '../../server/src/workspace/sessions/hostBoots.ts';
import { seeded, randomInt } from '../log/random.ts';

/** A role that began between the instants `after` and `before`. `records` is its label in the results. */
const entry = (after: number, before: number | undefined, records: number): RoleEntry<number> => ({
  after: instant(after),
  before: before === undefined ? undefined : instant(before),
  records,
});

/**
 * The sessions that a server created in one role. `stampMs` is the host uptime in their ids, and
 * `firstSeenAt` the first mention of one in the log. `isCreation` says whether that line logs its creation.
 */
const tenure = (stampMs: number, firstSeenAt?: number, isCreation = false): Tenure => ({
  stampMs,
  firstSeenAt: firstSeenAt as Instant | undefined,
  isCreation,
});

const summarise = (
  boots: ReturnType<typeof hostBoots<number>>,
): [from: number, to: number, roles: [number, number][]][] =>
  boots.map(({ booted, roles }) => [
    booted.from,
    booted.to,
    [...roles].map(([stamp, { records }]) => [stamp, records]),
  ]);

const DAY = 86_400_000;
const BOOT = 1_700_000_000_000;

describe('the boot time of a host', () => {
  it("is the range that is consistent with the session ids of all of its server's roles", () => {
    const boots = hostBoots(
      [
        entry(BOOT + 1_000, BOOT + 1_100, 1),
        entry(BOOT + 60_000, BOOT + 60_010, 2),
        entry(BOOT + DAY, BOOT + DAY + 500, 3),
      ],
      [tenure(1_050), tenure(60_004), tenure(DAY + 100)],
    );
    assert.deepEqual(summarise(boots), [
      [
        BOOT - 5,
        BOOT + 7,
        [
          [1_050, 1],
          [60_004, 2],
          [DAY + 100, 3],
        ],
      ],
    ]);
  });

  it('is inferred from a single role only if its sessions are created in that role', () => {
    const roles = [entry(BOOT + 1_000, BOOT + 1_100, 1), entry(BOOT + 60_000, BOOT + 60_010, 2)];
    assert.deepEqual(summarise(hostBoots(roles, [tenure(60_004)])), []);
    assert.deepEqual(summarise(hostBoots(roles, [tenure(60_004, BOOT + 70_000)])), []);
    assert.deepEqual(summarise(hostBoots(roles, [tenure(60_004, BOOT + 70_000, true)])), [
      [BOOT - 5, BOOT + 7, [[60_004, 2]]],
    ]);
  });

  it('changes after a reboot or a clock step', () => {
    const secondBoot = BOOT + 3 * DAY;
    const boots = hostBoots(
      [
        entry(BOOT + DAY, BOOT + DAY + 20, 1),
        entry(BOOT + 2 * DAY, BOOT + 2 * DAY + 20, 2),
        entry(secondBoot + 30_000, secondBoot + 30_020, 3),
        entry(secondBoot + 90_000, secondBoot + 90_020, 4),
        entry(secondBoot + 200_000 - 4_000, secondBoot + 200_020 - 4_000, 5),
      ],
      [
        tenure(DAY + 10, BOOT + DAY + 100, true),
        tenure(2 * DAY + 10, BOOT + 2 * DAY + 100, true),
        tenure(30_010, secondBoot + 31_000, true),
        tenure(90_010, secondBoot + 91_000, true),
        tenure(200_010, secondBoot + 197_000, true),
      ],
    );
    assert.deepEqual(
      summarise(boots).map(([from, to, roles]) => [from, to, roles.map(([, place]) => place)]),
      [
        [BOOT - 11, BOOT + 11, [1, 2]],
        [secondBoot - 11, secondBoot + 11, [3, 4]],
        [secondBoot - 4_011, secondBoot - 3_989, [5]],
      ],
    );
  });

  it('is unknown if several times fit equally well, as for a follower that rejoins every ten seconds', () => {
    const roles = Array.from({ length: 12 }, (_, at) =>
      entry(BOOT + at * 10_000, BOOT + at * 10_000 + 50, at),
    );
    assert.deepEqual(hostBoots(roles, [tenure(30_020), tenure(40_020), tenure(50_020)]), []);
  });

  it('is unknown if only a few of many session timestamps match the start of a role', () => {
    const random = seeded(3);
    const at = (): number => BOOT + randomInt(random, 0, DAY);
    const roles = Array.from({ length: 40 }, (_, place) => {
      const after = at();
      return entry(after, after + 2_000, place);
    });
    // Timestamp bits from an unrelated boot, so any fit is chance.
    const tenures = Array.from({ length: 30 }, () => tenure(randomInt(random, 0, DAY)));
    assert.deepEqual(hostBoots(roles, tenures), []);
  });

  it('is never wrong, whichever part of the logs is present and however often the host reboots', () => {
    let [matched, present] = [0, 0];
    for (let seed = 1; seed <= 300; seed++) {
      const random = seeded(seed);
      const roles: RoleEntry<number>[] = [];
      const tenures: Tenure[] = [];
      const truth = new Map<number, { place: number | undefined; boot: number }>();
      const [first, count] = [randomInt(random, 0, 6), randomInt(random, 2, 14)];
      let now = BOOT;
      let boot = BOOT;
      for (let place = 0; place < count; place++) {
        now += randomInt(random, 2_000, 6 * 3_600_000);
        if (random() < 0.1) boot = now - randomInt(random, 1_000, 60_000);
        const width = randomInt(random, 1, random() < 0.2 ? 8_000 : 300);
        // The log covers only the roles from `first` on.
        const isPresent = place >= first;
        if (isPresent) roles.push(entry(now, now + width, place));
        const stamp = now + randomInt(random, 0, width) - boot;
        const isCreation = random() < 0.5;
        const firstSeenAt = now + width + randomInt(random, 0, isCreation ? 1_000 : 12 * 3_600_000);
        if (random() < 0.8 && !truth.has(stamp)) {
          const isSeen = isCreation || random() < 0.5;
          tenures.push(tenure(stamp, isSeen ? firstSeenAt : undefined, isCreation && isPresent));
          truth.set(stamp, { place: isPresent ? place : undefined, boot });
          if (isPresent) present++;
        }
        now += width;
      }
      for (const { booted, roles: fits } of hostBoots(roles, tenures)) {
        for (const [stamp, { records }] of fits) {
          const expected = truth.get(stamp);
          assert.equal(records, expected?.place, `seed ${seed}`);
          assert.ok(expected && booted.from <= expected.boot && expected.boot <= booted.to, `seed ${seed}`);
        }
        matched += fits.size;
      }
    }
    assert.ok(matched > 0.85 * present, `${matched} of ${present} roles`);
  });
});
