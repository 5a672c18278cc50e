import { t } from '@vscode/l10n';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { quotedLine } from '../facts/attachments/attachments.ts';
import { dumpsDuring } from '../facts/attachments/threadDumps.ts';
import { type Cluster, type Server, troublesBetween } from '../facts/cluster.ts';
import {
  distinctLines,
  type Evidence,
  isSameLine,
  lineOfRole,
  readEvidence,
  asEvidence,
} from '../facts/evidence.ts';
import { dropoutEvidence } from '../facts/links/dropoutEvidence.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import type { TroubleMessage } from '../facts/messages/troubleMessage.ts';
import { type ServerTrouble, troubleText } from '../facts/messages/troubleTexts.ts';
import { serverName } from '../facts/names.ts';
import { failureMeanwhile, lastFailure } from '../facts/outages/failedStarts.ts';
import { allServers } from '../facts/roles/leaders.ts';
import { nextServing, periodsBegunIn } from '../facts/roles/periods.ts';
import { wroteText } from '../facts/storage/writes.ts';
import { shift } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { IncidentLine } from '../protocol/incidents.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { RolePeriod } from '../workspace/nodes/roles.ts';
import type { FoundIncident } from './classify.ts';
import { mainCauseOf } from './mainCause.ts';
import { electionInVain } from './words.ts';

/** Lines that are shown for one incident. */
const MAX_LINES = 8;
/** Those of them that show the new leader, and which servers rejoined. */
const MAX_ROLE_LINES = 3;

/** Outages in an excerpt whose causes are shown with their lines. */
const MAX_FAULTS = 3;

type Lines = (Evidence | undefined)[];

/** Finds the lines that show an incident, each with what it shows, in the order in which their events began. Rejects with the signal's reason. */
export async function evidenceOf(
  found: FoundIncident,
  cluster: Cluster,
  control: TaskControl = {},
): Promise<IncidentLine[]> {
  if (found.first.dropout) return byEventStart(await dropoutLines(found, cluster, control), found);
  const lines = found.restarts
    ? (await mapConcurrently(found.restarts, 1, (restart) => restartLines(restart, cluster))).flat()
    : await incidentLines(found, cluster);
  return byEventStart(await readEvidence(lines, cluster, control), found);
}

/** A pause or a slow fsync is logged when it ends. Its line gets the time at which it began, and so precedes the timeout that it caused. */
function byEventStart(lines: readonly IncidentLine[], { first, outages }: FoundIncident): IncidentLine[] {
  const starts = [first, ...outages].flatMap(({ cause: { pause }, server, from, to }) => [
    ...(pause?.at ? [{ place: pause.at, began: pause.from }] : []),
    ...troublesBetween(server, { from: shift(from, -server.timeoutMs), to: shift(to, server.timeoutMs) })
      .filter(({ category }) => category === 'disk-slow' || category === 'paused')
      .map((trouble) => ({ place: trouble, began: shift(trouble.at, -(trouble.ms ?? 0)) })),
  ]);
  return lines
    .map((line) => {
      const start = starts.find(({ place }) => isSameLine(line, place));
      return start ? { ...line, instant: start.began } : line;
    })
    .sort((a, b) => Number(a.undated ?? false) - Number(b.undated ?? false) || a.instant - b.instant);
}

/** The causes, and the lost connections that replace the role changes missing from an excerpt. */
async function dropoutLines(
  { first, outages }: FoundIncident,
  cluster: Cluster,
  control: TaskControl,
): Promise<IncidentLine[]> {
  const faults = [...new Set([first, ...outages])]
    .filter(({ isOwnFault }) => isOwnFault)
    .slice(0, MAX_FAULTS);
  const lost = dropoutEvidence(
    [...new Set(outages.map(({ dropout }) => dropout?.simultaneous ?? []))].flat(),
  );
  const lines = await readEvidence(
    [...faults.flatMap(({ cause }) => cause.evidence), ...lost],
    cluster,
    control,
  );
  return lines.map((line) => {
    const { node: _node, myid: _myid, ...rest } = line;
    const sameLine = lost.find((other) => isSameLine(line, other));
    return sameLine ? { ...rest, ...sameLine.writer } : line;
  });
}

async function incidentLines(found: FoundIncident, cluster: Cluster): Promise<Lines> {
  const { first, outages, writer } = found;
  const { cause, outage: explained, otherFaults } = mainCauseOf(found);
  const ofOthers = otherFaults.slice(0, MAX_FAULTS).map(({ joinFailure }) => joinFailure?.evidence[0]);
  // How the outage began matters less than why it lasted.
  if (cause !== first.cause)
    return [
      ...cause.evidence,
      ...ofOthers,
      await firstLineOf(first, cluster),
      ...(explained.isOpen ? [] : await roleLines(found, cluster)),
    ];
  const main = distinctLines([
    ...cause.evidence,
    await firstLineOf(first, cluster),
    ...first.cause.evidence,
    ...joinFailureLines(found),
    ...ofOthers,
    ...outages
      .slice(0, MAX_LINES)
      .map((outage) => asEvidence(failureMeanwhile(outage), t('{0} exited', serverName(outage.server)))),
    writer && asEvidence(writer.first, wroteText(writer)),
    ...cluster.servers.map((server) => whereNoticed(server, found, cluster)),
    ...(await linesOfOthers(found, cluster)),
  ]).slice(0, MAX_LINES - MAX_ROLE_LINES);
  const more = [...((await first.cause.moreEvidence?.()) ?? []), ...(await threadLines(found, cluster))];
  return distinctLines([...main, ...(await roleLines(found, cluster)), ...more]).slice(0, MAX_LINES);
}

const KEY_THREADS = ['QuorumPeer', 'SyncThread', 'CommitProcessor'];

