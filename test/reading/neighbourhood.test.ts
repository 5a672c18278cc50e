import assert from 'node:assert/strict';
import { before, describe, it } from 'node:test';
import {
  type StampWindow,
  readAround,
  type Neighbourhood,
} from '../../server/src/reading/around/neighbourhood.ts';
import { buildTimeIndex, type TimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import {
  dialect,
  type GeneratedLog,
  generateLog,
  priority,
  sourceOf,
  type LogOptions,
  type GeneratedRecord,
} from './generatedLog.ts';

/**
 * The parts of a {@link Neighbourhood} that are compared with a brute-force search. Records are given by byte
 * offset.
 */
interface Summary {
  readonly before: number | undefined;
  readonly after: number | undefined;
  readonly nearest: number | undefined;
  readonly hits: readonly number[];
  readonly more: number;
}

const min = (numbers: readonly number[]): number | undefined => {
  const found = numbers.reduce((a, b) => Math.min(a, b), Infinity);
  return Number.isFinite(found) ? found : undefined;
};

function bruteForce(records: readonly GeneratedRecord[], { stamp, from, to, limit }: StampWindow): Summary {
  const distance = (record: GeneratedRecord): number => Math.abs(record.stamp - stamp);
  const before = min(records.filter((record) => record.stamp <= stamp).map(distance));
  const after = min(records.filter((record) => record.stamp > stamp).map(distance));
  const nearestAt = Math.min(before ?? Infinity, after ?? Infinity);
  const window = records.filter((record) => record.stamp >= from && record.stamp <= to);
  const ties = (among: readonly GeneratedRecord[]): GeneratedRecord[] =>
    among.filter((record) => distance(record) === nearestAt);
  const candidates = ties(window).length > 0 ? ties(window) : ties(records);
  const maxSeverity = Math.max(...candidates.map((record) => SEVERITY[record.level]));
  const nearest = candidates.find((record) => SEVERITY[record.level] === maxSeverity);
  const rank = (record: GeneratedRecord): number => (record === nearest ? Infinity : priority(record));
  const hits = [...window]
    .sort((a, b) => rank(b) - rank(a) || distance(a) - distance(b) || a.byteOffset - b.byteOffset)
    .slice(0, limit)
    .sort((a, b) => a.stamp - b.stamp || a.byteOffset - b.byteOffset);
  return {
    before,
    after,
    nearest: nearest?.byteOffset,
    hits: hits.map(({ byteOffset }) => byteOffset),
    more: window.length - hits.length,
  };
}

const SEVERITY = { FATAL: 6, ERROR: 5, WARN: 4, INFO: 3, DEBUG: 2, TRACE: 1 };

const summarise = ({ before, after, nearest, hits, more }: Neighbourhood): Summary => ({
  before,
  after,
  nearest: nearest?.byteOffset,
  hits: hits.map(({ byteOffset }) => byteOffset),
  more,
});

const logs: Record<string, LogOptions> = {
  'in perfect order': { seed: 1, records: 3_000 },
  'disordered by seconds': { seed: 2, records: 4_000, disorder: 5_000 },
  'set back by 2 s': { seed: 3, records: 3_000, disorder: 200, steps: [[0.5, -2_000]] },
  'set back by an hour, and forward again': {
    seed: 4,
    records: 4_000,
    disorder: 200,
    steps: [
      [0.4, -3_600_000],
      [0.8, 3_600_000],
    ],
  },
  'with CRLF and no last line end': {
    seed: 5,
    records: 2_500,
    disorder: 2_000,
    lineEnd: '\r\n',
    lastLineEnd: false,
  },
  'that begins within a stack trace longer than a block': {
    seed: 6,
    records: 1_500,
    disorder: 1_000,
    orphans: 1_200,
  },
  'of a single moment': { seed: 7, records: 900, frozen: true },
  'of one record': { seed: 8, records: 1 },
};

for (const [name, traits] of Object.entries(logs)) {
  describe(`a log ${name}`, () => {
    let log: GeneratedLog;
    let timeIndex: TimeIndex;
    before(async () => {
      log = generateLog(traits);
      timeIndex = await buildTimeIndex(sourceOf(log.bytes), dialect.headerFinder());
    });

    it('gives the same records around a timestamp as a brute-force search', async () => {
      const random = seeded(traits.seed + 100);
      const { min: first, max: last } = timeIndex.range!;
      for (let round = 0; round < 120; round++) {
        const stamp =
          random() < 0.4
            ? oneOf(random, log.records).stamp + randomInt(random, -1, 1)
            : randomInt(random, first - 60_000, last + 60_000);
        const reach = oneOf(random, [0, 1, 100, 5_000, 60_000]);
        const around = {
          stamp,
          from: stamp - reach,
          to: stamp + (random() < 0.8 ? reach : 0),
          limit: randomInt(random, 1, 40),
        };
        const answer = await readAround(sourceOf(log.bytes), dialect, timeIndex, around);
        assert.deepEqual(summarise(answer), bruteForce(log.records, around), JSON.stringify(around));
        for (const record of answer.hits) {
          const {
            level,
            line,
            endLine,
            stamp: at,
          } = log.records.find(({ byteOffset }) => byteOffset === record.byteOffset)!;
          assert.deepEqual(
            [record.level, record.line, record.endLine, record.stamp],
            [level, line, endLine, at],
          );
        }
      }
    });

    it('counts every record if the window covers the whole log', async () => {
      const { min: from, max: to } = timeIndex.range!;
      const answer = await readAround(sourceOf(log.bytes), dialect, timeIndex, {
        stamp: from,
        from,
        to,
        limit: 50,
      });
      assert.equal(answer.hits.length, Math.min(50, log.records.length));
      assert.equal(answer.hits.length + answer.more, log.records.length);
    });
  });
}

describe('reading the records around a timestamp', () => {
  it('reads only the relevant blocks of an ordered file', async () => {
    const log = generateLog({ seed: 31, records: 12_000 });
    const timeIndex = await buildTimeIndex(sourceOf(log.bytes), dialect.headerFinder());
    assert.ok(timeIndex.count > 12);
    const { stamp } = log.records[6_000]!;
    const source = sourceOf(log.bytes);
    await readAround(source, dialect, timeIndex, { stamp, from: stamp - 100, to: stamp + 100, limit: 10 });
    assert.ok(source.reads() <= 4, `${source.reads()} blocks of ${timeIndex.count}`);
  });

  it('gives correct results for concurrent queries of several files', async () => {
    const all = Array.from({ length: 5 }, (_, seed) => generateLog({ seed, records: 2_000, disorder: 500 }));
    const indexed = await Promise.all(
      all.map(async ({ bytes, records }) => {
        const timeIndex = await buildTimeIndex(sourceOf(bytes), dialect.headerFinder());
        return { bytes, records, timeIndex };
      }),
    );
    for (let round = 1; round < 20; round++) {
      await Promise.all(
        indexed.map(async ({ bytes, records, timeIndex }) => {
          const { stamp } = records[100 * round]!;
          const around = { stamp, from: stamp - 2_000 * round, to: stamp + 2_000 * round, limit: 12 };
          const answer = await readAround(sourceOf(bytes), dialect, timeIndex, around);
          assert.deepEqual(summarise(answer), bruteForce(records, around));
        }),
      );
    }
  });

  it('picks the most severe of thousands of records with one timestamp, even outside the window', async () => {
    const line = (level: string): string =>
      `2023-10-24 10:32:31,666 - ${level} [SyncThread:8:FileTxnLog@1] - slow\n`;
    const bytes = Buffer.from(`${line('INFO ').repeat(3_000)}${line('ERROR')}${line('INFO ').repeat(3_000)}`);
    const timeIndex = await buildTimeIndex(sourceOf(bytes), dialect.headerFinder());
    const { min: moment } = timeIndex.range!;
    for (const stamp of [moment, moment - 9_000, moment + 9_000]) {
      const around = { stamp, from: stamp - 10, to: stamp + 10, limit: 3 };
      const { nearest } = await readAround(sourceOf(bytes), dialect, timeIndex, around);
      assert.equal(nearest?.line, 3_000, `from ${stamp - moment} ms`);
    }
  });

  it('finds nothing in a file without records', async () => {
    for (const text of ['', 'nothing of ours\n'.repeat(9_000)]) {
      const source = sourceOf(Buffer.from(text));
      const timeIndex = await buildTimeIndex(source, dialect.headerFinder());
      const answer = await readAround(source, dialect, timeIndex, { stamp: 5, from: 0, to: 10, limit: 10 });
      assert.deepEqual(summarise(answer), {
        before: undefined,
        after: undefined,
        nearest: undefined,
        hits: [],
        more: 0,
      });
    }
  });

  it('propagates an I/O error', async () => {
    const { bytes } = generateLog({ seed: 32, records: 10 });
    const timeIndex = await buildTimeIndex(sourceOf(bytes), dialect.headerFinder());
    const broken = { size: bytes.length, read: () => Promise.reject(new Error('EIO')) };
    await assert.rejects(
      readAround(broken, dialect, timeIndex, { stamp: 0, from: 0, to: 1, limit: 1 }),
      /EIO/,
    );
  });
});
