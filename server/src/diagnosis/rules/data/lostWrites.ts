import { t } from '#translate';
import { keepClientsRunning } from '../../../advice/clients.ts';
import { findFormerVolumes, lookForFormerData, remountFormerVolumes } from '../../../advice/formerVolumes.ts';
import { repairFiles, restore, survivorsOf } from '../../../advice/dataPlan.ts';
import { type Deployment, formatTargets, serversOf } from '../../../advice/deployment.ts';
import { borrowSteps } from '../../../advice/guesses.ts';
import { hasClaimedVolumes, lacksClaims } from '../../../advice/pods.ts';
import { sentences, type Steps } from '../../../advice/step.ts';
import { readZxid } from '../../../zookeeper/ids.ts';
import { type Cluster, isServing, type Server } from '../../../facts/cluster.ts';
import { type Evidence, asEvidence } from '../../../facts/evidence.ts';
import { capitalised, formatServerList, serverName } from '../../../facts/names.ts';
import {
  directoriesAt,
  directoryChangesOf,
  isTemporary,
  snapshotReadAt,
} from '../../../facts/setup/directories.ts';
import { type Emptied, findEmptied, hasLostData } from '../../../facts/storage/emptied.ts';
import {
  type ZxidPosition,
  type Rollback,
  type DirectoryChange,
  changedDirectories,
  findOutvotedData,
  rollbacksOf,
  standaloneRunOf,
} from '../../../facts/storage/lostWrites.ts';
import { cached } from '../../../log/cached.ts';
import { instant } from '../../../log/instant.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';

export const lostWrites: Rule = {
  id: 'data-damaged/lost-writes',
  kind: 'crashed',
  losesData: true,
  isDistinctFault: true,
  doc: {
    title: 'Committed writes were lost',
    evidence:
      "A server leads, or runs standalone, from a lower zxid than it had committed before. Or it takes over a leader's data that ends before that zxid (`Truncating log to get in sync with the leader`, a DIFF or a snapshot). The loss is probable if the leader started with another `dataLogDir`, and replayed no transaction after its snapshot. Without the earlier logs, the loss is probable if the service starts empty and then keeps refusing clients that have seen a newer zxid, if all pods start empty after earlier ones ran, if a broker then finds another cluster id than it has stored, or if a former standalone server joins empty ones that already have a leader. The resync of one emptied server and the truncation of uncommitted proposals lose nothing, and are not reported.",
    lookalike:
      'Proposals that were never committed. A server that gives up newer transactions is reported, as a possible loss, only if a server with replaced data helped to elect the leader. A new ensemble at the address of an old one also refuses its clients.',
    fix: 'Restart no client yet. [Restore](#restore) the data from a server that has not joined since, or from a backup. After a change of directory, [repair the files](#repair-the-files): go back to the former one, and set later snapshots aside. In Docker, look for the former volume first. Keep `dataDir` and `dataLogDir` on persistent volumes, and out of `/tmp`.',
  },
  async problems(cluster) {
    const rollbacks = await rollbacksOf(cluster);
    const first = rollbacks[0];
    const last = rollbacks.at(-1);
    if (!first || !last) return (await likelyLoss(cluster)) ?? possibleLoss(cluster);
    const ownRollbacks = rollbacks.filter(({ source }) => source === 'own');
    const earliest = ownRollbacks[0] ?? first;
    const main =
      [earliest, ...rollbacks].find(
        ({ isInferred, resumed }) => !isInferred && resumed.zxid === earliest.resumed.zxid,
      ) ?? earliest;
    const truncated = rollbacks.filter(({ resumed }) => resumed.line.kind === 'truncating-log');
    const servers = serversIn(rollbacks);
    const changes = await Promise.all(rollbacks.map(changedDirectories));
    const isBeforeEnsemble = rollbacks.every(
      ({ committed: { line }, resumed }) =>
        standaloneRunOf(resumed.line) && line.server.periods.findLast(isServing)?.role !== 'standalone',
    );
    return [
      {
        certainty: main.isInferred ? 'likely' : 'proven',
        from: first.resumed.line.at,
        to: instant(Math.max(last.resumed.line.at, (await findEmptied(cluster))?.until ?? -Infinity)),
        count: Math.max(1, ownRollbacks.length),
        servers,
        label: t('Data lost'),
        hedgedTexts: changes.flat().length > 0 ? ['sentences'] : [],
        sentences: [
          await explainLoss(main, changes.flat()[0]),
          rollbackText(main),
          main.source === 'own' &&
            truncated.length > 0 &&
            t(
              '{0} then discarded the newer data to follow the leader.',
              capitalised(formatServerList(serversIn(truncated))),
            ),
        ],
        fix: (deployment) =>
          isBeforeEnsemble
            ? t(
                'That was while the server ran standalone. It has joined an ensemble since, so leave the data as it is.',
              )
            : recover(deployment, main.resumed.zxid, changes.flat(), rollbacks.length === servers.length),
        evidence: [...(await evidenceOf(main)), (await evidenceOf(truncated[0] ?? main))[0]],
      },
    ];
  },
};

