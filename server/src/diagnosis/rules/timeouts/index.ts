import type { Rule } from '../../rule.ts';
import { pingTooRare } from './pingTooRare.ts';
import { shortTimeout } from './shortTimeout.ts';

/** Rules for healthy servers that drop out because of their timing settings. */
export const timeoutRules: readonly Rule[] = [pingTooRare, shortTimeout];
