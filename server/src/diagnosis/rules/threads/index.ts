import type { Rule } from '../../rule.ts';
import { deadlock } from './deadlock.ts';
import { stuckOnDisk } from './stuckOnDisk.ts';

/** Rules for a hung server, based on its thread dumps. */
export const threadRules: readonly Rule[] = [deadlock, stuckOnDisk];
