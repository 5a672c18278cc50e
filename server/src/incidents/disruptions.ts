import { diagnoseDisruption } from '../diagnosis/diagnose.ts';
import type { Diagnosed, SessionFinding } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';
import type { Disruption, KnownOutage } from '../facts/sessions/disruption.ts';
import { findDisruptions, type SessionRecords } from '../facts/sessions/findDisruptions.ts';
import { cached } from '../log/cached.ts';
import { CLOCK_TOLERANCE_MS } from '../log/tolerances.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { ClusterIncidents } from './incidents.ts';

export interface DiagnosedDisruption extends Disruption {
  readonly cause: Diagnosed<SessionFinding>;
}

const outagesOf = cached(({ serverIncidents }: ClusterIncidents): KnownOutage[] =>
  serverIncidents.flatMap((incident) =>
    (incident.restarts ?? [incident]).flatMap(({ kind, primary, outages, stillOut }) => {
      const noWritesMs = incident.restarts && kind === 'follower-lost' ? 0 : incident.noWritesMs;
      const faults = [
        ...stillOut,
        ...outages.filter(({ server, isOwnFault }) => isOwnFault && server !== primary.server),
      ];
      let first = primary;
      return outages.map((outage) => {
        const { server, from, to } = outage;
        // Each dropout of a flapping server has its own cause.
        if (kind === 'flapping' && server === primary.server && outage.isOwnFault) first = outage;
        const { verbPhrase, pause, evidence } = first.cause;
        const others = faults.filter(
          (other) =>
            other.server !== first.server && other.from <= from + CLOCK_TOLERANCE_MS && other.to > from,
        );
        const alsoOut = [...new Set(others.map((other) => other.server))];
        const origin = { server: first.server, verbPhrase, pause, evidence: evidence[0], alsoOut };
        return { server, from, to, origin, noWritesMs };
      });
    }),
  ),
);

/** Finds all disruptions of a session, in time order. */
export const disruptionsOf = (records: SessionRecords, incidents: ClusterIncidents): Promise<Disruption[]> =>
  findDisruptions(records, incidents.cluster, outagesOf(incidents));

/** Diagnoses each disruption. */
export const withCauses = (
  disruptions: readonly Disruption[],
  cluster: Cluster,
): Promise<DiagnosedDisruption[]> =>
  mapConcurrently(disruptions, 1, async (disruption) => ({
    ...disruption,
    cause: await diagnoseDisruption(disruption, cluster),
  }));
