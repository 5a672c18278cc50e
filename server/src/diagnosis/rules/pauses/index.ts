import type { Rule } from '../../rule.ts';
import { applicationPause } from './applicationPause.ts';
import { cpuStarved } from './cpuStarved.ts';
import { frozen } from './frozen.ts';
import { gcPause } from './gcPause.ts';
import { gcPausesWithoutOutage } from './gcPausesWithoutOutage.ts';
import { notReading } from './notReading.ts';
import { slowPing } from './slowPing.ts';
import { slowSteps } from './slowSteps.ts';
import { stillSilent } from './stillSilent.ts';
import { throttled } from './throttled.ts';
import { unfinishedGc } from './unfinishedGc.ts';

/** Rules for a process that pauses or freezes. */
export const pauseRules: readonly Rule[] = [
  throttled,
  gcPause,
  unfinishedGc,
  slowPing,
  frozen,
  stillSilent,
  notReading,
  slowSteps,
  gcPausesWithoutOutage,
  cpuStarved,
  applicationPause,
];