/** For an unknown cause, shows what the key threads were doing, if a thread dump was taken during the outage. */
async function threadLines(found: FoundIncident, cluster: Cluster): Promise<Lines> {
  const { cause, outage } = mainCauseOf(found);
  const [dump] =
    isUnknownCause(cause) || found.first.joinFailure?.isSymptom ? await dumpsDuring(outage, cluster) : [];
  return (dump?.threads ?? [])
    .filter(({ name }) => KEY_THREADS.includes(name))
    .map(({ name, frames }) =>
      quotedLine(
        frames.find(({ text }) => text.includes('org.apache.zookeeper.')),
        t('what the {0} thread was doing', name),
        dump,
      ),
    );
}

/** One step of a rolling restart: the shutdown, any failed start, the new leader and the rejoin. */
async function restartLines(found: FoundIncident, cluster: Cluster): Promise<Lines> {
  const shutdown = found.first.cause.evidence.findLast(Boolean);
  return [shutdown, joinFailureLines(found).find(Boolean), ...(await roleLines(found, cluster))];
}

/** What prevented the first server from rejoining. */
function joinFailureLines(found: FoundIncident): Lines {
  const { first, kind } = found;
  if (first.joinFailure && !first.joinFailure.isSymptom) return [...first.joinFailure.evidence];
  if (kind === 'not-joined' && !first.cause.isSymptom) return [];
  const name = serverName(first.server);
  return [
    asEvidence(
      lastFailure(first),
      kind === 'not-joined' ? t('{0} failed to join', name) : t('{0} failed to rejoin', name),
    ),
    electionInVain(found) && first.joinFailure?.evidence[0],
  ];
}

/** Where a leader dropped the first server. The line represents all servers of the incident that it timed out on. */
function whereNoticed(server: Server, found: FoundIncident, cluster: Cluster): Evidence | undefined {
  const { first, outages } = found;
  const out = new Set(outages.map((outage) => outage.server.myid));
  // A running server learns a moment later that the leader dropped it.
  const span = { from: shift(found.from, -server.pingMs), to: found.to };
  const signs = troublesBetween(server, span).filter(
    ({ learnerId }) => learnerId !== undefined && out.has(learnerId),
  );
  const isAboutFirst = ({ learnerId }: TroubleMessage): boolean => learnerId === first.server.myid;
  const silences = signs.filter(({ category }) => category === 'learner-silence');
  const silence = silences.find(isAboutFirst);
  // The connection of a process that ended shows when it did.
  const trouble = silence ?? (first.cause.restart && signs.find(isAboutFirst));
  if (!trouble) return undefined;
  const troubles = (silence ? silences : [trouble]).map((sign) => ({ server, trouble: sign }));
  return asEvidence(trouble, troubleText(troubles, cluster));
}

/** Why the other servers dropped out. One line represents all that lost their leader in the same way. */
async function linesOfOthers({ first, outages }: FoundIncident, cluster: Cluster): Promise<Lines> {
  const losses = new Map<string, ServerTrouble[]>();
  const others: Lines = [];
  for (const outage of outages.filter((other) => other !== first)) {
    const { server, cause } = outage;
    const trouble = leaderLinkOf(outage, cluster).lost;
    if (trouble?.category.startsWith('leader-') && isSameLine(trouble, cause.evidence[0])) {
      const similar = losses.get(trouble.category) ?? [];
      if (!similar.some((loss) => loss.server === server))
        losses.set(trouble.category, [...similar, { server, trouble }]);
    } else if (others.length < MAX_LINES) others.push(await firstLineOf(outage, cluster));
  }
  const folded = [...losses.values()].map((similar) =>
    asEvidence(similar[0]?.trouble, troubleText(similar, cluster)),
  );
  return [...folded, ...others];
}

/** The deciding line of an outage; else the one with which its server lost its role. */
async function firstLineOf(
  { server, cause, nextRole, lostRole, stall }: DiagnosedOutage,
  cluster: Cluster,
): Promise<Evidence | undefined> {
  const deciding = cause.evidence[0] ?? (await cause.moreEvidence?.())?.[0];
  // A stalled server kept its role.
  if (deciding || stall) return deciding;
  const name = serverName(server);
  const title =
    nextRole.role === 'starting'
      ? t('{0} started', name)
      : lostRole.role === 'leading'
        ? t('{0} stepped down as leader', name)
        : t('{0} started a leader election', name);
  return asEvidence(await lineOfRole(nextRole, cluster), title);
}

const FOLLOWS: ReadonlySet<RolePeriod['role']> = new Set(['following', 'observing']);

/** The new leader, and where the first server rejoined. */
async function roleLines(found: FoundIncident, cluster: Cluster): Promise<Lines> {
  const { first, outages, from, to } = found;
  // A change of leader after the loss of one follower belongs to another incident.
  const hasElection = outages.some(
    ({ server, lostRole }) => server !== first.server || !FOLLOWS.has(lostRole.role),
  );
  const led = (hasElection ? allServers(cluster) : []).flatMap((server) =>
    periodsBegunIn(server, 'leading', { from, to }).map((period) => ({ server, period })),
  );
  const back = nextServing(first.server, first.to);
  const roles = [
    ...led.slice(0, MAX_ROLE_LINES - 1),
    ...(back ? [{ server: first.server, period: back }] : []),
  ];
  return Promise.all(
    roles.map(async ({ server, period }) =>
      asEvidence(await lineOfRole(period, cluster), roleText(server, period, found)),
    ),
  );
}

function roleText(server: Server, { role }: RolePeriod, { kind }: FoundIncident): string {
  const name = serverName(server);
  if (role === 'leading') return t('{0} became the leader', name);
  return kind === 'not-joined' ? t('{0} joined', name) : t('{0} rejoined', name);
}
