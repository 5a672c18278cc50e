import type { Rule } from '../../rule.ts';
import { cameBackEmpty } from './cameBackEmpty.ts';
import { crashed } from './crashed.ts';
import { jvmCrash } from './jvmCrash.ts';
import { killed } from './killed.ts';
import { notLaunched } from './notLaunched.ts';
import { podNotStarted } from './podNotStarted.ts';
import { probeRestart } from './probe.ts';
import { restartLoop } from './restartLoop.ts';
import { scriptReport } from './scriptReport.ts';
import { startFailed } from './startFailed.ts';
import { stopped } from './stopped.ts';
import { endedUnclear } from './unclear.ts';
import { unresponsive } from './unresponsive.ts';

/** Rules for a process that exits, or does not start. */
export const endedRules: readonly Rule[] = [
  probeRestart,
  jvmCrash,
  crashed,
  stopped,
  killed,
  unresponsive,
  endedUnclear,
  cameBackEmpty,
  podNotStarted,
  restartLoop,
  notLaunched,
  startFailed,
  scriptReport,
];
