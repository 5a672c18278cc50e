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
    command: shell`echo srvr | nc ${hostArg(host)} ${port}`,
  };
}

export const addServerLogs = (): string =>
  t("Add the servers' logs of the same time. They show whether the servers were running and had a quorum.");
