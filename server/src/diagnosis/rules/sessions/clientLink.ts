import { type FailedAttempt, failedAttempts, isOverLoopback } from '../../../facts/sessions/attempts.ts';
import { t } from '#translate';
import {
  clientEvidence,
  type Disruption,
  expiryEvidence,
  lossEvidence,
} from '../../../facts/sessions/disruption.ts';
import { serverOfEvent } from '../../../facts/sessions/findDisruptions.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { wasHeldUpByFsync } from '../../../facts/sessions/serverStalls.ts';
import { findCausingOutages } from '../../../facts/sessions/serverTrouble.ts';
import { outagesIn } from '../../../facts/state/history/history.ts';
import { hasRecordIn } from '../../../facts/pauses/logSilences.ts';
import { isOnlyLoss, isSharedByHosts } from '../../../facts/sessions/witnesses.ts';
import { instant } from '../../../log/instant.ts';
import type { Rule, SessionFinding } from '../../rule.ts';

export const clientLink: Rule = {
  id: 'client-link/cut',
  kind: 'network',
  harmsClients: true,
  doc: {
    title: 'The client was cut off from the servers',
    evidence:
      'The client gives up its connection on time, so it was running. Its attempts on other servers time out too, while a server logs without an outage, or other clients stay connected.',
    lookalike:
      "One server that does not answer, or an ensemble without a quorum. The next server then accepts the session, or the servers' logs show the outage. If a TCP connection opened, the finding says only that the servers did not answer.",
    fix: "Check the network between the client's host and the client port of the servers: firewalls, routes, load balancers and the host's own interface.",
  },
  async whyDisrupted(disruption, cluster, history) {
    const [loss, ...later] = disruption.events;
    const timeouts = later.filter(({ kind }) => kind === 'connect-timeout');
    if (loss?.kind !== 'read-timeout' || findCausingOutages(disruption, cluster).length > 0) return undefined;
    if (isOverLoopback(disruption)) return undefined;
    // Servers that accept a connection and close it can be reached.
    const closed = failedAttempts(disruption).filter(({ how }) => how === 'closed');
    if (closed.length >= timeouts.length) return undefined;
    const onOtherServer = timeouts.find(({ server }) => server !== loss.server);
    const attempt = onOtherServer ?? timeouts[0];
    if (!attempt) return undefined;
    const hasServerLogs = cluster.servers.some(
      ({ periods: [first] }) => first !== undefined && first.from <= loss.at,
    );
    // Without the session timeout, nothing shows that the client gave up on time, and so was not paused.
    if (!hasServerLogs && (!onOtherServer || !disruption.timeoutMs)) return undefined;
    // A TCP connection that opens shows a working network. The kernel opens it for a stalled server too.
    const unanswered = findUnanswered(disruption, cluster);
    if (unanswered) return describeUnanswered(unanswered, disruption);
    // A server that expires the session on time was running too.
    const dueAt = disruption.from + (disruption.timeoutMs ?? 0) + disruption.tickMs;
    const wasServerRunning = await hasRecordIn(
      cluster.servers.flatMap(({ logs }) => logs),
      { from: disruption.from, to: instant(Math.max(timeouts.at(-1)?.at ?? attempt.at, dueAt)) },
    );
    // Other clients that kept their connections show that the servers answered.
    const isAlone = await isOnlyLoss(loss, cluster);
    // A server notices a lost leader only after its timeout, and answers no new client meanwhile.
    const isOutageNear = outagesIn(cluster).outages.some(
      ({ server, from }) =>
        loss.at <= from &&
        from <= loss.at + server.timeoutMs &&
        history.at(from + server.pingMs).quorum !== 'yes',
    );
    const mayBeLeader = !hasServerLogs && !isAlone;
    const fix = (): string =>
      isSharedByHosts(disruption, cluster)
        ? t(
            "Check the network between the clients' hosts and the servers: the firewalls, routes and load balancers that they share.",
          )
        : t(
            "Check the network between the client's host and the servers: firewalls, routes, load balancers and the host's own interface.",
          );
    const didServersAnswer =
      ((wasServerRunning && !isOutageNear) || isAlone) && !wasHeldUpByFsync(disruption, cluster.servers);
    return {
      certainty: onOtherServer && didServersAnswer ? 'likely' : 'possible',
      guess: {
        label: t('No answer from the servers'),
        text: t('the servers did not answer'),
        suspects: t('a network fault between the client and the servers, or servers that stalled'),
      },
      servers: [],
      label: t('Client cut off'),
      text: t('the client was cut off from the servers'),
      detail: disruption.timeoutMs
        ? t('The client kept running, but its attempts to connect timed out.')
        : t('Its attempts to connect timed out too.'),
      fix: () => [mayBeLeader && t("Add the servers' logs to rule out a paused leader."), fix()],
      evidence: [
        lossEvidence(disruption),
        clientEvidence(attempt, disruption, t('the next attempt timed out too')),
        expiryEvidence(disruption),
      ],
    };
  },
};

/** If other attempts got no TCP connection, one to the client's own host says nothing about the network. */
function findUnanswered(disruption: Disruption, cluster: Cluster): FailedAttempt | undefined {
  const attempts = failedAttempts(disruption);
  const host = attempts.some(({ how }) => how === 'timeout') ? disruption.client?.host : undefined;
  return attempts.find(
    (attempt) =>
      attempt.how === 'unanswered' && (host === undefined || serverOfEvent(attempt, cluster)?.node !== host),
  );
}

function describeUnanswered(attempt: FailedAttempt, disruption: Disruption): SessionFinding {
  return {
    certainty: 'possible',
    guess: { suspects: t('servers that stalled, or a proxy or network that lost the data') },
    servers: [],
    variant: 'unanswered',
    label: t('No answer from the servers'),
    text: t('the servers did not answer'),
    detail: t('A new TCP connection opened, but its session request timed out.'),
    fix: () => [
      t(
        'Check the logs and GC logs of all servers for a pause or a slow fsync at that time, the leader first.',
      ),
      t(
        'If they show none, check the proxies, load balancers and firewalls between the client and the servers.',
      ),
    ],
    evidence: [
      lossEvidence(disruption),
      clientEvidence(attempt, disruption, t('the next attempt timed out too')),
      expiryEvidence(disruption),
    ],
  };
}
