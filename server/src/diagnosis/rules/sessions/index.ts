import type { Rule } from '../../rule.ts';
import { sessionAuth } from './auth.ts';
import { clientEnded } from './clientEnded.ts';
import { clientFrozen } from './clientFrozen.ts';
import { clientGc } from './clientGc.ts';
import { clientLink } from './clientLink.ts';
import { clientSilent } from './clientSilent.ts';
import { clientSuspended } from './clientSuspended.ts';
import { closedCleanly } from './closedCleanly.ts';
import { connectionLimit } from './connectionLimit.ts';
import { localStall } from './localStall.ts';
import { newerZxid } from './newerZxid.ts';
import { podEnded } from './podEnded.ts';
import { quorumLost } from './quorumLost.ts';
import { sessionRequestTooLarge } from './requestTooLarge.ts';
import { sessionResponseTooLarge } from './responseTooLarge.ts';
import { restoredSession } from './restoredSession.ts';
import { serverEnded } from './serverEnded.ts';
import { serverPaused } from './serverPaused.ts';
import { slowStart } from './slowStart.ts';
import { wrongPort } from './wrongPort.ts';

/** Rules for why a session was disrupted. */
export const sessionRules: readonly Rule[] = [
  closedCleanly,
  sessionAuth,
  sessionResponseTooLarge,
  sessionRequestTooLarge,
  newerZxid,
  connectionLimit,
  clientGc,
  clientSuspended,
  clientFrozen,
  wrongPort,
  slowStart,
  serverPaused,
  quorumLost,
  restoredSession,
  serverEnded,
  podEnded,
  clientLink,
  localStall,
  clientEnded,
  clientSilent,
];
