import { t } from '#translate';
import { editServerLines } from '../../../../advice/members.ts';
import { restartChangedServers } from '../../../../advice/restart.ts';
import type { Advice } from '../../../../advice/step.ts';
import { type Cluster, isServing } from '../../../../facts/cluster.ts';
import { type Evidence, asEvidence } from '../../../../facts/evidence.ts';
import type { Message } from '../../../../facts/messages/messages.ts';
import { serverName } from '../../../../facts/names.ts';
import { dialsOf, peersOf } from '../../../../facts/peers/dials.ts';
import {
  isFromLeader,
  joinLogOf,
  filterByKind,
  peerIdOf,
  persists,
  elapsedMs,
} from '../../../../facts/peers/joinLog.ts';
import { firstExtra, findOutliers, type VoterList, voterLists } from '../../../../facts/peers/serverLists.ts';
import type { ServerOutage } from '../../../../facts/state/outages/outages.ts';
import { nextPeriod } from '../../../../facts/state/roles/periods.ts';
import { certaintyIf } from '../../../certainty.ts';
import type { Rule } from '../../../rule.ts';
import { lastLineEvidence } from '../findingParts.ts';

/** The advice does not say which list is right, because either may be the intended one. */
const fix: Advice = (deployment, servers) => [
  editServerLines(deployment, servers, t('Give all servers the same server.N lines.')),
  restartChangedServers(deployment, servers),
];

const listsSentence = (a: VoterList, b: VoterList): string =>
  t(
    'The zoo.cfg of {0} lists the voters {1}, but that of {2} lists {3}.',
    serverName(a.server),
    a.ids,
    serverName(b.server),
    b.ids,
  );

const listsEvidence = (a: VoterList, b: VoterList): (Evidence | undefined)[] =>
  [[a, b] as const, [b, a] as const].map(([list, other]) =>
    asEvidence(firstExtra(list, other), t('{0} lists the voters {1}', serverName(list.server), list.ids)),
  );

/** Finds the leader's votes that a server keeps ignoring, because it waits for more voters than answer. */
async function ignoredLeaderVotes(outage: ServerOutage, cluster: Cluster): Promise<Message[]> {
  const { server } = outage;
  const { votes } = await joinLogOf(outage, cluster);
  const leaderVotes = votes.filter(isFromLeader);
  const since = leaderVotes[0]?.at ?? Infinity;
  const following = nextPeriod(server, 'following', since + 1);
  const hasFollowed = following !== undefined && following.from < (leaderVotes.at(-1)?.at ?? 0);
  const votingIds = new Set(votes.map(peerIdOf));
  const silentPeers = peersOf((await dialsOf(outage, cluster)).election).filter(
    ({ myid }) => !votingIds.has(myid),
  );
  const lacksQuorum = votingIds.size <= (votingIds.size + silentPeers.length + 1) / 2;
  // Votes from the leader alone show nothing about the list, so at least one follower must have voted too.
  const hasFollower = votingIds.size > 1 && votes.some(({ fields }) => fields['peerState'] === 'FOLLOWING');
  const showsLongerList = hasFollower && lacksQuorum && silentPeers.every(({ logs }) => logs.length === 0);
  return showsLongerList &&
    !hasFollowed &&
    elapsedMs(leaderVotes) >= server.timeoutMs &&
    persists(leaderVotes, outage)
    ? leaderVotes
    : [];
}

export const serverLists: Rule = {
  id: 'config-mismatch/server-lists',
  kind: 'unknown',
  blocksJoining: true,
  needsRestart: true,
  doc: {
    title: 'The server lists differ',
    evidence:
      "The `zoo.cfg` files list different voters, a server rejects another's id, or a server hears from a leader but waits for voters that never answer.",
    lookalike: 'A port scanner, whose bytes are read as an invalid server id. Those ids are huge.',
    fix: 'Give all servers the same [server list](#change-the-server-list), and [restart](#restart) those that changed.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const { own, others } = await joinLogOf(outage, cluster);
    const rejections = [
      ...filterByKind(others, 'peer-id-invalid', 'vote-ignored').filter(
        (line) => peerIdOf(line) === server.myid,
      ),
      // Huge ids are left out, because port scanners produce them.
      ...filterByKind(own, 'leader-unknown', 'vote-ignored', 'peer-id-invalid').filter(
        (line) => Math.abs(peerIdOf(line) ?? 0) < 256,
      ),
    ].sort((a, b) => a.at - b.at);
    const persistentRejections = rejections.length > 1 && persists(rejections, outage) ? rejections : [];
    const ignoredVotes = await ignoredLeaderVotes(outage, cluster);
    const lists = voterLists(cluster);
    const ownList = lists.find((list) => list.server.node === server.node);
    const otherList = findOutliers(
      lists.filter(({ ids }) => ids !== ownList?.ids),
      ({ ids }) => ids,
    ).usual;
    const listsDiffer = ownList && otherList;
    const isShownInLogs = persistentRejections.length + ignoredVotes.length > 0;
    // The collected zoo.cfg may have been edited, so it is trusted only for the last run of a server that is
    // still unavailable.
    const isConfigCurrent = outage.isOpen && !outage.isEarlierRun;
    const hasTriedToJoin = server.periods.some(
      (period) => period.role === 'looking' && period.to >= outage.from && !server.peerReports?.has(period),
    );
    const isOutlier =
      listsDiffer &&
      hasTriedToJoin &&
      isConfigCurrent &&
      findOutliers(lists, ({ ids }) => ids).outliers.includes(ownList);
    const areListsEqual = ownList && lists.length > 1 && !otherList;
    if (
      !isOutlier &&
      (!isShownInLogs || (areListsEqual && isConfigCurrent && persistentRejections.length === 0))
    )
      return undefined;
    const rejectingServers = persistentRejections
      .filter(({ kind }) => kind !== 'vote-ignored')
      .map((line) => line.server);
    return {
      certainty: certaintyIf({ proven: listsDiffer && isShownInLogs, likely: isShownInLogs }),
      // Different lists need a repair even if they did not keep this server out.
      guess: { verbPhrase: t('could not join, and has another server list than its peers') },
      servers: [...new Set([server, ...rejectingServers])],
      label: t('Server lists differ'),
      verbPhrase: t('could not join because the servers have different server lists'),
      ...(listsDiffer
        ? { detail: listsSentence(ownList, otherList) }
        : ignoredVotes.length > 0 && {
            detail: t('It heard from the leader, but waited for more voters than answered.'),
          }),
      fix,
      evidence: [
        ...(listsDiffer ? listsEvidence(ownList, otherList) : []),
        lastLineEvidence(persistentRejections, (name) => t('{0} does not know this server id', name)),
        lastLineEvidence(ignoredVotes, (name) =>
          t('{0} received votes, but kept looking for a leader', name),
        ),
      ],
    };
  },
  problems(cluster) {
    // Only available servers are compared here. `whyNotJoined` reports the others.
    const lists = voterLists(cluster).filter(({ server }) => server.periods.slice(-1).some(isServing));
    const { usual, outliers } = findOutliers(lists, ({ ids }) => ids);
    const [first] = outliers;
    if (!usual || !first || !cluster.span) return [];
    return [
      {
        ...cluster.span,
        certainty: 'proven',
        count: 1,
        servers: outliers.map(({ server }) => server),
        label: t('Server lists differ'),
        sentences: [listsSentence(first, usual)],
        fix,
        evidence: listsEvidence(first, usual),
      },
    ];
  },
};
