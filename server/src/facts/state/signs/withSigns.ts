// Corrects the roles of a server where a sign contradicts them.
import { t } from '#translate';
import { type Instant, instant, type Interval, shift } from '../../../log/instant.ts';
import { CLOCK_TOLERANCE_MS, SAME_EVENT_MS } from '../../../log/tolerances.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import type { Cluster, Server } from '../../cluster.ts';
import { jvmLivesOf } from '../../ends/lastSeen.ts';
import { silenceAt } from '../../pauses/logSilences.ts';
import type { ServerOutage } from '../outages/outages.ts';
import { isGap } from '../roles/periods.ts';
import { signsThat, type Witnesses } from './signs.ts';

/** In an ensemble, the other servers notice an end. So this concerns only a server that runs alone. */
export async function withSigns(server: Server, witnesses: Witnesses): Promise<Server> {
  if (witnesses.ensemble.members.length > 1) return server;
  const periods: RolePeriod[] = [];
  for (const period of await withFirstProcess(server, witnesses)) {
    periods.push(...(await stopBefore(period, periods.at(-1), server, witnesses)));
    periods.push(
      ...(period.role === 'standalone' ? await withoutAbsences(period, server, witnesses) : [period]),
    );
  }
  return { ...server, periods };
}

const ALWAYS = instant(Infinity);

/** Replaces the failed starts of which a log consists, if the process that had the port served afterwards. */
async function withFirstProcess(server: Server, witnesses: Witnesses): Promise<readonly RolePeriod[]> {
  const { periods, myid } = server;
  const [first] = periods;
  const last = periods.at(-1);
  const hasOnlyFailed = periods.every(({ role }) => ['unknown', 'starting', 'down'].includes(role));
  if (!first || !last?.isPortTaken || !hasOnlyFailed || myid) return periods;
  const afterExit = { from: shift(last.from, CLOCK_TOLERANCE_MS), to: ALWAYS };
  const [servedAt] = await signsThat('served', server, afterExit, witnesses);
  if (servedAt === undefined) return periods;
  return [
    {
      role: 'standalone',
      from: first.from,
      to: instant(Math.max(servedAt, last.to)),
      beganBefore: true,
      hasSecondStart: true,
      note: t('a second process was started during this time and failed because the port was in use'),
    },
  ];
}

/** Marks the moment at which a run ended, if its JVM exited just where no log goes on. */
async function stopBefore(
  gap: RolePeriod,
  run: RolePeriod | undefined,
  server: Server,
  witnesses: Witnesses,
): Promise<RolePeriod[]> {
  if (run?.role !== 'standalone' || !isGap(gap)) return [];
  const [exit] = await signsThat('ended', server, { from: gap.from, to: gap.from }, witnesses);
  return exit === undefined
    ? []
    : [{ role: 'down', from: exit, to: exit, note: t('stopped: the GC log shows a clean JVM shutdown') }];
}

/** Cuts out of a run each silence of its log in which its JVM ended, or its port refused. */
async function withoutAbsences(run: RolePeriod, server: Server, witnesses: Witnesses): Promise<RolePeriod[]> {
  // The line that ends a silence may be that of a second process.
  const exits = run.hasSecondStart ? [] : await signsThat('ended', server, run, witnesses);
  const refusals = await signsThat('not reached', server, run, witnesses);
  const periods: RolePeriod[] = [];
  let rest = run;
  let examinedUntil = -Infinity;
  for (const at of [...exits, ...refusals].sort((a, b) => a - b)) {
    const silence = at > examinedUntil ? await silenceAt(server.logs, at) : undefined;
    if (!silence) continue;
    examinedUntil = silence.to;
    if (silence.from < rest.from || silence.to > rest.to) continue;
    const isInside = (time: Instant): boolean =>
      silence.from + CLOCK_TOLERANCE_MS < time && time < silence.to - CLOCK_TOLERANCE_MS;
    const absence = exits.some(isInside)
      ? await stopIn(silence, server)
      : await doubtIn(silence, refusals.filter(isInside), server, witnesses);
    if (!absence) continue;
    periods.push({ ...rest, to: absence.from }, absence);
    rest = { role: 'standalone', from: absence.to, to: run.to };
  }
  return [...periods, rest];
}

/** Marks a silence as an unlogged stop, which `withLastSightings` then dates. */
async function stopIn(silence: Interval, server: Server): Promise<RolePeriod> {
  const lives = await jvmLivesOf(server.gcLogs);
  return lives.some(({ from }) => silence.from < from && from <= silence.to)
    ? { ...silence, role: 'down', startsAtLastRecord: true }
    : { ...silence, role: 'unknown', note: t('its JVM exited, and no start is logged') };
}

/** Marks the time from the first refusal as unknown, unless a client got a session at about the same time. */
async function doubtIn(
  silence: Interval,
  [first, second]: readonly Instant[],
  server: Server,
  witnesses: Witnesses,
): Promise<RolePeriod | undefined> {
  if (first === undefined || second === undefined) return undefined;
  const served = await signsThat(
    'served',
    server,
    { from: shift(silence.from, 1), to: silence.to },
    witnesses,
  );
  // A client may be refused at one address of a host, and connect at the next.
  const to = served.find((at) => at >= first) ?? silence.to;
  if (to <= second) return undefined;
  const from = served.findLast((at) => at < first) ?? silence.from;
  return { from, to, role: 'unknown', note: t('its port refused connections, and its log is silent') };
}

/** Whether a server that seems to be still out has served since it was last seen out. */
export async function hasServedSince({ server }: ServerOutage, cluster: Cluster): Promise<boolean> {
  const last = server.periods.at(-1);
  const isInOwnLog = last?.knownUntil === undefined;
  if (!last || (isInOwnLog && (last.role !== 'down' || cluster.members.length > 1))) return false;
  const from = isInOwnLog ? last.from + CLOCK_TOLERANCE_MS : last.knownUntil + SAME_EVENT_MS;
  return (await signsThat('served', server, { from: instant(from), to: ALWAYS }, cluster)).length > 0;
}
