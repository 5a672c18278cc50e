import { t } from '#translate';
import type { Cluster } from '../../../facts/cluster.ts';
import { capitalised, formatServerList, serverName } from '../../../facts/names.ts';
import { addressesOf, countEndpoints } from '../../../facts/sessions/attempts.ts';
import {
  clientEvidence,
  type Disruption,
  expiryEvidence,
  type KnownOutage,
  lossEvidence,
} from '../../../facts/sessions/disruption.ts';
import { zxidRefusals } from '../../../facts/sessions/serverLines.ts';
import { findCausingServerPause } from '../../../facts/sessions/serverStalls.ts';
import { findCausingOutages } from '../../../facts/sessions/serverTrouble.ts';
import type { History } from '../../../facts/state/history/history.ts';
import { periodsBegunIn } from '../../../facts/state/roles/periods.ts';
import { CLOCK_TOLERANCE_MS } from '../../../log/tolerances.ts';
import type { Rule, SessionFinding } from '../../rule.ts';
import { connectStringStep } from './connectStringStep.ts';
import { findReadOnlyClients } from './readOnlyMode.ts';

export const quorumLost: Rule = {
  id: 'quorum-lost/session',
  kind: 'unknown',
  harmsClients: true,
  doc: {
    title: "The ensemble, or the client's server, had no quorum",
    evidence:
      "The client loses its connection during an outage of its server, or its session expires one timeout after an election. Outages explain a lost session only if they cover most of the time without a connection. In the client's log alone: several servers refuse or close its connections, and none times out. Or it connects in read-only mode.",
    lookalike:
      "A proxy or firewall that closes the client's connections. The servers' logs then show no outage at that time.",
    fix: 'The finding has the steps of that incident. Without a quorum the servers expire no session, but Curator and Java clients from 3.9.3 give theirs up.',
  },
  problems: findReadOnlyClients,
  async whyDisrupted(disruption, cluster, history) {
    if (disruption.outcome === 'closed' || (await zxidRefusals(disruption, cluster))) return undefined;
    const outages = findCausingOutages(disruption, cluster);
    if (!outages[0]) return findAllRefusing(disruption, cluster);
    const withoutQuorum = findOutageWithoutQuorum(outages, disruption, history);
    const outage = withoutQuorum ?? outages[0];
    if (await findCausingServerPause(disruption, cluster)) return undefined;
    const { origin, server } = outage;
    const isStandalone = cluster.voters <= 1 && server.periods.some(({ role }) => role === 'standalone');
    const name = serverName(origin.server);
    const alsoOut = withoutQuorum ? origin.alsoOut : [];
    const isProven =
      disruption.client?.isAligned && disruption.server && disruption.events[0]?.kind === 'connection-closed';
    const absence = isStandalone ? t('{0} was down or unavailable', serverName(server)) : absenceText(outage);
    const reason = !isStandalone && withoutQuorum ? t('the ensemble had no quorum') : absence;
    const ensembleLabel = withoutQuorum ? t('No quorum') : t('Server out of the quorum');
    return {
      certainty: isProven ? 'proven' : 'likely',
      isEffect: true,
      behind: outage,
      servers: [origin.server, ...alsoOut],
      label: isStandalone ? t('Server unavailable') : ensembleLabel,
      // The outage is certain. Only that it disrupted this session is inferred.
      text: isProven ? reason : t('{0}, which probably caused this', reason),
      hedgedTexts: ['text'],
      detail: capitalised(
        alsoOut.length > 0
          ? t('{0} {1}, and the quorum also lacked {2}.', name, origin.verbPhrase, formatServerList(alsoOut))
          : t('{0} {1}.', name, origin.verbPhrase),
      ),
      fix: () =>
        isStandalone
          ? t(
              'Clients of a standalone server have no other server to move to. An ensemble of three avoids that.',
            )
          : !withoutQuorum && connectStringStep(disruption, cluster),
      evidence: [origin.evidence, lossEvidence(disruption), expiryEvidence(disruption)],
    };
  },
};

/** Finds the outage that stopped writes, unless they went on for as long as the client had no connection. */
function findOutageWithoutQuorum(
  causing: readonly KnownOutage[],
  disruption: Disruption,
  history: History,
): KnownOutage | undefined {
  const phases = history.phasesIn({
    from: disruption.from - CLOCK_TOLERANCE_MS,
    to: disruption.to + CLOCK_TOLERANCE_MS,
  });
  if (phases.every(({ writes }) => writes === 'yes')) return undefined;
  return (
    causing.find(({ noWritesMs }) => noWritesMs > 0) ??
    // The client's own server may have been down before another one cost the quorum.
    disruption.outages.find(
      ({ from, noWritesMs }) => noWritesMs > 0 && from < disruption.to && disruption.from < from + noWritesMs,
    )
  );
}

/** A server that logged an election meanwhile, and no stop, was not down. */
function absenceText(outage: KnownOutage): string {
  const { server } = outage;
  const hasRun =
    periodsBegunIn(server, 'looking', outage).length > 0 &&
    periodsBegunIn(server, 'down', outage).length === 0 &&
    periodsBegunIn(server, 'starting', outage).length === 0;
  return hasRun
    ? t('{0} was out of the quorum', serverName(server))
    : t('{0} was down or out of the quorum', serverName(server));
}

/**
 * Infers a lost quorum from the client's log alone: servers that are down refuse connections, and those
 * without a leader close them.
 */
function findAllRefusing(disruption: Disruption, { servers }: Cluster): SessionFinding | undefined {
  const { events } = disruption;
  const failed = events.filter(
    ({ kind, wasConnected, failure }) =>
      !wasConnected && failure !== 'unstated' && /^connection-(?:refused|closed)$/.test(kind),
  );
  const refused = failed.find(({ failure }) => failure === 'refused');
  const isAllRefused = failed.every(({ kind }) => kind === 'connection-refused');
  // Refusals alone are not enough for a client that was never connected: its connect string may be wrong.
  if (isAllRefused && disruption.id === undefined && !events[0]?.wasConnected) return undefined;
  // The first running server that the client tried accepted it, so only the others were down.
  const accepted = events.find(({ kind }) => kind === 'established')?.server;
  if (isAllRefused && accepted && !addressesOf(failed).includes(accepted)) return undefined;
  if (servers.length > 0 || !refused || countEndpoints(addressesOf(failed)) < 2) return undefined;
  return {
    certainty: 'possible',
    servers: [],
    guess: { suspects: t('an ensemble that was down or had no quorum, or a proxy or firewall') },
    label: t('Refused by the servers'),
    text: t('several servers refused or closed its connections'),
    fix: () => t("Add the servers' logs. They show why the servers did not accept the client."),
    evidence: [
      lossEvidence(disruption),
      clientEvidence(refused, disruption, t('the client could not connect')),
    ],
  };
}
