import { t } from '#translate';
import { unavailableAmong } from '../../../../advice/deployment.ts';
import { restart } from '../../../../advice/restart.ts';
import { changeSetting, settingName } from '../../../../advice/settings.ts';
import type { Advice } from '../../../../advice/step.ts';
import type { Cluster } from '../../../../facts/cluster.ts';
import { asEvidence } from '../../../../facts/evidence.ts';
import { ALL_TIME, type Message, messagesOf } from '../../../../facts/messages/messages.ts';
import { isBeforeServing } from '../../../../facts/messages/stackTrace.ts';
import { capitalised, formatServerTime, serverName } from '../../../../facts/names.ts';
import { isSuperseded, fullText } from '../../../../facts/peers/joinLog.ts';
import { limitAt } from '../../../../facts/peers/limits.ts';
import { stalledSyncs } from '../../../../facts/peers/stalledSyncs.ts';
import { abandonedSyncs, durationOf, ownSyncs, type Sync } from '../../../../facts/peers/syncs.ts';
import { settingsOf } from '../../../../facts/setup/settings.ts';
import { isDefect } from '../../../../facts/state/outages/defects.ts';
import { lastPeriod } from '../../../../facts/state/roles/periods.ts';
import { shift } from '../../../../log/instant.ts';
import { isSameLine } from '../../../../protocol/lineLocation.ts';
import { formatDuration } from '../../../../protocol/spans.ts';
import type { ExcerptRule } from '../../../excerptRule.ts';
import { problemFields, messageGroupOf } from '../../../repeats.ts';
import type { Repair } from '../../../rule.ts';
import { configEvidence, lastLineEvidence } from '../findingParts.ts';

/**
 * The share of initLimit that a transfer must have lasted. It is below 1 because the limit also covers the
 * steps before the transfer.
 */
const MIN_SHARE_OF_LIMIT = 0.75;

