import { instant, type Interval, shift } from '../../../log/instant.ts';
import type { LineLocation } from '../../../protocol/incidents.ts';
import type { Server } from '../../cluster.ts';
import { messagesOf } from '../../messages/messages.ts';
import { processIn } from '../roles/inferredRoles.ts';
import { periodsBegunIn } from '../roles/periods.ts';
import { isInOwnLog, type ServerOutage } from './outages.ts';

export interface Election extends Interval {
  /** False if only the loss of a role is logged. The server may never have begun to look for a leader. */
  readonly isLogged: boolean;
}

/**
 * Finds a server's longest election during an outage. Time in read-only mode counts, because the election
 * continues.
 */
export function longestElection(outage: ServerOutage): Election | undefined {
  const { server, from, to, nextRole } = outage;
  let longest: Election | undefined;
  for (const period of periodsBegunIn(server, 'looking', { from, to })) {
    // A peer's timeout does not show that the server was looking.
    if (period.isFailure || processIn(period, server.peerReports?.get(period)) !== 'running') continue;
    const [readOnly] = periodsBegunIn(server, 'read-only', period);
    const electingFrom = (period === nextRole ? outage.electingFrom : undefined) ?? period.from;
    const isLogged = electingFrom !== Infinity;
    const election = {
      from: isLogged ? instant(electingFrom) : period.from,
      to: (readOnly ?? period).to,
      isLogged,
    };
    if (!longest || election.to - election.from > longest.to - longest.from) longest = election;
  }
  return longest;
}

/** Adds when a long election began. A server shuts down its old role first, which takes long if it hardly runs. */
export async function withElectionStart(outage: ServerOutage): Promise<ServerOutage> {
  const { server, nextRole } = outage;
  const isLong = nextRole.role === 'looking' && nextRole.to - nextRole.from >= server.timeoutMs;
  if (!isLong || !isInOwnLog(outage)) return outage;
  const [start] = await messagesOf(server, ['election-started'], nextRole);
  return { ...outage, electingFrom: start?.at ?? Infinity };
}

/** A server logs the loss of its role within this time of starting an election, in ms. */
const LOGGING_MS = 1_000;

/**
 * Restores the start of an outage whose first lines are missing, for example after a rotation. It uses the
 * logged duration of the election that ended the outage.
 */
export async function withUnloggedElection(outage: ServerOutage): Promise<ServerOutage> {
  const { server, lostRole, nextRole, from } = outage;
  if (!isInOwnLog(outage) || nextRole.role === 'down' || nextRole.role === 'starting') return outage;
  const [result] = await messagesOf(server, ['election-won', 'election-decided'], outage);
  const tookMs = result?.fields['durationMs'];
  if (!result || typeof tookMs !== 'number') return outage;
  const beganAt = shift(result.at, -tookMs);
  if (beganAt > from - LOGGING_MS || beganAt < (lostRole.servingFrom ?? lostRole.from)) return outage;
  return {
    ...outage,
    from: beganAt,
    nextRole: { ...nextRole, role: 'looking', from: beganAt, to: result.at },
  };
}

/** Finds the first warning of an election, which usually names the address that could not be reached. */
export async function firstWarning(server: Server, { from }: Interval): Promise<LineLocation | undefined> {
  const [warning] = await messagesOf(server, 'warnings', { from, to: shift(from, server.timeoutMs) });
  return warning && { uri: warning.uri, line: warning.line };
}
