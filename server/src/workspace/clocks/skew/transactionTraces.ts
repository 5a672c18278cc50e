import type { LogFile } from '../../../files/logFile.ts';
import type { Clock } from '../../../log/clock.ts';
import { type Instant, stamp } from '../../../log/instant.ts';
import type { TaskControl } from '../../../reading/yielder.ts';
import { type Member, roleAt } from '../../nodes/ensemble.ts';
import { sharedEvents } from '../sharedEvents.ts';
import type { ServerTrace } from './bounds.ts';

/**
 * Collects events that bound each server's clock against its leader's, which timestamps every transaction. A
 * server logs a new session or transaction log file after the transaction, and a client's close request
 * before it. Rejects with the signal's reason.
 */
export async function transactionTraces(
  members: readonly Member[],
  clocks: ReadonlyMap<string, Clock>,
  control: TaskControl = {},
): Promise<ServerTrace[]> {
  const traces: ServerTrace[] = [];
  const logs = members.flatMap(({ node }, index) =>
    node.logs.filter(({ dialect }) => dialect.sharedEventReader).map((log) => ({ log, index })),
  );
  const isTransactions = ({ dialect }: LogFile): boolean => dialect.messages === undefined;
  if (!logs.some(({ log }) => isTransactions(log))) return [];
  const leaderAt = (at: Instant): number =>
    members.findIndex((member) => roleAt(member, at)?.role === 'leading');
  for (const { log, index } of logs) {
    const clock = clocks.get(log.uri);
    if (!clock) continue;
    for (const [event, { stamp: loggedStamp, line, byteOffset }] of await sharedEvents(log, control)) {
      const at = clock.toInstant(stamp(loggedStamp));
      const isFromLeader = isTransactions(log);
      const node = isFromLeader ? leaderAt(at) : index;
      if (node < 0) continue;
      const isCloseRequest = event.startsWith('close ');
      traces.push({
        node,
        side: isFromLeader === isCloseRequest ? 'effect' : 'cause',
        kind: 'transaction',
        key: `transaction: ${event}`,
        at,
        location: { uri: log.uri, line, byteOffset },
      });
    }
  }
  return traces;
}
