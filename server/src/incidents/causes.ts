import { t } from '@vscode/l10n';
import { beganWords, troubleBefore } from '../correlation/window/earlierTrouble.ts';
import { type Instant, instant, type Interval, shift } from '../log/instant.ts';
import { ENDING } from '../log/format.ts';
import type { LinePlace, IncidentCause } from '../protocol/incidents.ts';
import { formatSpan } from '../protocol/spans.ts';
import { lineEnd } from '../reading/block.ts';
import { withBlocks } from '../reading/blocks.ts';
import { blocksWhere } from '../reading/findBlocks.ts';
import type { Pace } from '../reading/lines.ts';
import { type Cluster, type DatedTrouble, type Server, troublesBetween } from './cluster.ts';
import type { ServerOutage } from './outages.ts';
import { nameOf } from './names.ts';
import { type FoundStandstill, standstillsIn } from './standstills.ts';
import { unheardSince, witnessAfter, witnessBefore } from './witnesses.ts';

/** A line, and what it proves. */
export interface Proof extends LinePlace {
  readonly title: string;
}

/** An outage with what caused it. */
export interface ExplainedOutage extends ServerOutage {
  readonly cause: IncidentCause;
  /** True where the fault lay with this server, and not with its leader or the others. */
  readonly isOwnFault: boolean;
  readonly standstill?: FoundStandstill;
  /** The cause without how one knows, where its words tell both. */
  readonly brief?: string;
  /** The first and the last line that tell of packets lost before it. */
  readonly lostPackets?: readonly Proof[];
  /** Where its JVM came to an orderly end. */
  readonly jvmEnd?: LinePlace;
  /** Whom it followed, where it went out for the fault of that one. */
  readonly leader?: Server;
  /** Of a process that ended: how, as far as anything tells. One that `vanished` left its connections open. */
  readonly end?: 'stopped' | 'killed' | 'unclear' | 'vanished';
}

/** How long before an outage its cause is searched, beside the servers' own patience, in ms. */
const BEFORE_MS = 2_000;

/** Finds out why a server was out, and since when: one that stood still learns late that it was left. */
export async function explainOutage(
  outage: ServerOutage,
  cluster: Cluster,
  pace: Pace = {},
): Promise<ExplainedOutage> {
  const { server, by, from, was } = outage;
  const since = shift(from, -server.timeoutMs - BEFORE_MS);
  const troubles = troublesBetween(server, {
    from: since,
    // What the next process meets is no cause.
    to: instant(Math.min(outage.to, from + 1_000, by.role === 'down' ? by.to : Infinity)),
  });
  const of = (...kinds: readonly DatedTrouble['is'][]): DatedTrouble | undefined =>
    troubles.find(({ is }) => kinds.includes(is));
  const full = of('disk-full');
  if (full) return faultOf(outage, { kind: 'disk', words: t('No space left on device'), at: full });
  // A write that ran out of memory leaves a damaged file behind.
  const disk = of('disk-failed', 'out-of-memory');
  if (disk?.is === 'disk-failed') return faultOf(outage, { kind: 'disk', words: disk.text, at: disk });
  if (by.role === 'down' || by.role === 'starting')
    return withSilenceBefore(await endedOutage(outage, troubles, pace), cluster, pace);
  const standstill = await standstillBefore(outage, cluster, pace);
  if (standstill) return { ...faultOf(outage, causeOf(standstill)), from: standstill.from, standstill };
  // A thread without memory takes the server out, though its process goes on.
  const failure = of('out-of-memory');
  if (failure) return faultOf(outage, crashOf(failure));
  const leader = leaderOf(outage, cluster);
  const cut = of('leader-silence', 'learner-silence', 'leader-hung-up');
  if (cut && leader && givenUpBy(leader, server, cut.at)) return cutOff(outage, leader, cut, cluster, pace);
  const lost = of('leader-silence', 'leader-hung-up', 'learner-silence', 'learner-hung-up');
  const { leader: followed, wentOn } = cluster.followed.get(was) ?? {};
  if (followed !== undefined && wentOn)
    return faultOf(outage, {
      kind: 'unknown',
      words: t('it lost its leader, server {0}, which went on leading', followed),
      at: lost,
    });
  return {
    ...outage,
    isOwnFault: false,
    ...(leader && { leader }),
    cause: {
      kind: 'unknown',
      words: was.role === 'leading' ? t('it lost its followers') : lostLeaderWords(lost),
      ...(lost ? { at: placeOf(lost) } : {}),
    },
  };
}

