/** How a capture is stored. */
export interface CaptureOptions {
  readonly kind?: 'pcap' | 'pcapng';
  readonly isBigEndian?: boolean;
  readonly isNano?: boolean;
  /** `raw` has no link-layer header before IP. */
  readonly link?: 'ethernet' | 'raw';
  /** The snapshot length: how many bytes of each packet are kept. */
  readonly snapLength?: number;
  /** Changes each packet, for example by wrapping it in a tunnel. */
  readonly wrap?: (packet: Buffer) => Buffer;
}

const LINKS = { ethernet: 1, raw: 101 };
const DAY = Date.UTC(2026, 11, 18);
const FLAGS: Readonly<Record<string, number>> = { F: 1, S: 2, R: 4, P: 8, '.': 16 };

/**
 * Writes a capture of 2026-12-18. Each line is a packet, optionally followed by its messages:
 *
 *     00:50:09.109123 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 win 501 PING 0x1000000a5 + ACK 0x1
 *     00:50:09.109200 arp
 */
export function captureOf(lines: string, storage: CaptureOptions = {}): Uint8Array {
  const packets = lines
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .map((line) => packetOf(line, storage))
    .map(({ micros, bytes }) => ({ micros, bytes: storage.wrap?.(bytes) ?? bytes }));
  return Buffer.concat(storage.kind === 'pcapng' ? pcapng(packets, storage) : pcap(packets, storage));
}

interface Packet {
  /** Microseconds since 1970. */
  readonly micros: number;
  readonly bytes: Buffer;
}

function packetOf(line: string, { link = 'ethernet' }: CaptureOptions): Packet {
  const [, time = '', fraction = '', rest = ''] = /^(\d\d:\d\d:\d\d)\.(\d{6}) (.*)$/.exec(line) ?? [];
  const seconds = time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  const micros = (DAY + seconds * 1000) * 1000 + Number(fraction);
  const segment = /^(\S+):(\d+) > (\S+):(\d+) \[([FSRP.]+)\](?: seq (\d+))?(?: win (\d+))?(?: (.+))?$/.exec(
    rest,
  );
  if (!segment) return { micros, bytes: frame(link, 0x0806, Buffer.alloc(28)) };
  const [, from = '', fromPort, to = '', toPort, flags = '', sequence = 1, window = 501, payload = ''] =
    segment;
  const tcp = Buffer.alloc(32);
  tcp.writeUInt16BE(Number(fromPort), 0);
  tcp.writeUInt16BE(Number(toPort), 2);
  tcp.writeUInt32BE(Number(sequence), 4);
  tcp[12] = 8 << 4;
  tcp[13] = Array.from(flags).reduce((sum, flag) => sum | (FLAGS[flag] ?? 0), 0);
  tcp.writeUInt16BE(Number(window), 14);
  const data = payload === '' ? [] : payload.split(' + ').map(messageOf);
  return { micros, bytes: ip(link, from, to, Buffer.concat([tcp, ...data])) };
}

function ip(link: keyof typeof LINKS, from: string, to: string, segment: Buffer): Buffer {
  if (from.includes('[')) {
    const head = Buffer.alloc(40);
    head[0] = 0x60;
    head.writeUInt16BE(segment.length, 4);
    head[6] = 6;
    [from, to].forEach((address, side) => {
      const groups = address.slice(1, -1).split(':');
      groups.forEach((group, at) => head.writeUInt16BE(parseInt(group, 16), 8 + side * 16 + at * 2));
    });
    return frame(link, 0x86dd, Buffer.concat([head, segment]));
  }
  const head = Buffer.alloc(20);
  head[0] = 0x45;
  head.writeUInt16BE(20 + segment.length, 2);
  head[9] = 6;
  head.set([...from.split('.'), ...to.split('.')].map(Number), 12);
  return frame(link, 0x0800, Buffer.concat([head, segment]));
}

/** An Ethernet frame is padded to 60 bytes. */
function frame(link: keyof typeof LINKS, type: number, packet: Buffer): Buffer {
  if (link === 'raw') return packet;
  const head = Buffer.alloc(14);
  head.writeUInt16BE(type, 12);
  return Buffer.concat([head, packet, Buffer.alloc(Math.max(0, 46 - packet.length))]);
}

const TYPES: Readonly<Record<string, number>> = {
  REQUEST: 1,
  PROPOSAL: 2,
  ACK: 3,
  COMMIT: 4,
  PING: 5,
  FOLLOWERINFO: 11,
  SNAP: 15,
};

/**
 * Encodes `PING 0x1`, `PROPOSAL 0x2 session 0x3`, `HELLO 3`, `VOTE LOOKING for 3 at 0x1 in 1`, or `500 bytes`
 * of filler.
 */
