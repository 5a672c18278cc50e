// Which compressed files of a rotated log a correlation leaves packed.
import { gzipSync } from 'node:zlib';
import { runs, serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { table } from '../support/table.ts';
import { correlateIn, createWorkspace } from '../support/workspace.ts';

/** An hour of a log, which is too long to be unpacked for recognising it. */
const hour = (start: number): string =>
  serverLog(1, runs(`${start}:00:00`)) +
  serverLog(1, `${start}:30:00 INFO Plugin: ${'step '.repeat(200)}`).repeat(600) +
  serverLog(1, runs(`${start}:59:59`));
const packed = new Map([10, 11, 12].map((start) => [start, gzipSync(hour(start))]));

/** Correlates at a time. `starts` has the first hour of each compressed file, from the oldest. */
async function skippedAt([time, starts = [10, 11, 12]]: [string, number[]?]): Promise<string> {
  const folder = new LogFolder({ 'zookeeper.log': serverLog(1, runs('13:00:00'), runs('14:00:00')) });
  for (const [index, start] of starts.entries())
    folder.write(`zookeeper.log.${starts.length - index}.gz`, packed.get(start)!);
  const { logs } = await correlateIn(createWorkspace(folder), { time: `2026-03-02 ${time} +08:00` });
  const skipped = logs
    .filter(({ nearest }) => !nearest)
    .map(({ uri, landing, explanation }) => `${uri.split('.').at(-1)} ${landing}: ${explanation}`);
  return skipped.sort().join('\n');
}

table('a compressed file is skipped', skippedAt, [
  [
    'if it is before or after the time',
    ['11:30:00'],
    `
1 starts-after: skipped, because it starts 30 min later (2026-03-02 12:00:00.000 +08:00)
3 ends-before: skipped, because the next file, zookeeper.log.2, starts 30 min earlier (2026-03-02 11:00:00.000 +08:00)`,
  ],
  [
    'not if the next has only just begun',
    ['11:00:06'],
    '1 starts-after: skipped, because it starts 59 min 54 s later (2026-03-02 12:00:00.000 +08:00)',
  ],
  [
    'not if it is about to begin',
    ['11:59:54'],
    '3 ends-before: skipped, because the next file, zookeeper.log.2, starts 59 min 54 s earlier (2026-03-02 11:00:00.000 +08:00)',
  ],
  [
    'not if it is the oldest, which has the nearest record',
    ['08:00:00'],
    `
1 starts-after: skipped, because it starts 4 h later (2026-03-02 12:00:00.000 +08:00)
2 starts-after: skipped, because it starts 3 h later (2026-03-02 11:00:00.000 +08:00)`,
  ],
  ['not if the files are out of order', ['12:30:00', [11, 10, 12]], ''],
]);
