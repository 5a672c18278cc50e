import { t } from '@vscode/l10n';
import { sentences } from '../../../advice/step.ts';
import type { Direction } from '../../../facts/links/traffic/traffic.ts';
import { serverName } from '../../../facts/names.ts';
import { formatDataSize } from '../../../protocol/dataSize.ts';
import type { Rule } from '../../rule.ts';
import { findMeasuredLink, lostContactWithLeader } from './brokenLink.ts';

export const networkDelay: Rule = {
  id: 'network/delay',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'Packets between two servers arrived too late',
    evidence: 'The [traffic](traffic.md) of the connection that timed out is `late`.',
    fix: 'Look for other traffic that fills the link, such as a backup or a copy, and for traffic shaping: `tc -s qdisc`.',
  },
  async whyDown(outage, cluster) {
    const link = await findMeasuredLink(outage, cluster);
    if (link?.way.outcome !== 'late' || !link.bothRan) return undefined;
    const { way, back, peer, evidence } = link;
    const [from, to] = [serverName(way.from), serverName(way.to)];
    const [sent, received] = [rateOf(way, 'IpOutOctetsPerSecond'), rateOf(back, 'IpInOctetsPerSecond')];
    return {
      certainty: 'proven',
      servers: [outage.server],
      label: t('Network delay'),
      verbPhrase: t('lost contact with {0} because the network delayed packets', serverName(peer)),
      verbPhraseForAll: lostContactWithLeader,
      detail: sentences(
        t('Packets from {0} reached {1} too late.', from, to),
        back.outcome === 'delivered' && t('The other direction worked.'),
      ),
      fix: () => ({
        text: sentences(
          t(
            'Look for other traffic on the link from {0} to {1} at that time, such as a backup or a copy, and for traffic shaping.',
            from,
            to,
          ),
          sent && received && t('The first host sent {0}/s, and the second received {1}/s.', sent, received),
        ),
        command: 'tc -s qdisc',
        servers: [way.from, way.to],
      }),
      evidence,
    };
  },
};

function rateOf({ figures }: Direction, field: string): string | undefined {
  const rate = figures.find(({ name }) => name === field);
  return rate && formatDataSize(rate.value);
}