function messageOf(text: string): Buffer {
  const meaningless = /^(\d+) bytes$/.exec(text);
  if (meaningless) return Buffer.alloc(Number(meaningless[1]), 0xee);
  const [, server] = /^HELLO (\d+)$/.exec(text) ?? [];
  if (server !== undefined) return longs(server);
  const [, vote = 0, at = 0, round = 0] =
    /^VOTE LOOKING for (\d+) at (0x[\da-f]+) in (\d+)$/.exec(text) ?? [];
  if (text.startsWith('VOTE'))
    return Buffer.concat([numbers(true, 44, 0), longs(vote, at, round, 0), numbers(true, 2, 0)]);
  const [, name = '', zxid = '0', session] =
    /^([A-Z]+)(?: (0x[\da-f]+))?(?: (?:session|server) (0x[\da-f]+))?$/.exec(text) ?? [];
  const data = Buffer.alloc(
    session === undefined ? 0 : name === 'PING' ? 12 : name === 'FOLLOWERINFO' ? 20 : 40,
  );
  if (session !== undefined) data.writeBigUInt64BE(BigInt(session));
  const head = Buffer.alloc(16);
  head.writeInt32BE(TYPES[name] ?? 0);
  head.writeBigUInt64BE(name === 'REQUEST' ? 2n ** 64n - 1n : BigInt(zxid), 4);
  head.writeInt32BE(data.length === 0 ? -1 : data.length, 12);
  return Buffer.concat([head, data, Buffer.alloc(4)]);
}

const longs = (...values: readonly (number | string)[]): Buffer =>
  Buffer.concat(
    values.map((value) => {
      const bytes = Buffer.alloc(8);
      bytes.writeBigUInt64BE(BigInt(value));
      return bytes;
    }),
  );

/** Encodes 32-bit numbers, or 16-bit ones if they are in a nested list. */
function numbers(isBigEndian: boolean, ...values: readonly (number | readonly number[])[]): Buffer {
  return Buffer.concat(
    values.flatMap((value) => {
      if (typeof value !== 'number') {
        return value.map((short) => {
          const bytes = Buffer.alloc(2);
          return (isBigEndian ? bytes.writeUInt16BE(short) : bytes.writeUInt16LE(short), bytes);
        });
      }
      const bytes = Buffer.alloc(4);
      return [(isBigEndian ? bytes.writeUInt32BE(value) : bytes.writeUInt32LE(value), bytes)];
    }),
  );
}

function pcap(packets: readonly Packet[], storage: CaptureOptions): Buffer[] {
  const { isBigEndian = false, isNano = false, link = 'ethernet', snapLength = 65_535 } = storage;
  const magic = isNano ? 0xa1b23c4d : 0xa1b2c3d4;
  return [
    numbers(isBigEndian, magic, [2, 4], 0, 0, snapLength, LINKS[link]),
    ...packets.flatMap(({ micros, bytes }) => {
      const kept = bytes.subarray(0, snapLength);
      const fraction = (micros % 1e6) * (isNano ? 1000 : 1);
      return [numbers(isBigEndian, Math.floor(micros / 1e6), fraction, kept.length, bytes.length), kept];
    }),
  ];
}

function pcapng(packets: readonly Packet[], storage: CaptureOptions): Buffer[] {
  const { isBigEndian = false, isNano = false, link = 'ethernet', snapLength = 65_535 } = storage;
  const block = (type: number, body: Buffer): Buffer => {
    const padded = Buffer.concat([body, Buffer.alloc(-body.length & 3)]);
    const length = padded.length + 12;
    return Buffer.concat([numbers(isBigEndian, type, length), padded, numbers(isBigEndian, length)]);
  };
  const resolution = Buffer.concat([numbers(isBigEndian, [9, 1]), Buffer.from([isNano ? 9 : 6, 0, 0, 0])]);
  return [
    block(0x0a0d0d0a, numbers(isBigEndian, 0x1a2b3c4d, [1, 0], 0xffffffff, 0xffffffff)),
    block(
      1,
      Buffer.concat([numbers(isBigEndian, [LINKS[link], 0], snapLength), resolution, Buffer.alloc(4)]),
    ),
    ...packets.map(({ micros, bytes }) => {
      const kept = bytes.subarray(0, snapLength);
      const ticks = BigInt(micros) * (isNano ? 1000n : 1n);
      const time = [Number(ticks >> 32n), Number(ticks & 0xffffffffn)];
      return block(6, Buffer.concat([numbers(isBigEndian, 0, ...time, kept.length, bytes.length), kept]));
    }),
  ];
}
