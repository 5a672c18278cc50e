// The containers that wrote no server log: those of clients, and of servers that failed before they could log.
import type { Cluster } from '../cluster.ts';
import { isServerUnit } from '../ends/endReport.ts';
import type { ClientLog } from '../sessions/clientLogs.ts';
import {
  type Container,
  containerOfLabel,
  containerOfState,
  containerOfWholeName,
  labelOfLog,
} from './containers.ts';
import { labelsOf, readDescriptions } from './readContainers.ts';

/** Returns the container of a client, if Compose printed its log. */
export function containerOfClient(
  client: ClientLog | undefined,
  { ensemble, servers }: Cluster,
): Container | undefined {
  const label = client && labelOfLog(client.log);
  if (label === undefined) return undefined;
  const hasProjectInLabels = servers.some(
    ({ container }) =>
      container?.label === container?.wholeName && /-[^-]{1,250}-1$/.test(container?.label ?? ''),
  );
  return hasProjectInLabels ? containerOfWholeName(label) : containerOfLabel(label, labelsOf(ensemble));
}

/** Lists the containers of ZooKeeper that printed only the output of their start script, or are only described. */
export async function containersWithoutLog({ ensemble, servers }: Cluster): Promise<Container[]> {
  const labels = ensemble.roster.attachments.flatMap(({ kind, stated }) =>
    kind === 'output' && stated?.isLabel && stated.host ? stated.host : [],
  );
  if (labels.length > 0 || servers.length > 0)
    return labels.map((label) => containerOfLabel(label, [...labels, ...labelsOf(ensemble)]));
  const described = (await readDescriptions(ensemble)).filter(({ name }) => isServerUnit(name));
  return [...new Map(described.map((state) => [state.name, state])).values()].map(containerOfState);
}
