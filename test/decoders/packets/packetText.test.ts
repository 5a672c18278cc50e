import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { captureOf, type CaptureOptions } from '../../support/captureFile.ts';
import { longCapture } from '../../support/longCapture.ts';
import { readAll } from '../../support/memorySource.ts';
import { readCapture } from '../../support/packetText.ts';

const PINGS = `
  00:50:09.109123 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 win 501 PING 0x1000000a5
  00:50:09.109150 arp
  00:50:09.110001 10.0.0.3:43002 > 10.0.0.5:2888 [P.] seq 7 win 0 PING 0x1000000a5 session 0x5000012a3700000
`;
const PINGS_TEXT = [
  '2026-12-18T00:50:09.109123Z 10.0.0.5:2888         > 10.0.0.3:43002        [P.]  length 20    win 501   PING zxid 0x1000000a5',
  ' 2026-12-18T00:50:09.109150Z no TCP segment, 60 bytes',
  '2026-12-18T00:50:09.110001Z 10.0.0.3:43002        > 10.0.0.5:2888         [P.]  length 32    win 0     PING zxid 0x1000000a5 session 0x5000012a3700000',
];

/** Removes the retransmission and duplicate marks from a line. */
const withoutRepeatMarks = (line: string): string => line.replace(/ (?:retransmission|duplicate)/, '');

async function checkLines(
  packets: string,
  expected: readonly string[],
  options?: CaptureOptions,
): Promise<void> {
  const { lines } = await readCapture(captureOf(packets, options));
  // Remove the column padding, and the part of the timestamp that all lines share.
  const compact = lines.map((line) => line.replace(/ {2,}/g, ' ').replace(/^2026-12-18T00:50:/, ''));
  assert.deepEqual(compact, expected);
}

