import { t } from '@vscode/l10n';
import { asEvidence } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import type { Rule } from '../../rule.ts';
import { checkServerSide, silenceSuspects } from '../sessions/clientSilent.ts';

export const clientsSilent: Rule = {
  id: 'client-silent/many-sessions',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'Many clients fell silent at once',
    evidence: 'Ten or more sessions expire together while no server drops out or pauses.',
    lookalike:
      'Short-lived clients that never close their sessions, which expire at a steady rate. A stall of the leader or its host, which need not leave a line.',
    fix: "Check the clients' logs and GC logs, and the network between them and the servers.",
  },
  whySessionsExpired: ({ server, first }) => ({
    certainty: 'possible',
    guess: { suspects: silenceSuspects() },
    isSymptom: true,
    servers: [],
    label: t('No pings'),
    verbPhrase: t('recorded no ping from the clients in time'),
    text: t('no pings were recorded in time'),
    fix: () => [
      t("Check the clients' logs and GC logs, and the network between the clients and the servers."),
      checkServerSide(),
    ],
    evidence: [asEvidence(first, t('{0} expired the first of these sessions', serverName(server)))],
  }),
};
