import { t } from '@vscode/l10n';
import { addServerLogs } from '../../../advice/clients.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import type { Span } from '../../../log/instant.ts';

/** Asks for the servers' logs of a client's failure with `request`, unless some of them are there. */
export function serverLogStep(
  { from, to }: Span,
  { servers, size, span }: Cluster,
  request = addServerLogs(),
): string {
  if (!span || span.from > to || from > span.to || servers.length === 0) return request;
  return servers.length >= size
    ? t("Read the servers' logs of that time, and the system logs of their hosts and of any proxy.")
    : t("Add the other servers' logs of the same time.");
}
