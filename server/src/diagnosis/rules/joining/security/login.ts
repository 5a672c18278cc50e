import { t } from '@vscode/l10n';
import { restartIfStillOut } from '../../../../advice/restart.ts';
import { exceptionTexts } from '../../../../zookeeper/exceptions/readException.ts';
import type { Message } from '../../../../facts/messages/messages.ts';
import { thrownBy } from '../../../../facts/messages/stackTrace.ts';
import { startErrors, fullText } from '../../../../facts/peers/joinLog.ts';
import type { Rule } from '../../../rule.ts';
import { searchForError, statesAuthReason } from '../../exceptions/texts.ts';
import { errorSentence, failedStartFields } from '../findingParts.ts';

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
    title: 'The JAAS or Kerberos login fails at start',
    evidence: 'The server exits with a `LoginException`, or finds no section in its JAAS file.',
    fix: 'Check the JAAS file, the keytab and its permissions, and `krb5.conf`. Then [restart](#restart) the server.',
  },
  async whyNotJoined(outage, cluster) {
    const errors = await startErrors(
      outage,
      cluster,
      /LoginException|JAAS|SASL configuration|using SASL|login configuration|KrbException/,
    );
    const last = errors.at(-1);
    if (!last) return undefined;
    // Keeps only the text after the last exception name, because a long preamble precedes the reason.
    const reason = fullText(last).split('\n').at(-1)?.split('Exception: ').at(-1) ?? '';
    return {
      ...failedStartFields(errors, outage),
      label: t('SASL login failed'),
      verbPhrase: t('could not start, because the SASL login (JAAS or Kerberos) failed'),
      detail: errorSentence(last, reason),
      fix: (deployment, servers) => [fixFor(last), restartIfStillOut(deployment, servers)],
    };
  },
};
