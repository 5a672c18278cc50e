import { t } from '#translate';
import { checkClientPauses } from '../../../advice/clients.ts';
import { raiseSessionTimeout } from '../../../advice/sessionTimeout.ts';
import { sentences } from '../../../advice/step.ts';
import { exceptionTexts } from '../../../zookeeper/exceptions/readException.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { isStalledTransfer } from '../../../facts/sessions/attempts.ts';
import { type ClientEvent, hasServerLogs, thrownAt } from '../../../facts/sessions/clientLogs.ts';
import {
  clientEvidence,
  type Disruption,
  endWhileConnected,
  expiryEvidence,
  lossEvidence,
  READ_TIMEOUT_SHARE,
} from '../../../facts/sessions/disruption.ts';
import { complaintBefore, isRequestTimeout } from '../../../facts/sessions/complaints.ts';
import { findShortTimeout } from '../../../facts/sessions/shortTimeouts.ts';
import { isSharedByHosts } from '../../../facts/sessions/witnesses.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { Rule, SessionFinding } from '../../rule.ts';
import { quoteThrown, searchForError, searchForException } from '../exceptions/texts.ts';
import { serverLogStep } from './serverLogStep.ts';

/**
 * A session timeout up to this length counts as too short, because ordinary GC pauses and network delays
 * exceed it.
 */
const SHORT_TIMEOUT_MS = 6_000;

export const clientLost: Rule = {
  id: 'unknown/client-lost',
  kind: 'unknown',
  doc: {
    title: 'The client lost its connection or its session',
    evidence:
      "`have not heard from server in`, a closed socket or an expiry in the client's log, and nothing that shows which side was at fault. A session timeout of 6 s or less is pointed out.",
    fix: "Add the servers' logs and the client's GC log. Raise a session timeout of a few seconds.",
  },
  whyDisrupted(disruption, cluster) {
    // A state is no reason. Curator's line on giving the session up says how long the client was cut off.
    const { events, outcome } = disruption;
    const injected =
      outcome === 'expired' ? events.find(({ kind }) => kind === 'expiry-injected') : undefined;
    const loss = events[0]?.state ? injected : events[0];
    const texts = loss && describe(loss, disruption, cluster);
    const prelude = loss && isEnd(loss) ? complaintBefore(loss, disruption.client) : undefined;
    return (
      texts && {
        certainty: 'proven',
        isSymptom: true,
        servers: [],
        evidence: [
          lossEvidence(disruption),
          clientEvidence(prelude, disruption, t('the failure before the expiry')),
          expiryEvidence(disruption) ??
            asEvidence(endWhileConnected(disruption), t('the servers ended the session')),
        ],
        ...texts,
      }
    );
  },
};

type SessionTexts = Pick<SessionFinding, 'label' | 'plainLabel' | 'namesExpiry' | 'text' | 'detail' | 'fix'>;

function describe(loss: ClientEvent, disruption: Disruption, cluster: Cluster): SessionTexts | undefined {
  if (loss.kind === 'read-timeout' || isStalledTransfer(loss))
    return describeTimeout(loss, disruption, cluster);
  if (loss.kind === 'packet-too-large') return describeImplausibleLength(loss);
  if (loss.failure === 'unstated') return describeError(loss);
  if (endWhileConnected(disruption))
    return {
      label: t('Session expired'),
      namesExpiry: true,
      text: t('the servers ended it while the client was connected'),
      detail: t('The client noticed at once, so it was running then.'),
      fix: () =>
        t(
          "Search the leader's log for the session id. If the leader expired the session, check it for a pause or a clock step, and its link to the client's server.",
        ),
    };
  // The servers' logs would have shown most of these reasons.
  if (loss.kind === 'connection-closed' && !hasServerLogs(cluster))
    return {
      label: t('Connection closed'),
      text: t('the other side closed the connection'),
      detail: t(
        'A server does that when it stops or loses its quorum, when the session has expired, and when a request is too large. A proxy may do it too.',
      ),
      fix: () =>
        serverLogStep(
          disruption,
          cluster,
          t("Add that server's log of the same time, which usually gives the reason."),
        ),
    };
  return isEnd(loss) ? describeEnd(loss, disruption, cluster) : undefined;
}

const isEnd = ({ kind }: ClientEvent): boolean => kind === 'expired' || kind === 'expiry-injected';

