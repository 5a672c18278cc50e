import { shift } from '../../log/instant.ts';
import { BANNER_MS } from '../../log/tolerances.ts';
import type { Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { loggingClassOf } from '../messages/stackTrace.ts';
import { bannerOf, runAt } from './banners.ts';

/** From 3.5, the name of the main thread has the addresses at which a server listens for clients. */
const NO_CLIENT_PORT = '(plain=disabled)(secure=disabled)';

/** Finds the line that shows that a server has no client port: that of its last election, or of its standalone start. */
export async function findMissingClientPort(server: Server): Promise<Message | undefined> {
  if (isStandaloneAtEnd(server)) return findInStandaloneStart(server);
  const line = (await messagesOf(server, ['election-started', 'role-following', 'role-leading'])).at(-1);
  const isOutdated = server.periods.some(({ role, from }) => role === 'starting' && from > (line?.at ?? 0));
  return !isOutdated && String(line?.fields['thread']).endsWith(NO_CLIENT_PORT) ? line : undefined;
}

export const isStandaloneAtEnd = ({ periods }: Server): boolean =>
  periods.findLast(({ role }) => role !== 'down')?.role === 'standalone';

/** A standalone server opens its port, and then loads its data. Without a port, it goes straight on to its last service. */
async function findInStandaloneStart(server: Server): Promise<Message | undefined> {
  const run = runAt(server, undefined);
  if (run?.role !== 'starting') return undefined;
  if ((await bannerOf(run, server)).some(({ kind }) => kind === 'client-port-bound')) return undefined;
  const lines = await messagesOf(
    server,
    [
      'client-port-configured',
      'client-port-bound',
      'snapshot-reading',
      'snapshot-started',
      'component-started',
    ],
    { from: run.from, to: shift(run.from, BANNER_MS) },
  );
  const hasPort = lines.some(({ kind }) => kind !== 'client-port-configured' && kind !== 'component-started');
  const isStarted = lines.some((line) => loggingClassOf(line) === 'ContainerManager');
  return isStarted && !hasPort
    ? lines.find(({ text }) => text.startsWith('clientPort is not set'))
    : undefined;
}
