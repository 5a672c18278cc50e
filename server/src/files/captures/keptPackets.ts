// Keeps what is read of a capture in a collected archive, so that a later command need not extract it again.
// That is the printed lines and the TCP headers, and never a packet's bytes.
import type { PacketIndex } from '../../decoders/packets/packetIndex.ts';
import type { KeepBlock } from '../../decoders/packets/packetPrinter.ts';
import { readPacketRows, visitPacketRows } from '../../decoders/packets/packetRows.ts';
import type { PacketQuery } from '../../decoders/packets/wirePackets.ts';
import { deflateBlock, inflateBlock } from '../../decoders/unpack/deflateBlock.ts';
import type { Span } from '../../log/instant.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { yieldToOthers } from '../../reading/yielder.ts';
import type { Remember } from '../binary/remember.ts';

/** The headers of this many blocks, about 10,000 packets, are one cache entry. */
const BLOCKS_PER_ENTRY = 16;

export const keptLines =
  (remember: Remember): KeepBlock =>
  async (block, print) =>
    inflateBlock(await remember(`lines ${block}`, async () => deflateBlock(await print())));

/** Lists the blocks that may have packets in a span. */
export const blocksIn = ({ min, max }: PacketIndex, { from, to }: Span): number[] =>
  [...min.keys()].filter((block) => (min[block] ?? 0) <= to && (max[block] ?? 0) >= from);

/** Works like `wirePackets`, through the cache. */
export async function keptPackets(
  raw: ByteSource,
  index: PacketIndex,
  query: PacketQuery,
  remember: Remember,
): Promise<void> {
  const firstBlocks = blocksIn(index, query.span).map((block) => block - (block % BLOCKS_PER_ENTRY));
  for (const first of new Set(firstBlocks)) {
    const read = (): ReturnType<typeof readPacketRows> =>
      readPacketRows(raw, index, first, first + BLOCKS_PER_ENTRY);
    visitPacketRows(await remember(`headers ${first}`, read), query);
    await yieldToOthers();
  }
}
