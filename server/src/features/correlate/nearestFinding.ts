import { isOfClients } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { prepareProblems } from '../../findings/list/problems.ts';
import { burstToIncident, toProtocolIncident } from '../../findings/list/protocolIncident.ts';
import { findIncidents, incidentsIfReady } from '../../incidents/incidents.ts';
import type { Span } from '../../log/instant.ts';
import type { NearestFinding, PivotHit } from '../../protocol/correlation.ts';
import type { Problem } from '../../protocol/incidents.ts';
import { pageTargetOf } from '../../protocol/page.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { originOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The problem of a client on another host that is further away than this says nothing about a line. */
const OTHER_HOST_MS = 120_000;

/** Finds the incident or problem that began or ended nearest to a pivot. Rejects with the signal's reason. */
export async function nearestFinding(
  { instant: at, uri }: Pick<PivotHit, 'instant' | 'uri'>,
  ensembles: readonly Snapshot[],
  control: TaskControl,
): Promise<NearestFinding | undefined> {
  const distanceOf = ({ from, to }: Span): number => Math.min(Math.abs(from - at), Math.abs(to - at));
  const mayMatter = (problem: Problem, { ensemble }: Cluster, snapshot: Snapshot): boolean =>
    uri === undefined ||
    (problem.harm === undefined && !isOfClients(problem.cause)) ||
    distanceOf(problem) <= OTHER_HOST_MS ||
    problem.lines.some(
      (line) =>
        line.uri === uri ||
        (!ensemble.memberOf(line.uri) && originOf(line.uri, snapshot).host === originOf(uri, snapshot).host),
    );
  const candidates = await mapConcurrently(ensembles, 1, async (snapshot) => {
    const all = incidentsIfReady(snapshot) ?? (await findIncidents(snapshot, control));
    const problems = (await prepareProblems(all, snapshot)).problems.filter(({ undated }) => !undated);
    return [...all.serverIncidents, ...all.expiryIncidents, ...problems].map(
      (found) => [found, all.cluster, snapshot] as const,
    );
  });
  const [first] = candidates.flat().sort(([a], [b]) => distanceOf(a) - distanceOf(b));
  if (!first) return undefined;
  const [nearest, cluster, snapshot] = first;
  if ('title' in nearest && !mayMatter(nearest, cluster, snapshot)) return undefined;
  const finding =
    'title' in nearest
      ? nearest
      : await ('outages' in nearest
          ? toProtocolIncident(nearest, cluster, control)
          : burstToIncident(nearest, cluster));
  return { title: finding.title, from: finding.from, page: pageTargetOf(finding) };
}
