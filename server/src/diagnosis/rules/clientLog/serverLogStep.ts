import { t } from '#translate';
import { addServerLogs } from '../../../advice/clients.ts';
import { type AdviceStep, askForLogs } from '../../../advice/step.ts';
import { hasSystemLog } from '../../../facts/attachments/attachments.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { runsInKubernetes } from '../../../facts/kubernetes/pods.ts';
import { quietServersOf } from '../../../facts/setup/quietServers.ts';
import { isMisdated } from '../../../facts/clocks/doubtfulLines.ts';
import type { Disruption } from '../../../facts/sessions/disruption.ts';
import { overlapMs, type Span } from '../../../log/instant.ts';
import { CLOCK_TOLERANCE_MS } from '../../../log/tolerances.ts';

/** Asks for the servers' logs of a client's failure with `request`, or for those that are missing. */
export function serverLogStep(
  failure: Span | Disruption,
  cluster: Cluster,
  request = addServerLogs(),
): AdviceStep | string | undefined {
  const { to } = failure;
  const { servers, size, span } = cluster;
  // No further log exists. A note says how to get one next time.
  if (size > 0 && quietServersOf(cluster).length === size) return undefined;
  if (span && span.from > to && runsInKubernetes(cluster))
    return t("The pods' logs begin later. Only a log platform may have those of earlier pods.");
  if (!span || servers.length === 0) return askForLogs(request);
  const hasKnownTime = !('events' in failure && isMisdated(failure, cluster));
  if (hasKnownTime && overlapMs(span, failure) < -CLOCK_TOLERANCE_MS)
    return t(
      "The servers' logs have no line from that time. Check whether ZooKeeper was running then, and whether a log file is missing.",
    );
  if (servers.length < size)
    return askForLogs({
      text: t("Add the other servers' logs of the same time."),
      logsOf: cluster.members.filter(({ logs }) => logs.length === 0),
    });
  return runsInKubernetes(cluster) ||
    servers.every((server) => server.container ?? hasSystemLog(server, cluster))
    ? undefined
    : askForLogs(t("Add the system logs of the servers' hosts, and the log of any proxy."));
}
