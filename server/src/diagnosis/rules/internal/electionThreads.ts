import { t } from '#translate';
import { formatTargets } from '../../../advice/deployment.ts';
import { restart } from '../../../advice/restart.ts';
import type { Advice } from '../../../advice/step.ts';
import { isVoter, type Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import type { Message } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import { lastInRun, listenerStops, voteReceiverDeaths } from '../../../facts/peers/electionThreads.ts';
import { isRunning } from '../../../facts/peers/peers.ts';
import { runAt } from '../../../facts/setup/banners.ts';
import { longestElection } from '../../../facts/state/outages/elections.ts';
import { shift } from '../../../log/instant.ts';
import { serverSentence } from '../../errorRule.ts';
import { problemFields, messageGroupOf } from '../../repeats.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';

interface LostThread extends Pick<Rule, 'id' | 'doc'> {
  readonly find: (server: Server) => Promise<Message[]>;
  readonly label: () => string;
  /** A verb phrase that follows the server's name. */
  readonly verbPhrase: () => string;
}

/**
 * Creates a rule for the loss of a thread that elections need. The server keeps its role without the thread,
 * and fails only in the next election.
 */
function lostThreadRule({ find, label, verbPhrase, ...rule }: LostThread): Rule {
  const titleOf = (server: Server): string =>
    t('{server} {did}', { server: serverName(server), did: verbPhrase() });
  return {
    ...rule,
    kind: 'crashed',
    async whyNotJoined(outage, cluster) {
      const { server } = outage;
      const election = longestElection(outage);
      if (!election || election.to - election.from < server.timeoutMs) return undefined;
      // Looks 1 ms before the end, because an election that a restart ends belongs to the previous run.
      const line = lastInRun(await find(server), shift(election.to, -1));
      if (!line) return undefined;
      // If too many voters were down for a quorum, the server would have found no leader anyway.
      const down = cluster.servers.filter(
        (other) => isVoter(other) && isRunning(other, shift(election.to, -1)) === false,
      );
      if (down.length >= cluster.voters / 2) return undefined;
      return {
        certainty: 'likely',
        servers: [server],
        label: label(),
        verbPhrase: t('found no leader because it {0}', verbPhrase()),
        fix: restartUnlessRestarted(line),
        evidence: [asEvidence(line, titleOf(server))],
      };
    },
    async problems({ servers }) {
      const problems: ProblemFinding[] = [];
      for (const server of servers) {
        const lines = messageGroupOf(await find(server));
        if (!lines) continue;
        problems.push({
          ...problemFields(lines, titleOf(server)),
          certainty: 'proven',
          label: label(),
          sentences: [
            serverSentence(serverName(server), verbPhrase()),
            t('Until a restart, it may fail to rejoin after an election.'),
          ],
          fix: restartUnlessRestarted(lines.last),
        });
      }
      return problems;
    },
  };
}

const restartUnlessRestarted =
  ({ server, at }: Message): Advice =>
  (deployment) =>
    runAt(server, at) === runAt(server, undefined)
      ? restart(deployment, [server])
      : t(
          'The logs show a restart of {0} since then, which brought the thread back.',
          formatTargets(deployment, [server]),
        );

export const voteReceiverDied = lostThreadRule({
  id: 'internal-error/vote-receiver',
  doc: {
    title: 'The thread that receives votes died',
    evidence:
      '`Thread Thread[WorkerReceiver[myid=…]] died`. The server keeps its role until the next election, and then finds no leader.',
    lookalike: 'A missing quorum. The thread is not blamed while the logs show a majority down.',
    fix: 'Restart the server.',
  },
  find: voteReceiverDeaths,
  label: () => t('Vote receiver died'),
  verbPhrase: () => t('lost the thread that receives votes'),
});

export const listenerStopped = lostThreadRule({
  id: 'internal-error/election-listener',
  doc: {
    title: 'The election listener stopped',
    evidence:
      "`As I'm leaving the listener thread`, alone or after `Exception while listening` with `SocketTimeoutException`. Its peers can no longer connect to its election port.",
    lookalike:
      'A missing quorum, or a listener that never got its port. The first shows in the other logs, the second as a `BindException`.',
    fix: 'Restart the server.',
  },
  find: listenerStops,
  label: () => t('Election listener stopped'),
  verbPhrase: () => t('stopped listening on its election port'),
});
