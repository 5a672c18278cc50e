import { t } from '@vscode/l10n';
import { asEvidence } from '../../../facts/evidence.ts';
import { expiryEvidence, expiryOf, refusalOf } from '../../../facts/sessions/disruption.ts';
import type { Rule } from '../../rule.ts';

export const clientSilent: Rule = {
  id: 'client-silent/session',
  kind: 'clients',
  harmsClients: true,
  isOrdinaryForClients: true,
  doc: {
    title: 'The servers received nothing from the client',
    evidence:
      "`Expiring session` with no sign of trouble on the servers. A later `Invalid session` shows that the client was alive. The servers' logs cannot distinguish a paused client from a cut link.",
    lookalike:
      "A client that ended, whose socket closes before the expiry. A pause and a cut link are both named, and the client's log decides.",
    fix: "Add the client's log and its GC log.",
  },
  whyDisrupted(disruption) {
    if (!expiryOf(disruption) || disruption.events.length > 0) return undefined;
    const refusal = refusalOf(disruption);
    return {
      certainty: 'likely',
      isSymptom: true,
      servers: [],
      label: t('Client silent'),
      text: refusal
        ? t('the client was paused or cut off')
        : t('the client ended, was paused or was cut off'),
      fix: () =>
        disruption.client && disruption.client.span.to >= disruption.to
          ? t(
              "The client's log has no failure of this session. Check the client's host for a pause or a network fault.",
            )
          : disruption.client
            ? t(
                "The client's log has no failure of this session. Check that it covers this time, and check the client's host for a pause or a network fault.",
              )
            : t(
                "Add the client's log and its GC log. The servers' logs cannot show why a client was silent.",
              ),
      evidence: [expiryEvidence(disruption), asEvidence(refusal, t('the client came back too late'))],
    };
  },
};
