import { t } from '#translate';
import { presentSentences, sentences } from '../../advice/step.ts';
import { isOfVictim, suddenFaultOf } from '../../diagnosis/onsets.ts';
import type { ProblemFinding } from '../../diagnosis/rule.ts';
import { findDataLoss } from '../../diagnosis/rules/data/lostWrites.ts';
import { isOfClients, isOnlyMissingPings, losesData } from '../../diagnosis/traits.ts';
import { onlyReads, SLACK_MS } from '../../facts/actions/action.ts';
import { type ActionSource, type HostActions, hostActionsBefore } from '../../facts/actions/hostActions.ts';
import { actionsAt, missingSources, wasObserved } from '../../facts/actions/justBefore.ts';
import { clientLink, commandToShowCut, type Link, quorumLink } from '../../facts/actions/linkCommands.ts';
import { otherZoneText } from '../../facts/clocks/untiedClients.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { formatNameList } from '../../facts/names.ts';
import type { History } from '../../facts/state/history/history.ts';
import { lossSpansOf } from '../../facts/storage/emptied.ts';
import { keptQuorumText } from '../../incidents/impactTexts.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import {
  asContext,
  asStatements,
  describedBy,
  verdictFrom,
  withRoleChanged,
} from '../../incidents/statements.ts';
import type { Span } from '../../log/instant.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type { Finding, FindingVerdict, Incident, IncidentCause, Step } from '../../protocol/incidents.ts';
import { formatDuration } from '../../protocol/spans.ts';
import type { Statement } from '../../protocol/statements.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { maskerOf } from '../../workspace/masker.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { isWorthNaming, withClientName } from '../clients/clientFailures.ts';
import { prepareProblems } from '../list/problems.ts';
import { toProtocolIncident } from '../list/protocolIncident.ts';
import { clientIn, type FaultToExplain, faultsOf, troublesOf } from './faults.ts';
import { endsProcess, withChecksFirst } from './fittingActions.ts';
import { type NamedAction, nameActions } from './precedingActions.ts';
import { nameReport } from './precedingReports.ts';
import { mayHaveFrozenToo } from './signsOfLife.ts';

/** Clients fail for this long after the last line that shows lost data, as they connect or start again. */
const LOSS_REACH_MS = 5 * MINUTE_MS;

/**
 * Gives each finding of an ensemble its verdict and what came just before it, with a step that checks it.
 * Rejects with the signal's reason.
 */
