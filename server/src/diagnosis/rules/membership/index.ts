import type { Rule } from '../../rule.ts';
import { reconfiguration } from './reconfiguration.ts';
import { standalone } from './standalone.ts';

/** Rules for a change of the voters, and for a member that runs standalone. */
export const membershipRules: readonly Rule[] = [standalone, reconfiguration];
