import { hasServerLogs } from '../../../facts/sessions/clientLogs.ts';
import type { Rule } from '../../rule.ts';
import { clientLost } from './connectionLost.ts';
import { clientDeadlineExceeded } from './deadlineExceeded.ts';
import { clientHandshake } from './handshake.ts';
import { clientNoAuth } from './noAuth.ts';
import { clientNoConnection } from './noConnection.ts';
import { clientProgramFault, clientZnodeOwned } from './programFaults.ts';
import { clientRefused } from './refused.ts';
import { clientRequestFailed } from './requestFailed.ts';
import { clientTlsFailed } from './tls.ts';
import { clientUnreachable } from './unreachable.ts';
import { clientUnresolved } from './unresolved.ts';

/** A client sees only how its connection failed. Any cause that the servers' logs show ranks above that. */
const yieldingToServers = (rule: Rule): Rule =>
  rule.whyDisrupted
    ? {
        ...rule,
        async whyDisrupted(disruption, cluster, history) {
          const finding = await rule.whyDisrupted?.(disruption, cluster, history);
          return finding && hasServerLogs(cluster) ? { ...finding, isSymptom: true } : finding;
        },
      }
    : rule;

/** Rules for what a client's log shows by itself. */
export const clientLogRules: readonly Rule[] = [
  clientTlsFailed,
  clientUnresolved,
  ...[
    clientHandshake,
    clientRefused,
    clientUnreachable,
    clientLost,
    clientNoAuth,
    clientZnodeOwned,
    clientProgramFault,
    clientRequestFailed,
    clientDeadlineExceeded,
    clientNoConnection,
  ].map(yieldingToServers),
];
