import { t } from '#translate';
import type { Cluster } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import {
  handoverOf,
  lineOfReconfiguration,
  possibleRemoval,
  reconfigurationText,
} from '../../../facts/state/roles/reconfigurations.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

export const reconfiguration: Rule = {
  id: 'config-mismatch/reconfiguration',
  kind: 'unknown',
  doc: {
    title: 'A reconfiguration caused downtime',
    evidence:
      '`changes proposed in reconfig`, or a role that ends right after `Restarting Leader Election`. A server that is back within `syncLimit` is no incident.',
    lookalike:
      'A fault that happens to follow a reconfiguration. It counts only if the role ends right after the change.',
    fix: 'Check that all voters of the new configuration are running and reachable. Start a new server and let it sync before adding it.',
  },
  async whyDown(outage, cluster) {
    const { stated, reconfiguration: change } = handoverOf(outage, cluster) ?? {};
    if (!stated && !change) return findPossibleRemoval(outage, cluster);
    const { server } = outage;
    return {
      certainty: stated ? 'proven' : 'likely',
      servers: [server],
      label: t('Reconfiguration'),
      verbPhrase: t('dropped out because the ensemble was reconfigured'),
      text: t('the ensemble was reconfigured'),
      fix: () =>
        t(
          'Check that all voters of the new configuration are running and reachable. Start a new server and let it sync before adding it.',
        ),
      evidence: [
        asEvidence(stated, t('{0} disconnected to apply the new configuration', serverName(server))),
        change && asEvidence(await lineOfReconfiguration(change, cluster), reconfigurationText(change)),
      ],
    };
  },
};

async function findPossibleRemoval(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<OutageFinding | undefined> {
  const change = outage.lostRole.role === 'leading' ? undefined : possibleRemoval(outage, cluster);
  return (
    change && {
      certainty: 'possible',
      guess: { suspects: t('its removal from the ensemble, or an unrelated stop') },
      servers: [outage.server],
      label: t('Out after reconfiguration'),
      verbPhrase: t('dropped out after a reconfiguration'),
      fix: () =>
        t(
          'Check whether the newest zoo.cfg.dynamic.* still lists {0}. If it does not, nothing is wrong.',
          serverName(outage.server),
        ),
      evidence: [asEvidence(await lineOfReconfiguration(change, cluster), t('Reconfiguration'))],
    }
  );
}
