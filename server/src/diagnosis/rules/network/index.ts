import type { Rule } from '../../rule.ts';
import { networkDelay } from './delay.ts';
import { hostUnreachable } from './hostUnreachable.ts';
import { idleElectionLink } from './idleElectionLink.ts';
import { largePackets } from './largePackets.ts';
import { leaderCutOff } from './leaderCutOff.ts';
import { oneWay } from './oneWay.ts';
import { packetLoss } from './packetLoss.ts';
import { proxy } from './proxy.ts';
import { connectionReset } from './reset.ts';
import { stalledDirection } from './stalledDirection.ts';
import { networkTimeout } from './timeout.ts';

/** Rules for packets that are lost between running servers. */
export const networkRules: readonly Rule[] = [
  packetLoss,
  networkDelay,
  hostUnreachable,
  oneWay,
  stalledDirection,
  networkTimeout,
  connectionReset,
  leaderCutOff,
  largePackets,
  idleElectionLink,
  proxy,
];
