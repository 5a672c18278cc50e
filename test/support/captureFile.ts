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

const LINK_TYPES = { ethernet: 1, raw: 101 };
const DAY = Date.UTC(2026, 11, 18);
const TCP_FLAGS: Readonly<Record<string, number>> = { F: 1, S: 2, R: 4, P: 8, '.': 16 };

/**
 * Encodes a packet capture dated 2026-12-18. Each line is a packet, optionally followed by the ZooKeeper
 * messages in it, joined by ` + `:
 *
 *     00:50:09.109123 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 ack 1 win 501 PING 0x1000000a5 + ACK 0x1
 *     00:50:09.109200 arp
 */
export function captureOf(lines: string, options: CaptureOptions = {}): Uint8Array {
  const packets = lines
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .map((line) => parsePacket(line, options))
    .map(({ micros, bytes }) => ({ micros, bytes: options.wrap?.(bytes) ?? bytes }));
  return Buffer.concat(
    options.kind === 'pcapng' ? encodePcapng(packets, options) : encodePcap(packets, options),
  );
}

interface Packet {
  /** Microseconds since 1970. */
  readonly micros: number;
  readonly bytes: Buffer;
}

function parsePacket(line: string, { link = 'ethernet' }: CaptureOptions): Packet {
  const [, time = '', fraction = '', rest = ''] = /^(\d\d:\d\d:\d\d)\.(\d{6}) (.*)$/.exec(line) ?? [];
  const seconds = time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  const micros = (DAY + seconds * 1000) * 1000 + Number(fraction);
  const segment =
    /^(\S+):(\d+) > (\S+):(\d+) \[([FSRP.]+)\](?: seq (\d+))?(?: ack (\d+))?(?: win (\d+))?(?: (.+))?$/.exec(
      rest,
    );
  if (!segment) return { micros, bytes: frame(link, 0x0806, Buffer.alloc(28)) };
  const [
    ,
    from = '',
    fromPort,
    to = '',
    toPort,
    flags = '',
    sequence = 1,
    ack = 0,
    window = 501,
    payload = '',
  ] = segment;
  const tcp = Buffer.alloc(32);
  tcp.writeUInt16BE(Number(fromPort), 0);
  tcp.writeUInt16BE(Number(toPort), 2);
  tcp.writeUInt32BE(Number(sequence), 4);
  tcp.writeUInt32BE(Number(ack), 8);
  tcp[12] = 8 << 4;
  tcp[13] = Array.from(flags).reduce((sum, flag) => sum | (TCP_FLAGS[flag] ?? 0), 0);
  tcp.writeUInt16BE(Number(window), 14);
  const data = payload === '' ? [] : payload.split(' + ').map(encodeMessage);
  return { micros, bytes: ipPacket(link, from, to, Buffer.concat([tcp, ...data])) };
}

function ipPacket(link: keyof typeof LINK_TYPES, from: string, to: string, segment: Buffer): Buffer {
  if (from.includes('[')) {
    const header = Buffer.alloc(40);
    header[0] = 0x60;
    header.writeUInt16BE(segment.length, 4);
    header[6] = 6;
    [from, to].forEach((address, side) => {
      const groups = address.slice(1, -1).split(':');
      groups.forEach((group, at) => header.writeUInt16BE(parseInt(group, 16), 8 + side * 16 + at * 2));
    });
    return frame(link, 0x86dd, Buffer.concat([header, segment]));
  }
  const header = Buffer.alloc(20);
  header[0] = 0x45;
  header.writeUInt16BE(20 + segment.length, 2);
  header[9] = 6;
  header.set([...from.split('.'), ...to.split('.')].map(Number), 12);
  return frame(link, 0x0800, Buffer.concat([header, segment]));
}

/** Wraps a packet in a link-layer frame. An Ethernet frame is padded to 60 bytes. */
function frame(link: keyof typeof LINK_TYPES, type: number, packet: Buffer): Buffer {
  if (link === 'raw') return packet;
  const header = Buffer.alloc(14);
  header.writeUInt16BE(type, 12);
  return Buffer.concat([header, packet, Buffer.alloc(Math.max(0, 46 - packet.length))]);
}

const MESSAGE_TYPES: Readonly<Record<string, number>> = {
  REQUEST: 1,
  PROPOSAL: 2,
  ACK: 3,
  COMMIT: 4,
  PING: 5,
  FOLLOWERINFO: 11,
  SNAP: 15,
};

