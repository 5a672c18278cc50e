import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { layoutOf } from '../../server/src/decoders/packets/layout.ts';
import { indexPackets } from '../../server/src/decoders/packets/packetIndex.ts';
import { PacketPrinter } from '../../server/src/decoders/packets/packetPrinter.ts';
import { PacketText } from '../../server/src/decoders/packets/packetText.ts';
import { firstSection } from '../../server/src/decoders/packets/sections.ts';
import { fileKindOf } from '../../server/src/decoders/transactions/layout.ts';
import { snapshotText } from '../../server/src/decoders/transactions/snapshotText.ts';
import { indexTransactions } from '../../server/src/decoders/transactions/transactionIndex.ts';
import {
  TransactionBlocks,
  TransactionText,
} from '../../server/src/decoders/transactions/transactionText.ts';
import { archiveFormatOf } from '../../server/src/decoders/unpack/archiveFormat.ts';
import { Damaged, LimitReached, LIMITS } from '../../server/src/decoders/unpack/limits.ts';
import { tarEntries } from '../../server/src/decoders/unpack/tar.ts';
import { TAR_BLOCK } from '../../server/src/decoders/unpack/tarHeader.ts';
import { unpackFile } from '../support/unpackFile.ts';
import { zipEntries } from '../../server/src/decoders/unpack/zip.ts';
import { captureOf } from '../support/captureFile.ts';
import { COMPRESSED, UNCOMPRESSED_TEXT } from '../support/compressedText.ts';
import { readAll, MemorySource } from '../support/memorySource.ts';
import { tarball } from '../support/tarball.ts';
import { dataFile } from '../support/tcpmonData.ts';
import { decodeTcpmon } from '../support/tcpmonText.ts';
import { snapshot, transactionLog } from '../support/transactionLog.ts';
import { zipFile } from '../support/zipFile.ts';
import { type Property, property } from './property.ts';

const TRANSACTIONS = transactionLog(
  `2026-12-18T00:49:57.123Z 0x4 0x1 0x100000004 setData /config
   2026-12-18T00:49:58.123Z 0x4 0x0 0x100000005 createSession 4000
   2026-12-18T00:49:59.123Z 0x4 0x2 0x100000006 multi create=/a delete=/b
   2026-12-18T00:50:00.123Z 0x4 0x3 0x100000007 error -101
   2026-12-18T00:50:01.123Z 0x4 0x4 0x100000008 closeSession`,
  64,
);
const SNAPSHOT = snapshot('0x4 4000\n0x5 10000\n0x6 30000');
const PACKETS = `
  00:50:09.109123 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 win 501 PING 0x1000000a5 + ACK 0x1
  00:50:09.109200 arp
  00:50:09.209123 10.0.0.3:43002 > 10.0.0.5:2888 [P.] seq 1 win 501 REQUEST session 0x4
  00:50:09.309123 10.0.0.3:43002 > 10.0.0.5:3888 [P.] seq 1 win 501 VOTE LOOKING for 3 at 0x1 in 1
  00:50:10.109123 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 win 501 PING 0x1000000a5
  00:50:11.109123 10.0.0.5:2888 > 10.0.0.3:43002 [R] seq 90 win 0`;
const CAPTURES = {
  pcap: captureOf(PACKETS),
  pcapng: captureOf(PACKETS, { kind: 'pcapng' }),
  'pcap, big endian': captureOf(PACKETS, { isBigEndian: true }),
};
const DATA = dataFile(1_698_114_690, 4);
const LOG = Buffer.from(UNCOMPRESSED_TEXT);
const TAR = await tarball({ 'a/zookeeper.log': LOG.subarray(0, 900), 'b.log': LOG.subarray(0, 20) });
const ZIP = zipFile([
  { name: 'a/zookeeper.log', bytes: LOG },
  { name: 'b.log', bytes: LOG.subarray(0, 20), isStored: true },
]);
const STREAMS = { ...COMPRESSED, gzip: gzipSync(LOG) };

export const BINARY_SAMPLES: readonly Uint8Array[] = [
  TRANSACTIONS,
  SNAPSHOT,
  ...Object.values(CAPTURES),
  TAR,
  ZIP,
];

const nameIn = <Files extends object>(files: Files): fc.Arbitrary<keyof Files> =>
  fc.constantFrom(...(Object.keys(files) as (keyof Files)[]));

interface Damage {
  /** Each change overwrites `width` bytes with `value`. `at` is the position in thousandths of the file. */
  readonly changes: readonly (readonly [at: number, value: number, width: number])[];
  /** The thousandths of the file that remain after truncation. */
  readonly left: number;
}

const damages: fc.Arbitrary<Damage> = fc.record({
  changes: fc.array(
    fc.tuple(
      fc.nat(1000),
      fc.constantFrom(0, 1, 0x7f, 0x80, 0xff, 0x10, 0xde),
      fc.integer({ min: 1, max: 8 }),
    ),
    {
      maxLength: 3,
    },
  ),
  left: fc.oneof(fc.constant(1000), fc.nat(1000)),
});

function damaged(bytes: Uint8Array, { changes, left }: Damage): Buffer {
  const copy = Buffer.from(bytes);
  for (const [at, value, width] of changes) {
    const start = Math.floor((at * copy.length) / 1001);
    copy.subarray(start, start + width).fill(value);
  }
  return copy.subarray(0, Math.ceil((left * copy.length) / 1000));
}

async function joined(parts: AsyncIterable<Uint8Array>): Promise<string> {
  const all: Uint8Array[] = [];
  for await (const part of parts) all.push(part);
  return Buffer.concat(all).toString('latin1');
}