describe('a capture as text', () => {
  const fileFormats: readonly CaptureOptions[] = [
    {},
    { isBigEndian: true },
    { isNano: true },
    { isNano: true, isBigEndian: true },
    { kind: 'pcapng' },
    { kind: 'pcapng', isBigEndian: true },
    { kind: 'pcapng', isNano: true },
  ];
  for (const options of fileFormats)
    it(`has a line for each packet: ${JSON.stringify(options)}`, async () => {
      const { lines, notes } = await readCapture(captureOf(PINGS, options));
      assert.deepEqual(lines, PINGS_TEXT);
      assert.deepEqual(notes, []);
    });

  /** An Ethernet frame with an IPv4 packet of this protocol. */
  const outerPacket = (protocol: string, ...payload: readonly Buffer[]): Buffer =>
    Buffer.concat([
      hex(`${'00'.repeat(12)}0800 45000000 00000000 40${protocol}0000 c0a80001 c0a80002`),
      ...payload,
    ]);
  const hex = (digits: string): Buffer => Buffer.from(digits.replaceAll(' ', ''), 'hex');
  const tunnels: Record<string, (packet: Buffer) => Buffer> = {
    VXLAN: (packet) => outerPacket('11', hex('c000 12b5 00000000 08000000 00000100'), packet),
    "VXLAN on Linux's port": (packet) =>
      outerPacket('11', hex('c000 2118 00000000 08000000 00000100'), packet),
    'Geneve with an option': (packet) =>
      outerPacket('11', hex('c000 17c1 00000000 01006558 00000100 01020300'), packet),
    'IP in IP': (packet) => outerPacket('04', packet.subarray(14)),
  };
  for (const [name, wrap] of Object.entries(tunnels))
    it(`has the inner packets of ${name}`, async () => {
      const { lines } = await readCapture(captureOf(PINGS, { wrap }));
      assert.deepEqual([lines[0], lines[2]], [PINGS_TEXT[0], PINGS_TEXT[2]]);
    });

  it('does not treat other UDP packets as tunnels', async () => {
    const wrap = (packet: Buffer): Buffer =>
      outerPacket('11', hex('c000 0035 00000000 08000000 00000100'), packet);
    const { lines } = await readCapture(captureOf(PINGS, { wrap }));
    assert.equal(lines.filter((line) => line.includes('no TCP segment')).length, 3);
  });

  it('joins pcapng sections with different byte orders', async () => {
    const parts = [
      captureOf(PINGS, { kind: 'pcapng' }),
      captureOf(PINGS, { kind: 'pcapng', isBigEndian: true }),
    ];
    const { lines } = await readCapture(Buffer.concat(parts));
    assert.deepEqual(lines.map(withoutRepeatMarks), [...PINGS_TEXT, ...PINGS_TEXT]);
  });

  it('shortens IPv6 addresses', () =>
    checkLines('00:50:09.000001 [fd00:0:0:0:0:0:0:5]:2888 > [fd00:0:0:0:0:0:0:3]:43002 [.] seq 1', [
      '09.000001Z [fd00::5]:2888 > [fd00::3]:43002 [.] length 0 win 501',
    ]));

  it('marks retransmissions, but not keep-alive probes', () =>
    checkLines(
      `
      00:50:09.000001 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 PING 0x1
      00:50:09.200001 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 PING 0x1
      00:50:09.300001 10.0.0.5:2888 > 10.0.0.3:43002 [.] seq 20
      00:50:09.400001 10.0.0.5:2888 > 10.0.0.3:43002 [F.] seq 21
      00:50:09.500001 10.0.0.5:2888 > 10.0.0.3:43002 [F.] seq 21
      00:50:10.000001 10.0.0.5:2888 > 10.0.0.3:43002 [S] seq 1`,
      [
        '09.000001Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 PING zxid 0x1',
        '09.200001Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 retransmission PING zxid 0x1',
        '09.300001Z 10.0.0.5:2888 > 10.0.0.3:43002 [.] length 0 win 501',
        '09.400001Z 10.0.0.5:2888 > 10.0.0.3:43002 [F.] length 0 win 501',
        '09.500001Z 10.0.0.5:2888 > 10.0.0.3:43002 [F.] length 0 win 501 retransmission',
        '10.000001Z 10.0.0.5:2888 > 10.0.0.3:43002 [S] length 0 win 501',
      ],
    ));

  it('does not treat a packet on a second interface as a retransmission', () =>
    checkLines(
      `
      00:50:09.000001 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 PING 0x1
      00:50:09.000009 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 PING 0x1
      00:50:09.200001 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 PING 0x1
      00:50:09.200009 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 PING 0x1`,
      [
        '09.000001Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 PING zxid 0x1',
        '09.000009Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 duplicate PING zxid 0x1',
        '09.200001Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 retransmission PING zxid 0x1',
        '09.200009Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 duplicate PING zxid 0x1',
      ],
    ));

  it('decodes a non-default quorum port, starting at its first ping', () =>
    checkLines(
      `
      00:50:09.000001 10.0.0.5:2182 > 10.0.0.3:43002 [P.] seq 1 COMMIT 0x1
      00:50:09.100001 10.0.0.5:2182 > 10.0.0.3:43002 [P.] seq 21 PING 0x1
      00:50:09.200001 10.0.0.5:2182 > 10.0.0.3:43002 [P.] seq 41 COMMIT 0x2`,
      [
        '09.000001Z 10.0.0.5:2182 > 10.0.0.3:43002 [P.] length 20 win 501',
        '09.100001Z 10.0.0.5:2182 > 10.0.0.3:43002 [P.] length 20 win 501 PING zxid 0x1',
        '09.200001Z 10.0.0.5:2182 > 10.0.0.3:43002 [P.] length 20 win 501 COMMIT zxid 0x2',
      ],
    ));

  it('decodes the first quorum packet of a TCP segment, and nothing in the middle of a quorum packet', () =>
    checkLines(
      `
      00:50:09.000001 10.0.0.5:2888 > 10.0.0.3:43002 [.] seq 1 COMMIT 0x1 + 10 bytes
      00:50:09.000002 10.0.0.5:2888 > 10.0.0.3:43002 [.] seq 31 500 bytes
      00:50:09.000003 10.0.0.5:2888 > 10.0.0.3:43002 [.] seq 531 PROPOSAL 0x2 session 0x3 + COMMIT 0x2
      00:50:09.000004 10.0.0.5:2888 > 10.0.0.3:43002 [.] seq 611 ACK 0x3`,
      [
        '09.000001Z 10.0.0.5:2888 > 10.0.0.3:43002 [.] length 30 win 501 COMMIT zxid 0x1',
        '09.000002Z 10.0.0.5:2888 > 10.0.0.3:43002 [.] length 500 win 501',
        '09.000003Z 10.0.0.5:2888 > 10.0.0.3:43002 [.] length 80 win 501 PROPOSAL zxid 0x2 session 0x3',
        '09.000004Z 10.0.0.5:2888 > 10.0.0.3:43002 [.] length 20 win 501 ACK zxid 0x3',
      ],
    ));

  it('reads packets that were truncated to 96 bytes', () =>
    checkLines(
      `
      00:50:09.000001 10.0.0.5:2888 > 10.0.0.3:43002 [.] seq 1 PROPOSAL 0x2 session 0x3 + COMMIT 0x2
      00:50:09.000002 10.0.0.3:43002 > 10.0.0.5:2888 [P.] seq 1 REQUEST session 0x3000012d2570000`,
      [
        '09.000001Z 10.0.0.5:2888 > 10.0.0.3:43002 [.] length 80 win 501 PROPOSAL zxid 0x2 session 0x3',
        '09.000002Z 10.0.0.3:43002 > 10.0.0.5:2888 [P.] length 60 win 501 REQUEST session 0x3000012d2570000',
      ],
      { snapLength: 96 },
    ));

  it('reports a truncated file, and shows the packets before the end', async () => {
    const { lines, notes } = await readCapture(captureOf(PINGS).subarray(0, -1));
    assert.deepEqual(lines, PINGS_TEXT.slice(0, 2));
    assert.deepEqual(notes, ['the last packet is incomplete (the file is truncated or still being written)']);
  });

  for (const kind of ['pcap', 'pcapng'] as const)
    it(`resumes after damaged bytes in a ${kind}`, async () => {
      const start = kind === 'pcap' ? 24 : 64;
      const bytes = Buffer.from(captureOf(PINGS.repeat(4), { kind }));
      bytes.fill(0xff, start, start + 50);
      const { lines, notes } = await readCapture(bytes);
      assert.deepEqual(lines.slice(-9).map(withoutRepeatMarks), [
        ...PINGS_TEXT,
        ...PINGS_TEXT,
        ...PINGS_TEXT,
      ]);
      assert.match(notes.join(), /^skipped \d+ damaged bytes at offset \d+$/);
    });

  it('finds the next packet after damage if all packets are equally long', async () => {
    const times = Array.from({ length: 3_000 }, (_, at) => Date.UTC(2026, 11, 18) + at);
    const bytes = Buffer.from(longCapture(times, 'pcapng of mixed resolutions'));
    bytes.fill(0xff, 1_000, 1_010);
    const { lines, notes } = await readCapture(bytes);
    assert.equal(lines.length, times.length - 1);
    assert.match(notes.join(), /^skipped \d\d damaged bytes at offset \d+$/);
  });

  it('prints the same line whichever block is read first', async () => {
    const packets = Array.from({ length: 40_000 }, (_, at) => {
      const time = `00:${String(Math.floor(at / 6000)).padStart(2, '0')}:09.${String(at).padStart(6, '0')}`;
      return `${time} 10.0.0.5:2888 > 10.0.0.${at % 7}:43002 [.] seq ${Math.floor(at / 21) * 20} PING 0x1`;
    });
    const { open, index, layout } = await readCapture(captureOf(packets.join('\n'), { snapLength: 96 }));
    const whole = await readAll(open());
    const part = new Uint8Array(1000);
    for (const position of [whole.length - 1000, 5_000_000, 3_333_333, 0]) {
      await open().read(part, position);
      assert.equal(Buffer.from(part).toString(), whole.subarray(position, position + 1000).toString());
    }
    assert.ok((index.starts.at(-1) ?? 0) > 2 * layout.trackingWindowBytes, 'several tracking windows');
  });
});
