import { t } from '@vscode/l10n';
import { sentences } from '../../../advice/step.ts';
import { exceptionTexts } from '../../../zookeeper/exceptions/readException.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import type { Message } from '../../../facts/messages/messages.ts';
import { thrownAt } from '../../../facts/sessions/clientLogs.ts';
import {
  clientEvidence,
  type Disruption,
  expiryEvidence,
  expiryOf,
  refusalOf,
} from '../../../facts/sessions/disruption.ts';
import { messagesAboutClient, messagesDuring } from '../../../facts/sessions/serverLines.ts';
import type { Rule } from '../../rule.ts';
import { quoteThrown, statesAuthReason } from '../exceptions/texts.ts';

const KINDS = ['client-authentication-failed', 'sasl-not-set-up'] as const;

export const sessionAuth: Rule = {
  id: 'auth/session',
  kind: 'clients',
  doc: {
    title: "The session's client failed to authenticate",
    evidence:
      "`SASL authentication failed` or `AUTH_FAILED` in the client's log. The session exists already, and expires one timeout later.",
    fix: "Compare the client's scheme and credentials with what the servers accept.",
  },
  async whyDisrupted(disruption, cluster) {
    const failure = disruption.events.find(({ kind }) => kind === 'auth-failed');
    const rejection = failure
      ? (await messagesAboutClient(disruption, cluster, KINDS)).messages[0]
      : await rejectionBeforeExpiry(disruption, cluster);
    if (!failure && !rejection) return undefined;
    const thrown = disruption.events.map(thrownAt).find(statesAuthReason);
    const reason = thrown && exceptionTexts(thrown, 'client');
    return {
      certainty: failure ? 'proven' : 'possible',
      guess: { text: t('a client failed to authenticate on its server one timeout earlier') },
      servers: [],
      label: t('Client authentication failed'),
      text: t('the client failed to authenticate'),
      ...(thrown && { detail: sentences(t('The error was {0}.', quoteThrown(thrown)), reason?.meaning) }),
      fix: () =>
        reason?.check ??
        t("Compare the client's authentication scheme and credentials with what the servers accept."),
      evidence: [
        clientEvidence(failure, disruption, t('the client failed to authenticate')),
        asEvidence(rejection, t('a client failed to authenticate')),
        expiryEvidence(disruption),
      ],
    };
  },
};

/**
 * Finds an authentication failure on the session's server, one session timeout before the expiry. That line
 * has no session id, so it is used only if the client's log is missing.
 */
async function rejectionBeforeExpiry(disruption: Disruption, cluster: Cluster): Promise<Message | undefined> {
  const { client, server, from } = disruption;
  if (client || !expiryOf(disruption) || refusalOf(disruption)) return undefined;
  const rejections = await messagesDuring({ from, to: from }, cluster, KINDS);
  return rejections.find((rejection) => rejection.server === server);
}
