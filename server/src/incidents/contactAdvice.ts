// A rule advises on one outage. If servers lost contact, this extends its advice to the whole incident.
import { t } from '#translate';
import { checkThrottling, pingServers } from '../advice/inspect.ts';
import { restartToReconnect } from '../advice/reconnect.ts';
import { checkKeepingUp, checkServing } from '../advice/restart.ts';
import { type Advice, flatSteps, type Steps } from '../advice/step.ts';
import type { Diagnosed, DiagnosedOutage, OutageFinding } from '../diagnosis/rule.ts';
import {
  categoryOf,
  isLossOfContact,
  isNetworkFault,
  isUnexplainedFreeze,
  mayFailPing,
} from '../diagnosis/traits.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import type { Sides } from '../facts/links/sides.ts';
import { formatServerList } from '../facts/names.ts';
import { peerReportOf } from '../facts/state/outages/outages.ts';
import type { DiagnosedIncident } from './classify.ts';
import { mainCauseOf } from './mainCause.ts';
import { distinctServers } from './outageTexts.ts';

const isLinkFault = (cause: Diagnosed<OutageFinding>): boolean => categoryOf(cause) === 'network';

const isStillOut = ({ isOpen, isEndUnknown }: DiagnosedOutage): boolean => isOpen === true && !isEndUnknown;

/** Whether a server is still out, or no log shows it back before they all end. */
const mayBeStillOut = (outage: DiagnosedOutage, { span }: Cluster): boolean =>
  isStillOut(outage) || (outage.isEndUnknown === true && span !== undefined && outage.to >= span.to);

/** Makes the advice for a cause cover every server of its incident, and test the present state first. */
export function forWholeIncident(
  advice: Advice,
  finding: Diagnosed<OutageFinding>,
  incident: DiagnosedIncident,
  cluster: Cluster,
): Advice {
  if (!isLossOfContact(finding)) return advice;
  const { cause, outage, otherFaults } = mainCauseOf(incident);
  const open = incident.outages.filter((other) => isStillOut(other) && !otherFaults.includes(other));
  const unanswered = isLinkFault(finding) ? open.filter((other) => other.cause.hasUnansweredVotes) : [];
  const isMain = finding === cause;
  const together = isMain && isLinkFault(cause) && !cause.sides ? cutOffWith(outage, incident) : [];
  const ping = isMain && !cluster.coverage.isSparse && pingStillOut(finding, outage, incident, cluster);
  // A server that froze, and then did not get back, may be throttled. A single freeze is over at once.
  const isStarved =
    isMain && isUnexplainedFreeze(finding) && open.includes(outage) && !cluster.coverage.isSparse;
  // Behind a slow link, a server that its leader has dropped still reports a Mode.
  const mayNotKnow = isLinkFault(finding) && open.some((other) => peerReportOf(other)?.how === 'silence');
  const finalCheck = mayNotKnow ? checkKeepingUp : checkServing;
  return (deployment, servers) => {
    const own = flatSteps(advice(deployment, servers));
    const checked = own.flatMap((step) => (step.isServingCheck && step.servers) || []);
    const hasOwnCheck = own.some(({ isPortCheck }) => isPortCheck) && open.length === 1;
    const needsCheck =
      isStarved || checked.length > 0 || unanswered.length > 0 || (isMain && isNetworkFault(finding));
    const toCheck = needsCheck && !hasOwnCheck ? [...new Set([...checked, ...distinctServers(open)])] : [];
    return [
      !own[0]?.testsLink && ping,
      isMain && cause.sides && checkBetweenSides(cause.sides),
      isStarved && checkThrottling(outage.server),
      own.filter(({ isServingCheck }) => !isServingCheck || toCheck.length === 0),
      together.length > 1 && checkWhatIsShared(together),
      restartToReconnect(deployment, distinctServers(unanswered)),
      toCheck.length > 0 && finalCheck(deployment, toCheck),
    ];
  };
}

/** Lists the learners whose links failed at the same time as that of an outage, its own server included. */
function cutOffWith({ server, from, lostRole }: DiagnosedOutage, { outages }: DiagnosedIncident): Server[] {
  if (lostRole.role === 'leading') return [];
  return distinctServers(
    outages.filter(
      (other) =>
        other.isOwnFault &&
        isLinkFault(other.cause) &&
        other.lostRole.role !== 'leading' &&
        Math.abs(other.from - from) <= server.timeoutMs,
    ),
  );
}

const checkBetweenSides = ({ cutOff, quorum }: Sides): string =>
  t(
    'Check what connects {0} to {1}: a switch, an uplink or a firewall.',
    formatServerList(cutOff),
    formatServerList(quorum),
  );

const checkWhatIsShared = (servers: readonly Server[]): string =>
  t("Check what {0} share, such as a switch, an uplink or the leader's host.", formatServerList(servers));

/** Builds a ping of the servers that fell silent and are still out, from a server that lost them. */
function pingStillOut(
  finding: Diagnosed<OutageFinding>,
  outage: DiagnosedOutage,
  { outages }: DiagnosedIncident,
  cluster: Cluster,
): Steps {
  const report = peerReportOf(outage);
  if (!mayFailPing(finding) || (!isLinkFault(finding) && report?.how !== 'silence')) return undefined;
  const silent = distinctServers(
    outages.filter(
      (other) =>
        mayBeStillOut(other, cluster) &&
        (other.server === outage.server || (other.isOwnFault && isLinkFault(other.cause))),
    ),
  );
  const followers = outage.lostRole.role === 'leading' ? distinctServers(outages) : [];
  const peer = [leaderLinkOf(outage, cluster).leader, report?.reporter, ...followers].find(
    (server) => server && !silent.includes(server),
  );
  return peer && pingServers(peer, silent, cluster);
}
