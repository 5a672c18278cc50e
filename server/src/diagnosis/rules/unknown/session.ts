import { t } from '@vscode/l10n';
import { addServerLogs, lacksGcLog } from '../../../advice/clients.ts';
import { expiryEvidence, lossEvidence } from '../../../facts/sessions/disruption.ts';
import type { Rule } from '../../rule.ts';

export const unknownDisruption: Rule = {
  id: 'unknown/session',
  kind: 'unknown',
  doc: {
    title: 'A session was disrupted for an unknown reason',
    evidence: 'The client lost its connection or its session, and no other rule applies.',
    fix: "Add the logs of all servers, and the client's GC log. Check proxies and load balancers in between.",
  },
  whyDisrupted: (disruption, { servers }) => ({
    certainty: 'possible',
    isSymptom: true,
    servers: [],
    label: t('Cause unknown'),
    text: t('the cause is unknown'),
    fix: () =>
      !lacksGcLog(disruption.client)
        ? servers.length === 0
          ? addServerLogs()
          : t(
              'Check that the logs of all servers cover this time. Then check proxies and load balancers between the client and the servers.',
            )
        : servers.length === 0
          ? t("Add the servers' logs and the client's GC log.")
          : t(
              "Check that the logs of all servers and the client's GC log cover this time. Then check proxies and load balancers between the client and the servers.",
            ),
    evidence: [lossEvidence(disruption), expiryEvidence(disruption)],
  }),
};
