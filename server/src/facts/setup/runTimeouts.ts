import { mapConcurrently } from '../../reading/promises.ts';
import type { Server } from '../cluster.ts';
import { startupOf } from '../peers/peers.ts';
import { periodsInRole } from '../state/roles/periods.ts';
import type { Timings } from './timings.ts';

/** Adds the timeout that each process logged at its start, if a server has had several. */
export async function withRunTimeouts(server: Server, { tickTime, syncLimit }: Timings): Promise<Server> {
  if (!tickTime?.hasChanged && !syncLimit?.hasChanged) return server;
  const timeouts = await mapConcurrently(periodsInRole(server, 'starting'), 1, async ({ from }) => {
    const lines = await startupOf(server, from);
    const logged = (name: string): number => Number(lines.find(({ fields }) => name in fields)?.fields[name]);
    const ticks = logged('syncLimit') || server.timeoutMs / (2 * server.pingMs);
    return { from, ms: logged('tickTime') * ticks || server.timeoutMs };
  });
  return { ...server, timeouts };
}
