import assert from 'node:assert/strict';
import { posix } from 'node:path';
import { describe, it } from 'node:test';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { offsetChanges } from '../../server/src/log/offsetChanges.ts';
import { formatOffset, offsetMinutes } from '../../server/src/log/zone.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { oneOf, randomInt, seeded } from '../log/random.ts';
import type { Files } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { filesOfRun, isServerLog, RECORDED_RUNS } from '../support/recordedRuns.ts';

/** `LOG_LENS_MOVES=40` tries more dates and time zones for each recording. */
const MOVES = Number(process.env['LOG_LENS_MOVES'] ?? 2);
const SEASONAL_ZONES = [
  'Europe/Paris',
  'Europe/Lisbon',
  'America/Toronto',
  'America/Vancouver',
  'Australia/Adelaide',
];
const ZONES = [...SEASONAL_ZONES, 'UTC', 'Asia/Kathmandu', 'Asia/Tokyo', 'Pacific/Honolulu'];
const TIMESTAMP = /(\d{4}-\d\d-\d\d)([ T])(\d\d:\d\d:\d\d)(?:([,.])(\d{3}))?([+-]\d{4})?/g;
const SYSLOG_LINES = 30;

type Random = () => number;

/** Each chooses a time zone, and an instant that will be inside the recording. */
const TARGETS: readonly ((random: Random, year: number) => readonly [zone: string, at: number])[] = [
  ...[-1, 1].map((direction) => (random: Random, year: number) => {
    const zone = oneOf(random, SEASONAL_ZONES);
    const changes = offsetChanges(zone, { from: Date.UTC(year, 0), to: Date.UTC(year + 1, 0) });
    return [zone, changes.find(({ before, after }) => Math.sign(after - before) === direction)!.at] as const;
  }),
  (random, year) => {
    const zone = oneOf(random, ZONES);
    return [zone, Date.UTC(year, 0) - offsetMinutes(zone, Date.UTC(year, 0)) * 60_000];
  },
  (random, year) => [
    oneOf(random, ZONES),
    Date.UTC(year, 0, randomInt(random, 1, 365), randomInt(random, 0, 23)),
  ],
];

const folderOf = (name: string): string => posix.dirname(name);
const localDate = (at: number, zone: string): Date => new Date(at + offsetMinutes(zone, at) * 60_000);

/** Reads a recording, which can then be written as if it had happened at another time and place. */
function recordingOf(files: Files): { from: number; to: number; moved(byMs: number, zone: string): Files } {
  const entries = Object.entries(files);
  const offsets = new Map(
    entries.flatMap(([name, text]) => {
      const offset = /\.\d{3}([+-]\d{4})/.exec(text)?.[1];
      return offset === undefined ? [] : [[folderOf(name), offset] as const];
    }),
  );
  const instantOf = (name: string, [, day, , time, , ms = '000', offset]: readonly string[]): number =>
    Date.parse(
      `${day}T${time}.${ms}${offset ?? offsets.get(folderOf(name)) ?? [...offsets.values()][0] ?? 'Z'}`,
    );
  const [logName, log] = entries.find(([name]) => isServerLog(name))!;
  const times = [...log.matchAll(TIMESTAMP)]
    .filter((match) => match[5])
    .map((match) => instantOf(logName, match));
  const [from, to] = [times[0]!, times.at(-1)!];
  return {
    from,
    to,
    moved(byMs, zone) {
      const rewrite = (name: string, match: readonly string[]): string => {
        const at = instantOf(name, match) + byMs;
        const [day, time, ms] = localDate(at, zone).toISOString().split(/[T.Z]/);
        const offset = match[6] ? formatOffset(offsetMinutes(zone, at)).replace(':', '') : '';
        return `${day}${match[2]}${time}${match[4] ? match[4] + ms! : ''}${offset}`;
      };
      const syslog = Array.from({ length: SYSLOG_LINES + 1 }, (_, index) => {
        const at = from + byMs + ((to - from) * index) / SYSLOG_LINES;
        const [, day, month, , time] = localDate(at, zone).toUTCString().split(' ');
        return `${month} ${day} ${time} host cron[${index}]: job finished\n`;
      });
      return Object.fromEntries([
        ...entries.map(
          ([name, text]) =>
            [name, text.replace(TIMESTAMP, (...match: string[]) => rewrite(name, match))] as const,
        ),
        [`${folderOf(logName)}/syslog`, syslog.join('')],
      ]);
    },
  };
}

/** Lists the findings, and where Correlate lands from two lines. Times are given as before the move. */
async function answersOf(files: Files, byMs: number, zone: string): Promise<string[]> {
  const folder = new LogFolder(files);
  const showsZone = Object.values(files).some((text) => /\.\d{3}[+-]\d{4}/.test(text));
  const zones = showsZone ? [] : [{ pattern: '*', value: zone }];
  const { snapshot } = await openPaths([folder.path], { ...DEFAULT_SETTINGS, zones });
  const answer = await incidents(snapshot, { isBrief: true });
  const rows = [...answer.incidents, ...answer.problems].map(
    ({ from, to, title, cause }) =>
      `${Math.round(from - byMs)} ${Math.round(to - from)} ${cause.id} ${cause.certainty} ${title}`,
  );
  const [name, text] = Object.entries(files).find(([path]) => isServerLog(path))!;
  for (const share of [0.3, 0.9]) {
    const line = Math.floor(text.split('\n').length * share);
    const { logs } = await correlate(snapshot, { uri: folder.uri(name), line });
    for (const { uri, landing, nearest } of logs)
      rows.push(
        `${uri.slice(folder.uri().length)} ${landing} ${nearest?.line} ${Math.round(nearest?.deltaMs ?? 0)}`,
      );
  }
  return rows;
}

describe('a recording at another date and in another time zone', () => {
  for (const [index, run] of RECORDED_RUNS.entries())
    it(`has the same findings and landings: ${run}`, async () => {
      const recording = recordingOf(filesOfRun(run));
      const expected = await answersOf(recording.moved(0, 'UTC'), 0, 'UTC');
      for (let move = 0; move < MOVES; move++) {
        const seed = index * 1000 + move;
        const random = seeded(seed);
        const [zone, at] = TARGETS[(index + move) % TARGETS.length]!(random, randomInt(random, 2012, 2025));
        const byMs = 1000 * Math.round((at - randomInt(random, recording.from, recording.to)) / 1000);
        const actual = await answersOf(recording.moved(byMs, zone), byMs, zone);
        const label = `seed ${seed}: ${zone} around ${new Date(at).toISOString()}`;
        assert.deepEqual([label, ...actual], [label, ...expected]);
      }
    });
});
