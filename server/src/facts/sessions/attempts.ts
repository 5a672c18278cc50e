import { cached } from '../../log/cached.ts';
import type { ClientEvent, ClientLog } from './clientLogs.ts';
import type { Disruption } from './disruption.ts';

/** An attempt to connect that failed. */
export interface FailedAttempt extends ClientEvent {
  /**
   * How the attempt failed. `unanswered`, `closed` and `tls` happen after the TCP connection was made.
   * `failed` means that the reason is not recognised.
   */
  readonly how: NonNullable<ClientEvent['failure']> | 'failed' | 'timeout' | 'unanswered' | 'closed';
}

/** Maps the URI and line of each event of a client to the event before it in that file. */
const predecessorsIn = cached(
  ({ events }: ClientLog): Map<string, Map<number, ClientEvent | undefined>> =>
    new Map(
      [...Map.groupBy(events, ({ uri }) => uri)].map(([uri, inFile]) => [
        uri,
        new Map(inFile.map(({ line }, index) => [line, inFile[index - 1]])),
      ]),
    ),
);

export const eventBefore = ({ uri, line }: ClientEvent, client: ClientLog): ClientEvent | undefined =>
  predecessorsIn(client).get(uri)?.get(line);

/** Finds the failed connection attempts in a client's log during a disruption. */
export const failedAttempts = cached(({ events, client }: Disruption): readonly FailedAttempt[] => {
  // `events` starts at the first failure, so the event before that must be looked up in the client's whole
  // log.
  const [first] = events;
  let previous = client && first && eventBefore(first, client);
  while (client && previous && !isAboutSocket(previous)) previous = eventBefore(previous, client);
  return events.flatMap((event) => {
    // An excerpt may begin with an attempt, whose session is then assumed to have been connected.
    const isAttempt = !event.wasConnected || event.kind === 'connect-timeout' || event.failure === 'tls';
    const how = isAttempt && !isStalledTransfer(event) ? failureOf(event, previous) : undefined;
    if (isAboutSocket(event)) previous = event;
    return how ? [{ how, ...event }] : [];
  });
});

/** What other threads log while a socket waits for its answer. */
const OTHER_THREADS: ReadonlySet<ClientEvent['kind']> = new Set([
  'requested',
  'state-change',
  'leadership-lost',
  'paused',
]);

const isAboutSocket = ({ kind }: ClientEvent): boolean => !OTHER_THREADS.has(kind);

/** Whether a request timed out on an established connection. kazoo words that like a failed attempt. */
export const isStalledTransfer = ({ kind, wasConnected, text }: ClientEvent): boolean =>
  kind === 'connect-timeout' && wasConnected && text.includes('socket time-out during');

/** The addresses at which a client had a session at any time. */
export const workingAddresses = cached(
  ({ events }: ClientLog): ReadonlySet<string> =>
    new Set(
      addressesOf(
        events.filter(
          ({ kind, wasConnected, session }) => kind === 'established' || (wasConnected && session),
        ),
      ),
    ),
);

/** Whether the client had a session at one of some addresses, which then cannot all be wrong. */
export const hasWorked = (addresses: readonly string[], { client }: Disruption): boolean =>
  client !== undefined && addresses.some((address) => workingAddresses(client).has(address));

/** The timeouts of ClickHouse and kazoo that only an open connection can have. */
const ON_OPEN_SOCKET = /receiving handshake|reading from socket|socket time-out during/;

function failureOf(
  { kind, failure, text }: ClientEvent,
  previous: ClientEvent | undefined,
): FailedAttempt['how'] | undefined {
  if (failure === 'unstated') return undefined;
  if (kind === 'connection-refused') return failure ?? 'failed';
  if (kind === 'connection-closed') return failure ?? 'closed';
  if (kind !== 'connect-timeout') return undefined;
  const wasOpen = previous?.kind === 'socket-established' || ON_OPEN_SOCKET.test(text);
  return wasOpen ? 'unanswered' : 'timeout';
}

/** Lists the distinct server addresses in some events, each as `host:port` or as a host. */
export const addressesOf = (events: readonly ClientEvent[]): string[] => [
  ...new Set(events.flatMap(({ server }) => server ?? [])),
];

/** Splits `host:port`. The port is undefined if the address has none. */
export function splitAddress(address: string): { host: string; port: number | undefined } {
  const [, host = address, port] = /^(.+):(\d{1,5})$/.exec(address) ?? [];
  return { host: host.replace(/^\[(.*)\]$/, '$1'), port: port === undefined ? undefined : Number(port) };
}

/** Counts the servers at some addresses. The IPv4 and IPv6 addresses of localhost are one host. */
export const countEndpoints = (addresses: readonly string[]): number =>
  new Set(
    addresses.map((address) =>
      address.replace(/^\[?(?:127\.0\.0\.1|(?:0:){7}1|::1)\]?(?=:\d+$)/, 'localhost'),
    ),
  ).size;

export const isLoopbackEndpoint = (address: string): boolean =>
  /^(?:localhost$|127\.|(?:0:){7}1$|::1$)/.test(splitAddress(address).host);

/** Whether a lost connection was local. If its address is not logged, those of the later attempts decide. */
export function isOverLoopback({ events }: Disruption): boolean {
  const addresses = addressesOf(events[0]?.server ? events.slice(0, 1) : events);
  return addresses.length > 0 && addresses.every(isLoopbackEndpoint);
}
