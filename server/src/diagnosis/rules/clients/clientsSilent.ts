import { t } from '#translate';
import { asEvidence, withRole } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import type { BurstOrigin } from '../../../facts/sessions/burstOrigins.ts';
import type { ExpiryBurst } from '../../../facts/sessions/expiries.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { checkServerSide, silenceSuspects } from '../sessions/clientSilent.ts';

export const clientsSilent: Rule = {
  id: 'client-silent/many-sessions',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'Many clients fell silent at once',
    evidence:
      'Ten or more sessions expire together while no server drops out, and those that are examined agree on no cause. The finding names the server or client address that all share.',
    lookalike:
      'Short-lived clients that never close their sessions, which expire at a steady rate. A stall of the leader or its host, which need not leave a line.',
    fix: "Check the clients' logs and GC logs, and the network between them and the servers.",
  },
};

/** Describes a burst whose sessions agree on no cause. */
export const describeSilence = ({ server, first, creator }: ExpiryBurst & BurstOrigin): OutageFinding => ({
  certainty: 'possible',
  guess: { suspects: silenceSuspects() },
  isSymptom: true,
  servers: [],
  label: t('No pings'),
  verbPhrase: t('recorded no ping from the clients in time'),
  text: t('no pings were recorded in time'),
  fix: () => [
    creator &&
      creator !== server &&
      t(
        'Check the GC log and the host of {0} for a pause, and its connection to the leader.',
        serverName(creator),
      ),
    t("Check the clients' logs and GC logs, and the network between the clients and the servers."),
    checkServerSide(),
  ],
  evidence: [
    withRole('effect', asEvidence(first, t('{0} expired the first of these sessions', serverName(server)))),
  ],
});
