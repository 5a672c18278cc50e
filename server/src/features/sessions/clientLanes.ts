import { t } from '#translate';
import type { Disruption } from '../../facts/sessions/disruption.ts';
import { disruptionsOfClients } from '../../findings/clients/expiredSessions.ts';
import { type DiagnosedDisruption, withCauses } from '../../incidents/disruptions.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import type { ClientLane } from '../../protocol/session.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { formatSessionId } from '../../zookeeper/ids.ts';

/** The maximum number of disruptions that are diagnosed for one client's lane. The latest are kept. */
const MAX_DIAGNOSED_IN_LANE = 200;

/**
 * Builds a timeline lane for each client with a disruption. It shows all disruptions, and the causes of the
 * latest.
 */
export async function clientLanes(
  snapshot: Snapshot,
  incidents: ClusterIncidents,
  control: TaskControl,
): Promise<ClientLane[]> {
  const disruptions = await disruptionsOfClients(snapshot, incidents, control);
  return mapConcurrently(
    [...Map.groupBy(disruptions, ({ client }) => client)],
    1,
    async ([client, clientDisruptions]) => ({
      name: client?.name ?? '',
      disruptions: [
        ...clientDisruptions.slice(0, -MAX_DIAGNOSED_IN_LANE),
        ...(await withCauses(clientDisruptions.slice(-MAX_DIAGNOSED_IN_LANE), incidents.cluster)),
      ].map(toLaneEntry),
    }),
  );
}

function toLaneEntry({
  id,
  from,
  to,
  outcome,
  end,
  cause,
}: Disruption & Partial<Pick<DiagnosedDisruption, 'cause'>>): ClientLane['disruptions'][number] {
  const decidingLine = cause?.evidence.find((line) => line !== undefined);
  return {
    from: cause?.since ?? from,
    to,
    outcome,
    ...(id !== undefined && { session: formatSessionId(id) }),
    ...(outcome === 'expired' && end && { expiredAt: end.at }),
    label: cause?.label ?? t('Not analysed'),
    ...(cause?.plainLabel && { plainLabel: cause.plainLabel }),
    words:
      cause?.text ?? t('only the last {0} disruptions of a client are analysed here', MAX_DIAGNOSED_IN_LANE),
    ...(decidingLine && { at: { uri: decidingLine.uri, line: decidingLine.line } }),
  };
}
