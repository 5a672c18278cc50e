import { t } from '@vscode/l10n';
import { pingLargePackets } from '../../../advice/inspect.ts';
import { sentences, type Steps } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { DROP_FIELDS } from '../../../facts/links/traffic/readSamples.ts';
import type { Direction } from '../../../facts/links/traffic/traffic.ts';
import { serverName } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/outages/outages.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { Finding } from '../../rule.ts';
import { cutOffFromLeader, findMeasuredLink, showsLoss } from './brokenLink.ts';

/** Describes measured packet loss between running servers, if it has this form. `any` is neither of the others. */
export async function findMeasuredLoss(
  form: 'large' | 'one-way' | 'any',
  outage: ServerOutage,
  cluster: Cluster,
): Promise<Finding | undefined> {
  const link = await findMeasuredLink(outage, cluster);
  if (!link?.bothRan || !showsLoss(link.way)) return undefined;
  const { way, back, evidence } = link;
  const isOneWay = way.outcome === 'lost' && back.outcome === 'delivered';
  if (form !== (way.sign === 'only-large' ? 'large' : isOneWay ? 'one-way' : 'any')) return undefined;
  const peer = serverName(link.peer);
  const texts = {
    large: {
      label: t('Large packets lost'),
      verbPhrase: t('was cut off from {0} by the loss of large packets', peer),
    },
    'one-way': {
      label: t('One-way packet loss'),
      verbPhrase: t('was cut off from {0} by packet loss in one direction', peer),
    },
    any: { label: t('Packet loss'), verbPhrase: t('was cut off from {0} by packet loss', peer) },
  };
  return {
    ...texts[form],
    certainty: 'proven',
    servers: [outage.server],
    verbPhraseForAll: cutOffFromLeader,
    text: t('packet loss between {0} and {1}', serverName(outage.server), peer),
    ...(form !== 'any' || way.sign === 'dropped-by-host'
      ? { detail: sentences(lossText(way), isOneWay && t('The other direction worked.')) }
      : {}),
    fix: () =>
      form === 'large' ? pingLargePackets(way.from, way.to, cluster) : lossSteps(way, back, outage),
    evidence,
  };
}

function lossText({ from, to, sign }: Direction): string {
  const names = [serverName(from), serverName(to)];
  if (sign === 'only-large')
    return t('Only small packets from {0} reached {1}, as with a wrong MTU.', ...names);
  return sign === 'dropped-by-host'
    ? t('Packets from {0} reached the host of {1}, which did not acknowledge them.', ...names)
    : t('Packets from {0} did not reach {1}.', ...names);
}

function lossSteps(way: Direction, back: Direction, { server }: ServerOutage): Steps {
  const dropping = [way, back].find(({ sign }) => sign === 'dropped-by-host')?.to;
  if (dropping)
    return {
      text: t(
        'Check the firewall of the host of {0} for a rule that drops packets of the quorum port.',
        serverName(dropping),
      ),
      command: 'iptables-save -c; nft list ruleset',
      powershell: 'Get-NetFirewallRule -Action Block -Enabled True',
      servers: [dropping],
    };
  const peer = way.from === server ? way.to : way.from;
  const drops = [way, back].flatMap(({ from, figures }) =>
    figures
      .filter(({ name }) => DROP_FIELDS.some((field) => field === name))
      .slice(0, 1)
      .map(({ name, subject = '', value, first = 0 }) =>
        t('{0} rose by {1} on {2} of {3}.', name, value - first, quoteLog(subject), serverName(from)),
      ),
  );
  const check =
    back.outcome === 'delivered'
      ? t(
          'Check the path from {0} to {1} for drops: their interfaces, switch ports and firewalls.',
          serverName(way.from),
          serverName(way.to),
        )
      : t(
          'Check the network between {0} and {1} for drops and errors, on both hosts and on their switch ports.',
          serverName(server),
          serverName(peer),
        );
  return {
    text: sentences(check, ...drops),
    command: 'ip -s link',
    powershell: 'Get-NetAdapterStatistics',
    servers: [server, peer],
  };
}
