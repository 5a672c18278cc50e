import type { WirePacket } from '../../log/connection.ts';
import type { Span } from '../../log/instant.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { eachSegment } from './eachSegment.ts';
import { type Flow, Flows } from './flows.ts';
import type { PacketIndex } from './packetIndex.ts';
import { ACK, endingFlagOf, RST, SYN, u32 } from './segment.ts';

export interface PacketQuery {
  readonly span: Span;
  /** Whether to visit the packets with the SYN flag too. */
  readonly withHandshakes?: boolean;
  /** Asked for each direction of a connection, before its first packet is visited. */
  isWanted(from: string, to: string): boolean;
  visit(packet: WirePacket): void;
}

/** Reads the packets of some connections without printing them. Rejects with an I/O error. */
export function wirePackets(raw: ByteSource, index: PacketIndex, query: PacketQuery): Promise<void> {
  const { span, withHandshakes = false } = query;
  const flows = new Flows();
  const wanted = new Map<Flow, boolean>();
  return eachSegment(
    raw,
    index,
    ({ frame, segment, bytes, packet }) => {
      const flow = flows.flowOf(bytes, segment);
      if (!wanted.has(flow)) wanted.set(flow, query.isWanted(flow.from, flow.to));
      if (!wanted.get(flow)) return false;
      const message = flow.process(bytes, segment, frame);
      const { flags, sequence, length, ipId, window, ports } = segment;
      const at = frame.seconds * 1000 + frame.micros / 1000;
      const ends = endingFlagOf(flags);
      const opens = (flags & SYN) !== 0;
      if (!flow.isDuplicate && (withHandshakes || !opens) && span.from <= at && at <= span.to)
        query.visit({
          from: flow.from,
          to: flow.to,
          at,
          line: packet,
          sequence,
          bytes: length,
          ack: (flags & (ACK | RST)) === ACK ? u32(bytes, ports + 8) : undefined,
          ipId,
          hasZeroWindow: window === 0 && ends !== 'RST',
          isPing: message?.name === 'PING',
          isRetransmission: flow.isRetransmission,
          opens,
          ends,
        });
      return false;
    },
    { span },
  );
}
