import { t } from '#translate';
import { lacksGcLog, mayRunInJvm } from '../../../advice/clients.ts';
import { sentences } from '../../../advice/step.ts';
import { type Cluster, troublesBetween } from '../../../facts/cluster.ts';
import type { ClientEvent, ClientLog } from '../../../facts/sessions/clientLogs.ts';
import { findCausingGcPauses, hasClientGcLogAt } from '../../../facts/sessions/clientPauses.ts';
import {
  clientEvidence,
  type Disruption,
  endWhileConnected,
  expiryEvidence,
  expiryOf,
  lossEvidence,
  READ_TIMEOUT_SHARE,
} from '../../../facts/sessions/disruption.ts';
import { eventsBetween } from '../../../facts/sessions/eventsBetween.ts';
import { findLeaderStall } from '../../../facts/sessions/leaderStalls.ts';
import { findCausingOutages } from '../../../facts/sessions/serverTrouble.ts';
import { periodBegunBy } from '../../../facts/state/roles/periods.ts';
import { type Instant, shift } from '../../../log/instant.ts';
import type { Certainty } from '../../../protocol/incidents.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { Rule } from '../../rule.ts';

/** A running client notices its read timeout within this time, even on a busy host, in ms. */
const MIN_LATENESS_MS = 400;
/** A client logs its lines within this many ms of resuming from a freeze. */
const CLIENT_RESUME_MS = 1_500;

export const clientFrozen: Rule = {
  id: 'client-frozen/late',
  kind: 'clients',
  harmsClients: true,
  stall: 'client-pause',
  doc: {
    title: 'The client did not run',
    evidence:
      '`have not heard from server in` much more than two thirds of the session timeout, `Exceeded deadline by`, `We slept`, sessions of one process that notice different silences at once, seconds between the two lines of one timeout, or a client that notices nothing until after the expiry. No GC pause explains it.',
    lookalike:
      'A cut link. A running client notices the silence on time, after two thirds of the session timeout.',
    fix: "Check the client's host for swapping, CPU throttling, a suspended VM or a stopped process. For a JVM without a GC log, turn on GC logging first.",
  },
  async whyDisrupted(disruption, cluster) {
    const { client, from } = disruption;
    const freeze = findFreeze(disruption, cluster) ?? freezeBetweenLines(disruption, cluster);
    if (!client || !freeze) return undefined;
    const { certainty, length, line, since, detail } = freeze;
    // A leader that stalls closes the connection of an expired session late.
    if (length === undefined && (await findLeaderStall(disruption, cluster))) return undefined;
    const isWithoutGc = line.isGc === false;
    const gcMs = (await findCausingGcPauses(disruption, cluster)).reduce(
      (sum, pause) => sum + pause.to - pause.from,
      0,
    );
    if (gcMs >= (disruption.timeoutMs ?? 6_000) / 3) return undefined;
    const evidence = [
      clientEvidence(line, disruption, t('the client runs again')),
      lossEvidence(disruption),
      expiryEvidence(disruption),
    ];
    if (length !== undefined && wasExpiredOnWaking(disruption, cluster))
      return {
        certainty: 'likely',
        servers: cluster.servers,
        label: t('Client and server frozen'),
        text: t('both the client and the server froze for {0}', length),
        detail: t(
          'The server expired the session only as the client ran again. A shared host that sleeps, or whose clock jumps, does that.',
        ),
        fix: () =>
          t(
            "Check the system log of the client's host for a suspend or a clock step at that time, then for swapping and CPU throttling.",
          ),
        evidence,
      };
    const isJava = mayRunInJvm(client);
    const mayBeGc = isJava && !isWithoutGc && !(await hasClientGcLogAt(from, client));
    const summary = mayBeGc ? t('the client paused or froze') : t('the client froze');
    return {
      certainty,
      guess: {
        label: t('No contact with ZooKeeper'),
        text: line.ms
          ? t('the client reported {0} without an answer', formatDuration(line.ms))
          : t('the client had no contact with ZooKeeper for longer than its session timeout'),
        suspects: t('a pause of the client or its host, or a network fault'),
      },
      servers: [],
      ...(since !== undefined && { since }),
      label: mayBeGc ? t('Client paused or frozen') : t('Client frozen'),
      text: length === undefined ? summary : t('{0} for {1}', summary, length),
      ...(detail && { detail }),
      ...(isJava &&
        !mayBeGc && {
          detail: isWithoutGc
            ? t('Its pause monitor detected no GC.')
            : t('Its GC log has no pause that explains this.'),
        }),
      ...(mayBeGc &&
        !lacksGcLog(client) && {
          detail: sentences(detail, t('Its GC log has no dated lines from that time.')),
        }),
      fix: () =>
        mayBeGc && lacksGcLog(client)
          ? t(
              "Add the client's GC log (-Xlog:gc). If it has no pause then, check the client's host for swapping, CPU throttling or a suspended VM.",
            )
          : t("Check the client's host for swapping, CPU throttling, a suspended VM or a stopped process."),
      evidence,
    };
  },
};