export async function withVerdicts<Found extends Finding>(
  findings: readonly Found[],
  incidents: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<Found[]> {
  if (findings.length === 0) return [];
  const context = { snapshot, cluster: incidents.cluster };
  const questions = await mapConcurrently(findings, 1, async (finding) => {
    const behind = await incidentsBehind(finding, incidents, control);
    const faults = snapshot.otherLogs.length > 0 ? faultsOf(finding, behind, context) : [];
    return { finding, behind, faults, mayBeFrozen: await mayHaveFrozenToo(finding, incidents.cluster) };
  });
  const ends = questions.flatMap(({ faults }) => faults.map(endOf));
  const actions = ends.length > 0 ? await hostActionsBefore(ends, snapshot, control) : undefined;
  const listed = actions?.byHost.size ? await prepareProblems(incidents, snapshot) : undefined;
  const troubles = listed && troublesOf(incidents, listed, context);
  const losses = findings.filter(({ cause }) => losesData(cause));
  const dataLoss = await findDataLoss(incidents.cluster);
  const lossSpans = await lossSpansOf(incidents.cluster);
  return questions.map(({ finding, behind, faults, mayBeFrozen }) => {
    const showCut = (command: string): string | undefined =>
      commandToShowCut(command, failedLinkOf(finding, behind, incidents.cluster));
    const named =
      actions && troubles ? nameActions(faults, actions, troubles, maskerOf(snapshot), showCut) : [];
    // Beside lost data, a quorum would read as an all-clear.
    const isBesideLoss = losses.some(
      ({ from, to }) => from <= finding.to && startOf(finding) <= to + LOSS_REACH_MS,
    );
    const own = isOutage(finding) ? statementsOfOutage(finding) : withNamedClient(finding, incidents);
    const ofLoss = dataLoss ? lossBefore(finding, dataLoss, lossSpans, incidents) : [];
    const state =
      isBesideLoss || ofLoss.length > 0 || isOutage(finding) || mayBeFrozen
        ? undefined
        : stateOf(finding, behind, incidents);
    const precededBy = named[0]
      ? named.map(({ action }) => action)
      : nameReport(finding, behind[0], incidents.cluster, maskerOf(snapshot));
    const isOfServers = !clientIn(finding, incidents.cluster) && !isOfClients(finding.cause);
    const aside = isOfServers && { isAside: true as const };
    const statements = [
      ...own,
      ...asContext(ofLoss),
      ...asContext(state ? [{ role: 'state', text: state.words, writes: state.writes, ...aside }] : []),
      ...asContext(asStatements('before', precededBy[0]?.words)),
    ];
    return {
      ...finding,
      cause: withChecks(finding.cause, named, actions && quietText(faults, actions)),
      ...describedBy(statements),
      verdict: verdictFrom(statements),
      ...(precededBy.length > 0 && { precededBy }),
    };
  });
}

/** For a session that was open when data was lost, and fails soon after, that loss is ZooKeeper's state. */
function lossBefore(
  finding: Finding,
  loss: ProblemFinding,
  spans: readonly Span[],
  { cluster }: ClusterIncidents,
): Statement[] {
  const client = clientIn(finding, cluster);
  if ('undated' in finding || !client) return [];
  const from = startOf(finding);
  const session = client.sessions.findLast(({ creation }) => creation && creation.established.at <= from);
  const sessionFrom = session?.creation?.established.at ?? -Infinity;
  const isAffected = spans.some(
    (span) => sessionFrom < span.from && span.from <= finding.to && from <= span.to + LOSS_REACH_MS,
  );
  return isAffected ? asStatements('loss', presentSentences(loss.sentences)[0]) : [];
}

const endOf = (fault: FaultToExplain): number =>
  ('onset' in fault ? fault.onset.to : fault.process.at) + SLACK_MS;

/** Finds the incidents of the servers that a client suffered from, in the order of its cause's servers. */
export async function incidentsBehind(
  finding: Finding,
  { serverIncidents, cluster }: ClusterIncidents,
  control: TaskControl,
): Promise<Incident[]> {
  if (!isOfVictim(finding.cause)) return [];
  const found = finding.cause.servers.flatMap(
    ({ node }) =>
      serverIncidents.find(({ outages }) =>
        outages.some(
          ({ server, isOwnFault, from, to }) =>
            isOwnFault &&
            server.node === node &&
            from <= finding.to &&
            startOf(finding) <= to + SAME_EVENT_MS,
        ),
      ) ?? [],
  );
  return mapConcurrently([...new Set(found)], 1, (incident) =>
    toProtocolIncident(incident, cluster, control),
  );
}

const isOutage = (finding: Finding): finding is Incident =>
  finding.findingType === 'incident' && finding.outages.length > 0;

/** Returns the link of a finding's servers, or of the incidents `behind` a victim, or else that of its client. */
function failedLinkOf(finding: Finding, behind: readonly Incident[], cluster: Cluster): Link {
  const outages = isOutage(finding) ? finding.outages : behind.flatMap((incident) => incident.outages);
  if (outages.length === 0 && clientIn(finding, cluster)) return clientLink(cluster);
  const ends = outages.flatMap(({ node, leader }) => (leader ? [node, leader.node] : [node]));
  return quorumLink(ends, cluster);
}

/** An outage states its own effect on writes. Beside lost data, that is only a part of the impact. */
function statementsOfOutage({ statements, cause, alsoSeen, dataLoss }: Incident): readonly Statement[] {
  const hasLoss = dataLoss !== undefined || [cause, ...alsoSeen].some(losesData);
  return hasLoss ? withRoleChanged(statements, 'state', 'impact') : statements;
}

/** Adds a finding's client to a headline that does not name it. */
function withNamedClient(finding: Finding, { cluster }: ClusterIncidents): readonly Statement[] {
  const { statements, subject } = finding;
  const client = clientIn(finding, cluster);
  if (!client || subject !== client.name || !isWorthNaming(client, cluster)) return statements;
  return statements.map((statement) =>
    statement.role === 'headline'
      ? { ...statement, text: withClientName(statement.text, subject) }
      : statement,
  );
}

/** Finds ZooKeeper's state during a finding without an outage. For a fault that is set up wrongly or lost data, a quorum is no answer. */
function stateOf(
  finding: Finding,
  [behind]: readonly Incident[],
  { history, cluster }: ClusterIncidents,
): FindingVerdict['state'] {
  const { cause, to } = finding;
  if ('undated' in finding || losesData(cause) || 'dataLoss' in finding) return undefined;
  if (behind?.verdict?.state?.writes === 'no') return behind.verdict.state;
  // A server that stalls records no pings either, and its quiet log would pass for a quorum.
  if (isOnlyMissingPings(cause)) return undefined;
  const isOfClient = clientIn(finding, cluster) !== undefined;
  if (!isOfClient && !isOfClients(cause) && !suddenFaultOf(cause)) return undefined;
  const from = startOf(finding);
  const state = stateDuring({ from, to: Math.max(to, from + 1) }, history);
  if (state?.writes === 'yes' && otherZoneText(clientIn(finding, cluster), from, cluster)) return undefined;
  // If only answers were missing, the servers may have stalled, and for too short a time to lose their quorum.
  const mayHaveStalled = isOfClient && suddenFaultOf(cause) === 'link' && cause.certainty === 'possible';
  if (mayHaveStalled && state?.writes === 'yes') return undefined;
  // What goes on for weeks has little to do with the outages of that time.
  return state?.writes === 'yes' || (isOfClient && !(finding.findingType === 'problem' && finding.unit))
    ? state
    : undefined;
}

/** Says whether ZooKeeper accepted writes during a span. Undefined unless that is known for all of it. */
function stateDuring(span: Span, history: History): FindingVerdict['state'] {
  const phases = history.phasesIn(span);
  const isKnown =
    phases[0]?.from === span.from &&
    phases.at(-1)?.to === span.to &&
    phases.every(({ writes }) => writes !== 'unknown');
  if (!isKnown) return undefined;
  const stopped = phases.filter(({ writes }) => writes === 'no');
  if (stopped.length === phases.length)
    return { writes: 'no', words: t('ZooKeeper accepted no writes at this time.') };
  if (stopped.length > 0) {
    const stoppedMs = stopped.reduce((sum, { from, to }) => sum + to - from, 0);
    const lengths = [Math.max(100, stoppedMs), span.to - span.from].map(formatDuration);
    return {
      writes: 'no',
      words: t('ZooKeeper accepted no writes for part of that time ({0} of {1}).', ...lengths),
    };
  }
  return { writes: 'yes', words: keptQuorumText(phases[0]?.witness?.period?.role) };
}

/** Where Debian and Red Hat keep the lines of each program. */
const USUAL_LOGS: Readonly<Record<ActionSource, readonly [string, string]>> = {
  sudo: ['auth.log', 'secure'],
  cron: ['syslog', 'cron'],
  systemd: ['syslog', 'messages'],
};

/** If the hosts' logs show nothing that could have acted before the main fault, says so, or which log is missing. */
function quietText([fault]: readonly FaultToExplain[], actions: HostActions): string | undefined {
  if (!fault || !('onset' in fault) || !wasObserved(fault.onset, actions)) return undefined;
  const isQuiet = actionsAt(fault.onset, actions).every(
    (action) => action.isEcho === true || action.kind === 'stop' || onlyReads(action),
  );
  if (!isQuiet) return undefined;
  const missing = missingSources(fault.onset, actions);
  const files = (system: 0 | 1): string =>
    formatNameList([...new Set(missing.map((source) => `/var/log/${USUAL_LOGS[source][system]}`))], 3);
  return missing.length === 0
    ? t(
        'The collected logs show no command or job just before it. A root shell logs none, so ask who worked on that host.',
      )
    : t(
        'To see what {0} ran just before it, collect {1} of that host for that time (on Red Hat, {2}), or its whole journal.',
        formatNameList(missing, 3),
        files(0),
        files(1),
      );
}

/**
 * Adds the check of what came before, if that fits the fault. `quiet` replaces the steps that ask what ran. A
 * finding without advice gets none.
 */
function withChecks(
  cause: IncidentCause,
  named: readonly NamedAction[],
  quiet: string | undefined,
): IncidentCause {
  const { steps: all = [], fixedAt } = cause;
  if (all.length === 0 || fixedAt !== undefined) return cause;
  const withSteps = (steps: Step[]): IncidentCause => ({
    ...cause,
    fix: sentences(...steps.map(({ words }) => words)),
    steps,
  });
  if (named.length === 0) {
    const rest = all.filter(({ asksWhatRan, linkToUnusual }) => !asksWhatRan || linkToUnusual);
    return quiet && rest.length < all.length ? withSteps([{ words: quiet }, ...rest]) : cause;
  }
  const isAnswered = named.every(({ fit }) => endsProcess(fit));
  const kept = all.filter(({ asksWhatRan, linkToUnusual, collectsLogs }) =>
    isAnswered ? !asksWhatRan && !collectsLogs : !(asksWhatRan && linkToUnusual),
  );
  const checks = [...new Map(named.flatMap(({ check }) => (check ? [[check.words, check]] : []))).values()];
  const position =
    Math.max(
      0,
      kept.findLastIndex(({ forNextTime }) => !forNextTime),
    ) + 1;
  const last = checks.filter(({ checksAction }) => !checksAction);
  return withSteps(
    withChecksFirst(
      checks.filter(({ checksAction }) => checksAction),
      kept.toSpliced(position, 0, ...last),
    ),
  );
}
