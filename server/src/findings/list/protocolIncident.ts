import { t } from '#translate';
import { lateStartOf } from '../../diagnosis/lateStarts.ts';
import { isLowerBound } from '../../diagnosis/pauseTexts.ts';
import type { Diagnosed, DiagnosedOutage, OutageFinding } from '../../diagnosis/rule.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { asEvidence, readEvidence, withRole } from '../../facts/evidence.ts';
import { serverName } from '../../facts/names.ts';
import { countExpired, isExpiryCountPartial } from '../../facts/sessions/expiries.ts';
import { absenceOf } from '../../facts/state/history/absence.ts';
import type { DiagnosedIncident } from '../../incidents/classify.ts';
import { forWholeIncident } from '../../incidents/contactAdvice.ts';
import { incidentEvidence } from '../../incidents/evidence.ts';
import type { ExpiredSessions } from '../../incidents/expiredSessions.ts';
import { expiredTexts } from '../../incidents/expiredTexts.ts';
import { incidentTexts } from '../../incidents/incidentTexts.ts';
import { mainCauseOf, repairOf, serversWithCause } from '../../incidents/mainCause.ts';
import { missingLogText } from '../../incidents/missingLog.ts';
import { adviceFor } from '../../incidents/rollouts.ts';
import { asBrief, asStatements, describedBy, verdictFrom } from '../../incidents/statements.ts';
import { unassignedLogsText } from '../../incidents/unassignedLogs.ts';
import { instant } from '../../log/instant.ts';
import type { Incident, IncidentCause, Outage } from '../../protocol/incidents.ts';
import { capturingServers } from '../../protocol/traffic.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { leaderBeyondFailedLink } from '../failedLinks.ts';
import { decidingLine, toProtocolCause, toProtocolName } from './protocolCause.ts';
import { incidentTraffic } from './protocolTraffic.ts';

const incidentCache = new WeakMap<DiagnosedIncident, Incident>();

/** Converts an incident to its protocol form, with texts and evidence. The result is cached. */
export async function toProtocolIncident(
  found: DiagnosedIncident,
  cluster: Cluster,
  control: TaskControl = {},
): Promise<Incident> {
  const incident = incidentCache.get(found) ?? (await describeIncident(found, cluster, control));
  incidentCache.set(found, incident);
  return incident;
}

async function describeIncident(
  found: DiagnosedIncident,
  cluster: Cluster,
  control: TaskControl,
): Promise<Incident> {
  const { kind, primary, outages, from, to, noWritesMs } = found;
  const { cause, alsoSeen, outage: blamed } = mainCauseOf(found);
  const startFailedAt = cause === blamed.joinFailure && lateStartOf(blamed);
  const stillOut = outages.flatMap(({ server, isOpen, isEndUnknown }) =>
    isOpen && !isEndUnknown ? server : [],
  );
  // The last record of a process may itself be an expiry.
  const afterLastRecord = primary.nextRole.startsAtLastRecord ? instant(from + 1) : from;
  const expired = await countExpired(cluster, found.restarts ?? [{ from: afterLastRecord, to }]);
  const texts = incidentTexts(found, cluster);
  const statements = [
    ...texts.statements,
    ...asBrief(asStatements('detail', missingLogText(found, cluster))),
    ...asStatements('detail', await unassignedLogsText(found, cluster)),
  ];
  const measured = await incidentTraffic(found, cluster, control);
  const capturedOn = capturingServers(measured);
  const convertCause = (finding: Diagnosed<OutageFinding>): Promise<IncidentCause> =>
    toProtocolCause(
      {
        ...finding,
        repair: repairOf(finding, found),
        fix: (deployment, servers) =>
          forWholeIncident(
            adviceFor(finding, found, cluster),
            finding,
            found,
            cluster,
          )({ ...deployment, capturedOn }, servers),
      },
      cluster,
      from,
      serversWithCause(finding, found),
      stillOut,
    );
  const [remark] = await Promise.all(alsoSeen.filter(({ isRemark }) => isRemark).map(convertCause));
  return {
    findingType: 'incident',
    from,
    to,
    ...(outages.some(({ isOpen, isEndUnknown }) => isOpen && !isEndUnknown) ? { open: true as const } : {}),
    ...(outages.some(({ isEndUnknown }) => isEndUnknown) ? { endUnknown: true as const } : {}),
    ...(found.isQuorumUnknown ? { quorumUnknown: true as const } : {}),
    ...(found.areWritesStopped && { writesStopped: true }),
    ...(startFailedAt && { startFailedAt }),
    ...(found.dropoutCount !== undefined && { dropouts: found.dropoutCount }),
    kind,
    first: toProtocolName(primary.server),
    ensemble: cluster.ensemble.name,
    cause: await convertCause(cause),
    alsoSeen: await Promise.all(alsoSeen.filter(({ isRemark }) => !isRemark).map(convertCause)),
    ...(remark && { remark: { words: remark.words, fix: remark.fix ?? '', steps: remark.steps ?? [] } }),
    outages: outages
      .toSorted((a, b) => Number(b === primary) - Number(a === primary))
      .map((outage) => toProtocolOutage(outage, cluster)),
    longestOutage: longestOutageOf(outages, cluster),
    noWritesMs,
    ...(!outages.some(({ isEndUnknown }) => isEndUnknown) &&
      absenceOf(primary, cluster).start !== 'latest' &&
      !found.hasBlindPeriod &&
      cluster.span && { noWrites: found.noWrites }),
    sessionsExpired: expired.count,
    ...((expired.mayBeMore || isExpiryCountPartial(cluster, { from, to })) && {
      sessionsExpiredAtLeast: true,
    }),
    ...texts,
    impact: [],
    ...describedBy(statements),
    verdict: verdictFrom(statements),
    lines: await incidentEvidence(found, cluster, control),
    ...measured,
  };
}

