import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detectAny } from '../../server/src/formats/detect.ts';
import { readAround, type Neighbourhood } from '../../server/src/reading/around/neighbourhood.ts';
import { probe } from '../../server/src/reading/around/probe.ts';
import { ProbedHeaders } from '../../server/src/reading/around/probedHeaders.ts';
import { readAroundUnindexed } from '../../server/src/reading/around/readAroundUnindexed.ts';
import { buildTimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import type { ByteSource } from '../../server/src/reading/source/byteSource.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import { dialect, generateLog, sourceOf, type LogOptions } from './generatedLog.ts';

/** Summarises a result without line numbers, since a probe bisects the file and never counts its lines. */
const summarise = ({ before, after, nearest, hits, more }: Neighbourhood) => ({
  before,
  after,
  more,
  nearest: nearest?.byteOffset,
  hits: hits.map(({ byteOffset, stamp, message }) => [byteOffset, stamp, message]),
});

interface ProbeCase extends LogOptions {
  /** The number of queries. The default is 100. */
  readonly questions?: number;
}

const logs: Record<string, ProbeCase> = {
  'in perfect order': { seed: 41, records: 20_000 },
  'disordered by seconds': { seed: 42, records: 20_000, disorder: 5_000 },
  'set back by 2 s': { seed: 43, records: 20_000, disorder: 200, steps: [[0.5, -2_000]] },
  'with CRLF and no last line end': {
    seed: 44,
    records: 20_000,
    disorder: 2_000,
    lineEnd: '\r\n',
    lastLineEnd: false,
  },
  'that begins within a long stack trace': { seed: 45, records: 9_000, disorder: 1_000, orphans: 3_000 },
  // All records have one timestamp. Queries for it read the whole log and hardly differ, so fewer are run.
  'of a single moment': { seed: 46, records: 9_000, frozen: true, questions: 25 },
  'of one record': { seed: 47, records: 1 },
};

for (const [name, { questions = 100, ...traits }] of Object.entries(logs)) {
  it(`probing a log ${name} gives the same results as reading all of it`, async () => {
    const log = generateLog(traits);
    const source = sourceOf(log.bytes);
    const timeIndex = await buildTimeIndex(source, dialect.headerFinder());
    const { min: first, max: last } = timeIndex.range ?? assert.fail('no stamps');
    const random = seeded(traits.seed);
    const sharedHeads = new ProbedHeaders();
    for (let round = 0; round < questions; round++) {
      const stamp =
        random() < 0.4
          ? oneOf(random, log.records).stamp + randomInt(random, -1, 1)
          : randomInt(random, first - 60_000, last + 60_000);
      const reach = oneOf(random, [0, 100, 5_000, 60_000]);
      const around = { stamp, from: stamp - reach, to: stamp + reach, limit: randomInt(random, 1, 40) };
      const headers = round % 2 === 0 ? sharedHeads : new ProbedHeaders();
      const probed = await probe(source, dialect, around, { probed: headers });
      assert.ok(probed);
      const unread = await readAroundUnindexed(source, dialect, around, headers);
      assert.ok(unread);
      const expected = summarise(await readAround(source, dialect, timeIndex, around));
      assert.deepEqual(summarise(unread), expected, JSON.stringify(around));
      assert.deepEqual(
        summarise(await readAround(source, dialect, probed, around)),
        expected,
        JSON.stringify(around),
      );
    }
  });
}

const HEADERS = /^(\S+ \S+) \[myid:8\] - (\w+) +\[(\w+):8:(\w+)@\d+\] - /gm;
const LAYOUTS: Record<string, string> = {
  'in the layout of Kafka': '[$1] $2 $3 of $4 (org.apache.zookeeper.server.persistence.FileTxnLog)',
  'of another program': '$1 [http-$3] $2 Order placed ',
};

for (const [name, header] of Object.entries(LAYOUTS)) {
  it(`probing a log ${name} gives the same results as reading all of it`, async () => {
    const log = generateLog({ seed: 51, records: 9_000, disorder: 2_000 });
    const text = Buffer.from(log.bytes).toString().replace(HEADERS, header);
    const found = detectAny({ name: 'server.log', lines: text.slice(0, 60_000).split('\n') });
    const layout = found?.dialect ?? assert.fail('its dates are found');
    assert.equal(layout.headerShape, undefined);
    const source = sourceOf(Buffer.from(text));
    const timeIndex = await buildTimeIndex(source, layout.headerFinder());
    const random = seeded(52);
    for (let round = 0; round < 40; round++) {
      const { stamp } = oneOf(random, log.records);
      const around = { stamp, from: stamp - 5_000, to: stamp + 5_000, limit: randomInt(random, 1, 40) };
      const unread = await readAroundUnindexed(source, layout, around, new ProbedHeaders());
      assert.ok(unread && unread.hits.length > 0);
      assert.deepEqual(summarise(unread), summarise(await readAround(source, layout, timeIndex, around)));
    }
  });
}

describe('probing a log for a time by bisection', () => {
  it('reads little of a file, and hardly more of one four times as large', async () => {
    const bytesRead = async (records: number): Promise<number> => {
      const log = generateLog({ seed: 48, records });
      const source = sourceOf(log.bytes);
      let read = 0;
      const counted = {
        ...source,
        read: (into: Uint8Array, position: number) => {
          read += into.length;
          return source.read(into, position);
        },
      };
      const { stamp } = log.records[Math.floor(records * 0.7)] ?? assert.fail();
      await probe(counted, dialect, { from: stamp - 1_000, to: stamp + 1_000 });
      return read;
    };
    const small = await bytesRead(30_000);
    const large = await bytesRead(120_000);
    assert.ok(small < 2 << 20, `${small} bytes`);
    assert.ok(large < 1.3 * small, `${small} bytes of one, ${large} of four times as much`);
  });

  it('reads less of a file that was probed before', async () => {
    const log = generateLog({ seed: 50, records: 60_000 });
    const source = sourceOf(log.bytes);
    let reads = 0;
    const read: ByteSource['read'] = (into, position) => {
      reads++;
      return source.read(into, position);
    };
    const sharedHeads = new ProbedHeaders();
    const readsAt = async (share: number): Promise<number> => {
      const { stamp } = log.records[share * 60_000] ?? assert.fail();
      const before = reads;
      await probe({ ...source, read }, dialect, { from: stamp, to: stamp }, { probed: sharedHeads });
      return reads - before;
    };
    const first = await readsAt(0.7);
    await readsAt(0.3);
    const again = await readsAt(0.7);
    const beside = await readsAt(0.71);
    assert.ok(again < first - 4 && beside < first - 3, `${first} reads, again ${again}, beside ${beside}`);
  });

  it('returns undefined for huge lines, a file without records, or a format that is not in time order', async () => {
    const long = `2023-10-24 10:32:31,666 - INFO  [a:B@1] - ${'x'.repeat(9 << 20)}\n`;
    const around = { from: 0, to: 1 };
    assert.equal(await probe(sourceOf(Buffer.from(long.repeat(2))), dialect, around), undefined);
    assert.equal(
      await probe(sourceOf(Buffer.from('nothing of ours\n'.repeat(99_999))), dialect, around),
      undefined,
    );
    const { isInOrder, ...plain } = dialect;
    assert.ok(isInOrder);
    assert.equal(await probe(sourceOf(generateLog({ seed: 1, records: 9 }).bytes), plain, around), undefined);
  });

  it('stops when cancelled, and propagates an I/O error', async () => {
    const { bytes } = generateLog({ seed: 49, records: 9_000 });
    const signal = AbortSignal.abort(new Error('enough'));
    await assert.rejects(probe(sourceOf(bytes), dialect, { from: 0, to: 1 }, { signal }), /enough/);
    const broken = { size: bytes.length, read: () => Promise.reject(new Error('EIO')) };
    await assert.rejects(probe(broken, dialect, { from: 0, to: 1 }), /EIO/);
  });
});
