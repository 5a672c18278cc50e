import { t } from '#translate';
import type { Cluster, ServerPause } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import {
  clientEvidence,
  type Disruption,
  expiryEvidence,
  lossEvidence,
} from '../../../facts/sessions/disruption.ts';
import { findLeaderStall } from '../../../facts/sessions/leaderStalls.ts';
import {
  findCausingFsync,
  findCausingServerPause,
  type FsyncStall,
  inferCausingFreeze,
} from '../../../facts/sessions/serverStalls.ts';
import { findCausingOutages } from '../../../facts/sessions/serverTrouble.ts';
import { overlapMs } from '../../../log/instant.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import { pauseName } from '../../pauseTexts.ts';
import type { Rule, SessionFinding } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';
import { guessAbout, slowDiskFix } from '../disk/slowFsync.ts';
import { freezeFix } from '../pauses/frozen.ts';
import { gcFix } from '../pauses/gcFix.ts';
import { connectStringStep } from './connectStringStep.ts';

export const serverPaused: Rule = {
  id: 'server-paused/session',
  kind: 'stood-still',
  harmsClients: true,
  doc: {
    title: "The client's server paused or froze",
    evidence:
      "The client's server, or the leader, paused or froze while the client waited for it. A long fsync before an expiry makes that possible. It is likely if the server is silent until several sessions have expired, and then finds several connections closed at once. It is possible if a silent leader finds a connection closed only after its client has asked two followers for the session. In the client's log alone: a read timeout on time, after which another server accepts the session at once.",
    lookalike:
      "A broken link to that one server. The client's log cannot rule it out, so the pause must show in the servers' logs.",
    fix: 'The finding has the steps for that pause. If the connect string has only that server, add the others.',
  },
  async whyDisrupted(disruption, cluster) {
    if (disruption.outcome === 'closed') return undefined;
    const pause = await findCausingServerPause(disruption, cluster);
    if (pause) return describePause(pause, disruption, cluster);
    if (findCausingOutages(disruption, cluster).length > 0) return undefined;
    const stall = findCausingFsync(disruption, cluster);
    if (stall) return describeFsync(stall, disruption, cluster);
    return (
      (await findUnloggedFreeze(disruption, cluster)) ??
      (await findSilentLeader(disruption, cluster)) ??
      findSilentServer(disruption)
    );
  },
};

async function describePause(
  pause: ServerPause,
  disruption: Disruption,
  cluster: Cluster,
): Promise<SessionFinding> {
  const { server, cause, from, to, location } = pause;
  const duration = formatDuration(to - from);
  const text = pauseText(pause, duration);
  const freezeLabel =
    !location && pause.isOnlySilence ? t('Server not responding') : t('Server paused or frozen');
  const behind = disruption.outages.find(
    ({ origin }) => origin.server === server && origin.pause && overlapMs(origin.pause, pause) > 0,
  );
  const pauseFix = behind
    ? undefined
    : await (cause === 'gc' ? gcFix(pause, cluster) : freezeFix(pause, cluster));
  return {
    certainty: location ? 'proven' : 'likely',
    ...(cause === 'gc' && { kind: 'jvm-pause' }),
    isEffect: true,
    servers: [server],
    label: cause === 'gc' ? t('Server GC {0}', duration) : freezeLabel,
    ...(cause === 'gc' && { plainLabel: t('Server GC') }),
    text,
    hedgedTexts: cause === 'gc' ? [] : ['text'],
    pause,
    ...(behind && { behind }),
    fix: (deployment, servers) => [pauseFix?.(deployment, servers), connectStringStep(disruption, cluster)],
    evidence: [asEvidence(location, text), lossEvidence(disruption), expiryEvidence(disruption)],
  };
}

function pauseText(pause: ServerPause, duration: string): string {
  const name = serverName(pause.server);
  if (pause.cause === 'gc') return t('{0} paused for {1} ({2})', name, duration, pauseName(pause));
  if (pause.location) return t('{0} paused or froze for {1}', name, duration);
  return pause.isOnlySilence ? t('{0} probably did not respond', name) : t('{0} probably froze', name);
}

async function describeFsync(
  { server, fsync, from, to }: FsyncStall,
  disruption: Disruption,
  cluster: Cluster,
): Promise<SessionFinding> {
  const verbPhrase = t('stalled for {0} in fsync', formatDuration(to - from));
  return {
    certainty: 'possible',
    guess: await guessAbout(fsync, server),
    isEffect: true,
    servers: [server],
    label: t('Slow fsync'),
    variant: 'fsync',
    text: t('{server} {did}', { server: serverName(server), did: verbPhrase }),
    fix: slowDiskFix,
    evidence: [troubleEvidence(fsync, cluster), lossEvidence(disruption), expiryEvidence(disruption)],
    since: from,
  };
}

async function findUnloggedFreeze(
  disruption: Disruption,
  cluster: Cluster,
): Promise<SessionFinding | undefined> {
  const freeze = await inferCausingFreeze(disruption, cluster);
  if (!freeze) return undefined;
  const name = serverName(freeze.pause.server);
  const finding = await describePause(freeze.pause, disruption, cluster);
  const title = t('{0} resumed, and found that clients had closed their connections', name);
  return {
    ...finding,
    text: t('{0} probably paused or froze', name),
    evidence: [asEvidence(freeze.hangUp, title), ...finding.evidence],
  };
}

async function findSilentLeader(
  disruption: Disruption,
  cluster: Cluster,
): Promise<SessionFinding | undefined> {
  const stall = disruption.events.length > 0 && (await findLeaderStall(disruption, cluster));
  if (!stall) return undefined;
  const name = serverName(stall.leader);
  return {
    certainty: 'possible',
    servers: [stall.leader],
    variant: 'leader',
    guess: { suspects: t('a pause or freeze of that server, or a broken link to it') },
    label: t('No answer from the leader'),
    text: t('{0} (leader) did not answer', name),
    detail: t('It logged nothing while its followers waited for it.'),
    fix: () => [
      t('Check the GC log of {0}, and its host for CPU throttling or swapping at that time.', name),
      t('Check the network link and the firewall of the host of {0}.', name),
    ],
    evidence: [
      asEvidence(stall.hangUp, t('{0} noticed late that a client had left', name)),
      lossEvidence(disruption),
      expiryEvidence(disruption),
    ],
  };
}

/** Infers a pause from the client's log alone: one server did not answer, and the next one did. */
function findSilentServer(disruption: Disruption): SessionFinding | undefined {
  const { events, server } = disruption;
  const [loss] = events;
  const next = events.find(({ kind }) => /^(?:established|connect-timeout|connection-refused)$/.test(kind));
  if (
    loss?.kind !== 'read-timeout' ||
    next?.kind !== 'established' ||
    !loss.server ||
    next.server === loss.server
  )
    return undefined;
  const name = server ? serverName(server) : t("the client's server");
  return {
    certainty: 'possible',
    servers: server ? [server] : [],
    guess: { suspects: t('a pause or freeze of that server, or a broken link to it') },
    label: t('No answer from the server'),
    text: t('{0} did not answer', name),
    detail: t('The next server did.'),
    fix: () => t('Check the log and the GC log of {0}, and the network between it and the client.', name),
    evidence: [
      lossEvidence(disruption),
      clientEvidence(next, disruption, t('another server accepted the session')),
    ],
  };
}
