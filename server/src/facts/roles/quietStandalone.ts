// A standalone server logs its role only as it starts, and may write no file at all in a quiet hour.
import { instant } from '../../log/instant.ts';
import { isMemberRole } from '../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import type { RosterNode } from '../../workspace/nodes/rosterNode.ts';
import type { Server } from '../cluster.ts';
import { jvmLivesOf } from '../ends/lastSeen.ts';
import { STARTUP_MS } from '../ends/processEnd.ts';
import { ALL_TIME, messagesOf } from '../messages/messages.ts';
import { isGap } from './periods.ts';

/** Whether a server's complete logs show that it ran standalone, and nothing suggests an ensemble. */
export const isAlwaysStandalone = ({ myid, coverage, periods }: Server): boolean =>
  myid === undefined &&
  coverage === 'complete' &&
  periods.some(({ role }) => role === 'standalone') &&
  !periods.some((period) => isMemberRole(period) || period.role === 'looking' || period.isSplitBrain);

/** Gives such a server its role wherever it logs, and for as long as the GC log shows the same JVM. */
export async function withQuietRuns(server: Server, { facts }: RosterNode): Promise<Server> {
  if (!isAlwaysStandalone(server)) return server;
  const lives = await jvmLivesOf(server.gcLogs);
  const aliveUntil = (run: RolePeriod): number =>
    Math.max(
      run.to,
      ...lives
        .filter(({ from }) => from <= run.from && (run.beganBefore ?? from >= run.from - STARTUP_MS))
        .map(({ to }) => to),
    );
  const periods: RolePeriod[] = [];
  for (const [index, period] of server.periods.entries()) {
    const last = periods.at(-1);
    const start = server.periods.slice(index + 1, index + 3).find(({ role }) => role === 'starting');
    if (period.role !== 'unknown') periods.push(period);
    else if (last?.role === 'standalone') {
      const to = isGap(period) ? instant(Math.min(period.to, aliveUntil(last))) : period.to;
      periods[periods.length - 1] = { ...last, to, ...(period.hasSecondStart && { hasSecondStart: true }) };
      if (to < period.to) periods.push({ ...period, from: to });
    } else if (isGap(period) || (start?.from ?? Infinity) - period.from < STARTUP_MS) periods.push(period);
    else periods.push({ ...period, role: 'standalone', beganBefore: true });
  }
  const last = periods.at(-1);
  if (last?.role === 'standalone') periods[periods.length - 1] = { ...last, to: instant(aliveUntil(last)) };
  const isEmbedded =
    periods.every(({ role }) => role !== 'starting') &&
    facts.some(({ trait, at }) => trait === 'client' && server.logs.some(({ log }) => log.uri === at.uri));
  return { ...server, periods: isEmbedded ? await sinceLastBind(periods, server) : periods };
}

/** An embedded server may log no start. A role that only a session shows then begins when its port was last bound. */
async function sinceLastBind(periods: RolePeriod[], server: Server): Promise<RolePeriod[]> {
  const binds = await messagesOf(server, ['client-port-bound'], ALL_TIME);
  return periods.flatMap((period): RolePeriod[] => {
    const { beganBefore, ...run } = period;
    const bind =
      beganBefore && !run.hasSecondStart && binds.findLast(({ at }) => run.from < at && at < run.to);
    return bind
      ? [
          { role: 'unknown', from: run.from, to: bind.at },
          { ...run, from: bind.at },
        ]
      : [period];
  });
}