/** Adds the exception, where it says more than that a connection ended. */
function lostLeaderWords(lost: DatedTrouble | undefined): string {
  const why = /java\.lang\.\w{0,60}Exception: (.+)/.exec(lost?.text ?? '')?.[1];
  return why === undefined ? t('it lost its leader') : t('it left its leader ({0})', why);
}

/** A server that was cut off from its leader, with the packets that were sent in vain where a log measures them. */
async function cutOff(
  outage: ServerOutage,
  leader: Server,
  cut: DatedTrouble,
  { logs, ensemble }: Cluster,
  pace: Pace,
): Promise<ExplainedOutage> {
  const { at, uri } = cut;
  const facts = { instant: at, uri, timeout: { of: 'quorum', silent: 'leader' } as const };
  const { first, last = first } = await troubleBefore(
    at - outage.server.timeoutMs,
    facts,
    logs,
    ensemble,
    pace,
  );
  const name = nameOf(leader);
  if (!first || !last) {
    const words = t('it and {0} heard nothing of each other', name);
    return faultOf(outage, { kind: 'network', words, at: cut });
  }
  const brief = t('packets between it and {0} were lost', name);
  const words = [brief, beganWords(first, at)].join(t('; '));
  const fault = faultOf(outage, { kind: 'network', words, at: cut });
  const lostPackets = [
    { ...first.at, title: t('packets began to be sent again') },
    { ...last.at, title: t('packets were still sent again') },
  ];
  return { ...fault, brief, lostPackets };
}

type Fault = Omit<IncidentCause, 'at'> & { readonly at?: LinePlace | undefined };

function faultOf(outage: ServerOutage, { at, ...cause }: Fault): ExplainedOutage {
  return { ...outage, isOwnFault: true, cause: { ...cause, ...(at ? { at: placeOf(at) } : {}) } };
}

const crashOf = (failure: DatedTrouble): Fault => ({
  kind: 'crashed',
  words: /OutOfMemoryError.*/.exec(failure.text)?.[0] ?? failure.text,
  at: failure,
});

const placeOf = ({ uri, line }: LinePlace): LinePlace => ({ uri, line });

/** A standstill as the cause of something: `stood still for 7.0 s`. */
export function causeOf({ cause, from, to, title, at, how }: FoundStandstill): IncidentCause {
  const words =
    cause === 'gc'
      ? t('{pause} of {span}', { pause: title ?? t('a collection'), span: formatSpan(to - from) })
      : t('its process stood still for {0}: {1}', formatSpan(to - from), how);
  return { kind: cause === 'gc' ? 'jvm-pause' : 'stood-still', words, ...(at ? { at } : {}) };
}

/** A leader may say that it leads a little after its followers do, in ms. */
const JOINING_MS = 2_000;

/** The server that an outage's server followed. */
function leaderOf({ was, from, server }: ServerOutage, { servers }: Cluster): Server | undefined {
  if (was.role !== 'following') return undefined;
  return servers.find(
    (one) =>
      one !== server &&
      one.periods.some(
        (period) =>
          period.role === 'leading' &&
          period.from <= (was.serves ?? was.from) + JOINING_MS &&
          (period.from <= from || period.beganBefore === true) &&
          period.to >= from - one.timeoutMs &&
          (period.epoch === undefined || was.epoch === undefined || period.epoch === was.epoch),
      ),
  );
}

const givenUpBy = (leader: Server, { myid }: Server, at: Instant): boolean =>
  troublesBetween(leader, {
    from: shift(at, -2 * leader.timeoutMs),
    to: shift(at, 2 * leader.timeoutMs),
  }).some((one) => one.is === 'learner-silence' && one.of === myid);

