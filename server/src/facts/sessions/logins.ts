// Whether a process could log in for SASL. Without a Kerberos ticket, ZooKeeper falls back to a password, so
// FIPS mode logs "Client will not use DIGEST-MD5" although no password is configured.
import type { Thrown } from '../../zookeeper/exceptions/readException.ts';
import { bisect } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { shift } from '../../log/instant.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { type ClientLog, type ClientNotice, thrownAt } from './clientLogs.ts';

/** A process without a ticket logs that every 70 s. After a longer silence, it may have one again. */
const NO_TICKET_MS = 3 * MINUTE_MS;

/** A period in which a client could not log in. */
export interface LoginFailure {
  /** The lines that report it, in time order. */
  readonly lines: [ClientNotice, ...ClientNotice[]];
  /** True if it had a Kerberos ticket, and could not renew it. Otherwise it never logged in. */
  readonly isRenewal: boolean;
  /** The reason, if a line has one. */
  thrown: Thrown | undefined;
  until: number;
}

/** Finds the periods in which a client could not log in, in time order. A missing JAAS section is none. */
export const loginFailuresOf = cached(({ notices, events }: ClientLog): readonly LoginFailure[] => {
  if (!notices.some(({ kind }) => /^(?:sasl-not-configured|no-ticket|has-ticket)$/.test(kind))) return [];
  const failures: LoginFailure[] = [];
  let usesKerberos = false;
  const newClients = events.filter(({ kind }) => kind === 'requested');
  for (const line of [...newClients, ...notices].sort((a, b) => a.at - b.at)) {
    const { kind, at } = line;
    const open = failures.at(-1);
    const isOpen = open !== undefined && at < open.until;
    if (kind === 'version' || kind === 'has-ticket' || kind === 'no-ticket')
      usesKerberos = kind !== 'version';
    const isNewLogin =
      kind === 'version' || kind === 'has-ticket' || (kind === 'requested' && !open?.isRenewal);
    if (isOpen && isNewLogin) open.until = at;
    const isRenewal = kind === 'no-ticket' || (kind === 'password-sasl-refused' && usesKerberos);
    const thrown = isRenewal || kind === 'sasl-not-configured' ? reasonOf(line) : undefined;
    if (!isRenewal && !thrown) continue;
    // Most releases log a failed first login only once, and go on without SASL.
    const until = isRenewal ? at + NO_TICKET_MS : Infinity;
    if (isOpen && open.isRenewal === isRenewal) {
      open.lines.push(line);
      [open.thrown, open.until] = [open.thrown ?? thrown, until];
    } else failures.push({ lines: [line], isRenewal, thrown, until });
  }
  return failures;
});

function reasonOf(line: ClientNotice): Thrown | undefined {
  const thrown = thrownAt(line);
  return thrown?.failure?.category === 'auth' ? thrown : undefined;
}

export function loginFailureAt(client: ClientLog | undefined, at: number): LoginFailure | undefined {
  const failures = client ? loginFailuresOf(client) : [];
  const last = failures[bisect(failures.length, (index) => (failures[index]?.lines[0].at ?? 0) > at) - 1];
  return last && at <= last.until ? last : undefined;
}

/** Finds the lines on which a server reports that it had no Kerberos ticket, around one of its messages. */
export const missingTicketsAround = ({ server, at }: Message): Promise<Message[]> =>
  messagesOf(server, ['ticket-missing'], { from: shift(at, -NO_TICKET_MS), to: shift(at, NO_TICKET_MS) });
