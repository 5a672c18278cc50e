// Writes a new pcap with only the headers of TCP segments. Each packet is built anew, so that no other byte can pass.
import type { Span } from '../../log/instant.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { type CapturedSegment, eachSegment } from './eachSegment.ts';
import { Flows } from './flows.ts';
import type { PacketMessage } from './message.ts';
import type { PacketIndex } from './packetIndex.ts';
import { LINUX_SLL2, TCP } from './segment.ts';

export interface HeadersQuery extends TaskControl {
  /** The stamps of the packets to copy. */
  readonly span: Span;
  /** Returns what stands for the 4 or 16 bytes of an address. */
  readonly addressFor: (address: Uint8Array) => Uint8Array;
}

const FRAME_BYTES = 16;
const LINK_BYTES = 20;
const IPV4_BYTES = 20;
const IPV6_BYTES = 40;
const TCP_CHECKSUM_AT = 16;
const HOP_LIMIT = 64;
const SNAPSHOT_LENGTH = 262_144;

/** Returns the bytes of the pcap, or undefined if it would have no packet. Rejects like {@link eachSegment}. */
export async function headersOnly(
  raw: ByteSource,
  index: PacketIndex,
  query: HeadersQuery,
): Promise<Uint8Array | undefined> {
  const flows = new Flows();
  const frames: Buffer[] = [];
  const copy = (captured: CapturedSegment): false => {
    const { bytes, segment, frame } = captured;
    const message = flows.flowOf(bytes, segment).process(bytes, segment, frame);
    const at = frame.seconds * 1_000 + frame.micros / 1_000;
    if (at >= query.span.from && at <= query.span.to) frames.push(frameOf(captured, message, query));
    return false;
  };
  await eachSegment(raw, index, copy, query);
  return frames.length > 0 ? Buffer.concat([fileHeader(), ...frames]) : undefined;
}

function fileHeader(): Buffer {
  const header = Buffer.alloc(24);
  header.writeUInt32BE(0xa1b2c3d4, 0);
  header.writeUInt16BE(2, 4);
  header.writeUInt16BE(4, 6);
  header.writeUInt32BE(SNAPSHOT_LENGTH, 16);
  header.writeUInt32BE(LINUX_SLL2, 20);
  return header;
}

function frameOf(
  { bytes, segment, frame }: CapturedSegment,
  message: PacketMessage | undefined,
  { addressFor }: HeadersQuery,
): Buffer {
  const { isIpv6, addresses, ports, start } = segment;
  const ip = FRAME_BYTES + LINK_BYTES;
  const tcp = ip + (isIpv6 ? IPV6_BYTES : IPV4_BYTES);
  const segmentBytes = start - ports + segment.length;
  const copy = Buffer.alloc(tcp + (message?.headerEnd ?? start) - ports);

  copy.writeUInt32BE(frame.seconds, 0);
  copy.writeUInt32BE(frame.micros, 4);
  copy.writeUInt32BE(copy.length - FRAME_BYTES, 8);
  copy.writeUInt32BE(tcp - FRAME_BYTES + segmentBytes, 12);

  // The link's header keeps the interface, by which a duplicate is told from a retransmission.
  copy.writeUInt16BE(isIpv6 ? 0x86dd : 0x0800, FRAME_BYTES);
  copy.writeUInt32BE(segment.interface, FRAME_BYTES + 4);

  const size = isIpv6 ? 16 : 4;
  copy.set(addressFor(bytes.subarray(addresses, addresses + size)), tcp - 2 * size);
  copy.set(addressFor(bytes.subarray(addresses + size, addresses + 2 * size)), tcp - size);
  if (isIpv6) writeIpv6Header(copy.subarray(ip, tcp), segmentBytes);
  else writeIpv4Header(copy.subarray(ip, tcp), segmentBytes, segment.ipId);

  copy.set(bytes.subarray(ports, Math.min(start, frame.end)), tcp);
  // The checksum is made from the addresses and the data.
  copy.fill(
    0,
    Math.min(copy.length, tcp + TCP_CHECKSUM_AT),
    Math.min(copy.length, tcp + TCP_CHECKSUM_AT + 2),
  );
  if (message)
    copy.set(bytes.subarray(message.headerStart, message.headerEnd), tcp + message.headerStart - ports);
  return copy;
}

/** With segmentation offload, a packet that is too long for this field has 0 in it. */
const lengthField = (bytes: number): number => (bytes > 0xffff ? 0 : bytes);

function writeIpv4Header(header: Buffer, segmentBytes: number, id: number): void {
  header.writeUInt8(0x45, 0);
  header.writeUInt16BE(lengthField(IPV4_BYTES + segmentBytes), 2);
  header.writeUInt16BE(id, 4);
  header.set([HOP_LIMIT, TCP], 8);
  let sum = 0;
  for (let at = 0; at < IPV4_BYTES; at += 2) sum += header.readUInt16BE(at);
  header.writeUInt16BE(0xffff - (sum % 0xffff || 0xffff), 10);
}

function writeIpv6Header(header: Buffer, segmentBytes: number): void {
  header.writeUInt8(0x60, 0);
  header.writeUInt16BE(lengthField(segmentBytes), 4);
  header.set([TCP, HOP_LIMIT], 6);
}
