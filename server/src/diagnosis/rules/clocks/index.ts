import type { Rule } from '../../rule.ts';
import { clockStep } from './clockStep.ts';

/** Rules for faults of a server's clock. */
export const clockRules: readonly Rule[] = [clockStep];
