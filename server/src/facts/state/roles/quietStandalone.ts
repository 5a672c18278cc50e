// A standalone server logs its role only as it starts, and may write no file at all in a quiet hour.
import { instant, type Span } from '../../../log/instant.ts';
import { isMemberRole } from '../../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import type { RosterNode } from '../../../workspace/nodes/rosterNode.ts';
import type { Server } from '../../cluster.ts';
import { jvmLivesOf } from '../../ends/lastSeen.ts';
import { STARTUP_MS } from '../../ends/processEnd.ts';
import { ALL_TIME, messagesOf } from '../../messages/messages.ts';
import { isGap } from './periods.ts';

/** Whether a server's complete logs show that it ran standalone, and nothing suggests an ensemble. */
export const isAlwaysStandalone = ({ myid, coverage, periods }: Server): boolean =>
  myid === undefined &&
  coverage === 'complete' &&
  periods.some(({ role }) => role === 'standalone') &&
  !periods.some((period) => isMemberRole(period) || period.role === 'looking' || period.isSplitBrain);

/** Gives such a server its role wherever it logs, and for as long as the GC log shows the same JVM. */
export async function withQuietRuns(server: Server, node: RosterNode): Promise<Server> {
  if (!isAlwaysStandalone(server)) return server;
  const lives = await jvmLivesOf(server.gcLogs);
  const periods: RolePeriod[] = [];
  for (const [index, period] of server.periods.entries()) {
    const previous = periods.at(-1);
    if (period.role !== 'unknown') periods.push(period);
    else if (previous?.role === 'standalone') periods.splice(-1, 1, ...continueRun(previous, period, lives));
    else if (isGap(period) || precedesStart(period, server.periods.slice(index + 1, index + 3)))
      periods.push(period);
    // The start was rotated away, and the log has only lines such as `Expiring session 0x100…`.
    else periods.push({ ...period, role: 'standalone', beganBefore: true });
  }
  const last = periods.at(-1);
  if (last?.role === 'standalone') periods.splice(-1, 1, { ...last, to: instant(aliveUntil(last, lives)) });
  const isEmbedded = periods.every(({ role }) => role !== 'starting') && sharesLogWithClient(server, node);
  return { ...server, periods: isEmbedded ? await sinceLastBind(periods, server) : periods };
}

/** Extends a run over the unknown period after it. Of a gap between files, it takes only what the GC log covers. */
function continueRun(run: RolePeriod, unknown: RolePeriod, lives: readonly Span[]): RolePeriod[] {
  const to = isGap(unknown) ? instant(Math.min(unknown.to, aliveUntil(run, lives))) : unknown.to;
  const extended: RolePeriod = { ...run, to, ...(unknown.hasSecondStart && { hasSecondStart: true }) };
  return to < unknown.to ? [extended, { ...unknown, from: to }] : [extended];
}

/** Returns when a run was last seen alive, in its own log or in the GC log of its JVM. */
function aliveUntil(run: RolePeriod, lives: readonly Span[]): number {
  // If the run's start is logged, a JVM that started long before it is another process.
  const earliestStart = run.beganBefore ? -Infinity : run.from - STARTUP_MS;
  const ownLives = lives.filter(({ from }) => earliestStart <= from && from <= run.from);
  return Math.max(run.to, ...ownLives.map(({ to }) => to));
}

/** Whether a period is only the first lines of a start, which is among the periods that follow it. */
function precedesStart(period: RolePeriod, following: readonly RolePeriod[]): boolean {
  const start = following.find(({ role }) => role === 'starting');
  return start !== undefined && start.from - period.from < STARTUP_MS;
}

const sharesLogWithClient = ({ logs }: Server, { facts }: RosterNode): boolean =>
  facts.some(({ trait, at }) => trait === 'client' && logs.some(({ log }) => log.uri === at.uri));

/**
 * An embedded server may log no start. A role that only a session shows then begins at its last
 * `binding to port 0.0.0.0/0.0.0.0:2181`.
 */
async function sinceLastBind(periods: RolePeriod[], server: Server): Promise<RolePeriod[]> {
  const binds = await messagesOf(server, ['client-port-bound'], ALL_TIME);
  return periods.flatMap((period): RolePeriod[] => {
    const { beganBefore, ...run } = period;
    if (!beganBefore || run.hasSecondStart) return [period];
    const bind = binds.findLast(({ at }) => run.from < at && at < run.to);
    if (!bind) return [period];
    return [
      { role: 'unknown', from: run.from, to: bind.at },
      { ...run, from: bind.at },
    ];
  });
}
