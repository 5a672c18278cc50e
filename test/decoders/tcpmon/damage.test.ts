import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { randomInt, seeded } from '../../log/random.ts';
import {
  counters,
  dataFile,
  encode,
  frame,
  metric,
  nested,
  recordsOfSecond,
  text,
  varint,
} from '../../support/tcpmonData.ts';
import { decodeTcpmon } from '../../support/tcpmonText.ts';

const FIRST_SECOND = 1_698_114_690;
const records = Array.from({ length: 8 }, (_, index) => recordsOfSecond(FIRST_SECOND + index)).flat();
const intactFile = Buffer.concat(records);
const textOf = async (bytes: Uint8Array): Promise<string> => (await decodeTcpmon([bytes])).text;

/** Returns the data file with one record replaced. */
const withRecord = (index: number, record: Uint8Array): Buffer =>
  Buffer.concat(records.map((original, at) => (at === index ? record : original)));
const withoutRecord = (index: number): Buffer => withRecord(index, new Uint8Array());

async function check(
  bytes: Uint8Array,
  intact: Uint8Array,
  notes: readonly (string | RegExp)[],
): Promise<void> {
  const decoded = await decodeTcpmon([bytes]);
  assert.equal(decoded.text, await textOf(intact));
  assert.equal(decoded.notes.length, notes.length, decoded.notes.join('\n'));
  notes.forEach((note, index) =>
    typeof note === 'string'
      ? assert.equal(decoded.notes[index], note)
      : assert.match(decoded.notes[index] ?? '', note),
  );
}

const offsetOf = (index: number): number =>
  records.slice(0, index).reduce((sum, { length }) => sum + length, 0);
const formatCount = (value: number): string => value.toLocaleString('en-US');
const gapNote = (index: number): string =>
  `bytes ${formatCount(offsetOf(index))} to ${formatCount(offsetOf(index + 1) - 1)} are damaged and were skipped`;