/**
 * Encodes one message between servers, given in one of these forms:
 * - `PING 0x1`, `PROPOSAL 0x2 session 0x3`: a quorum packet with its zxid
 * - `HELLO 3`: the server id that opens an election connection
 * - `VOTE LOOKING for 3 at 0x1 in 1`: a vote for server 3 with zxid 0x1 in round 1
 * - `500 bytes`: filler
 */
function encodeMessage(text: string): Buffer {
  const filler = /^(\d+) bytes$/.exec(text);
  if (filler) return Buffer.alloc(Number(filler[1]), 0xee);
  const [, server] = /^HELLO (\d+)$/.exec(text) ?? [];
  if (server !== undefined) return encodeLongs(server);
  const [, vote = 0, at = 0, round = 0] =
    /^VOTE LOOKING for (\d+) at (0x[\da-f]+) in (\d+)$/.exec(text) ?? [];
  if (text.startsWith('VOTE'))
    return Buffer.concat([
      encodeIntegers(true, 44, 0),
      encodeLongs(vote, at, round, 0),
      encodeIntegers(true, 2, 0),
    ]);
  const [, name = '', zxid = '0', session] =
    /^([A-Z]+)(?: (0x[\da-f]+))?(?: (?:session|server) (0x[\da-f]+))?$/.exec(text) ?? [];
  const data = Buffer.alloc(
    session === undefined ? 0 : name === 'PING' ? 12 : name === 'FOLLOWERINFO' ? 20 : 40,
  );
  if (session !== undefined) data.writeBigUInt64BE(BigInt(session));
  const header = Buffer.alloc(16);
  header.writeInt32BE(MESSAGE_TYPES[name] ?? 0);
  header.writeBigUInt64BE(name === 'REQUEST' ? 2n ** 64n - 1n : BigInt(zxid), 4);
  header.writeInt32BE(data.length === 0 ? -1 : data.length, 12);
  return Buffer.concat([header, data, Buffer.alloc(4)]);
}

const encodeLongs = (...values: readonly (number | string)[]): Buffer =>
  Buffer.concat(
    values.map((value) => {
      const bytes = Buffer.alloc(8);
      bytes.writeBigUInt64BE(BigInt(value));
      return bytes;
    }),
  );

/** Encodes 32-bit numbers, or 16-bit ones if they are in a nested list. */
function encodeIntegers(isBigEndian: boolean, ...values: readonly (number | readonly number[])[]): Buffer {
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

function encodePcap(packets: readonly Packet[], options: CaptureOptions): Buffer[] {
  const { isBigEndian = false, isNano = false, link = 'ethernet', snapLength = 65_535 } = options;
  const magic = isNano ? 0xa1b23c4d : 0xa1b2c3d4;
  return [
    encodeIntegers(isBigEndian, magic, [2, 4], 0, 0, snapLength, LINK_TYPES[link]),
    ...packets.flatMap(({ micros, bytes }) => {
      const captured = bytes.subarray(0, snapLength);
      const fraction = (micros % 1e6) * (isNano ? 1000 : 1);
      return [
        encodeIntegers(isBigEndian, Math.floor(micros / 1e6), fraction, captured.length, bytes.length),
        captured,
      ];
    }),
  ];
}

function encodePcapng(packets: readonly Packet[], options: CaptureOptions): Buffer[] {
  const { isBigEndian = false, isNano = false, link = 'ethernet', snapLength = 65_535 } = options;
  const block = (type: number, body: Buffer): Buffer => {
    const padded = Buffer.concat([body, Buffer.alloc(-body.length & 3)]);
    const length = padded.length + 12;
    return Buffer.concat([
      encodeIntegers(isBigEndian, type, length),
      padded,
      encodeIntegers(isBigEndian, length),
    ]);
  };
  const resolution = Buffer.concat([
    encodeIntegers(isBigEndian, [9, 1]),
    Buffer.from([isNano ? 9 : 6, 0, 0, 0]),
  ]);
  return [
    block(0x0a0d0d0a, encodeIntegers(isBigEndian, 0x1a2b3c4d, [1, 0], 0xffffffff, 0xffffffff)),
    block(
      1,
      Buffer.concat([
        encodeIntegers(isBigEndian, [LINK_TYPES[link], 0], snapLength),
        resolution,
        Buffer.alloc(4),
      ]),
    ),
    ...packets.map(({ micros, bytes }) => {
      const captured = bytes.subarray(0, snapLength);
      const ticks = BigInt(micros) * (isNano ? 1000n : 1n);
      const time = [Number(ticks >> 32n), Number(ticks & 0xffffffffn)];
      return block(
        6,
        Buffer.concat([encodeIntegers(isBigEndian, 0, ...time, captured.length, bytes.length), captured]),
      );
    }),
  ];
}
