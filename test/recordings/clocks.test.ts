import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { stamp } from '../../server/src/log/instant.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { listCases, withRecording } from '../support/recordings.ts';

/** A local time in the week of the recordings. */
const NOON = stamp(Date.parse('2026-12-30T12:00Z'));

/** Reads a site in a time zone, and returns how far each log's timestamps are from UTC. */
async function shiftsOf(folder: string, readerZone: string): Promise<Map<string, number>> {
  const zone = process.env['TZ'];
  process.env['TZ'] = readerZone;
  try {
    const { snapshot } = await openPaths([folder], { ...DEFAULT_SETTINGS });
    await snapshot.ensemble();
    const logs = [...(await snapshot.datedLogs()), ...(await snapshot.dateOtherLogs())];
    assert.deepEqual(
      logs.flatMap(({ clock }) => clock.error?.notes ?? []),
      [],
    );
    return new Map(logs.map(({ log, clock }) => [log.uri, NOON - clock.toInstant(NOON)]));
  } finally {
    process.env['TZ'] = zone;
  }
}

/** Removes the first half of each program's log, as a rotation does. */
function cutOffStarts(folder: string): void {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!/\.(?:log|out)$/.test(name)) continue;
    const records = readFileSync(join(folder, name), 'utf8').split(/^(?=\[?\d{4}[-.]\d\d[-.]\d\d[ T])/m);
    if (records.length > 20) writeFileSync(join(folder, name), records.slice(records.length >> 1).join(''));
  }
}

// The hosts of each site shared one clock, and their syslogs state its UTC offset.
for (const site of listCases(['sites', 'stack/firewall', 'stack/two-down']))
  it(`${site.name} has the same uncorrected times for any reader, and without its start-up lines`, () =>
    withRecording(site, async (folder) => {
      const whole = await shiftsOf(folder, 'Asia/Tokyo');
      assert.ok(whole.size > 10);
      assert.deepEqual(await shiftsOf(folder, 'America/Los_Angeles'), whole);
      cutOffStarts(folder);
      const moved = [...(await shiftsOf(folder, 'Asia/Tokyo'))].filter(
        ([uri, ms]) => ms !== (whole.get(uri) ?? ms),
      );
      assert.deepEqual(moved, []);
    }));
