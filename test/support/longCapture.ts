import { captureOf } from './captureFile.ts';

/** How a long capture is stored: `two clocks` is a pcapng of two interfaces, one of which counts nanoseconds. */
export type LongCaptureFormat = 'pcap' | 'pcap of nanoseconds' | 'two clocks';

const PING = '00:00:00.000000 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 PING 0x1';
/** Ethernet and IPv4. */
const BEFORE_TCP = 34;

/**
 * Writes a capture with one packet for each time, in ms since 1970: pings on seven connections, some of them
 * retransmitted.
 */
export function longCapture(times: readonly number[], storage: LongCaptureFormat): Uint8Array {
  const packets =
    storage === 'two clocks'
      ? packetsWithTwoClocks()
      : packetsWithOneClock(storage === 'pcap of nanoseconds');
  const parts = times.map((ms, at) => {
    const packet = Buffer.from(packets.of(at, ms));
    const tcp = packets.head + BEFORE_TCP;
    packet.writeUInt16BE(43_002 + (at % 7), tcp + 2);
    // Now and then the sequence number goes back.
    packet.writeUInt32BE(at * 20 - (at % 50 === 0 ? 4_000 : 0) + 10_000, tcp + 4);
    return packet;
  });
  return Buffer.concat([packets.start, ...parts]);
}

interface Packets {
  /** The file header before the first packet. */
  readonly start: Buffer;
  /** The size of the header before each packet. */
  readonly head: number;
  of(at: number, ms: number): Buffer;
}

function packetsWithOneClock(isNano: boolean): Packets {
  const file = Buffer.from(captureOf(PING, { isNano, isBigEndian: isNano, snapLength: 60 }));
  const packet = file.subarray(24);
  return {
    start: file.subarray(0, 24),
    head: 16,
    of: (_, ms) => {
      const fraction = Math.round((ms % 1000) * 1000) * (isNano ? 1000 : 1);
      if (isNano) packet.writeUInt32BE(fraction, packet.writeUInt32BE(Math.floor(ms / 1000), 0));
      else packet.writeUInt32LE(fraction, packet.writeUInt32LE(Math.floor(ms / 1000), 0));
      return packet;
    },
  };
}

function packetsWithTwoClocks(): Packets {
  const [micros, nanos] = [false, true].map((isNano) => {
    const file = Buffer.from(captureOf(PING, { kind: 'pcapng', isNano, snapLength: 60 }));
    const described = file.readUInt32LE(4);
    const first = described + file.readUInt32LE(described + 4);
    return {
      section: file.subarray(0, described),
      clock: file.subarray(described, first),
      packet: file.subarray(first),
    };
  });
  if (!micros || !nanos) throw new Error('two clocks');
  return {
    start: Buffer.concat([micros.section, micros.clock, nanos.clock]),
    head: 28,
    of: (at, ms) => {
      const { packet } = at % 3 === 0 ? nanos : micros;
      const ticks = BigInt(Math.round(ms * 1000)) * (at % 3 === 0 ? 1000n : 1n);
      packet.writeUInt32LE(at % 3 === 0 ? 1 : 0, 8);
      packet.writeUInt32LE(Number(ticks >> 32n), 12);
      packet.writeUInt32LE(Number(ticks & 0xffffffffn), 16);
      return packet;
    },
  };
}
