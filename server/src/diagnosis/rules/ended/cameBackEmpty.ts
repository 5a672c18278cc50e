import { t } from '#translate';
import type { Server } from '../../../facts/cluster.ts';
import { asEvidence, type Evidence } from '../../../facts/evidence.ts';
import { formatServerList, serverName } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { periodsBegunIn } from '../../../facts/state/roles/periods.ts';
import { findEmptyStart } from '../../../facts/state/roles/staticMembership.ts';
import { only } from '../../../log/lists.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

export const cameBackEmpty: Rule = {
  id: 'ended/came-back-empty',
  kind: 'ended',
  explainsNoErrors: true,
  doc: {
    title: 'Several servers come back without their data',
    evidence: 'In one series of restarts, at least two servers log `currentEpoch not found!` with epoch 0.',
    lookalike: 'Hosts or disks that were replaced on purpose.',
    fix: 'Check that `dataDir` and `dataLogDir` are on a persistent volume. Without one, all data can be lost when a majority is down at once.',
  },
  async whyRestarted(stops) {
    const lines = new Map<Server, Evidence>();
    for (const stop of stops) {
      const line = lines.get(stop.server) ?? (await findEmptyReturn(stop));
      if (line) lines.set(stop.server, line);
    }
    if (lines.size < 2) return undefined;
    const servers = [...lines.keys()];
    return {
      certainty: 'proven',
      servers,
      label: t('Came back empty'),
      verbPhrase: t('were restarted, and came back with empty data directories'),
      fix: () => checkVolumes(servers),
      evidence: [...lines.values()],
    };
  },
};

/** Adds to the finding about a stop that the server came back empty, if it did. */
export async function withEmptyReturn(outage: ServerOutage, finding: OutageFinding): Promise<OutageFinding> {
  const line = await findEmptyReturn(outage);
  if (!line) return finding;
  return {
    verbPhraseForAll: () => finding.verbPhrase,
    ...finding,
    verbPhrase: t('{0}, and came back with an empty data directory', finding.verbPhrase),
    fix: (deployment, servers) => [checkVolumes([outage.server]), finding.fix(deployment, servers)],
    evidence: [...finding.evidence, line],
    plannedRestart: 'no',
  };
}

/** After failed starts, an empty data directory is the repair, so only a single start counts. */
async function findEmptyReturn(outage: ServerOutage): Promise<Evidence | undefined> {
  const { server, isOpen } = outage;
  const start = isOpen ? undefined : only(periodsBegunIn(server, 'starting', outage));
  return start && asEvidence(await findEmptyStart(server, start), t('{0} found no data', serverName(server)));
}

const checkVolumes = (servers: readonly Server[]): string =>
  t(
    'Check that dataDir and dataLogDir of {0} are on a persistent volume. If not, copy version-2 to another machine now: all data can be lost when a majority is down at once.',
    formatServerList(servers),
  );
