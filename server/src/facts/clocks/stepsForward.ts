// A step forward looks like a silence, so only another clock shows it: a peer's, the JVM's uptime or a timer.
import { type Instant, instant } from '../../log/instant.ts';
import type { FileLocation } from '../../log/server.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { ServerCommits } from '../../workspace/clocks/skew/commits.ts';
import { MAX_REST_MS } from '../../workspace/clocks/skew/correctableStep.ts';
import { measureSkews } from '../../workspace/clocks/skew/measureSkews.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { isServing, type Server } from '../cluster.ts';
import { messagesOf } from '../messages/messages.ts';
import { type LogSilence, logsThatMayOverlap, silencesIn } from '../pauses/logSilences.ts';
import { STATE_TOLERANCE_MS } from '../state/history/coverage.ts';
import { outagesOf } from '../state/outages/outages.ts';
import { serverSteps } from './serverSteps.ts';

/** A step of a server's clock that is not corrected. */
export interface Step {
  /** The last time that is known to precede the step. */
  readonly after: Instant;
  /** How far the clock went back, if the log shows that. */
  readonly backMs?: number;
  /** True if a server that stalled would leave the same lines. */
  readonly mayBeStall?: true;
  readonly isLater: (at: number, location: FileLocation | undefined) => boolean;
}

export const endOf = ({ periods }: Server): number => periods.at(-1)?.to ?? -Infinity;

const stepAt = (after: number): Step => ({ after: instant(after), isLater: (at) => at > after });

/** Finds the steps forward in the last minutes of the servers' logs. */
export async function stepsForward(
  servers: readonly Server[],
  ensemble: Ensemble,
): Promise<Map<Server, Step>> {
  const steps = await stepsByMessages(servers, ensemble);
  // A step that no message shows matters where it moves the end of the logs.
  const [last, next] = servers.toSorted((a, b) => endOf(b) - endOf(a));
  if (!last || !next || steps.has(last) || endOf(last) - endOf(next) <= last.timeoutMs) return steps;
  const step =
    (await stepByUptime(last)) ??
    (await stepByLastCommits(last, servers, ensemble)) ??
    (await stepByElectionTimer(last, endOf(next)));
  return step ? steps.set(last, step) : steps;
}

/** Finds steps by the messages around changes of role, if a server had one near the end of its log. */
async function stepsByMessages(servers: readonly Server[], ensemble: Ensemble): Promise<Map<Server, Step>> {
  const steps = new Map<Server, Step>();
  const hasLateElection = (server: Server): boolean =>
    outagesOf(server).some(({ to }) => endOf(server) - to <= MAX_REST_MS);
  if (!servers.some(hasLateElection)) return steps;
  const { members, skews } = await measureSkews(ensemble, String, { isSample: true });
  for (const { node, after, atLeast } of skews.moves) {
    const server = servers.find((other) => other.node === members[node]?.node.name);
    if (!server || atLeast <= server.timeoutMs || endOf(server) - after > MAX_REST_MS) continue;
    // Every later line is at least this much later than the last message before the step.
    if (!steps.has(server))
      steps.set(server, { after: instant(after), isLater: (at) => at >= after + atLeast });
  }
  return steps;
}

/** The silences of a server's logs in a span, in time order. An unreadable log is reported elsewhere. */
async function silencesBetween({ logs }: Server, from: number, to: number): Promise<LogSilence[]> {
  const span = { from: instant(from), to: instant(to) };
  const silences = await mapConcurrently(logsThatMayOverlap(logs, span), 1, (log) =>
    silencesIn(log, span).catch(() => []),
  );
  return silences.flat().sort((a, b) => a.from - b.from);
}

/** Puts a step that the GC log shows into the first silence of the server log that is long enough. */
async function stepByUptime(server: Server): Promise<Step | undefined> {
  const step = (await serverSteps(server.gcLogs, server.periods, server.omissions)).at(-1);
  if (step?.source !== 'uptime' || step.byMs <= server.timeoutMs) return undefined;
  if (endOf(server) - step.after > MAX_REST_MS) return undefined;
  const silence = (await silencesBetween(server, step.after, step.before)).find(
    ({ from, to }) => to - Math.max(from, step.after) >= step.byMs,
  );
  return silence && stepAt(Math.max(silence.from, step.after));
}

/**
 * Finds a step after which too few sessions were committed to measure it. A server that keeps its role does not
 * log a commit more than a timeout after the others.
 */
async function stepByLastCommits(
  server: Server,
  servers: readonly Server[],
  { roster }: Ensemble,
): Promise<Step | undefined> {
  const last = server.periods.at(-1);
  if (!last || !isServing(last) || server.isTimeoutAssumed) return undefined;
  const lastStamp = ({ log }: DatedLog): number => roster.factsByLog.get(log.uri)?.last ?? 0;
  const lastCommits = ({ logs }: Server): Promise<ServerCommits> =>
    ServerCommits.of(logs.toSorted((a, b) => lastStamp(a) - lastStamp(b)).slice(-1));
  const peers = await Promise.all(servers.filter((other) => other !== server).map(lastCommits));
  const pairs = (await lastCommits(server)).all.flatMap(({ session, at }) => {
    const times = peers.flatMap(({ bySession }) => bySession.get(session)?.at ?? []);
    return times.length > 0 ? { peersAt: Math.max(...times), lateMs: at - Math.max(...times) } : [];
  });
  const lastOnTime = pairs.findLastIndex(({ lateMs }) => lateMs <= server.timeoutMs + server.pingMs);
  const onTime = pairs[lastOnTime];
  const late = pairs[lastOnTime + 1];
  if (!onTime || !late || Math.abs(onTime.lateMs) > STATE_TOLERANCE_MS) return undefined;
  const { peersAt } = late;
  const hasKeptRole = (last.servingFrom ?? last.from) <= peersAt;
  const hasPaused = server.pauses.some(({ at }) => at > peersAt);
  if (!hasKeptRole || hasPaused || endOf(server) - peersAt > MAX_REST_MS) return undefined;
  return { ...stepAt(peersAt), mayBeStall: true };
}

/** A server may block this long on a connection to a peer, beyond its wait for votes, in ms. */
const MAX_BLOCKED_MS = 10_000;

/**
 * Finds a step in the last search for a leader, after the other logs end. Such a server logs how long it will wait
 * for votes, and logs again when that time is up.
 */
async function stepByElectionTimer(server: Server, othersEnd: number): Promise<Step | undefined> {
  const search = server.periods.at(-1);
  if (search?.role !== 'looking') return undefined;
  const from = instant(Math.max(search.from, search.to - MAX_REST_MS));
  const waits = await messagesOf(server, ['election-waiting'], { from, to: search.to });
  const silence = (await silencesBetween(server, from, search.to)).find((gap) => {
    const waitMs = waits.findLast(({ at }) => at <= gap.from)?.fields['durationMs'];
    return typeof waitMs === 'number' && gap.to > othersEnd && gap.to - gap.from > waitMs + MAX_BLOCKED_MS;
  });
  if (!silence || server.pauses.some(({ at }) => at > silence.from)) return undefined;
  return { ...stepAt(silence.from), mayBeStall: true };
}
