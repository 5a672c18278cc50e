import { ensemble, type Files } from './diagnosis.ts';

/** A client that opens a session every `everyMs`, between two times in seconds after 10:00:00. */
export type Opener = readonly [address: string, everyMs: number, from?: number, to?: number];

export const clockTime = (ms: number): string =>
  new Date(Date.UTC(2026, 2, 2, 10) + ms).toISOString().slice(11, 23);

export const STEADY_CLIENTS: readonly Opener[] = [
  ['10.1.0.11', 6_000],
  ['10.1.0.12', 7_000],
  ['10.1.0.13', 8_000],
];

/** Builds the logs of three servers, which take the sessions of each client in turn. */
export function serversWithOpeners(openers: readonly Opener[], hasAddresses = true): Files {
  const opened = openers
    .flatMap(([address, everyMs, from = 30, to = 295]) =>
      Array.from({ length: Math.floor(((to - from) * 1000) / everyMs) }, (_, index) => ({
        address,
        ms: from * 1000 + index * everyMs,
        myid: (index % 3) + 1,
      })),
    )
    .sort((a, b) => a.ms - b.ms);
  const linesOf = (server: number): string[] =>
    opened
      .filter(({ myid }) => myid === server)
      .flatMap(({ address, ms }, index) => {
        const id = `0x${server}00000a4c${(0x100000 + index).toString(16)}`;
        const client = `/${address}:${30_000 + (index % 30_000)}`;
        const start = `${clockTime(ms)} INFO`;
        if (!hasAddresses) return `${start} LearnerSessionTracker: Committing global session ${id}`;
        return [
          `${start} NIOServerCnxnFactory: Accepted socket connection from ${client}`,
          `${start} ZooKeeperServer: Established session ${id} with negotiated timeout 30000 for client ${client}`,
          `${start} NIOServerCnxn: Closed socket connection for client ${client} which had sessionid ${id}`,
        ];
      });
  return ensemble({ 1: linesOf(1), 2: linesOf(2), 3: linesOf(3) });
}