function longestOutageOf(
  outages: readonly DiagnosedOutage[],
  cluster: Cluster,
): NonNullable<Incident['longestOutage']> {
  let atLeastMs = 0;
  let atMostMs = 0;
  for (const outage of outages) {
    const { from, to, certain, start, end } = absenceOf(outage, cluster);
    const mayBeLonger = start === 'latest' || start === 'assumed' || end === 'earliest';
    atLeastMs = Math.max(atLeastMs, Math.min(certain.to, outage.to) - certain.from);
    atMostMs = Math.max(atMostMs, mayBeLonger ? Infinity : to - from);
  }
  return { atLeastMs, ...(atMostMs < Infinity && { atMostMs }) };
}

function toProtocolOutage(outage: DiagnosedOutage, cluster: Cluster): Outage {
  const { start, end, to } = absenceOf(outage, cluster);
  const { id, kind, certainty, label, pause } = outage.cause;
  const leader = leaderBeyondFailedLink(outage, cluster);
  return {
    ...toProtocolName(outage.server),
    from: outage.from,
    to: outage.to,
    ...((start === 'latest' || start === 'assumed') && { startUnknown: true }),
    ...(end !== 'exact' && to !== Infinity && { endUnknown: true }),
    ...(outage.isOpen && !outage.isEndUnknown && { open: true }),
    ...(pause &&
      outage.isOwnFault && {
        pause: { ms: Math.round(pause.to - pause.from), ...(isLowerBound(pause) && { atLeast: true }) },
      }),
    how: outage.cause.verbPhrase,
    ...(outage.isOwnFault && { fault: { id, kind, certainty, label } }),
    ...(leader && { leader: toProtocolName(leader) }),
    ...decidingLine(outage.cause),
  };
}

/** Converts a burst of expired sessions to an incident in protocol form. */
export async function burstToIncident(burst: ExpiredSessions, cluster: Cluster): Promise<Incident> {
  const { server, first, from, to, count, cause } = burst;
  const title = t('{0} expired the first of these sessions', serverName(server));
  const evidence = cause.evidence.toSpliced(1, 0, withRole('effect', asEvidence(first, title)));
  const texts = expiredTexts(burst);
  return {
    findingType: 'incident',
    from: cause.since ?? from,
    to,
    kind: 'sessions-expired',
    first: toProtocolName(cause.servers[0] ?? server),
    ensemble: cluster.ensemble.name,
    cause: await toProtocolCause(cause, cluster, cause.since ?? from),
    alsoSeen: [],
    outages: [],
    noWritesMs: 0,
    sessionsExpired: count,
    ...texts,
    ...describedBy(texts.statements),
    lines: await readEvidence(evidence, cluster, {}),
  };
}
