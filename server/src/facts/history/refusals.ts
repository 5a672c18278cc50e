import { instant } from '../../log/instant.ts';
import type { Server } from '../cluster.ts';
import { messagesOf } from '../messages/messages.ts';
import { lastAddressIn } from '../peers/addresses.ts';
import { failureOf } from '../peers/dials.ts';
import { peerIdOf } from '../peers/joinLog.ts';
import { isListening } from '../peers/peers.ts';
import { MAX_VOTE_GAP_MS } from './coverage.ts';

/**
 * Ends what a quiet log proves at its last record, if the server's election port later refuses a peer that is
 * still looking for a leader. A process that is killed logs nothing.
 */
export async function withRefusals(servers: readonly Server[]): Promise<Server[]> {
  const refusing = new Set<Server | undefined>();
  for (const server of servers) {
    const last = server.periods.at(-1);
    if (last?.role !== 'looking') continue;
    const span = { from: instant(Math.max(last.from, last.to - MAX_VOTE_GAP_MS)), to: last.to };
    const dials = await messagesOf(server, ['peer-unreachable'], span);
    for (const [myid, dial] of new Map(dials.map((line) => [peerIdOf(line), line]))) {
      const peer = servers.find(
        (other) => other.myid === myid && (other.periods.at(-1)?.to ?? 0) < span.from,
      );
      const address = lastAddressIn(dial.text);
      if (
        peer &&
        address &&
        failureOf(dial) === 'refused' &&
        (await isListening({ peer, at: dial.at, address }))
      )
        refusing.add(peer);
    }
  }
  return servers.map((server) =>
    refusing.has(server) ? { ...server, quietUntil: server.periods.at(-1)?.to ?? 0 } : server,
  );
}
