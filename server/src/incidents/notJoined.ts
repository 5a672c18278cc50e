import { t } from '@vscode/l10n';
import { diagnoseWait } from '../diagnosis/diagnose.ts';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { outagesIn } from '../facts/history/history.ts';
import { failedStarts, lastFailure } from '../facts/outages/failedStarts.ts';
import { type JoinWait, waitsToJoin } from '../facts/outages/joining.ts';
import { failuresIn, type ServerOutage, peerReportOf } from '../facts/outages/outages.ts';
import { leaderDuring } from '../facts/roles/leaders.ts';
import { instant, type Interval, shift } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { GroupedIncident } from './classify.ts';

/** Servers that are started one after another normally wait for each other up to this long. */
const MAX_NORMAL_STARTUP_MS = 60_000;
const MAX_SERVERS = 100;

/** Adds incidents for servers that joined late or never. They had no role to lose, so they have no outage. */
export async function withNotJoined(
  existingIncidents: readonly GroupedIncident[],
  cluster: Cluster,
): Promise<GroupedIncident[]> {
  const waits: JoinWait[] = [];
  const servers = cluster.members;
  if (servers.length > MAX_SERVERS)
    cluster.omissions.add(
      t('Only {0} of {1} servers were checked for failures to start or join.', MAX_SERVERS, servers.length),
    );
  for (const server of servers.slice(0, MAX_SERVERS))
    for (const wait of await waitsToJoin(server, cluster)) waits.push(...afterKnownOutages(wait, cluster));
  const evident = await diagnoseWaits(
    waits.filter(({ shownBy }) => shownBy !== 'nothing'),
    existingIncidents,
    cluster,
  );
  // A wait with no evidence that the server was unavailable (`shownBy: 'nothing'`) is dropped if another
  // server was unavailable then, because healthy servers also warn about such a peer.
  const explained = [
    ...evident,
    ...existingIncidents.flatMap(({ primary, outages }) => (primary.dropout ? [] : outages)),
  ];
  const suspected = waits.filter(
    (wait) =>
      wait.shownBy === 'nothing' &&
      !explained.some((outage) => !isSameServer(outage.server, wait.server) && overlap(outage, wait)),
  );
  // In an excerpt, the error that ends a connection also looks like a failure to join.
  const isDropout = (wait: DiagnosedOutage): boolean =>
    wait.isEndUnknown === true &&
    existingIncidents.some(
      ({ primary, from, to }) =>
        primary.dropout &&
        !primary.cause.isSymptom &&
        primary.cause.id === wait.cause.id &&
        isSameServer(primary.server, wait.server) &&
        wait.from >= from &&
        wait.to <= to + primary.server.pingMs,
    );
  const diagnosedWaits = [...evident, ...(await diagnoseWaits(suspected, existingIncidents, cluster))].filter(
    (wait) => !isDropout(wait),
  );
  // In an excerpt, each failed attempt to join looks like a dropout (a lost connection to the leader).
  const isJoinAttempt = ({ outages }: GroupedIncident): boolean =>
    outages.every(
      (outage) => outage.cause.isSymptom && diagnosedWaits.some((wait) => isPartOf(outage, wait)),
    );
  // The restart before the wait also looks like a dropout. The leader may name the server only by its address.
  const isRestartBeforeWait = ({ outages: [outage, other] }: GroupedIncident): boolean =>
    outage?.dropout !== undefined &&
    other === undefined &&
    isUnknownCause(outage.cause) &&
    diagnosedWaits.some(
      ({ server, from, cause }) =>
        !cause.isSymptom &&
        from >= outage.from &&
        from - outage.from <= 2 * server.timeoutMs &&
        (isSameServer(outage.server, server) ||
          (outage.server.myid === undefined && outage.server.logs.length === 0)),
    );
  return [
    ...existingIncidents.filter((incident) => !isJoinAttempt(incident) && !isRestartBeforeWait(incident)),
    ...groupWaits(diagnosedWaits, cluster).map(incidentOf),
  ];
}

/** Returns what is left of a wait after the outages that the logs of its peers show for the same time. */
function afterKnownOutages(wait: JoinWait, cluster: Cluster): JoinWait[] {
  const known = outagesIn(cluster).outages.findLast(
    (outage) => peerReportOf(outage) && isPartOf(outage, wait),
  );
  if (!known || wait.shownBy === 'roles') return [wait];
  return known.isOpen || wait.to - known.to < wait.server.timeoutMs ? [] : [{ ...wait, from: known.to }];
}

