import { t } from '#translate';
import { checkServing } from '../../../advice/restart.ts';
import { askForLogs } from '../../../advice/step.ts';
import { askForFiles } from '../../../facts/attachments/missingFiles.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { messagesSinceLastJoin } from '../../../facts/excerpts/shortExcerpts.ts';
import { messagesOf } from '../../../facts/messages/messages.ts';
import { capitalised, serverName } from '../../../facts/names.ts';
import { fullText } from '../../../facts/peers/joinLog.ts';
import { firstWarning, longestElection } from '../../../facts/state/outages/elections.ts';
import { failedJoins } from '../../../facts/state/outages/failedStarts.ts';
import { failuresIn, type ServerOutage } from '../../../facts/state/outages/outages.ts';
import { impliedLeaderships } from '../../../facts/state/roles/impliedLeader.ts';
import { leaderDuring } from '../../../facts/state/roles/leaders.ts';
import { fittingBugsText } from '../../bugs/fittingBugs.ts';
import type { ExcerptRule } from '../../excerptRule.ts';
import { problemFields, messageGroupOf } from '../../repeats.ts';
import type { OutageFinding } from '../../rule.ts';

export const notJoined: ExcerptRule = {
  id: 'unknown/not-joined',
  kind: 'unknown',
  doc: {
    title: 'A server does not join',
    evidence:
      'It finds no leader, or cannot sync with it, and no other rule applies. In a short excerpt, one `ZooKeeperServer not running` is enough.',
    fix: 'Add the logs and `zoo.cfg` of all servers. From that host, check that the quorum and election ports of the others can be reached.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const name = serverName(server);
    const servers = cluster.members;
    const bugs = await fittingBugsText(server, cluster);
    const finding = {
      certainty: 'possible',
      isSymptom: true,
      servers: [server],
      label: t('Did not join'),
      fix: () => [
        askForLogs(
          askForFiles(servers.length > 0 ? servers : [server], 'config', {
            outage,
            cluster,
            hasUnknownPeers: servers.length < 2,
          }),
        ),
        t('Check that {0} can reach the quorum and election ports in its server.N lines.', name),
        bugs,
      ],
      evidence: [],
    } as const;
    if (failedJoins(outage).length > 0)
      return { ...finding, verbPhrase: t('could not sync with the leader') };
    const election = longestElection(outage);
    if (!election || election.to - election.from < server.timeoutMs)
      return outage.lostRole.role === 'unknown'
        ? { ...finding, ...(await describeWithoutElection(outage)) }
        : undefined;
    if (!election.isLogged) return { ...finding, ...(await describeWithoutElection(outage)) };
    const leader = leaderDuring(election, server.timeoutMs, cluster);
    // A read error is ignored here, because the answer lists unreadable logs separately.
    const warning = await firstWarning(server, election).catch(() => undefined);
    return {
      ...finding,
      verbPhrase: leader
        ? t('found no leader, although {0} was the leader', serverName(leader))
        : t('found no leader'),
      evidence: [asEvidence(warning, t('{0} found no leader', name))],
    };
  },
  async inExcerpt(server, cluster) {
    const closed = await messagesSinceLastJoin(server, [
      'client-connection-failed',
      'client-hung-up',
      'client-channel-error',
      'server-not-ready',
    ]);
    // Skip refusals from when the server was leading: with leaderServes=no, a leader logs the same message.
    const ledUntil = (await impliedLeaderships(server, cluster)).at(-1)?.to ?? -Infinity;
    const refusals = messageGroupOf(
      closed.filter(
        (message) =>
          /ZooKeeperServer not running|ZK down|server is not/.test(fullText(message)) &&
          message.at > ledUntil,
      ),
    );
    if (!refusals) return undefined;
    const name = serverName(server);
    return {
      ...problemFields(refusals, t('{0} turned a client away', name)),
      certainty: 'proven',
      label: t('Not serving'),
      sentences: [
        t(
          '{0} was running, but not serving clients: it had no leader, or was still starting.',
          capitalised(name),
        ),
        t('These lines do not show why.'),
      ],
      fix: (deployment, servers) => [
        t(
          'Check that more than half of the servers are running, and that they can reach the quorum and election ports in their server.N lines.',
        ),
        t('Add the log of {0} from its last start, and the logs of the other servers.', name),
        checkServing(deployment, servers),
      ],
    };
  },
};

/** Describes a server that did not join, although its log shows no long election. */
async function describeWithoutElection(
  outage: ServerOutage,
): Promise<
  Pick<OutageFinding, 'verbPhrase' | 'verbPhraseForAll' | 'evidence'> &
    Partial<Pick<OutageFinding, 'fix' | 'label'>>
> {
  const { server, nextRole } = outage;
  const name = serverName(server);
  const failure = failuresIn(server, outage).at(-1);
  if (failure)
    return {
      label: t('Fatal error'),
      verbPhrase: t('logged a fatal error'),
      fix: () => t('Read the last "Caused by" of that error in the log of {0}.', name),
      evidence: [asEvidence(failure, t('{server} {did}', { server: name, did: t('logged a fatal error') }))],
    };
  if (nextRole.role === 'starting' || nextRole.role === 'down')
    return { verbPhrase: t('was starting or down'), evidence: [] };
  const [warning] = await messagesOf(server, 'warnings', outage);
  const wait = (await messagesOf(server, ['election-waiting'], outage)).find(
    ({ fields }) => Number(fields['durationMs']) >= server.timeoutMs,
  );
  const waitEvidence = asEvidence(wait, t('{0} received no votes', name));
  return {
    verbPhrase: wait ? t('found no leader') : t('was not serving clients'),
    verbPhraseForAll: notServing,
    evidence: [asEvidence(warning, t('{0} failed to join', name)) ?? waitEvidence],
  };
}

const notServing = (): string => t('were not serving clients');
