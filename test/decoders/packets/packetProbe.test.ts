import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { describe, it } from 'node:test';
import { firstStampOf } from '../../../server/src/files/archives/archivedLog.ts';
import { isLog } from '../../../server/src/files/logFile.ts';
import { openLogFile } from '../../../server/src/files/openLogFile.ts';
import { packets } from '../../../server/src/formats/packets/index.ts';
import {
  packetForKey,
  packetKey,
  timeIndexOfPackets,
} from '../../../server/src/decoders/packets/packetIndex.ts';
import { LINE_BYTES } from '../../../server/src/decoders/packets/packetLine.ts';
import { PacketPrinter } from '../../../server/src/decoders/packets/packetPrinter.ts';
import { type ProbedPart, probePackets } from '../../../server/src/decoders/packets/packetProbe.ts';
import { PacketText } from '../../../server/src/decoders/packets/packetText.ts';
import { firstSection } from '../../../server/src/decoders/packets/sections.ts';
import {
  type Neighbourhood,
  readAround,
  type StampWindow,
} from '../../../server/src/reading/around/neighbourhood.ts';
import { ArchiveFolder } from '../../support/archiveFolder.ts';
import { captureOf } from '../../support/captureFile.ts';
import { longCapture, type LongCaptureFormat } from '../../support/longCapture.ts';
import { MemorySource } from '../../support/memorySource.ts';
import { type DecodedCapture, readCapture } from '../../support/packetText.ts';
import { dialectOf } from '../../support/section.ts';

const START = Date.UTC(2026, 11, 18);
const COUNT = 60_000;
/** An hour without packets. */
const SILENCE_MS = 3_600_000;

/**
 * Twenty packets per second, with an hour of silence in the middle. One in a hundred is four seconds late.
 */
const TIMES = Array.from(
  { length: COUNT },
  (_, at) => START + at * 50 + (at > COUNT / 2 ? SILENCE_MS : 0) - (at > 100 && at % 100 === 0 ? 4_000 : 0),
);
const dialect = dialectOf(
  packets,
  '2026-12-18T00:00:00.000000Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501',
);

function partAround(bytes: Uint8Array, around: StampWindow): Promise<ProbedPart | undefined> {
  const first = firstSection(bytes);
  assert.ok(first && !('refusal' in first));
  return probePackets(new MemorySource(bytes), first, around);
}

/** Returns the user-visible parts of an answer, with the line of each hit. */
const visibleParts = (
  { before, after, more, nearest, hits }: Neighbourhood,
  lineOf: (byte: number) => number,
): object => ({
  before,
  after,
  more,
  records: [nearest, ...hits].map(
    (hit) =>
      hit && { line: lineOf(hit.byteOffset), stamp: hit.stamp, message: hit.message, level: hit.level },
  ),
});

async function checkInstant(
  bytes: Uint8Array,
  { index, open }: DecodedCapture,
  stamp: number,
): Promise<void> {
  const around: StampWindow = { stamp, from: stamp - 2_000, to: stamp + 2_000, limit: 20 };
  const timeIndex = timeIndexOfPackets(index, LINE_BYTES);
  const whole = await readAround(open(), dialect, timeIndex, around);
  const part = await partAround(bytes, around);
  assert.ok(part, `a part around ${new Date(stamp).toISOString()}`);
  const text = new PacketText(new MemorySource(bytes), new PacketPrinter(part.index, part.layout));
  const found = await readAround(text, dialect, timeIndexOfPackets(part.index, LINE_BYTES), around);
  const lineOf = (byte: number): number => packetForKey(index, packetKey(part.index, byte / LINE_BYTES));
  assert.deepEqual(
    visibleParts(found, lineOf),
    visibleParts(whole, (byte) => byte / LINE_BYTES),
  );
}

describe('a capture that is not indexed', () => {
  for (const format of [
    'pcap',
    'pcap of nanoseconds',
    'pcapng of mixed resolutions',
  ] as const satisfies LongCaptureFormat[])
    it(`gives the same answer around an instant as the full index: ${format}`, async () => {
      const bytes = longCapture(TIMES, format);
      const whole = await readCapture(bytes);
      const last = TIMES.at(-1) ?? 0;
      const instants = [0, 0.1, 0.3, 0.31, 0.5, 0.7, 0.99, 1].map(
        (fraction) => START + fraction * (last - START),
      );
      for (const stamp of [START - 60_000, ...instants, last + 60_000])
        await checkInstant(bytes, whole, stamp);
    });

  it('is only partly read', async () => {
    const bytes = longCapture(TIMES, 'pcap');
    const source = new MemorySource(bytes);
    const first = firstSection(bytes);
    assert.ok(first && !('refusal' in first));
    const at = START + 100_000;
    assert.ok(await probePackets(source, first, { from: at, to: at }));
    assert.ok(source.bytesRead < bytes.length, `${source.bytesRead} bytes`);
  });

  it('knows its first timestamp from when it was opened', async () => {
    const folder = new ArchiveFolder();
    const uri = folder.write('trace.pcap', longCapture(TIMES.slice(0, 9), 'pcap'));
    const log = await openLogFile(uri);
    assert.ok(isLog(log));
    rmSync(folder.at('trace.pcap'));
    assert.equal(await firstStampOf(log), TIMES[0]);
  });

  it('is read in full if a partial read could be wrong', async () => {
    const at = START + 2_500_000;
    const around: StampWindow = { stamp: at, from: at, to: at, limit: 1 };
    const [early, late] = [TIMES.slice(0, COUNT / 2), TIMES.slice(COUNT / 2)];
    const setBack = longCapture([...late, ...early], 'pcap');
    assert.equal(await partAround(setBack, around), undefined, 'a clock that was set back');
    const sections = [early, late].map((times) => longCapture(times, 'pcapng of mixed resolutions'));
    const later = { ...around, stamp: late[9] ?? 0, from: late[9] ?? 0, to: late[9] ?? 0 };
    assert.equal(await partAround(Buffer.concat(sections), later), undefined, 'several sections');
    const damaged = Buffer.from(longCapture(TIMES, 'pcap'));
    damaged.fill(0xff, Math.floor(damaged.length * 0.3), Math.floor(damaged.length * 0.7));
    assert.equal(await partAround(damaged, around), undefined, 'damage');
    assert.equal(await partAround(captureOf(''), around), undefined, 'no packet');
  });
});
