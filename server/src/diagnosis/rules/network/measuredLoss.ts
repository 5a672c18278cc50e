import { t } from '#translate';
import { sentences, type Steps } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { findSides } from '../../../facts/links/sides.ts';
import { isBroken, lacksPackets } from '../../../facts/links/traffic/direction.ts';
import { DROP_FIELDS } from '../../../facts/links/traffic/readSamples.ts';
import type { Direction } from '../../../facts/links/traffic/traffic.ts';
import { serverName } from '../../../facts/names.ts';
import { stalledSyncs } from '../../../facts/peers/stalledSyncs.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { OutageFinding } from '../../rule.ts';
import { cutOffFromLeader, findMeasuredLink, type MeasuredLink } from './brokenLink.ts';
import { checkWhatHoldsPackets, pingMeasuredSize, withWayBack } from './linkSteps.ts';

/** Each form is the cause of one rule. */
type LossForm = 'large' | 'one-way' | 'lost-or-late' | 'any';

const isOneWay = ({ way, back }: MeasuredLink): boolean => isBroken(way) && back.outcome === 'delivered';

function formOf(link: MeasuredLink): LossForm {
  if (link.way.sign === 'only-large') return 'large';
  if (isOneWay(link)) return 'one-way';
  return link.way.mayBeLate ? 'lost-or-late' : 'any';
}

/** Describes the packets that were missing between running servers, if the measurement has this form. */
export async function findMeasuredLoss(
  form: LossForm,
  outage: ServerOutage,
  cluster: Cluster,
): Promise<OutageFinding | undefined> {
  const link = await findMeasuredLink(outage, cluster);
  if (!link?.bothRan || !lacksPackets(link.way) || formOf(link) !== form) return undefined;
  const { way, peer, evidence } = link;
  const names = [serverName(outage.server), serverName(peer)];
  const hasDirection = form === 'large' || form === 'one-way' || way.sign === 'dropped-by-host';
  const steps = await stepsFor(link, outage, cluster);
  const finding: OutageFinding = {
    ...headlineOf(link),
    certainty: 'proven',
    servers: [outage.server],
    verbPhraseForAll: cutOffFromLeader,
    sides: await findSides(outage, cluster),
    text: way.mayBeLate
      ? t('packet loss or delay between {0} and {1}', ...names)
      : t('packet loss between {0} and {1}', ...names),
    ...(hasDirection && {
      detail: sentences(lossText(way), isOneWay(link) && t('The other direction worked.')),
    }),
    fix: () => steps,
    evidence,
  };
  return withWayBack(finding, outage, peer);
}

function headlineOf(link: MeasuredLink): Pick<OutageFinding, 'label' | 'verbPhrase'> {
  const peer = serverName(link.peer);
  if (link.way.sign === 'only-large')
    return {
      label: t('Large packets lost'),
      verbPhrase: t('was cut off from {0} by the loss of large packets', peer),
    };
  if (link.way.mayBeLate)
    return {
      label: t('Packet loss or delay'),
      verbPhrase: t('was cut off from {0} by packet loss or delay', peer),
    };
  if (isOneWay(link))
    return {
      label: t('One-way packet loss'),
      verbPhrase: t('was cut off from {0} by packet loss in one direction', peer),
    };
  return { label: t('Packet loss'), verbPhrase: t('was cut off from {0} by packet loss', peer) };
}

async function stepsFor({ way, back }: MeasuredLink, outage: ServerOutage, cluster: Cluster): Promise<Steps> {
  if (way.sign === 'only-large') return pingMeasuredSize(way.from, way.to, outage, cluster);
  // After a second stalled sync, the details name the MTU.
  const [, stalled] = await stalledSyncs(outage, cluster);
  return [
    stalled && (await pingMeasuredSize(stalled.sent.server, outage.server, outage, cluster)),
    lossSteps(way, back, outage),
    way.mayBeLate && !stalled && checkWhatHoldsPackets(way),
  ];
}

function lossText({ from, to, sign }: Direction): string {
  const names = [serverName(from), serverName(to)];
  if (sign === 'only-large')
    return t('Only small packets from {0} reached {1}, as with a wrong MTU.', ...names);
  if (sign === 'missing') return t('Packets from {0} did not reach {1} in time (lost or delayed).', ...names);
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
      testsLink: true,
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
          'Check the network between {0} and {1} for drops and errors, also on the switch ports.',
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
