import { t } from '#translate';
import { borrowSteps } from '../advice/guesses.ts';
import { sentences } from '../advice/step.ts';
import { diagnoseDisruption, problemsOf } from '../diagnosis/diagnose.ts';
import { hedged } from '../diagnosis/hedge.ts';
import type { Diagnosed, SessionFinding } from '../diagnosis/rule.ts';
import { isFaultLogged } from '../diagnosis/traits.ts';
import type { Cluster } from '../facts/cluster.ts';
import { REPORT_SLACK_MS } from '../facts/ends/endReport.ts';
import { withRole } from '../facts/evidence.ts';
import { capitalised, formatServerList } from '../facts/names.ts';
import type { Disruption, KnownOutage } from '../facts/sessions/disruption.ts';
import { findDisruptions, type SessionRecords } from '../facts/sessions/findDisruptions.ts';
import { cached } from '../log/cached.ts';
import { CLOCK_TOLERANCE_MS } from '../log/tolerances.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { DiagnosedIncident } from './classify.ts';
import type { ClusterIncidents } from './incidents.ts';
import { mainCauseOf, repairOf, serversWithCause } from './mainCause.ts';
import { adviceFor, laterFailureText } from './rollouts.ts';

export interface DiagnosedDisruption extends Disruption {
  readonly cause: Diagnosed<SessionFinding>;
}

/** The incident of each outage as it is listed, and its part that the outage belongs to, such as one restart. */
const sources = new WeakMap<KnownOutage, Record<'listed' | 'part', DiagnosedIncident>>();

/** Returns the incident that a client was a victim of. */
export const incidentBehind = ({ cause: { behind } }: DiagnosedDisruption): DiagnosedIncident | undefined =>
  behind && sources.get(behind)?.listed;

/** Writes are known to have stopped, even if the logs begin too late to show since when. */
const knownWriteStopMs = ({
  kind,
  hasBlindPeriod,
  areWritesStopped,
  noWrites,
  noWritesMs,
}: DiagnosedIncident): number =>
  hasBlindPeriod || (kind === 'not-joined' && areWritesStopped)
    ? Math.max(noWritesMs, noWrites.atLeastMs)
    : noWritesMs;

const outagesOf = cached(({ serverIncidents }: ClusterIncidents): KnownOutage[] =>
  serverIncidents.flatMap((incident) =>
    (incident.restarts ?? [incident]).flatMap((part) => {
      const { kind, primary, outages, stillOut } = part;
      const noWritesMs = incident.restarts && kind === 'follower-lost' ? 0 : knownWriteStopMs(incident);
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
        const known = { server, from, to, origin, noWritesMs };
        sources.set(known, { listed: incident, part: { ...incident, ...part, primary: first } });
        return known;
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
  mapConcurrently(disruptions, 1, async (disruption) => {
    const finding = await diagnoseDisruption(disruption, cluster);
    const cause = finding.lacksServerLog
      ? await withServerProblem(finding, disruption, cluster)
      : withOutageCause(finding, cluster);
    return { ...disruption, cause };
  });

/** Adds what only Kubernetes or a start script shows about a victim's servers, such as an OOM kill. */
async function withServerProblem(
  finding: Diagnosed<SessionFinding>,
  { from, to }: Disruption,
  cluster: Cluster,
): Promise<Diagnosed<SessionFinding>> {
  const problem = (await problemsOf(cluster)).find(
    (other) =>
      other.whyDown !== undefined &&
      other.from <= to &&
      other.to >= from - REPORT_SLACK_MS &&
      other.servers.some((server) => finding.servers.includes(server)),
  );
  if (!problem?.whyDown) return finding;
  return hedged({
    ...finding,
    label: t('Server unavailable'),
    text: problem.whyDown,
    detail: sentences(...problem.sentences.slice(1)),
    fix: (deployment) => borrowSteps(problem.certainty, problem.fix(deployment, problem.servers)),
    evidence: [...problem.evidence, ...finding.evidence],
  });
}

/** Adds to a victim's finding the steps of the outage behind it, and its main cause if that is not how it began. */
function withOutageCause(finding: Diagnosed<SessionFinding>, cluster: Cluster): Diagnosed<SessionFinding> {
  const incident = finding.behind && sources.get(finding.behind)?.part;
  if (!incident) return finding;
  const { cause, outage } = mainCauseOf(incident);
  const fix = repairOf(cause, incident) ? cause.prevention : adviceFor(cause, incident, cluster);
  const withSteps: Diagnosed<SessionFinding> = {
    ...finding,
    ...(incident.laterFailure && { detail: sentences(finding.detail, laterFailureText(incident)) }),
    fix: (deployment, servers) => [
      borrowSteps(cause.certainty, fix?.(deployment, serversWithCause(cause, incident))),
      finding.fix(deployment, servers),
    ],
  };
  if (cause === incident.primary.cause) return withSteps;
  const names = formatServerList(incident.faults ? cause.servers : [outage.server]);
  return {
    ...withSteps,
    servers: [...new Set([...finding.servers, ...cause.servers])],
    detail: sentences(
      finding.detail,
      incident.faults
        ? t('{0} {1}.', capitalised(names), cause.verbPhrase)
        : t('Then {0} {1}.', names, cause.verbPhrase),
      repairOf(cause, incident)?.text,
    ),
    evidence: finding.evidence.toSpliced(
      1,
      0,
      withRole(isFaultLogged(cause) ? 'cause' : undefined, cause.evidence[0]),
    ),
  };
}
