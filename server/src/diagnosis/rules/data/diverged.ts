import { t } from '#translate';
import { canResync, reconcile, resync } from '../../../advice/dataPlan.ts';
import { serversOf } from '../../../advice/deployment.ts';
import { sendSrvr } from '../../../advice/restart.ts';
import type { Advice } from '../../../advice/step.ts';
import { type Cluster, isServing, periodAt, type Server } from '../../../facts/cluster.ts';
import { type Message, messagesOf } from '../../../facts/messages/messages.ts';
import { formatServerList, formatServerTime, serverName } from '../../../facts/names.ts';
import { nextServing } from '../../../facts/state/roles/periods.ts';
import { digestMismatchesOf, findCleanStart } from '../../../facts/storage/digestMismatches.ts';
import { collectMessages, type MessageGroup, problemFields } from '../../repeats.ts';
import type { ProblemFinding, Repair, Rule } from '../../rule.ts';
import { findReadOnlyDamage } from './readOnlyExpiries.ts';

export const dataDiverged: Rule = {
  id: 'data-damaged/diverged',
  kind: 'crashed',
  losesData: true,
  isDistinctFault: true,
  doc: {
    title: 'The data of the servers has diverged',
    evidence:
      "`First digest mismatch on txn` or `Digests are not matching` (3.6 and later). The server's data differs from what the leader expected after a transaction, and it goes on serving. Before 3.7, it is likely if a server logs `Expiring session` in read-only mode while the others have a quorum.",
    lookalike:
      'Duplicate transactions that a server replays at its start (`highestZxid > next log`). If a count of the mismatches follows while it still loads, the digests matched again, and nothing is reported. After a restore, servers replay the old mismatches while they load. If new writes then match, no repair is advised.',
    fix: 'A mismatch shows that two servers differ, never which is right. [Reconcile](#reconcile) them. A standalone server needs a backup if its znodes are wrong. After expiries in read-only mode, only that server needs a [resync](#resync).',
  },
  async problems(cluster) {
    const damages: ProblemFinding[] = [];
    for (const server of cluster.servers) {
      const damage = findReadOnlyDamage(server);
      const repair = damage && (await repairBySnapshot({ server, at: damage.to }));
      if (damage) damages.push({ ...damage, repair, fix: resyncIfFewerZnodes(server) });
    }
    const isExplained = ({ server, at }: Message): boolean =>
      damages.some(
        ({ servers, from, repair }) =>
          servers.includes(server) && from <= at && at < (repair?.at ?? Infinity),
      );
    const mismatches = await collectMessages(cluster, digestMismatchesOf, (line) => !isExplained(line));
    if (!mismatches) return damages;
    const { first, servers } = mismatches;
    const names = formatServerList(servers);
    const isSingleLearner = servers.length === 1 && isFromLearner(first);
    const repair = mismatches.isSample
      ? undefined
      : (isSingleLearner && (await repairBySnapshot(mismatches.last))) ||
        (await repairByRestart(mismatches, cluster));
    return [
      ...damages,
      {
        ...problemFields(mismatches, t('{0} logged a digest mismatch', serverName(first.server))),
        certainty: 'proven',
        repair,
        label: t('Data diverged'),
        sentences: divergenceSentences(names, { isSingleLearner, isRepaired: repair !== undefined }),
        fix: (deployment) => reconcile(deployment),
        prevention: () =>
          t(
            "The logs do not show that the leader's data was right, so check the znodes that matter. If any are wrong, keep the older data files of {0}, which may still have them.",
            names,
          ),
      },
    ];
  },
};

const resyncIfFewerZnodes =
  (server: Server): Advice =>
  (deployment) => {
    if (!canResync(deployment, [server])) return reconcile(deployment);
    const text = t('Go on only if Node count on {0} is lower than on the leader.', serverName(server));
    const check = {
      ...sendSrvr(deployment, serversOf(deployment.members), text),
      isFaultCheck: true,
    } as const;
    return resync(deployment, [server], { check });
  };

/** Whether a server logged a line as a learner, or while it loaded its data before it became one. */
function isFromLearner({ server, at }: Message): boolean {
  const period = periodAt(server, at);
  const role = (period && isServing(period) ? period : nextServing(server, at))?.role;
  return role === 'following' || role === 'observing';
}

/** Finds a restart after the first mismatch, such as that of a restore, since which new writes have matched. */
async function repairByRestart(
  { first, servers }: MessageGroup,
  cluster: Cluster,
): Promise<Repair | undefined> {
  let at = first.at;
  for (const server of servers) {
    const start = await findCleanStart(server);
    if (start === undefined || start < first.at) return undefined;
    if (start > at) at = start;
  }
  // A leader computes the digests from its own data, so only a follower's log can show that they match.
  const hasFollower = cluster.servers.some(({ periods, logs }) => {
    const service = periods.findLast(isServing);
    return logs.length > 0 && service?.role === 'following' && service.from > at;
  });
  if (!hasFollower) return undefined;
  return {
    at,
    text: t('No new write has mismatched since the restart at {0}.', formatServerTime(first.server, at)),
  };
}

/** Finds a later snapshot sync, which replaces all data of a learner. A DIFF does not. */
async function repairBySnapshot({ server, at }: Pick<Message, 'server' | 'at'>): Promise<Repair | undefined> {
  const sync = (await messagesOf(server, ['getting-snapshot'])).find((line) => line.at > at);
  if (!sync || !nextServing(server, sync.at)) return undefined;
  return {
    at: sync.at,
    text: t(
      'The difference ended when {0} got a full snapshot from the leader at {1}.',
      serverName(server),
      formatServerTime(server, sync.at),
    ),
  };
}

function divergenceSentences(
  names: string,
  { isSingleLearner, isRepaired }: { isSingleLearner: boolean; isRepaired: boolean },
): string[] {
  if (isRepaired && isSingleLearner)
    return [t("The data of {0} had diverged from the leader's: their digests differed.", names)];
  if (isRepaired) return [t('The data on {0} did not match the digests of earlier transactions.', names)];
  if (!isSingleLearner)
    return [t('The data on {0} does not match the digests that were recorded with its transactions.', names)];
  return [
    t("The data of {0} has diverged from the leader's: their digests differ.", names),
    t('Clients may read different data from different servers.'),
  ];
}
