import { t } from '#translate';
import type { Server } from '../facts/cluster.ts';
import { formatServerList } from '../facts/names.ts';
import { type Deployment, membersIn, serversOf } from './deployment.ts';
import { restart } from './restart.ts';
import { type AdviceStep, flatSteps } from './step.ts';

/** Advises restarting servers that are out, in case a network fault has left their election connections dead. */
export function restartToReconnect(
  deployment: Deployment,
  servers: readonly Server[],
): AdviceStep | undefined {
  const out = serversOf(membersIn(deployment, servers).filter(({ state }) => state === 'out'));
  const [step] = out.length > 0 ? flatSteps(restart(deployment, out, false)) : [];
  if (!step) return undefined;
  const text =
    out.length === 1
      ? t(
          'If {0} is still out once the network works, restart it. Its votes got no answer, and a restart opens new election connections.',
          formatServerList(out),
        )
      : t(
          'Once the network works, restart each of {0} that is still out. Its votes got no answer.',
          formatServerList(out),
        );
  return { ...step, text };
}
