import type { Rule } from '../../rule.ts';
import { clientLost } from './connectionLost.ts';
import { clientDeadlineExceeded } from './deadlineExceeded.ts';
import { clientHandshake } from './handshake.ts';
import { clientNoAuth } from './noAuth.ts';
import { clientNoConnection } from './noConnection.ts';
import { clientRefused } from './refused.ts';
import { clientRequestFailed } from './requestFailed.ts';
import { clientTlsFailed } from './tls.ts';
import { clientUnreachable } from './unreachable.ts';
import { clientUnresolved } from './unresolved.ts';
import { clientZnodeOwned } from './znodeOwned.ts';

/** Rules for a client's log when there is no server log. */
export const clientLogRules: readonly Rule[] = [
  clientTlsFailed,
  clientUnresolved,
  clientHandshake,
  clientRefused,
  clientUnreachable,
  clientLost,
  clientNoAuth,
  clientZnodeOwned,
  clientRequestFailed,
  clientDeadlineExceeded,
  clientNoConnection,
];