const overlap = (a: Interval, b: Interval): boolean => a.from <= b.to && b.from <= a.to;

const isSameServer = (a: Server, b: Server): boolean => (a.myid ?? a.node) === (b.myid ?? b.node);

const isPartOf = (outage: ServerOutage, wait: Interval & { readonly server: Server }): boolean =>
  isSameServer(outage.server, wait.server) && overlap(outage, wait);

/** Diagnoses waits to join. Keeps those that have a cause, are too long, or end in a failure. */
async function diagnoseWaits(
  waits: readonly JoinWait[],
  existingIncidents: readonly GroupedIncident[],
  cluster: Cluster,
): Promise<DiagnosedOutage[]> {
  const diagnosedWaits: DiagnosedOutage[] = [];
  for (const wait of waits) {
    // The wait is extended backwards to match its dropout, which an excerpt shows only as a moment before the
    // election.
    const extended = { ...wait, from: shift(wait.from, wait.isOpen ? 0 : -2 * wait.server.timeoutMs) };
    const isAlreadyReported =
      wait.shownBy !== 'roles' &&
      existingIncidents.some(({ outages }) =>
        outages.some((other) => isPartOf(other, extended) && !(wait.isOpen && other.isEndUnknown)),
      );
    const isNotable = !isAlreadyReported && isNotableWait(wait);
    // Errors are ignored if the server joined soon afterwards.
    const isOver = !wait.isOpen && !wait.isEndUnknown;
    if (!isNotable && isOver && wait.to - wait.from < 2 * wait.server.timeoutMs) continue;
    const diagnosed = await diagnoseWait(wait, cluster);
    if (diagnosed && (isNotable || !diagnosed.cause.isSymptom)) diagnosedWaits.push(diagnosed);
  }
  return diagnosedWaits;
}

function isNotableWait(wait: JoinWait): boolean {
  const { server, from, to, isOpen, isStartUnknown, shownBy, nextRole } = wait;
  if (shownBy === 'nothing') return false;
  if (isOpen ? lastFailure(wait) : failedStarts(wait)[0]) return true;
  if ((isOpen ?? shownBy === 'messages') && failuresIn(server, wait).length > 0) return true;
  if (shownBy === 'messages' && isOpen) return true;
  if (shownBy === 'roles' && isStartUnknown) return nextRole.beganBefore ?? to - from >= server.timeoutMs;
  return to - from >= (isOpen ? 2 * server.timeoutMs : MAX_NORMAL_STARTUP_MS);
}

/** Groups the servers that waited at the same time for the same reason, or while there was no leader. */
function groupWaits(waits: readonly DiagnosedOutage[], cluster: Cluster): DiagnosedOutage[][] {
  const groups: DiagnosedOutage[][] = [];
  for (const wait of waits.toSorted((a, b) => a.from - b.from)) {
    const group = groups.find((others) =>
      others.some(
        (other) =>
          (overlap(other, wait) || (other.isOpen && wait.isOpen)) &&
          (other.cause.id === wait.cause.id ||
            (!other.isEndUnknown &&
              !wait.isEndUnknown &&
              !leaderDuring(other, wait.server.timeoutMs, cluster))),
      ),
    );
    if (group) group.push(wait);
    else groups.push([wait]);
  }
  return groups;
}

function incidentOf(group: readonly DiagnosedOutage[]): GroupedIncident {
  const causes = group.filter(({ cause }) => !cause.isSymptom);
  const [earliest] = group as [DiagnosedOutage];
  const main = causes.find(({ cause }) => cause.certainty === 'proven') ?? causes[0] ?? earliest;
  const servers = group.flatMap(({ cause }) => (cause.id === main.cause.id ? cause.servers : []));
  const primary = { ...main, cause: { ...main.cause, servers: [...new Set(servers)] } };
  const span = { from: earliest.from, to: instant(Math.max(...group.map(({ to }) => to))) };
  return {
    kind: 'not-joined',
    ...span,
    primary,
    outages: group.map((wait) => (wait === main ? primary : wait)),
    stillOut: [],
  };
}