/** Describes a session whose end is the first line that may give a reason. */
function describeEnd(end: ClientEvent, disruption: Disruption, cluster: Cluster): SessionTexts {
  const { client, timeoutMs } = disruption;
  const endsAtAnyError = client?.knownProgram?.endsSessionAtAnyError;
  const common = { label: t('Session expired'), namesExpiry: true } as const;
  const prelude = complaintBefore(end, client);
  if (endsAtAnyError && prelude && isRequestTimeout(prelude))
    return {
      ...common,
      text: t('a request got no answer in time'),
      fix: () => [
        t('Check the servers for a slow disk, GC pauses and a burst of requests at that time.'),
        serverLogStep(disruption, cluster),
      ],
    };
  // Curator may also reset a client that has just connected.
  const mayBeReset = end.kind === 'expiry-injected' && end.wasConnected && timeoutMs;
  return {
    ...common,
    text:
      endsAtAnyError || mayBeReset
        ? t('the cause is unknown')
        : t('the client was out of contact with the servers for too long'),
    ...(!findShortTimeout(client, disruption) && { detail: t('These lines do not show why.') }),
    fix: () => [checkClientPauses(client), serverLogStep(disruption, cluster)],
  };
}

function describeError(loss: ClientEvent): SessionTexts {
  const thrown = thrownAt(loss);
  // Only this message of the Java client has its error on the next line.
  if (!thrown && !loss.text.startsWith('Session 0x'))
    return {
      label: t('No connection'),
      text: t('it failed with {0}', quoteLog(loss.text)),
      detail: t('This error is not known.'),
      fix: searchForError,
    };
  if (!thrown)
    return {
      label: t('No connection'),
      text: t('the cause is unknown'),
      fix: () => t('Add the exception below that line, which gives the reason.'),
    };
  const { title, meaning, check } = exceptionTexts(thrown, 'client');
  return {
    label: title,
    text: t('it failed with {0}', quoteThrown(thrown)),
    detail: meaning ?? t('This exception is not known.'),
    fix: () => check ?? searchForException(thrown),
  };
}

/** The bytes of `HTTP`, read as a length. */
const HTTP_AS_LENGTH = 0x48_54_54_50;

/** Describes a response length that is far too large to be real. */
function describeImplausibleLength({ bytes = 0 }: ClientEvent): SessionTexts {
  const checkPort = t(
    "Check that the connect string has ZooKeeper's clientPort, and not the port of the AdminServer or of another program.",
  );
  return bytes === HTTP_AS_LENGTH
    ? { label: t('Wrong port'), text: t('a web server answered instead of ZooKeeper'), fix: () => checkPort }
    : {
        label: t('Implausible response'),
        text: t('it rejected a response that announced {0} bytes', bytes),
        detail: t('Either a znode has millions of children, or the answer is in another protocol.'),
        fix: () => [
          checkPort,
          t('If it has, look for a znode with very many children, and reduce their number.'),
        ],
      };
}

function describeTimeout(
  { ms, library }: ClientEvent,
  disruption: Disruption,
  cluster: Cluster,
): SessionTexts {
  const { timeoutMs } = disruption;
  // The C client logs only by how much it exceeded its timeout.
  const silentMs = library === 'C' ? undefined : ms;
  // The Java client times out after two thirds of its session timeout, so the silence implies that timeout.
  const impliedMs =
    library === 'Java' && silentMs && !timeoutMs
      ? Math.round(silentMs / READ_TIMEOUT_SHARE / 100) * 100
      : undefined;
  const sessionMs = timeoutMs ?? impliedMs;
  // The 10% margin allows for a client that notices its timeout a little late.
  const isShort = sessionMs !== undefined && sessionMs <= SHORT_TIMEOUT_MS * 1.1;
  const mayBePaused = !isSharedByHosts(disruption, cluster);
  return {
    label: isShort ? t('Timeout after {0}', formatDuration(silentMs ?? sessionMs)) : t('Timed out'),
    plainLabel: t('Timed out'),
    text: silentMs
      ? t('it timed out after {0} without an answer from its server', formatDuration(silentMs))
      : t('it timed out without an answer from its server'),
    detail: sentences(
      mayBePaused &&
        t('A pause of the client, a pause of the server and a network fault all look like this.'),
      isShort &&
        timeoutMs !== undefined &&
        t('The session timeout is only {0}, so a short delay is enough.', formatDuration(timeoutMs)),
      isShort &&
        impliedMs !== undefined &&
        t(
          'If the client was connected, its session timeout is only about {0}, so a short delay is enough.',
          formatDuration(impliedMs),
        ),
      !isShort &&
        mayBePaused &&
        impliedMs !== undefined &&
        t(
          'If its session timeout is well below {0}, the client noticed late, and was paused itself.',
          formatDuration(impliedMs),
        ),
    ),
    fix: (deployment) => [
      isShort && raiseSessionTimeout(disruption.client?.knownProgram, deployment, disruption),
      mayBePaused && checkClientPauses(disruption.client),
      serverLogStep(disruption, cluster),
    ],
  };
}
