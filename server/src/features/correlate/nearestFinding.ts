import type { ClusterIncidents } from '../../incidents/incidents.ts';
import type { Span } from '../../log/instant.ts';
import type { NearestFinding } from '../../protocol/correlation.ts';
import { pageTargetOf } from '../../protocol/page.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { burstToIncident, toProtocolIncident } from '../incidents/incidents.ts';
import { prepareProblems } from '../incidents/problems.ts';

/** Finds the incident or problem that began or ended nearest to an instant. Rejects with the signal's reason. */
export async function nearestFinding(
  at: number,
  all: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<NearestFinding | undefined> {
  const { cluster, serverIncidents, expiryIncidents } = all;
  const problems = (await prepareProblems(all, snapshot)).problems.filter(({ undated }) => !undated);
  const distanceOf = ({ from, to }: Span): number => Math.min(Math.abs(from - at), Math.abs(to - at));
  const [nearest] = [...serverIncidents, ...expiryIncidents, ...problems].sort(
    (a, b) => distanceOf(a) - distanceOf(b),
  );
  if (!nearest) return undefined;
  const finding =
    'title' in nearest
      ? nearest
      : await ('outages' in nearest
          ? toProtocolIncident(nearest, cluster, control)
          : burstToIncident(nearest, cluster));
  return { title: finding.title, from: finding.from, page: pageTargetOf(finding) };
}
