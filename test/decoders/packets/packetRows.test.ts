import assert from 'node:assert/strict';
import { it } from 'node:test';
import { type PacketQuery, wirePackets } from '../../../server/src/decoders/packets/wirePackets.ts';
import { keptPackets } from '../../../server/src/files/captures/keptPackets.ts';
import { rememberIn } from '../../../server/src/files/binary/remember.ts';
import type { WirePacket } from '../../../server/src/log/connection.ts';
import { indexPackets } from '../../../server/src/decoders/packets/packetIndex.ts';
import { firstSection } from '../../../server/src/decoders/packets/sections.ts';
import { bytesSource } from '../../../server/src/reading/source/byteSource.ts';
import { longCapture } from '../../support/longCapture.ts';

it('the cached headers of a capture answer like the capture, without its bytes', async () => {
  const start = Date.UTC(2026, 11, 18);
  const times = Array.from({ length: 30_000 }, (_, index) => start + index * 10);
  const bytes = longCapture(times, 'pcap');
  const first = firstSection(bytes);
  assert.ok(first && !('refusal' in first));
  const index = await indexPackets(bytesSource(bytes), first);
  const entries = new Map<string, Uint8Array>();
  const remember = rememberIn({
    load: (name) => Promise.resolve(entries.get(name)),
    save: (name, entry) => Promise.resolve(void entries.set(name, entry)),
  });
  const packetsOf = async (read: (query: PacketQuery) => Promise<void>): Promise<WirePacket[]> => {
    const packets: WirePacket[] = [];
    const span = { from: start, to: start + 290_000 };
    await read({ span, isWanted: (_, to) => to.endsWith(':43003'), visit: (packet) => packets.push(packet) });
    return packets;
  };
  const expected = await packetsOf((query) => wirePackets(bytesSource(bytes), index, query));
  assert.ok(expected.some(({ isRetransmission }) => isRetransmission));
  for (const source of [bytes, new Uint8Array()])
    assert.deepEqual(
      await packetsOf((query) => keptPackets(bytesSource(source), index, query, remember)),
      expected,
    );
  assert.ok(entries.size > 1);
});