/** Whether the server expired a session long after its timeout, at the end of the client's silence. */
function wasExpiredOnWaking(disruption: Disruption, cluster: Cluster): boolean {
  const {
    events: [loss],
    from,
    timeoutMs,
    tickMs,
  } = disruption;
  const expiry = expiryOf(disruption);
  if (!loss || !expiry || !timeoutMs || loss.kind !== 'read-timeout') return false;
  const dueMs = timeoutMs + tickMs;
  // A new leader or process restarts the timer of every session.
  const hasNewRole = cluster.servers.some(
    (server) => (periodBegunBy(server, expiry.at)?.from ?? from) > from,
  );
  const lateMs = expiry.at - from - dueMs;
  const apartMs = Math.abs(expiry.at - loss.at);
  // A shorter delay counts only if both lines coincide, which two clocks that differ would hardly fake.
  const isOnWaking = lateMs > 2 * dueMs ? apartMs <= dueMs : lateMs > timeoutMs / 2 && apartMs <= tickMs;
  return isOnWaking && !hasNewRole;
}

interface Freeze {
  readonly certainty: Certainty;
  readonly line: ClientEvent;
  readonly length?: string;
  readonly since?: Instant;
  readonly detail?: string;
}

/**
 * Detects a freeze when the session timeout is unknown. A running Java client never reports a silence more
 * than twice as long as in its first read timeout.
 */
function freezeFromLateTimeout(events: readonly ClientEvent[]): Freeze | undefined {
  // This does not hold from 3.9.3, where the logged times add up over several attempts.
  const isNewClient = events.some(
    ({ kind, text }) => kind === 'expiry-injected' || text.includes('Client connection timed out'),
  );
  const [first, ...later] = events.filter(({ library, ms }) => library === 'Java' && ms !== undefined);
  const line = later.find(({ ms = 0 }) => ms > 2 * (first?.ms ?? 0) + CLIENT_RESUME_MS);
  if (isNewClient || !line?.ms) return undefined;
  return { certainty: 'likely', line, length: t('up to {0}', formatDuration(line.ms)) };
}

/** Sessions that resume from one freeze log within this time of each other, in ms. */
const RESUMED_TOGETHER_MS = 500;
/** The Java client pings at least this often, in ms. */
const MAX_PING_MS = 10_000;

/** Three times the longest session timeout that servers grant by default, in ms. */
const LONG_SILENCE_MS = 120_000;

/** Whether a running Java client with a usual session timeout could report this silence. */
const mayBeOnTime = ({ kind, ms = 0 }: ClientEvent): boolean =>
  kind === 'expiry-injected'
    ? // It gives up at 4/3 of the timeout, but only between two attempts to connect.
      ms < LONG_SILENCE_MS || ms % 40_000 < 5_000
    : (ms + 1) % (READ_TIMEOUT_SHARE * (ms > 20_000 ? 5_000 : 1_000)) < 100;

/**
 * Detects a freeze from the silences that a process reports. Running sessions notice equal silences at
 * different moments. Frozen ones notice different silences at the same moment.
 */
function freezeFromSilences(loss: ClientEvent, client: ClientLog): Freeze | undefined {
  const { ms = 0, at, session } = loss;
  if (loss.library !== 'Java' || !loss.wasConnected || mayBeOnTime(loss)) return undefined;
  const isShared = eventsBetween(client, at - RESUMED_TOGETHER_MS, at + RESUMED_TOGETHER_MS).some((other) => {
    if (other.library !== 'Java' || !other.ms || !other.wasConnected) return false;
    const difference = Math.abs(other.ms - ms);
    return (
      other.session !== session &&
      difference >= MIN_LATENESS_MS &&
      difference <= MAX_PING_MS &&
      !mayBeOnTime(other)
    );
  });
  if (!isShared && (ms < LONG_SILENCE_MS || loss.kind !== 'read-timeout')) return undefined;
  const detail = !isShared
    ? t(
        'A running client notices a silence after two thirds of its session timeout, and this one fits no usual timeout.',
      )
    : t(
        'Several of its sessions noticed silences of different lengths at the same moment. A running client notices each after two thirds of its timeout.',
      );
  return {
    certainty: isShared ? 'likely' : 'possible',
    line: loss,
    length: t('up to {0}', formatDuration(ms)),
    detail,
  };
}

