// The signs of whether a server served, apart from its role lines. A role that is only carried on from its last line
// ranks below each of them.
import { type Instant, type Interval, shift, stamp } from '../../../log/instant.ts';
import { SAME_EVENT_MS } from '../../../log/tolerances.ts';
import type { ClientEventKind } from '../../../log/clientEvent.ts';
import { MINUTE_MS } from '../../../protocol/units.ts';
import type { Ensemble } from '../../../workspace/nodes/ensemble.ts';
import { jvmRunOf } from '../../../workspace/nodes/jvmRuns.ts';
import { parseSessionId, readSessionId } from '../../../zookeeper/ids.ts';
import { isServing, periodAt, type Server } from '../../cluster.ts';
import { STARTUP_MS } from '../../ends/processEnd.ts';
import { messagesOf } from '../../messages/messages.ts';
import { isLoopbackEndpoint, splitAddress } from '../../sessions/attempts.ts';
import { lastPeriod } from '../roles/periods.ts';

/** All who may have seen a server. */
export interface Witnesses {
  readonly servers: readonly Server[];
  readonly ensemble: Ensemble;
}

interface SignRow {
  /** A port that refuses may only be behind a firewall, so it proves no more than that the server was not `reached`. */
  readonly proves: 'served' | 'not reached' | 'ended';
  readonly find: (server: Server, span: Interval, witnesses: Witnesses) => Instant[] | Promise<Instant[]>;
}

const SIGNS: readonly SignRow[] = [
  { proves: 'served', find: findOwnWork },
  { proves: 'served', find: findCreatedSessions },
  { proves: 'served', find: (...query) => findContacts('established', ...query) },
  { proves: 'not reached', find: (...query) => findContacts('connection-refused', ...query) },
  { proves: 'ended', find: findJvmExits },
];

/** Lists when something proves a state of a server in a span, in time order. */
export async function signsThat(
  proves: SignRow['proves'],
  server: Server,
  span: Interval,
  witnesses: Witnesses,
): Promise<Instant[]> {
  const times: Instant[][] = [];
  for (const { find } of SIGNS.filter((row) => row.proves === proves))
    if (span.from <= span.to) times.push(await find(server, span, witnesses));
  return times
    .flat()
    .filter((at) => span.from <= at && at <= span.to)
    .sort((a, b) => a - b);
}

/** The only server writes its data, or expires a session. A member of an ensemble also does that while it syncs. */
async function findOwnWork(server: Server, span: Interval, { ensemble }: Witnesses): Promise<Instant[]> {
  if (ensemble.members.length > 1) return [];
  const lines = await messagesOf(
    server,
    ['snapshot-started', 'transaction-log-created', 'session-expired'],
    span,
  );
  return lines.map(({ at }) => at);
}

/** A server's clients come back within this time of its return. The lines are too many to search for longer. */
const MAX_SEARCH_MS = MINUTE_MS;

/** Another server commits a session whose id names this one. While it syncs, it commits old sessions too. */
async function findCreatedSessions(
  server: Server,
  { from, to }: Interval,
  { servers }: Witnesses,
): Promise<Instant[]> {
  if (server.myid === undefined || server.sharesMyid) return [];
  const span = { from, to: to - from > MAX_SEARCH_MS ? shift(from, MAX_SEARCH_MS) : to };
  const times: Instant[] = [];
  for (const peer of servers.filter((other) => other !== server))
    for (const { at, fields } of await messagesOf(peer, ['session-created'], span)) {
      const id = parseSessionId(String(fields['sessionId']));
      const period = periodAt(peer, at);
      const isCurrent =
        period && isServing(period) && (period.servingFrom ?? period.from) + SAME_EVENT_MS < at;
      if (isCurrent && id !== undefined && readSessionId(id).myid === server.myid) times.push(at);
    }
  return times;
}

/** A client gets a session at the address of the only server, or is refused there. */
function findContacts(
  kind: ClientEventKind,
  server: Server,
  _span: Interval,
  { ensemble }: Witnesses,
): Instant[] {
  const [member, other] = ensemble.members;
  if (!member || other) return [];
  const { facts } = member.node;
  const own = splitAddress(facts.findLast(({ trait }) => trait === 'client')?.value ?? '');
  const names = new Set([own.host, server.node, ...facts.map(({ value }) => value)]);
  const isOwn = (address: string): boolean => {
    const { host, port } = splitAddress(address);
    return port === own.port && (isLoopbackEndpoint(address) || names.has(host));
  };
  // A session may only seem later because of the client's time zone, so it needs a second sign. A refusal only
  // ever makes a state unknown.
  const mayBeUnaligned = kind === 'connection-refused' || server.periods.at(-1)?.isPortTaken;
  return (ensemble.clients ?? [])
    .filter(({ isAligned }) => isAligned || mayBeUnaligned)
    .flatMap(({ events }) => events)
    .flatMap((event) => (event.kind === kind && isOwn(event.server ?? '') ? event.at : []));
}

/** The JVM that began with the server's last start prints its heap at its exit. */
async function findJvmExits(server: Server): Promise<Instant[]> {
  const times: Instant[] = [];
  for (const { log, clock } of server.gcLogs) {
    if (log.dialect.timeBase !== 'local' && log.dialect.timeBase !== 'utc') continue;
    const run = await jvmRunOf(log).catch(() => undefined);
    if (!run?.hasExited || run.startedAt === undefined) continue;
    const exit = clock.toInstant(stamp(run.to));
    const jvmStart = clock.toInstant(stamp(run.startedAt));
    const serverStart = lastPeriod(server, 'starting', exit)?.from;
    if (serverStart !== undefined && Math.abs(serverStart - jvmStart) < STARTUP_MS) times.push(exit);
  }
  return times;
}
