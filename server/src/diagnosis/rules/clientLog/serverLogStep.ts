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
  if (!span || servers.length === 0) return request;
  if (span.from > to || from > span.to)
    return t(
      "The servers' logs have no line from that time. Check whether ZooKeeper was running then, and whether a log file is missing.",
    );
  return servers.length >= size
    ? t("Read the servers' logs of that time, and the system logs of their hosts and of any proxy.")
    : t("Add the other servers' logs of the same time.");
}
