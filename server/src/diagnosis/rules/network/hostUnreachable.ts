import { t } from '#translate';
import { checkKernelLog } from '../../../advice/inspect.ts';
import type { Server } from '../../../facts/cluster.ts';
import { lacksPackets } from '../../../facts/links/traffic/direction.ts';
import { formatServerList, serverName } from '../../../facts/names.ts';
import { peerReportOf } from '../../../facts/state/outages/outages.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { cutOffFromLeader, findMeasuredLink, keptRunning, type MeasuredLink } from './brokenLink.ts';

export const hostUnreachable: Rule = {
  id: 'network/host-unreachable',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'A host became unreachable',
    evidence:
      'The [traffic](traffic.md) shows that the host stopped acknowledging packets, and nothing shows whether it kept running.',
    lookalike:
      'A firewall or switch that drops the packets in one direction. Only data from both ends shows that.',
    fix: 'Check the uptime of the host, its firewall, and the state of its network link.',
  },
  async whyDown(outage, cluster) {
    const link = await findMeasuredLink(outage, cluster);
    return link && isUnanswered(link, outage.server)
      ? describeHost(outage.server, link, [link.peer])
      : undefined;
  },
  // A leader's outage rests on the report of one follower. The traffic of any other shows as much.
  async sharedCause(outages, cluster) {
    const leader = outages.find(
      (outage) =>
        outage.lostRole.role === 'leading' &&
        peerReportOf(outage)?.how === 'silence' &&
        (outage.cause.id === hostUnreachable.id || outage.cause.certainty === 'possible'),
    );
    if (!leader || !(await keptRunning(leader, cluster))) return undefined;
    const links: MeasuredLink[] = [];
    for (const outage of outages) {
      if (outage === leader || Math.abs(outage.from - leader.from) > 2 * outage.server.timeoutMs) continue;
      const link = await findMeasuredLink(outage, cluster);
      if (link && isUnanswered(link, leader.server)) links.push(link);
    }
    const [first] = links;
    if (!first) return undefined;
    const peers = [...new Set(links.map(({ way }) => way.from))];
    return { ...describeHost(leader.server, first, peers), outage: leader };
  },
};

const isUnanswered = ({ bothRan, way }: MeasuredLink, server: Server): boolean =>
  !bothRan && lacksPackets(way) && way.to === server;

function describeHost(
  server: Server,
  { way, evidence }: MeasuredLink,
  peers: readonly Server[],
): OutageFinding {
  return {
    certainty: 'proven',
    servers: [server],
    label: t('Unreachable'),
    verbPhrase: t('became unreachable from {0}', formatServerList(peers)),
    // From one end, a drop in one direction looks the same as a host that is down.
    ...(!way.mayBeLate && {
      detail: t('Its host or link was down, or something dropped the packets in one direction or both.'),
    }),
    verbPhraseForAll: cutOffFromLeader,
    fix: () =>
      checkKernelLog(
        t(
          'Check the uptime and the firewall of the host of {0}, and its system log for a network link that went down.',
          serverName(server),
        ),
        [server],
      ),
    evidence,
  };
}