/** Runs `work`, ignoring the errors that damaged archives are expected to raise. */
async function ignoringDamage(work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof Damaged || error instanceof LimitReached)) throw error;
  }
}

const pieces = fc.integer({ min: 50, max: 5_000 });

export async function checkTransactions(bytes: Buffer, pieceBytes: number): Promise<void> {
  if (fileKindOf(bytes) !== 'log') return;
  const raw = new MemorySource(bytes);
  const index = await indexTransactions(raw);
  const text = (): TransactionText => new TransactionText(raw, new TransactionBlocks(index));
  const whole = await readAll(text());
  assert.match(whole.toString(), /\n$/);
  assert.deepEqual(await readAll(text(), pieceBytes), whole);
}

export async function checkSnapshot(bytes: Buffer): Promise<void> {
  if (fileKindOf(bytes) !== 'snapshot') return;
  const text = await joined(snapshotText(new MemorySource(bytes), 'snapshot.700000002'));
  assert.match(text, /^snapshot of zxid 0x700000002, \d+ sessions\n/);
}

export async function checkCapture(bytes: Buffer, pieceBytes: number): Promise<void> {
  const first = firstSection(bytes);
  if (!first || 'refusal' in first) return;
  const index = await indexPackets(new MemorySource(bytes), first);
  const layout = await layoutOf(new MemorySource(bytes), index);
  const text = (): PacketText => new PacketText(new MemorySource(bytes), new PacketPrinter(index, layout));
  assert.deepEqual(await readAll(text(), pieceBytes), await readAll(text()));
}

/** Lists an archive, and returns the names of the files that it found or reported as skipped. */
export async function checkArchive(bytes: Buffer): Promise<string[]> {
  const kind = archiveFormatOf(bytes);
  if (kind !== 'tar' && kind !== 'zip') return [];
  const entriesOf = kind === 'tar' ? tarEntries : zipEntries;
  const names: string[] = [];
  await ignoringDamage(async () => {
    const entries = entriesOf(new MemorySource(bytes), LIMITS, {}, (_, name) => names.push(name));
    for await (const { name } of entries) {
      assert.equal(typeof name, 'string');
      names.push(name);
    }
  });
  return names;
}

/** Returns the files that precede the damage in a copy of {@link TAR}, or in the directory of {@link ZIP}. */
function namesBeforeDamage(kind: 'tar' | 'zip', bytes: Buffer): string[] {
  const archive = kind === 'tar' ? TAR : ZIP;
  const isIntact = (from: number, to: number): boolean =>
    bytes.subarray(from, to).equals(archive.subarray(from, to));
  const names = ['a/zookeeper.log', 'b.log'];
  // A name is in a block of PAX records, and the next block is the file's own header.
  const headerEnd = (name: string): number => (Math.floor(TAR.indexOf(name) / TAR_BLOCK) + 2) * TAR_BLOCK;
  if (kind === 'tar') return names.filter((name) => isIntact(0, headerEnd(name)));
  // A zip is recognised by its first bytes, and its directory is found through the end record.
  if (!isIntact(0, 4) || !isIntact(ZIP.lastIndexOf('PK\x05\x06'), ZIP.length)) return [];
  return names.filter((name) => isIntact(ZIP.indexOf('PK\x01\x02'), ZIP.lastIndexOf(name) + name.length));
}

export const binaryProperties: readonly Property[] = [
  property(
    'a damaged transaction log is printed the same in pieces of any size',
    fc.tuple(damages, pieces),
    ([damage, pieceBytes]) => checkTransactions(damaged(TRANSACTIONS, damage), pieceBytes),
  ),
  property('a damaged snapshot is printed up to its end', damages, (damage) =>
    checkSnapshot(damaged(SNAPSHOT, damage)),
  ),
  property(
    'a damaged capture is printed the same in pieces of any size',
    fc.tuple(nameIn(CAPTURES), damages, pieces),
    ([kind, damage, pieceBytes]) => checkCapture(damaged(CAPTURES[kind], damage), pieceBytes),
  ),
  property(
    'damaged tcpmon data is printed the same in pieces of any size',
    fc.tuple(damages, pieces),
    async ([damage, pieceBytes]) => {
      const { open, text } = await decodeTcpmon([damaged(DATA, damage)]);
      assert.equal((await readAll(open().source, pieceBytes)).toString(), text);
    },
    20,
  ),
  property(
    'compressed data is decompressed up to the damage, and never silently wrong',
    fc.tuple(nameIn(STREAMS), damages, pieces),
    async ([packing, damage, pieceBytes]) => {
      const bytes = damaged(STREAMS[packing], damage);
      if (archiveFormatOf(bytes) !== packing) return;
      const { source, problem } = await unpackFile(new MemorySource(bytes), packing);
      const text = (await readAll(source, pieceBytes)).toString();
      // zstd data may begin with an empty frame. Truncated right after that, it is still valid.
      assert.ok(
        problem !== undefined || text === UNCOMPRESSED_TEXT || text === '',
        `${text.length} characters`,
      );
    },
    50,
  ),
  property(
    'a damaged archive is listed up to the damage',
    fc.tuple(fc.constantFrom('tar', 'zip'), damages),
    async ([kind, damage]) => {
      const bytes = damaged(kind === 'tar' ? TAR : ZIP, damage);
      const expected = namesBeforeDamage(kind, bytes);
      assert.deepEqual((await checkArchive(bytes)).slice(0, expected.length), expected);
    },
  ),
  property(
    'detecting the compression of any bytes never throws',
    fc.uint8Array({ maxLength: 300 }),
    (bytes) => {
      archiveFormatOf(bytes);
      firstSection(bytes);
    },
  ),
];
