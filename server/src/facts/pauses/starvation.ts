// The signs that a server got too little CPU time. A single freeze can leave one slow step, one slow GC and unread
// packets all at once, so those count as one sign.
import { t } from '#translate';
import { cachedAsync } from '../../log/cached.ts';
import { type Instant, instant, type Interval, lengthOf, shift } from '../../log/instant.ts';
import { CLOCK_TOLERANCE_MS, RESUME_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import { formatDuration } from '../../protocol/spans.ts';
import { MINUTE_MS, SECOND_MS } from '../../protocol/units.ts';
import type { Action } from '../actions/action.ts';
import { type Cluster, type Server, troublesBetween } from '../cluster.ts';
import {
  asEvidence,
  asTimeMark,
  type Evidence,
  lastLineUpTo,
  lineLocationOf,
  lineOfRole,
} from '../evidence.ts';
import { excerptFrom, type ExcerptRecord } from '../excerpts/excerptRecords.ts';
import { stepsWithoutWait } from '../excerpts/slowSteps.ts';
import { directionEvidence, trafficOf } from '../links/traffic/traffic.ts';
import { serverName } from '../names.ts';
import { isInOwnLog, outagesOf, type ServerOutage } from '../state/outages/outages.ts';
import { findScheduledBursts, findSecondStall } from './bursts.ts';
import { findCausingPause } from './causingPause.ts';
import { gcProfileOf, gotAlmostNoCpu } from './gcProfile.ts';
import { gcPausesOf } from './serverPauses.ts';

export interface CpuSign {
  /** A sentence about the server. */
  readonly text: string;
  readonly evidence: Evidence | undefined;
}

export interface Starvation {
  /** What shows that it was held up again and again. */
  readonly repeated: readonly CpuSign[];
  /** What a single freeze would leave too. */
  readonly single: CpuSign | undefined;
  /** The command that gave ZooKeeper less than one core. */
  readonly quota: CpuSign | undefined;
}

/** Lists the independent signs, the most telling first. */
export const signsOf = ({ repeated, single, quota }: Starvation): CpuSign[] =>
  [...repeated, single, quota].filter((sign) => sign !== undefined);

/** Whether two signs show that a server was starved. */
export const isStarved = (starvation: Starvation): boolean => signsOf(starvation).length >= 2;

/** A server that rejoins sooner has run well enough. */
const MIN_OUTAGE_MS = 2 * SECOND_MS;
const MAX_READ_MS = 2 * MINUTE_MS;
const MIN_SLOW_STEP_MS = SECOND_MS;

/** Finds the signs of too little CPU time around the start of an outage. */
export const starvationOf = cachedAsync(
  async (outage: ServerOutage, cluster: Cluster): Promise<Starvation> => {
    const { server, from, to, nextRole } = outage;
    if (nextRole.role !== 'looking' && !outage.stall)
      return { repeated: [], single: undefined, quota: undefined };
    // A starved server may rejoin for a moment, and be dropped again.
    const span = { from, to: instant(Math.min(to + 2 * server.timeoutMs, from + MAX_READ_MS)) };
    const pause = await findCausingPause(outage, cluster);
    const resumedAt = pause?.cause === 'gc' ? undefined : pause?.to;
    const isLongEnough = to - Math.min(from, resumedAt ?? from) >= MIN_OUTAGE_MS;
    const isLogged = isInOwnLog(outage) || (outage.stall !== undefined && resumedAt !== undefined);
    const records = isLogged && isLongEnough ? await recordsOfProcess(outage, resumedAt, span, cluster) : [];
    const steps = slowStepSigns(records, server);
    const gcs = await slowGcSigns(server, { from: shift(from, -2 * server.timeoutMs), to: span.to });
    const bursts = burstSign(records, outage);
    // A second stall and slow steps show the same thing.
    const secondStall = bursts || steps.length > 1 ? undefined : secondStallSign(records, resumedAt, outage);
    const lists = secondStall ? [gcs] : [steps, gcs];
    const repeated = [bursts ?? secondStall, ...lists.map((signs) => signs.length > 1 && signs[0])];
    const single = lists.find((signs) => signs.length === 1)?.[0] ?? (await unreadSign(outage, cluster));
    const found = { repeated: repeated.filter((sign) => !!sign), single, quota: undefined };
    if (!pause && signsOf(found).length === 0) return found;
    const stalledBy = pause ? shift(pause.from, CLOCK_TOLERANCE_MS) : shift(from, -server.timeoutMs / 2);
    return { ...found, quota: await quotaSign(server, stalledBy, cluster) };
  },
);

/** Reads the records from the end of a freeze or the loss of a role, until the span or the process ends. */
async function recordsOfProcess(
  { server, nextRole, stall }: ServerOutage,
  resumedAt: Instant | undefined,
  { from, to }: Interval,
  cluster: Cluster,
): Promise<ExcerptRecord[]> {
  const isPast = ({ at, kind }: ExcerptRecord): boolean => at > to || kind === 'process-started';
  const resumesFirst = resumedAt !== undefined && (stall !== undefined || resumedAt < from);
  const first = resumesFirst ? await lastLineUpTo(resumedAt, server) : await lineOfRole(nextRole, cluster);
  const records = await excerptFrom(server, first, isPast);
  return records.filter((record) => !isPast(record));
}

function burstSign(records: readonly ExcerptRecord[], { server, to }: ServerOutage): CpuSign | undefined {
  const bursts = findScheduledBursts(records);
  const [, second] = bursts;
  // A server that rejoins at once after each of several faults also logs in bursts.
  if (!second || second.at > to) return undefined;
  return {
    text: t('It logged only in short bursts at fixed times, as a throttled process does.'),
    evidence: asTimeMark(second, t('one of {0} bursts in the log of {1}', bursts.length, serverName(server))),
  };
}

function secondStallSign(
  records: readonly ExcerptRecord[],
  resumedAt: Instant | undefined,
  { server, to }: ServerOutage,
): CpuSign | undefined {
  if (resumedAt === undefined) return undefined;
  const sinceResumed = records.filter(({ at }) => at >= resumedAt);
  const [first] = sinceResumed;
  const end = first && first.at - resumedAt <= RESUME_MS ? findSecondStall(sinceResumed) : undefined;
  // A server that kept its role may just be quiet.
  if (!first || !end || end.at > to || endsWithFsync(end.at, server)) return undefined;
  const length = formatDuration(end.at - first.at);
  return {
    text: t('It resumed for only a moment, and stalled for another {0}.', length),
    evidence: asTimeMark(end, t('{0} resumed after another {1}', serverName(server), length)),
  };
}

/** Lists the slow steps, the slowest first. */
const slowStepSigns = (records: readonly ExcerptRecord[], server: Server): CpuSign[] =>
  stepsWithoutWait(records, MIN_SLOW_STEP_MS)
    .filter(({ after }) => !endsWithFsync(after.at, server))
    .sort((a, b) => b.ms - a.ms)
    .map(({ after, ms }) => ({
      text: t('It needed {0} for a step that takes milliseconds.', formatDuration(ms)),
      evidence: asEvidence(after, t('{0} needed {1} for one step', serverName(server), formatDuration(ms))),
    }));

/** Whether a step ended when a slow fsync did. It then waited for the disk, through a lock. */
const endsWithFsync = (at: Instant, server: Server): boolean =>
  troublesBetween(server, { from: shift(at, -SAME_EVENT_MS / 2), to: shift(at, SAME_EVENT_MS / 2) }).some(
    ({ category }) => category === 'disk-slow',
  );

/** Lists the GCs that got almost no CPU time, the longest first. */
async function slowGcSigns(server: Server, span: Interval): Promise<CpuSign[]> {
  const signs: CpuSign[] = [];
  for (const pause of (await gcPausesOf(server, span)).sort((a, b) => lengthOf(b) - lengthOf(a))) {
    const profile = await gcProfileOf(pause, server.gcLogs);
    if (!profile || !gotAlmostNoCpu(profile)) continue;
    const length = formatDuration(lengthOf(pause));
    signs.push({
      text: t('A GC of {0} got almost no CPU time.', length),
      evidence: asEvidence(pause.location, t('a GC of {0} took {1}', serverName(server), length)),
    });
  }
  return signs;
}

async function unreadSign(outage: ServerOutage, cluster: Cluster): Promise<CpuSign | undefined> {
  const [way] = (await trafficOf(outage, cluster))?.directions ?? [];
  if (way?.to !== outage.server || (way.outcome !== 'unread' && way.sign !== 'no-reply')) return undefined;
  return { text: t('Its host still acknowledged packets.'), evidence: directionEvidence(way) };
}

const QUOTA = /\bCPUQuota=(?<percent>[\d.]*)%?|\s--cpus[= ](?<cores>[\d.]+)/;
const NAMES_ZOOKEEPER = /zookeeper|\b(?:zk|zoo)/i;

/** Finds the last command that set the CPU quota of ZooKeeper's unit or container, if that is below one core. */
export async function quotaSign(
  server: Server,
  setBy: Instant,
  cluster: Cluster,
): Promise<CpuSign | undefined> {
  const command = (await quotaCommandsOf(server, cluster)).findLast(({ at }) => at <= setBy);
  const setting = QUOTA.exec(command?.what ?? '');
  const { percent, cores } = setting?.groups ?? {};
  // An empty value or 0 removes the quota.
  const share = cores === undefined ? Number(percent) / 100 : Number(cores);
  if (!command || !setting || share === 0 || !(share < 1)) return undefined;
  return {
    text: t('A command had limited it to {0}% of one core.', Math.ceil(100 * share)),
    evidence: {
      ...lineLocationOf(command),
      title: t('the CPU quota of {0} was set', serverName(server)),
      // The rest of the command may hold a secret.
      quote: { text: setting[0].trim(), node: server.node, instant: instant(command.at) },
    },
  };
}

const quotaCommandsOf = cachedAsync(async (server: Server, cluster: Cluster): Promise<Action[]> => {
  const starts = [...outagesOf(server).map(({ from }) => from), cluster.span?.to ?? 0];
  const actions = (await cluster.actionsOnHostOf?.(server, starts)) ?? [];
  return actions.filter(({ what }) => QUOTA.test(what) && NAMES_ZOOKEEPER.test(what));
});
