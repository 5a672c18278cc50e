import { t } from '@vscode/l10n';
import { splitAddress } from '../facts/sessions/attempts.ts';
import { hostArg, shell } from './shell.ts';
import type { AdviceStep } from './step.ts';

/** Returns the advice to send `srvr` from the client's host. Every version allows that command by default. */
export function sendSrvrFromClient(address: string | undefined): AdviceStep {
  const { host, port } = splitAddress(address ?? '');
  return {
    text: t(
      "From the client's host, send srvr to each address of the connect string. A server that is serving answers with its Mode.",
    ),
    command: shell`printf srvr | nc ${hostArg(host)} ${port}`,
  };
}

export const addServerLogs = (): string =>
  t("Add the servers' logs of the same time. They show whether the servers were running and had a quorum.");

/** A refused client does not show whose data was lost, so this prepares a restore and gives none. */
export const saveDataFirst = (): string =>
  t(
    'If the data was lost by accident, first copy version-2 in dataDir and dataLogDir from all servers to another machine, and check that both are on a persistent volume. Add the logs from before the loss to get the steps for a restore.',
  );
