import { t } from '@vscode/l10n';
import { connectionsAround } from '../../correlation/connections/connectionsAround.ts';
import { type Cluster, type Server, troublesBetween } from '../../facts/cluster.ts';
import { troubleBefore } from '../../facts/links/earlierTrouble.ts';
import type { TroubleMessage } from '../../facts/messages/troubleMessage.ts';
import { serverName } from '../../facts/names.ts';
import { parseEndpoint } from '../../log/endpoint.ts';
import type { Interval } from '../../log/instant.ts';
import { formatSpan } from '../../protocol/spans.ts';
import type { TaskControl } from '../../reading/yielder.ts';

/**
 * Describes each lost connection to the leader in one sentence, from socket statistics.
 *
 * Returns nothing if there is a packet capture, because the incidents already use it. Rejects with the
 * signal's reason.
 */
export async function lostConnections(
  cluster: Cluster,
  span: Interval,
  control: TaskControl,
): Promise<string[]> {
  if (cluster.logs.some(({ log }) => log.recognition.format.id === 'capture')) return [];
  const hasSocketStatistics = cluster.logs.some(({ log }) => log.dialect.connections?.reader);
  const descriptions: string[] = [];
  for (const server of cluster.servers) {
    const lost = troublesBetween(server, span).find(({ category }) => category === 'leader-silence');
    if (!lost) continue;
    descriptions.push(
      hasSocketStatistics
        ? await retransmissionsText(server, lost, cluster, control)
        : t('{0} lost its leader. The logs contain no network data for that connection.', serverName(server)),
    );
  }
  return descriptions;
}

async function retransmissionsText(
  server: Server,
  { at, uri }: TroubleMessage,
  { logs, ensemble }: Cluster,
  control: TaskControl,
): Promise<string> {
  const facts = { instant: at, uri, timeout: { kind: 'quorum', silent: 'leader' } as const };
  const { first } = await troubleBefore(at, facts, logs, ensemble, control);
  const [end, peer] = first?.ends.map(parseEndpoint) ?? [];
  if (!first || !end || !peer)
    return t(
      '{0} lost its leader. No TCP retransmissions were found, but the socket statistics may not cover that connection.',
      serverName(server),
    );
  const around = await connectionsAround(
    logs.map(({ log }) => log),
    ensemble.clocks,
    { end, peer, at },
    control,
  );
  const increases = around.connections.flatMap(({ sides }) =>
    sides.flatMap(({ retransmitted }) => retransmitted),
  );
  const segmentCount = increases
    .filter(({ from }) => from <= at)
    .reduce((sum, { segments }) => sum + segments, 0);
  return t(
    '{0} lost its leader after TCP retransmissions on the connection between {2} and {3} (count: {1}; the first was {4} before the loss).',
    serverName(server),
    segmentCount,
    ...first.ends,
    formatSpan(at - first.from),
  );
}
