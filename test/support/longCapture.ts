import { captureOf } from './captureFile.ts';

/** How a long capture is stored. The pcapng has two interfaces: one counts microseconds, the other nanoseconds. */
export type LongCaptureFormat = 'pcap' | 'pcap of nanoseconds' | 'pcapng of mixed resolutions';

const PING = '00:00:00.000000 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 PING 0x1';
/** The size of the Ethernet and IPv4 headers. */
const TCP_OFFSET = 34;

/**
 * Builds a packet capture with one packet for each time, in ms since 1970. The packets are pings on seven
 * connections, and some are retransmitted.
 */
export function longCapture(times: readonly number[], format: LongCaptureFormat): Uint8Array {
  const packets =
    format === 'pcapng of mixed resolutions'
      ? pcapngPackets()
      : pcapPackets(format === 'pcap of nanoseconds');
  const parts = times.map((ms, index) => {
    const packet = Buffer.from(packets.packetAt(index, ms));
    const tcp = packets.packetHeaderBytes + TCP_OFFSET;
    packet.writeUInt16BE(43_002 + (index % 7), tcp + 2);
    // In every 50th packet the sequence number goes back, as in a retransmission.
    packet.writeUInt32BE(index * 20 - (index % 50 === 0 ? 4_000 : 0) + 10_000, tcp + 4);
    return packet;
  });
  return Buffer.concat([packets.fileHeader, ...parts]);
}

interface PacketTemplate {
  readonly fileHeader: Buffer;
  /** The size of the header before each packet. */
  readonly packetHeaderBytes: number;
  packetAt(index: number, ms: number): Buffer;
}

function pcapPackets(isNano: boolean): PacketTemplate {
  const file = Buffer.from(captureOf(PING, { isNano, isBigEndian: isNano, snapLength: 60 }));
  const packet = file.subarray(24);
  return {
    fileHeader: file.subarray(0, 24),
    packetHeaderBytes: 16,
    packetAt: (_, ms) => {
      const fraction = Math.round((ms % 1000) * 1000) * (isNano ? 1000 : 1);
      if (isNano) packet.writeUInt32BE(fraction, packet.writeUInt32BE(Math.floor(ms / 1000), 0));
      else packet.writeUInt32LE(fraction, packet.writeUInt32LE(Math.floor(ms / 1000), 0));
      return packet;
    },
  };
}

function pcapngPackets(): PacketTemplate {
  const [micros, nanos] = [false, true].map((isNano) => {
    const file = Buffer.from(captureOf(PING, { kind: 'pcapng', isNano, snapLength: 60 }));
    const interfaceOffset = file.readUInt32LE(4);
    const packetOffset = interfaceOffset + file.readUInt32LE(interfaceOffset + 4);
    return {
      section: file.subarray(0, interfaceOffset),
      clock: file.subarray(interfaceOffset, packetOffset),
      packet: file.subarray(packetOffset),
    };
  });
  if (!micros || !nanos) throw new Error('expected two interfaces');
  return {
    fileHeader: Buffer.concat([micros.section, micros.clock, nanos.clock]),
    packetHeaderBytes: 28,
    packetAt: (index, ms) => {
      const { packet } = index % 3 === 0 ? nanos : micros;
      const ticks = BigInt(Math.round(ms * 1000)) * (index % 3 === 0 ? 1000n : 1n);
      packet.writeUInt32LE(index % 3 === 0 ? 1 : 0, 8);
      packet.writeUInt32LE(Number(ticks >> 32n), 12);
      packet.writeUInt32LE(Number(ticks & 0xffffffffn), 16);
      return packet;
    },
  };
}
