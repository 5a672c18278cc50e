import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  countPart,
  countWarnings,
  type IndexedLog,
  type LogPart,
  partBefore,
  partThroughout,
} from '../../../server/src/facts/routine/tablePart.ts';
import { allDatedLogs } from '../../../server/src/features/allLogs/sources.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { snapshotIn } from '../allLogs/support.ts';

const START = Date.UTC(2026, 2, 2, 10);
const after = (seconds: number): number => START + 1_000 * seconds;

/** Writes 1 KiB for each second of half an hour. */
const logOf = (level: string): string =>
  Array.from({ length: 1_800 }, (_, second) =>
    `${new Date(after(second)).toISOString()} ${level} request ${second} served`.padEnd(1_023),
  ).join('\n');

async function indexedLogs(...levels: string[]): Promise<IndexedLog[]> {
  const files = Object.fromEntries(levels.map((level, index) => [`app-${index}.log`, logOf(level)]));
  const logs = await allDatedLogs(await snapshotIn(new LogFolder(files)), {});
  return Promise.all(logs.map(async (dated) => ({ dated, timeIndex: await dated.log.timeIndex() })));
}

/** Returns for each table how many records it has, and the seconds of the first and the last one. */
async function counted(part: LogPart, maxWarnings?: number): Promise<number[][]> {
  const { tables } = await (maxWarnings === undefined ? countPart(part) : countWarnings(part, maxWarnings));
  return tables
    .flatMap(({ table }) => table.templates)
    .map(({ count, periods }) => [
      count,
      ...[periods[0]?.from, periods.at(-1)?.to].map((at) => (Number(at) - START) / 1_000),
    ]);
}

describe('the table of a part of a log', () => {
  const [ends, lengthsMs] = [
    [after(600), after(1_200)],
    [5_000, 60_000, 300_000],
  ];

  it('has all records before the times in question, if they fit', async () => {
    const part = partBefore(await indexedLogs('INFO'), ends, lengthsMs, 1 << 20);
    assert.deepEqual([part.lengthMs, part.cutMs], [300_000, Infinity]);
    assert.deepEqual(await counted(part), [[602, 300, 1_200]]);
  });

  it('goes back less far if they do not', async () => {
    const part = partBefore(await indexedLogs('INFO'), ends, lengthsMs, 300 << 10);
    assert.ok(part.cutMs > 60_000 && part.cutMs < 300_000);
    assert.deepEqual(await counted(part), [[122, 540, 1_200]]);
  });

  it('has the newest part of each log that shares its limit', async () => {
    const part = partBefore(await indexedLogs('INFO', 'INFO'), [after(1_799)], [Infinity], 512 << 10);
    const tables = await counted(part);
    assert.equal(tables.length, 2);
    for (const [count = 0, , last] of tables) assert.ok(count > 200 && count < 300 && last === 1_799);
  });

  it('has the errors that are older than too many warnings', async () => {
    const logs = await indexedLogs('WARN', 'ERROR');
    const [warnings, errors] = await counted(partBefore(logs, [after(1_799)], [Infinity], Infinity), 1_500);
    assert.ok((warnings?.[0] ?? Infinity) < 1_800);
    assert.deepEqual(errors, [1_800, 0, 1_799]);
  });

  it('is from all over the log if no time is in question, and says how much of it that is', async () => {
    const [log] = await indexedLogs('INFO');
    assert.ok(log);
    const part = partThroughout(log, 10);
    const [[count = 0, first = Infinity, last] = []] = await counted(part);
    const [table] = (await countPart(part)).tables;
    assert.ok(first < 180 && last === 1_799);
    assert.ok(Math.abs(count / (table?.share ?? 1) - 1_800) < 180);
  });
});
