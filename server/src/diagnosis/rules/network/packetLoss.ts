import type { Rule } from '../../rule.ts';
import { findMeasuredLoss } from './measuredLoss.ts';

export const packetLoss: Rule = {
  id: 'network/packet-loss',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'Packets between two servers were lost',
    evidence:
      'The [traffic](traffic.md) of the connection that timed out is `lost`, or its retransmissions got no answer for long while both servers ran. Single retransmissions do not count.',
    fix: 'Check both hosts and the switches between them for drops and errors: `ip -s link`, `ethtool -S`, `mtr`. If the packets reached a host that did not acknowledge them, check its firewall.',
  },
  whyDown: (outage, cluster) => findMeasuredLoss('any', outage, cluster),
};