/** A process that ended: by its own words, or by whether its JVM came to an orderly end. */
async function endedOutage(
  outage: ServerOutage,
  troubles: readonly DatedTrouble[],
  pace: Pace,
): Promise<ExplainedOutage> {
  const { server, by, from, to } = outage;
  // A second process that found its port taken ended only itself.
  const failure = troubles.find(
    ({ is, text }) => is === 'out-of-memory' || (is === 'failed' && !text.includes('BindException')),
  );
  if (failure) return faultOf(outage, crashOf(failure));
  const at = by.at && by.at.line !== undefined ? { uri: by.at.uri, line: by.at.line } : undefined;
  const ended = await endInGcLog(server, { from: shift(from, -2_000), to: shift(to, 0) }, pace);
  if (typeof ended === 'object') {
    const words = t('it was stopped: its JVM came to an orderly end');
    return { ...faultOf(outage, { kind: 'ended', words, at }), end: 'stopped', jvmEnd: ended };
  }
  if (ended === 'abrupt') {
    const words = t('it was killed or crashed: its JVM wrote no end');
    return { ...faultOf(outage, { kind: 'crashed', words, at }), end: 'killed' };
  }
  if (saysItsEnd(outage)) {
    const words = t('its process says that it ends');
    return { ...faultOf(outage, { kind: 'ended', words, at }), end: 'stopped' };
  }
  const words = t('its process ended; nothing tells whether it was stopped, killed or crashed');
  return { ...faultOf(outage, { kind: 'ended', words, at }), end: 'unclear' };
}

/** Lets the outage of a process that ended begin where others last heard of it, if they had given it up. */
async function withSilenceBefore(
  ended: ExplainedOutage,
  cluster: Cluster,
  pace: Pace,
): Promise<ExplainedOutage> {
  const { server, by, from, end } = ended;
  const lastGivenUp = witnessBefore(by.to, server, cluster)?.trouble.at ?? -Infinity;
  if (!end || (lastGivenUp < ended.was.from && !ended.was.beganBefore)) return ended;
  const standstill = await standstillBefore(ended, cluster, pace);
  const witness = witnessAfter(standstill?.from ?? from, server, cluster);
  if (!witness || witness.trouble.at > by.to) return ended;
  if (standstill && witness.trouble.at <= from)
    return {
      ...ended,
      from: standstill.from,
      standstill,
      cause: { at: placeOf(witness.trouble), ...causeOf(standstill) },
    };
  return by.isSilence
    ? { ...ended, from: instant(Math.max(from, unheardSince(witness))), end: 'vanished' }
    : ended;
}

/** The standstill of a server that lasted until its outage, or nearly. */
async function standstillBefore(
  { server, from }: ServerOutage,
  cluster: Cluster,
  pace: Pace,
): Promise<FoundStandstill | undefined> {
  const span = { from: shift(from, -server.timeoutMs - BEFORE_MS), to: from };
  return (await standstillsIn(cluster, span, pace)).find(
    (one) => one.server === server && one.to >= from - server.pingMs * 2 - 1_000,
  );
}

/** Whether a log has the end of its process: one that is silent about it is told by the start behind it. */
export const saysItsEnd = ({ server, by }: ServerOutage): boolean =>
  by.role === 'down' && !server.periods.some(({ role, at }) => role === 'starting' && at === by.at);

/** Finds where a JVM described its heap as it ended: `abrupt` where it did not, undefined where no GC log tells. */
async function endInGcLog(
  { gcLogs }: Server,
  span: Interval,
  pace: Pace,
): Promise<LinePlace | 'abrupt' | undefined> {
  let wasWriting = false;
  let tellsEnds = false;
  for (const { log, clock } of gcLogs) {
    const { dialect } = log;
    if (dialect.face !== 'local' && dialect.face !== 'utc') continue;
    const fences = await log.fences(pace).catch(() => undefined);
    if (!fences?.range) continue;
    const [from, to] = [clock.toStamp(span.from), clock.toStamp(span.to)];
    if (fences.range.least <= to) wasWriting = true;
    const blocks = blocksWhere(fences, (least, greatest) => least <= to && greatest >= from);
    const line = await log.read((source) =>
      withBlocks({ source, dialect, fences, signal: pace.signal }, async (read) => {
        for (const index of blocks) {
          const { bytes, starts, stamps, firstLine, headLines } = await read.at(index);
          for (const [head, start] of starts.entries()) {
            const stamp = stamps[head] ?? NaN;
            if (stamp < from || stamp > to) continue;
            if (dialect.stepAt?.(bytes, start, lineEnd(bytes, start)) === ENDING)
              return firstLine + (headLines[head] ?? 0);
          }
        }
        return undefined;
      }),
    );
    if (line !== undefined) return { uri: log.uri, line };
    tellsEnds ||= dialect.tellsEnd === true;
  }
  return wasWriting && tellsEnds ? 'abrupt' : undefined;
}
