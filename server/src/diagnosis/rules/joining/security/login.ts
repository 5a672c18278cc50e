import { t } from '#translate';
import { restartIfStillOut } from '../../../../advice/restart.ts';
import { sentences } from '../../../../advice/step.ts';
import { type Message, messagesOf } from '../../../../facts/messages/messages.ts';
import { thrownBy } from '../../../../facts/messages/stackTrace.ts';
import { fullText, isSuperseded, startErrors } from '../../../../facts/peers/joinLog.ts';
import { missingTicketsAround } from '../../../../facts/sessions/logins.ts';
import type { ServerOutage } from '../../../../facts/state/outages/outages.ts';
import { exceptionTexts } from '../../../../zookeeper/exceptions/readException.ts';
import type { OutageFinding, Rule } from '../../../rule.ts';
import { checkKerberosLogin } from '../../clients/authReasons.ts';
import { searchForError, statesAuthReason } from '../../exceptions/texts.ts';
import { errorSentence, failedStartFields, handshakeVerbPhrase, lastLineEvidence } from '../findingParts.ts';

function fixFor(error: Message): string | undefined {
  const thrown = thrownBy(error);
  if (statesAuthReason(thrown)) return exceptionTexts(thrown, 'server').check;
  if (/JAAS configuration|login configuration|Configuration Error|No such file/.test(fullText(error)))
    return t(
      'Check that java.security.auth.login.config names a readable, valid JAAS file with the sections Server, QuorumServer and QuorumLearner as needed.',
    );
  if (!/Kerberos|Krb|keytab|principal/i.test(fullText(error))) return searchForError();
  return t(
    'Check that the keytab in the JAAS file exists, that the ZooKeeper user can read it, and that it has the principal (klist -kt). Test krb5.conf and the KDC with kinit -kt.',
  );
}

export const loginFailed: Rule = {
  id: 'auth/login',
  kind: 'crashed',
  blocksJoining: true,
  doc: {
    title: 'The JAAS or Kerberos login fails',
    evidence:
      'The server exits with a `LoginException`, or finds no section in its JAAS file. Or it logs `No TGT found`, and then cannot authenticate to its peers.',
    fix: 'Check the JAAS file, the keytab and its permissions, and `krb5.conf`. Then [restart](#restart) the server.',
  },
  async whyNotJoined(outage, cluster) {
    const errors = await startErrors(
      outage,
      cluster,
      /LoginException|JAAS|SASL configuration|using SASL|login configuration|KrbException/,
    );
    const last = errors.at(-1);
    if (!last) return lostTicket(outage);
    // Keeps only the text after the last exception name, because a long preamble precedes the reason.
    const reason = fullText(last).split('\n').at(-1)?.split('Exception: ').at(-1) ?? '';
    const thrown = thrownBy(last);
    return {
      ...failedStartFields(errors, outage),
      label: t('SASL login failed'),
      verbPhrase: t('could not start, because the SASL login (JAAS or Kerberos) failed'),
      detail: sentences(
        errorSentence(last, reason),
        statesAuthReason(thrown) && exceptionTexts(thrown, 'server').meaning,
      ),
      fix: (deployment, servers) => [fixFor(last), restartIfStillOut(deployment, servers)],
    };
  },
};

/** A running server that has lost its ticket falls back to a password, which FIPS mode refuses. */
async function lostTicket(outage: ServerOutage): Promise<OutageFinding | undefined> {
  const refusal = (await messagesOf(outage.server, ['password-sasl-refused'], outage)).findLast(
    ({ fields }) => fields['entity'] === 'QuorumLearner',
  );
  const missing = refusal && !isSuperseded(refusal, outage) ? await missingTicketsAround(refusal) : [];
  if (missing.length === 0) return undefined;
  return {
    kind: 'network',
    certainty: 'proven',
    servers: [outage.server],
    label: t('No Kerberos ticket'),
    verbPhrase: handshakeVerbPhrase(outage, t('it could not get a new Kerberos ticket from the KDC')),
    fix: (deployment, servers) => [checkKerberosLogin(), restartIfStillOut(deployment, servers)],
    evidence: [lastLineEvidence(missing, () => t('No Kerberos ticket'))],
  };
}
