import { findProblems } from '../../findings/list/problems.ts';
import { burstToIncident, toProtocolIncident } from '../../findings/list/protocolIncident.ts';
import { type ClusterIncidents, findIncidents } from '../../incidents/incidents.ts';
import { cachedAsync } from '../../log/cached.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** Returns the lines that the incidents and problems of all ensembles cite. */
export async function evidenceLines(snapshot: Snapshot): Promise<LineLocation[]> {
  const all = await mapConcurrently(await snapshot.ensembles(), 1, async (part) =>
    citedIn(await findIncidents(part), part),
  );
  return all.flat();
}

const citedIn = cachedAsync(async (found: ClusterIncidents, snapshot: Snapshot): Promise<LineLocation[]> => {
  const { cluster, serverIncidents, expiryIncidents } = found;
  const incidents = [
    ...(await mapConcurrently(serverIncidents, 1, (incident) => toProtocolIncident(incident, cluster))),
    ...(await mapConcurrently(expiryIncidents, 1, (burst) => burstToIncident(burst, cluster))),
  ];
  const { problems } = await findProblems(found, snapshot, { from: -Infinity, to: Infinity }, {});
  return [...incidents, ...problems].flatMap(({ cause, lines }) => [
    ...lines,
    ...(cause.at ? [cause.at] : []),
  ]);
});