export const initLimitExceeded: ExcerptRule = {
  id: 'sync-timeout/init-limit',
  kind: 'network',
  doc: {
    title: 'The sync takes longer than initLimit',
    evidence:
      'The leader times out tickTime × initLimit after it began to send a snapshot or DIFF, or a learner loses the leader that long into a snapshot. In a short excerpt, a timeout in one of the steps that initLimit bounds makes it possible.',
    lookalike:
      'A sync that ends with an error, such as a `NullPointerException`, or long before the limit. If [no data arrives at all](#networklarge-packets), the learner times out too.',
    fix: 'Raise `initLimit` on all servers, and [restart](#restart) them. While a voter is out of an ensemble of three, each restart of another is a short outage. Check the size of the data, the link, and the disk and heap of the learner.',
  },
  async whyDown({ server, dropouts }) {
    const [line] = dropouts?.length === 1 ? (dropouts[0]?.learnerLines ?? []) : [];
    if (!line) return undefined;
    const messages = await messagesOf(server, 'warnings', { from: line.at, to: shift(line.at, 1) });
    const timeout = messages.find((message) => isSameLine(message, line));
    if (!timeout || !(await isJoinTimeout(timeout))) return undefined;
    return {
      certainty: 'possible',
      guess: { suspects: suspects() },
      servers: [server],
      label: t('Timeout while joining'),
      verbPhrase: t('timed out while the leader and its followers were joining'),
      fix: checks,
      evidence: [asEvidence(timeout, t('The sync ended on {0}', serverName(server)))],
    };
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    // If no data arrives at all, a higher limit does not help. `network/large-packets` reports that.
    if ((await stalledSyncs(outage, cluster)).length > 1) return undefined;
    const onlyLongSyncs = async (all: readonly Sync[]): Promise<Sync[]> => {
      const limits = await Promise.all(all.map(({ end }) => limitAt('initLimit', end, cluster)));
      return all.filter(
        (sync, index) => durationOf(sync) >= MIN_SHARE_OF_LIMIT * (limits[index]?.ms ?? server.timeoutMs),
      );
    };
    const abandoned = await onlyLongSyncs(await abandonedSyncs(outage, cluster));
    const lost = (await onlyLongSyncs(await ownSyncs(outage, cluster, 'learner-lost-leader'))).filter(
      // A timeout at the learner means that nothing arrived at all.
      (sync) => !fullText(sync.end).includes('timed out') && !isDefect(sync.end),
    );
    const syncs = abandoned.length > 0 ? abandoned : lost;
    const sync = syncs.find(({ isSnapshot }) => isSnapshot) ?? syncs[0];
    const end = syncs.at(-1)?.end;
    if (!sync || !end || isSuperseded(end, outage)) return undefined;
    // A single short DIFF stalls for other reasons, such as a freeze or a broken link.
    if (!sync.isSnapshot && syncs.length < 2) return undefined;
    const limit = await limitAt('initLimit', end, cluster);
    const { learner } = sync;
    const configured = Number(settingsOf(end.server, cluster)?.values.get('initLimit')?.value) || 0;
    const isRaised = limit !== undefined && configured > limit.ticks;
    const unlessProven = abandoned.length > 0 || lost.length > 1 ? 'likely' : 'possible';
    const ownFailure = sync.isSnapshot
      ? t('failed to get the snapshot from the leader within initLimit')
      : t('failed to sync with the leader within initLimit');
    return {
      certainty: abandoned.length > 0 && limit ? 'proven' : unlessProven,
      guess: {
        label: t('Sync failed'),
        verbPhrase: t('lost the leader while it was getting a snapshot'),
        verbPhraseForAll: () => t('lost the leader while they were syncing'),
        suspects: suspects(),
        checks,
      },
      servers: [learner],
      label: t('Sync exceeded initLimit'),
      verbPhrase:
        learner.node !== server.node
          ? t('stopped leading because {0} did not sync within initLimit', serverName(learner))
          : ownFailure,
      verbPhraseForAll: () => t('failed to sync within initLimit'),
      ...(limit && {
        detail: t('That limit is {0} ({1} × {2} ms).', formatDuration(limit.ms), limit.ticks, limit.tickMs),
      }),
      repair: limit && (await repairByRaisedLimit(end, limit.ms, cluster)),
      fix: (deployment) =>
        isRaised && unavailableAmong(deployment, [learner]).length === 0
          ? t('initLimit has been raised to {0} since, and {1} has joined.', configured, serverName(learner))
          : [
              changeSetting(
                deployment,
                'all',
                'initLimit',
                Math.max(30, configured, 3 * (limit?.ticks ?? 10)),
                {
                  note: t(
                    'Also check the size of the snapshot, and the link, disk and heap of {0}.',
                    serverName(learner),
                  ),
                },
              ),
              restart(deployment, 'all'),
            ],
      evidence: [
        lastLineEvidence(
          syncs.map((attempt) => attempt.end),
          (name) => t('The sync ended on {0}', name),
        ),
        asEvidence(sync.start, t('The sync began')),
        isRaised ? undefined : configEvidence(end.server, 'initLimit', cluster),
      ],
    };
  },
  async inExcerpt(server) {
    const timeouts: Message[] = [];
    for (const message of await messagesOf(server, 'warnings', ALL_TIME))
      if (await isJoinTimeout(message)) timeouts.push(message);
    const repeats = messageGroupOf(timeouts);
    if (!repeats) return undefined;
    const name = serverName(server);
    return {
      ...problemFields(repeats, t('The sync ended on {0}', name)),
      certainty: 'possible',
      guess: { suspects: suspects() },
      label: t('Timeout while joining'),
      sentences: [
        t('{0} {1}.', capitalised(name), t('timed out while the leader and its followers were joining')),
      ],
      fix: checks,
    };
  },
};

const suspects = (): string =>
  t('a sync that takes longer than tickTime × initLimit, a paused server, or a network fault');

const checks: Advice = (deployment) => [
  t(
    'Add the logs of the other servers. They show whether one was loading a large snapshot, was paused, or could not reach the quorum port.',
  ),
  t(
    'Check whether loading and syncing the data takes longer than tickTime × {0}.',
    settingName(deployment, 'all', 'initLimit'),
  ),
];

/** Whether a server timed out before the end of a sync, where initLimit applies and not syncLimit. */
async function isJoinTimeout(message: Message): Promise<boolean> {
  const text = fullText(message);
  if (message.kind === 'init-limit-too-small') return true;
  return text.includes('Read timed out') && (await isBeforeServing(message));
}

/** Finds the repair: the server that timed out was restarted, and all servers now run with a longer limit. */
async function repairByRaisedLimit(
  end: Message,
  limitMs: number,
  cluster: Cluster,
): Promise<Repair | undefined> {
  const at = cluster.span?.to ?? end.at;
  const start = lastPeriod(end.server, 'starting', at);
  if (!start || start.from <= end.at) return undefined;
  const limits = await Promise.all(
    cluster.servers.map((server) => limitAt('initLimit', { server, at }, cluster)),
  );
  const serverLimit = limits[cluster.servers.indexOf(end.server)];
  if (!serverLimit || !limits.every((limit) => limit && limit.ms > limitMs)) return undefined;
  return {
    at: start.from,
    text: t(
      'initLimit was raised to {0} ({1}) at {2}.',
      serverLimit.ticks,
      formatDuration(serverLimit.ms),
      formatServerTime(end.server, start.from),
    ),
  };
}
