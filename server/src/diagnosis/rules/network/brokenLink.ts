import { t } from '@vscode/l10n';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { processEndOf } from '../../../facts/ends/processEnd.ts';
import { capturedSilences, namedLines, serverAtSocket } from '../../../facts/links/capturedSilence.ts';
import { type LeaderLink, leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import { timedOutAtBothEnds } from '../../../facts/links/warnLogs.ts';
import { isInOwnLog, peerReportOf, type ServerOutage } from '../../../facts/outages/outages.ts';
import { findCausingPause } from '../../../facts/pauses/causingPause.ts';
import { noticedAtOnce } from '../../../facts/pauses/serverPauses.ts';
import { findCausingSlowFsync } from '../../../facts/storage/slowFsync.ts';
import type { Finding } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

/** Whether the server kept running: only then can the network be the cause. */
export const keptRunning = async (outage: ServerOutage, cluster: Cluster): Promise<boolean> =>
  !(await processEndOf(outage, cluster)) &&
  !(await findCausingPause(outage, cluster)) &&
  !findCausingSlowFsync(outage, cluster);

/**
 * Finds the leader that timed out waiting for a running server, and the line on which that server lost it.
 * Undefined if the server noticed the disconnect at once, since packets then got through.
 */
export async function findTimedOutLink(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<{ readonly [Key in 'leader' | 'lost']: NonNullable<LeaderLink[Key]> } | undefined> {
  const { leader, lost, leaderTimeout } = leaderLinkOf(outage, cluster);
  if (!leader || !lost || !leaderTimeout || noticedAtOnce(outage.server, leaderTimeout)) return undefined;
  // Warnings alone do not show that the server ran, unless it timed out too.
  if (!isInOwnLog(outage) && !(await timedOutAtBothEnds(outage, cluster))) return undefined;
  return (await keptRunning(outage, cluster)) ? { leader, lost } : undefined;
}

/** What a packet capture shows of a link that failed. */
export interface CapturedFailure extends Pick<Finding, 'evidence'> {
  readonly peer: Server;
  /** False if the server's host may have been down instead. */
  readonly isLinkCut: boolean;
  readonly text: string;
}

/** The maximum number of packets that are quoted as evidence. */
const MAX_PACKETS = 2;

/** Finds a packet capture that shows the server and a peer losing contact during an outage. */
export async function findCapturedFailure(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<CapturedFailure | undefined> {
  if (!(await keptRunning(outage, cluster))) return undefined;
  const { lost, leaderKeptLeading } = leaderLinkOf(outage, cluster);
  const wasRunning = leaderKeptLeading === true || (await findTimedOutLink(outage, cluster)) !== undefined;
  for (const silence of await capturedSilences(outage, cluster)) {
    if (silence.kind === 'process-stopped') continue;
    const [silent, other] = [serverAtSocket(silence.silent, cluster), serverAtSocket(silence.other, cluster)];
    const isLinkCut = silence.kind !== 'link-cut-or-host-gone' || wasRunning;
    const peer = silent === outage.server ? other : isLinkCut && other === outage.server ? silent : undefined;
    if (!peer) continue;
    const peerReport = peerReportOf(outage);
    const timeout =
      lost ??
      peerReport?.reporter.troubles.find(
        ({ uri, line }) => uri === peerReport.location.uri && line === peerReport.location.line,
      );
    return {
      peer,
      isLinkCut,
      text: cluster.ensemble.addresses.named(silence.words),
      evidence: [troubleEvidence(timeout, cluster), ...namedLines(silence, cluster).slice(0, MAX_PACKETS)],
    };
  }
  return undefined;
}

/** The `verbPhraseForAll` that network rules share, so that their servers are named in one sentence. */
export const cutOffFromLeader = (): string => t('were cut off from the leader');

/** The same for guesses, which must not claim a cut link. */
export const lostContactWithLeader = (): string => t('lost contact with the leader');
