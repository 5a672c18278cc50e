import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { Cluster } from '../cluster.ts';
import { isLoopbackEndpoint, splitAddress } from './attempts.ts';

/** Whether a client got a session at the address of the only server, after that server's last process had exited. */
export function isServedAfterExit({ members: [server, other], ensemble }: Cluster): boolean {
  const exit = server?.periods.at(-1);
  if (other || exit?.role !== 'down') return false;
  const facts = ensemble.members.flatMap(({ node }) => node.facts);
  const own = splitAddress(facts.findLast(({ trait }) => trait === 'client')?.value ?? '');
  const names = new Set([own.host, server?.node, ...facts.map(({ value }) => value)]);
  const isOwn = (address: string): boolean => {
    const { host, port } = splitAddress(address);
    return port === own.port && (isLoopbackEndpoint(address) || names.has(host));
  };
  // A session may only seem later because of the client's time zone, so it needs a second sign.
  return (ensemble.clients ?? [])
    .filter(({ isAligned }) => isAligned || exit.isPortTaken)
    .some(({ events }) =>
      events.some(
        ({ kind, at, server: address }) =>
          kind === 'established' && at > exit.to + CLOCK_TOLERANCE_MS && address && isOwn(address),
      ),
    );
}