/** The two lines of one timeout are no further apart than this while the client runs, in ms. */
const MAX_CLOSING_MS = 3_000;

/** Detects a freeze between the two lines that one thread logs about a timeout. An outage explains that better. */
function freezeBetweenLines(disruption: Disruption, cluster: Cluster): Freeze | undefined {
  const [loss] = disruption.events;
  if (loss?.kind !== 'read-timeout' || !loss.closing) return undefined;
  const ms = loss.closing.at - loss.at;
  if (ms <= MAX_CLOSING_MS || findCausingOutages(disruption, cluster).length > 0) return undefined;
  return {
    certainty: 'likely',
    line: { ...loss, ...loss.closing },
    length: t('at least {0}', formatDuration(ms)),
    detail: t(
      'A running client logs the two lines of a timeout at once. Here they are {0} apart.',
      formatDuration(ms),
    ),
  };
}

/** Whether the leader timed out on the client's server at that time. Without that server's log, no outage may show it. */
function wasServerDropped({ server, from, events: [loss] }: Disruption, { servers }: Cluster): boolean {
  if (!server || !loss) return false;
  const span = { from, to: shift(loss.at, server.timeoutMs) };
  return servers
    .flatMap((leader) => troublesBetween(leader, span))
    .some(({ category, learnerId }) => category === 'learner-silence' && learnerId === server.myid);
}

function findFreeze(disruption: Disruption, cluster: Cluster): Freeze | undefined {
  const { events, client, timeoutMs } = disruption;
  const [loss, ...later] = events;
  if (!loss || loss.kind === 'closed') return undefined;
  const withinMs = CLIENT_RESUME_MS + loss.resolutionMs;
  const nearby = client ? eventsBetween(client, loss.at - withinMs, loss.at + withinMs) : [];
  const reports = nearby.filter(
    ({ kind, ms = 0 }) =>
      (kind === 'paused' || kind === 'deadline-exceeded') && ms >= (timeoutMs ?? 6_000) / 3,
  );
  const reported = reports.find(({ isGc }) => isGc !== undefined) ?? reports[0];
  if (reported?.ms)
    return {
      certainty: 'proven',
      line: reported,
      length: t('at least {0}', formatDuration(reported.ms)),
      since: shift(reported.at, -reported.ms),
    };
  const late = !timeoutMs && client && freezeFromSilences(loss, client);
  if (late) return late;
  if (!timeoutMs && loss.kind === 'read-timeout') return freezeFromLateTimeout(events);
  if (timeoutMs && loss.kind === 'read-timeout' && loss.ms !== undefined && loss.library !== 'C') {
    const lateMs = loss.ms - READ_TIMEOUT_SHARE * timeoutMs;
    if (lateMs < MIN_LATENESS_MS) return undefined;
    const certainty = lateMs > Math.max(CLIENT_RESUME_MS, timeoutMs / 4) ? 'proven' : 'likely';
    return { certainty, line: loss, length: t('up to {0}', formatDuration(loss.ms)) };
  }
  // The checks below do not hold during an outage, because a follower without a leader still answers pings
  // for a while.
  if (findCausingOutages(disruption, cluster).length > 0) return undefined;
  if (endWhileConnected(disruption) || wasServerDropped(disruption, cluster)) return undefined;
  const expiry = expiryOf(disruption);
  if (expiry) {
    // A running client gives up a silent connection well before its session expires.
    if (expiry.at >= loss.at) return undefined;
    // Any line of the process shows that it ran. Without session ids, it may even be of this session.
    const silentFrom = expiry.at - (timeoutMs ?? 0) / 2;
    const hasRun =
      client && eventsBetween(client, silentFrom, Math.min(expiry.at, loss.at - withinMs)).length > 0;
    // So does a timeout of another of its sessions, which also suggests that its server was silent.
    const hasTimedOut =
      client &&
      eventsBetween(client, expiry.at - (timeoutMs ?? 0), loss.at - withinMs).some(
        ({ kind }) => kind === 'read-timeout',
      );
    return hasRun || hasTimedOut ? undefined : { certainty: 'likely', line: loss };
  }
  const expired = later.find(({ kind }) => kind === 'expired');
  const isAtOnce =
    loss.kind === 'connection-closed' && expired && expired.at - loss.at <= 2 * CLIENT_RESUME_MS;
  return isAtOnce ? { certainty: 'possible', line: loss } : undefined;
}
