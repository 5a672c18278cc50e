import { t } from '@vscode/l10n';
import type { Server } from '../facts/cluster.ts';
import { serverName } from '../facts/names.ts';
import { type Deployment, membersIn } from './deployment.ts';
import { checkServing, restart } from './restart.ts';
import { flatSteps, type Steps } from './step.ts';

/** Advises restarting a server that is out, in case a network fault has left its election connections dead. */
export function restartToReconnect(deployment: Deployment, server: Server): Steps {
  const isOut = membersIn(deployment, [server]).some(({ state }) => state === 'out');
  const [step] = isOut ? flatSteps(restart(deployment, [server], false)) : [];
  const text = t(
    'If {0} is still out once the network works, restart it. Its votes got no answer, and a restart opens new election connections.',
    serverName(server),
  );
  return [step && { ...step, text }, checkServing(deployment, [server])];
}