/** Finds the loss of data that the logs show, for the findings that follow from it. */
export const findDataLoss = cached(async (cluster: Cluster): Promise<ProblemFinding | undefined> => {
  const loss = (await hasLostData(cluster)) ? (await lostWrites.problems?.(cluster))?.[0] : undefined;
  return (
    loss && {
      ...loss,
      fix: (deployment, servers) => borrowSteps(loss.certainty, loss.fix(deployment, servers)),
    }
  );
});

const serversIn = (rollbacks: readonly Rollback[]): Server[] =>
  [...new Set(rollbacks.map(({ resumed }) => resumed.line.server))].sort(
    (a, b) => (a.myid ?? 0) - (b.myid ?? 0),
  );

const zxidOf = ({ zxid }: ZxidPosition): string => readZxid(zxid).zxid;

function rollbackText({ committed, resumed, source, isInferred }: Rollback): string {
  const name = capitalised(serverName(resumed.line.server));
  const committedZxid = zxidOf(committed);
  const resumedZxid = zxidOf(resumed);
  if (isInferred)
    return t(
      'The service resumed from the snapshot at zxid {0}, and replayed no later transaction.',
      resumedZxid,
    );
  if (source === 'leader')
    return t(
      "{0} had reached at least zxid {1}, but took over a leader's data that ends at {2}.",
      name,
      committedZxid,
      resumedZxid,
    );
  const isEmpty = resumed.zxid === 0n;
  if (resumed.line.kind === 'vote-proposed')
    return isEmpty
      ? t(
          '{0} had reached at least zxid {1}, but became the leader with an empty database.',
          name,
          committedZxid,
        )
      : t(
          '{0} had reached at least zxid {1}, but became the leader with data that ends at {2}.',
          name,
          committedZxid,
          resumedZxid,
        );
  return isEmpty
    ? t('{0} had reached at least zxid {1}, but restarted with an empty database.', name, committedZxid)
    : t(
        '{0} had reached at least zxid {1}, but restarted with data that ends at {2}.',
        name,
        committedZxid,
        resumedZxid,
      );
}

async function evidenceOf({ committed, resumed, isInferred }: Rollback): Promise<(Evidence | undefined)[]> {
  const { server, at } = resumed.line;
  const name = serverName(server);
  if (isInferred) {
    const change = (await directoryChangesOf(server)).find((line) => line.at > committed.line.at);
    const snapshot = await snapshotReadAt(server, at);
    return [
      change && asEvidence(change, t('{0} started with another directory', name)),
      snapshot && asEvidence(snapshot, t('{0} loaded this snapshot', name)),
      asEvidence(resumed.line, t('{0} had no later transaction', name)),
    ];
  }
  return [
    asEvidence(resumed.line, t('{0} went back to zxid {1}', name, zxidOf(resumed))),
    asEvidence(committed.line, t('{0} had reached zxid {1}', name, zxidOf(committed))),
  ];
}

/** Says why the data was missing, if the directories show that. */
async function explainLoss(
  { resumed: { line, zxid }, isInferred }: Rollback,
  change: DirectoryChange | undefined,
): Promise<string> {
  if (change) {
    const values = [change.key, quoteLog(change.from), quoteLog(change.to)];
    return isInferred
      ? t('Committed data was probably lost when {0} changed from {1} to {2}.', ...values)
      : t('Committed data was lost when {0} changed from {1} to {2}.', ...values);
  }
  return zxid === 0n && isTemporary((await directoriesAt(line.server, line.at)).dataDir)
    ? t('Committed data was lost, possibly because dataDir is in /tmp, which the system clears.')
    : t('Committed data was lost.');
}

function recover(
  deployment: Deployment,
  resumedZxid: bigint,
  changes: readonly DirectoryChange[],
  isOneLoss: boolean,
): Steps {
  const survivors = survivorsOf(deployment);
  const mayLackVolume = resumedZxid === 0n && changes.length === 0 && survivors.length === 0;
  const remount = mayLackVolume && remountFormerVolumes(deployment);
  if (remount) return remount;
  const opening = {
    former: [...new Set(changes.map(({ from }) => from))],
    warning: keepClientsRunning(),
    note: sentences(
      survivors.length > 0 &&
        t(
          'Do not start {0} yet: the only copy may be there, and joining would discard it.',
          formatTargets(deployment, survivors),
        ),
      t('Go on only if data that you need is still missing.'),
      changes.length === 0 && findOutWhy(deployment),
    ),
  };
  if (changes.length === 0 || survivors.length > 0 || !isOneLoss)
    return [mayLackVolume && findFormerVolumes(deployment), restore(deployment, opening)];
  const keys = new Set(changes.map(({ key }) => key));
  const settings = new Set(changes.map(({ key, from }) => `${key}=${quoteLog(from)}`));
  const text = sentences(
    settings.size === keys.size
      ? t('Go back to {0} wherever it was changed.', [...settings].join(t(', ')))
      : t("Go back to each server's former {0}.", [...keys].join(t(', '))),
    // Dates do not identify them, because a start writes the snapshot that it loaded again.
    !keys.has('dataDir') &&
      t(
        'Move the snapshots with a later zxid than {0} out of version-2, or they hide the old transaction logs.',
        `snapshot.${resumedZxid.toString(16)}`,
      ),
    t('Writes since the change are lost.'),
  );
  return repairFiles(
    deployment,
    'all',
    { text, risk: 'data', servers: serversOf(deployment.members) },
    opening,
  );
}