describe('a damaged tcpmon data file', () => {
  it('is read up to a truncated body or header', async () => {
    const [last, size] = [records.length - 1, records.at(-1)!.length];
    const body = size - 6;
    for (let presentBytes = 6; presentBytes < size; presentBytes += 7)
      await check(intactFile.subarray(0, offsetOf(last) + presentBytes), withoutRecord(last), [
        `the last record is truncated (${presentBytes - 6} of ${body} bytes) and was skipped`,
      ]);
    for (let presentBytes = 1; presentBytes < 6; presentBytes++)
      await check(intactFile.subarray(0, offsetOf(last) + presentBytes), withoutRecord(last), [
        `the file ends ${presentBytes} bytes into a record header`,
      ]);
  });

  it('resumes after a wrong magic number', async () => {
    const record = Buffer.from(records[9]!);
    record[0] = 0;
    await check(withRecord(9, record), withoutRecord(9), [gapNote(9)]);
    await check(withRecord(0, Buffer.alloc(records[0]!.length)), withoutRecord(0), [gapNote(0)]);
  });

  it('resumes after an absurd length, without allocating memory for it', async () => {
    for (const length of [2 ** 31, 2 ** 32 - 1, 100_000, records[9]!.length - 5, 1]) {
      const record = Buffer.from(records[9]!);
      record.writeUInt32LE(length, 2);
      await check(withRecord(9, record), withoutRecord(9), [gapNote(9)]);
    }
  });

  it('resumes after a body that is not a message, or has no time', async () => {
    const bodies = [
      Buffer.alloc(50, 0xff),
      encode([
        [
          1,
          nested([
            [1, varint(FIRST_SECOND)],
            [3, text('\u0007')],
          ]),
        ],
      ]),
      encode([[9, varint(1)]]),
      metric('net', 5, []),
      metric('net', -1, []),
      encode([[3, nested([[2, varint(2)]])]]),
      Buffer.from([0x0a, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x01]),
    ];
    for (const body of bodies) {
      const bytes = withRecord(9, frame(body));
      const { text: all, notes } = await decodeTcpmon([bytes]);
      assert.equal(all, await textOf(withoutRecord(9)));
      assert.equal(notes.length, 1);
    }
  });

  it('skips empty records, and fields that a later build may have added', async () => {
    await check(
      Buffer.concat([records[0]!, frame(new Uint8Array()), frame(new Uint8Array()), records[1]!]),
      Buffer.concat([records[0]!, records[1]!]),
      ['2 empty records'],
    );
    const withNewField = frame(Buffer.concat([records[9]!.subarray(6), encode([[1023, text('later')]])]));
    await check(withRecord(9, withNewField), intactFile, []);
  });

  it('reads host counters in both the old and the new format', async () => {
    const old = counters(FIRST_SECOND, { 16: 263_199 });
    const all = await textOf(
      Buffer.concat([frame(old), frame(counters(FIRST_SECOND + 1, { 311: 263_199 }))]),
    );
    assert.match(all, /^net,Hostname=node-9 TcpSegmentsRetransmitted=263199 1698114690$/m);
    assert.match(all, /^net,Hostname=node-9 TcpRetransSegs=263199 1698114691$/m);
  });

  it('reports when it has no valid record', async () => {
    const noise = Buffer.alloc(5_000, 'no record ');
    const { text: all, notes, index } = await decodeTcpmon([noise]);
    assert.deepEqual([all, notes], ['', ['the last 5,000 bytes (from offset 0) contain no valid record']]);
    assert.equal(index.timeIndex.range, undefined);
    assert.deepEqual((await decodeTcpmon([new Uint8Array()])).notes, []);
  });

  it('describes a few damaged sections, and counts the others', async () => {
    const many = Buffer.concat(records.flatMap((record) => [record, Buffer.from('xx')]));
    const { text: all, notes } = await decodeTcpmon([many]);
    assert.equal(all, await textOf(intactFile));
    assert.equal(notes.length, 5);
    assert.match(notes.at(-1) ?? '', /^other damaged sections: 20$/);
  });

  it('is not read to its end if it consists only of frame headers', async () => {
    const header = frame(
      encode([[3, { bytes: Buffer.concat([encode([[1, varint(FIRST_SECOND)]]), Buffer.alloc(7, 0xff)]) }]]),
    );
    const { notes } = await decodeTcpmon([Buffer.concat(Array.from({ length: 20_000 }, () => header))]);
    assert.match(notes.join(), /^reading stopped at offset 0 because too much of the file is damaged$/);
    const magics = Buffer.alloc(1 << 20, Uint8Array.of(0xde, 0xad));
    assert.match((await decodeTcpmon([magics])).notes.join(), /reading stopped at offset 0/);
  });

  it('keeps every undamaged record, and prints at most one wrong line, wherever the damage is', async () => {
    const random = seeded(31);
    const intact = new Set((await textOf(intactFile)).split('\n'));
    const linesByRecord = await Promise.all(
      records.map(async (record) => (await textOf(record)).split('\n')),
    );
    for (let round = 0; round < 150; round++) {
      const bytes = Buffer.from(intactFile);
      const from = randomInt(random, 0, bytes.length - 1);
      const to = Math.min(bytes.length, from + randomInt(random, 1, 400));
      const cut =
        round % 2 === 0
          ? Buffer.concat([bytes.subarray(0, from), bytes.subarray(to)])
          : bytes.fill(0, from, to);
      const lines = (await textOf(cut)).split('\n');
      const unexpected = lines.filter((line) => !intact.has(line));
      // Records have no checksum, so a changed value goes unnoticed if its record still parses.
      assert.ok(unexpected.length <= 1, `round ${round}: ${unexpected[1]}`);
      const printed = new Set(lines);
      const lost = linesByRecord
        .filter((_, index) => offsetOf(index + 1) <= from || offsetOf(index) >= to)
        .flat()
        .filter((line) => !printed.has(line));
      assert.equal(lost.length, 0, `round ${round}, bytes ${from} to ${to}: ${lost[0]}`);
    }
  });

  it('is skipped, and the other files are read in time order', async () => {
    const [early, late] = [dataFile(FIRST_SECOND, 3), dataFile(FIRST_SECOND + 3, 2)];
    const { text: all, notes } = await decodeTcpmon([late, Buffer.from('noise'), early, new Uint8Array()]);
    assert.equal(all, await textOf(Buffer.concat([early, late])));
    assert.equal(notes.length, 1);
  });
});
