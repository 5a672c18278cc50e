import { t } from '@vscode/l10n';
import { addServerLogs } from '../../../advice/clients.ts';
import { type AdviceStep, askForLogs } from '../../../advice/step.ts';
import { hasSystemLog } from '../../../facts/attachments/attachments.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import type { Span } from '../../../log/instant.ts';

/** Asks for the servers' logs of a client's failure with `request`, or for those that are missing. */
export function serverLogStep(
  { from, to }: Span,
  cluster: Cluster,
  request = addServerLogs(),
): AdviceStep | string | undefined {
  const { servers, size, span } = cluster;
  if (!span || servers.length === 0) return askForLogs(request);
  if (span.from > to || from > span.to)
    return t(
      "The servers' logs have no line from that time. Check whether ZooKeeper was running then, and whether a log file is missing.",
    );
  if (servers.length < size) return askForLogs(t("Add the other servers' logs of the same time."));
  return servers.every((server) => hasSystemLog(server, cluster))
    ? undefined
    : askForLogs(t("Add the system logs of the servers' hosts, and the log of any proxy."));
}