function findOutWhy(deployment: Deployment): string {
  if (lacksClaims(deployment))
    return t('Give dataDir a PVC in any case, or the next new pod may start empty too.');
  return hasClaimedVolumes(deployment)
    ? t('Find out whether the PVCs were replaced. A former volume may still exist.')
    : t('Find out why, such as a dataDir that is not persistent or not mounted.');
}

async function likelyLoss(cluster: Cluster): Promise<ProblemFinding[] | undefined> {
  const emptied = await findEmptied(cluster);
  if (!emptied) return undefined;
  const { start, refusal, earlier, until } = emptied;
  if (emptied.outvoted) return [outvotedLoss(emptied, emptied.outvoted, cluster)];
  const { dataDir } = await directoriesAt(start.server, start.at);
  return [
    {
      certainty: 'likely',
      from: start.at,
      to: until,
      count: 1,
      servers: cluster.servers,
      label: t('Data lost'),
      sentences: [
        t('ZooKeeper probably lost all its data.'),
        whyLost(emptied, cluster),
        isTemporary(dataDir) && t('Its dataDir is in /tmp, which the system clears.'),
      ],
      hedgedTexts: ['sentences'],
      fix: (deployment) => [
        emptied.hasOldClusterId && lookForFormerData(deployment),
        recover(deployment, 0n, [], true),
      ],
      evidence: [
        asEvidence(start, t('{0} found no data', serverName(start.server))),
        earlier ?? asEvidence(refusal, t('a client that is ahead of the server was refused')),
      ],
    },
  ];
}

function whyLost({ refusal, hasOldClusterId }: Emptied, { servers }: Cluster): string {
  if (hasOldClusterId)
    return t('It started with an empty database, but a broker has stored an earlier cluster id.');
  return refusal
    ? t(
        'It started with an empty database, but a client had already seen zxid {0}.',
        String(refusal.fields['clientZxid']),
      )
    : t('{0} came back empty.', capitalised(formatServerList(servers)));
}

/** A server that takes over a leader's snapshot keeps its older files until they are purged. */
function outvotedLoss({ start, until }: Emptied, vote: ZxidPosition, { servers }: Cluster): ProblemFinding {
  const name = serverName(vote.line.server);
  const opening = {
    warning: sentences(
      t(
        'The only copy of the lost data is in the older files of {0}, so save those now, before a purge deletes them.',
        name,
      ),
      keepClientsRunning(),
    ),
    note: t(
      'The copy of {0} shows the lost znodes only without its newer files. In a duplicate of it, keep only the snapshot and log files whose suffix has at most 8 digits. That is the backup to restore.',
      name,
    ),
  };
  return {
    certainty: 'likely',
    from: start.at,
    to: until,
    count: 1,
    servers,
    label: t('Data lost'),
    sentences: [
      t('ZooKeeper probably lost all its data.'),
      t('Empty servers elected a leader without {0}, whose older files have the only copy.', name),
      t('It had loaded zxid {0}, and then took over their database.', zxidOf(vote)),
    ],
    hedgedTexts: ['sentences'],
    fix: (deployment) => restore(deployment, opening, { needsBackup: true }),
    evidence: [
      asEvidence(start, t('{0} found no data', serverName(start.server))),
      asEvidence(vote.line, t('{0} had reached zxid {1}', name, zxidOf(vote))),
    ],
  };
}

async function possibleLoss(cluster: Cluster): Promise<ProblemFinding[]> {
  const outvoted = await findOutvotedData(cluster);
  if (!outvoted) return [];
  const { loser, winner, replaced } = outvoted;
  const { server, at } = loser.line;
  return [
    {
      certainty: 'possible',
      guess: {},
      from: at,
      to: at,
      count: 1,
      servers: [server],
      label: t('Transactions discarded'),
      sentences: [
        t('{0} discarded transactions.', capitalised(serverName(server))),
        t('The logs do not show whether they had been committed.'),
        t(
          'It had reached zxid {0}, but the leader was elected with {1}, after {2} had lost or failed to load its data.',
          zxidOf(loser),
          zxidOf(winner),
          serverName(replaced),
        ),
      ],
      fix: () => [
        t(
          'Copy version-2 on {0} to another disk now. Its transaction logs may still have those writes.',
          serverName(server),
        ),
        t(
          'Open those transaction logs, and read what follows zxid {0}. Have the applications repeat the writes that are still missing. A restore would lose all writes since.',
          zxidOf(winner),
        ),
      ],
      evidence: [loser, winner].map((vote) =>
        asEvidence(vote.line, t('{0} had reached zxid {1}', serverName(vote.line.server), zxidOf(vote))),
      ),
    },
  ];
}
