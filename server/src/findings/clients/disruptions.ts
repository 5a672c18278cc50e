import { t } from '#translate';
import { advise } from '../../advice/advise.ts';
import { presentSentences } from '../../advice/step.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { lineLocationOf, readEvidence } from '../../facts/evidence.ts';
import { enclosingSpan, type Omission, omissionText } from '../../facts/omissions.ts';
import { type ClientLog, clientLogsOf, type ClientSession } from '../../facts/sessions/clientLogs.ts';
import { negotiatedTimeout, type SessionRecords } from '../../facts/sessions/findDisruptions.ts';
import { type DiagnosedDisruption, disruptionsOf, withCauses } from '../../incidents/disruptions.ts';
import { describeDisruption, isOnsetLogged } from '../../incidents/disruptionTexts.ts';
import { type ClusterIncidents, findIncidents, incidentsIfReady } from '../../incidents/incidents.ts';
import { asBrief, asStatements, describedBy, withHeadline } from '../../incidents/statements.ts';
import type { SessionAnswer, SessionDisruption, SessionInLogs } from '../../protocol/session.ts';
import type { Statement } from '../../protocol/statements.ts';
import { titleFrom } from '../../protocol/title.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { incompleteFileNotes } from '../../workspace/partlyRead.ts';
import type { SessionCatalogue } from '../../workspace/sessions/sessionCatalogue.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { formatSessionId, parseSessionId } from '../../zookeeper/ids.ts';
import { omissionNotes } from '../list/omissions.ts';
import { clientsOfLosses, isWorthNaming } from './clientFailures.ts';
import { sessionActivity } from './sessionActivity.ts';

/** The maximum size of the logs that are analysed for an editor's request about a session. */
export const MAX_ANALYSED_BYTES = 64 << 20;

/** The most that servers grant with the usual tickTime. */
const USUAL_SESSION_TIMEOUT_MS = 40_000;

/** Only this many of a session's latest disruptions are described. */
const MAX_DISRUPTIONS = 50;

/** Whether the logs can be searched at once. Raw tcpmon data and captures do not count, because no search reads them. */
export const isSmallEnoughToAnalyse = ({ logs }: Snapshot, maxBytes = MAX_ANALYSED_BYTES): boolean =>
  logs.reduce((sum, { size, decoded }) => sum + ((decoded?.samples ?? decoded?.packets) ? 0 : size), 0) <=
  maxBytes;

/** The first analysis also has to index the captures. */
const isQuickToAnalyse = ({ logs }: Snapshot, maxBytes: number): boolean =>
  logs.reduce((sum, { size, decoded }) => sum + (decoded?.samples ? 0 : size), 0) <= maxBytes;

/**
 * Returns the incidents of a log's ensemble. Undefined if the ensemble is ambiguous, its traffic is still being
 * read, or more than `maxBytes` would have to be analysed.
 */
export async function incidentsAround(
  uri: string | undefined,
  all: Snapshot,
  maxBytes: number,
): Promise<ClusterIncidents | undefined> {
  const snapshot = all.forLog(uri);
  if (snapshot.knownEnsembles.length > 1 || all.pending.length > 0) return undefined;
  return (
    incidentsIfReady(snapshot) ?? (isQuickToAnalyse(snapshot, maxBytes) ? findIncidents(snapshot) : undefined)
  );
}

/** Joins a client's session with the servers' lines about it. */
export function sessionRecordsOf(
  id: bigint | undefined,
  all: SessionCatalogue | undefined,
  owner?: { readonly client: ClientLog; readonly session: ClientSession },
): SessionRecords {
  if (id === undefined || !all) return { id, life: [], creator: undefined, ...owner };
  const catalogue = all.forSession(id);
  return { id, life: catalogue.life(id), creator: catalogue.creatorOf(id), ...owner };
}

/**
 * Adds to an answer the session's client, its timeout, and its disruptions with their causes. See
 * {@link incidentsAround} for `maxBytes`.
 */
export async function withDisruptions(
  answer: SessionAnswer,
  snapshot: Snapshot,
  maxBytes = Infinity,
): Promise<SessionAnswer> {
  const id = parseSessionId(answer.id);
  if (!id) return answer;
  const [owner] = (await clientLogsOf(snapshot)).flatMap((client) =>
    client.sessions.filter((session) => session.id === id).map((session) => ({ client, session })),
  );
  const logs = answer.logs && withNotes(answer.logs, incompleteFileNotes(snapshot), undefined);
  if (!owner && !logs) return answer;
  const records = sessionRecordsOf(id, logs && (await snapshot.sessions.knownAbout(id)), owner);
  const withClient = { ...answer, ...(logs && { logs }), ...clientAndTimeout(records) };
  if (!owner && records.life.length === 0) return { ...withClient, disruptions: [] };
  const incidents = await incidentsAround(records.life[0]?.uri ?? owner?.client.log.uri, snapshot, maxBytes);
  if (!incidents) return withClient;
  const all = await disruptionsOf(records, incidents);
  const diagnosed = await withCauses(all.slice(-MAX_DISRUPTIONS), incidents.cluster);
  const earlier = all.slice(0, -MAX_DISRUPTIONS);
  const disruptions = await mapConcurrently(diagnosed, 1, (disruption) =>
    toProtocolDisruption(disruption, incidents.cluster),
  );
  const last = diagnosed.at(-1);
  const isExplained = last?.outcome === 'expired' && !last.cause.isSymptom;
  const expiryCause = isExplained ? disruptions.at(-1)?.cause : undefined;
  const dropped = owner ? droppedLineTexts(owner.client) : [];
  const ofAnalysis = diagnosed.length > 0 ? omissionNotes(incidents, enclosingSpan(diagnosed)) : [];
  return {
    ...withClient,
    ...(await sessionActivity(withClient, incidents.cluster, snapshot)),
    ...(logs && {
      logs: {
        ...withNotes(logs, [...dropped, ...ofAnalysis], owner?.client),
        ...(expiryCause && {
          expiryCause: { words: expiryCause.words, ...(expiryCause.at && { at: expiryCause.at }) },
        }),
      },
    }),
    disruptions,
    ...(earlier.length > 0 && {
      earlierDisruptions: {
        count: earlier.length,
        ...enclosingSpan(earlier),
        ...(dropped.length > 0 && { atLeast: true }),
      },
    }),
  };
}

/** Adds further omissions, and what is known to be wrong with the client's clock. */
function withNotes(
  logs: SessionInLogs,
  further: readonly string[],
  client: ClientLog | undefined,
): SessionInLogs {
  const omissions = [...new Set([...(logs.omissions ?? []), ...further])];
  const notes = [...new Set([...logs.notes, ...omissions, ...(client?.clock.error?.notes ?? [])])];
  return { ...logs, ...(omissions.length > 0 && { omissions }), notes };
}

const droppedLineTexts = (client: ClientLog): string[] =>
  droppedLineOmissions(client).map((omission) => omissionText(omission, client.clock.zone.name));

/** Returns an omission if the oldest lines of a client's log were dropped. */
export const droppedLineOmissions = ({ name, droppedUntil }: ClientLog): Omission[] =>
  droppedUntil === undefined
    ? []
    : [
        {
          note: t('The log of {0} has too many ZooKeeper client lines. Only the newest were analysed.', name),
          span: { from: -Infinity, to: droppedUntil },
        },
      ];

function clientAndTimeout(records: SessionRecords): Pick<SessionAnswer, 'client' | 'timeout'> {
  const { client, session: { requestedMs } = {} } = records;
  const negotiatedMs = negotiatedTimeout(records);
  const { address, library } = client ?? {};
  return {
    ...(client && {
      client: {
        name: client.name,
        log: client.log.uri,
        ...(address && { address }),
        ...(library && { library }),
      },
    }),
    ...(negotiatedMs && { timeout: { ...(requestedMs && { requestedMs }), negotiatedMs } }),
  };
}

/** Converts a disruption to its protocol form. As a finding, it begins with its client, and `extent` follows. */
export async function toProtocolDisruption(
  disruption: DiagnosedDisruption,
  cluster: Cluster,
  asFinding?: { readonly extent?: (isNamed: boolean) => Statement[] },
): Promise<SessionDisruption> {
  const { from, to, outcome, cause, client, timeoutMs = USUAL_SESSION_TIMEOUT_MS } = disruption;
  const { id, kind, certainty, text, label, plainLabel = label, servers, knownBug, since = from } = cause;
  const {
    outcome: outcomeText,
    details,
    headline,
    impact: effects,
    fix,
    ephemerals,
    evidence,
  } = await describeDisruption(disruption, cluster);
  const isNamed = headline !== undefined && isWorthNaming(client, cluster);
  const opening = [
    ...withHeadline([asFinding && isNamed ? headline : outcomeText]),
    ...asBrief(asFinding?.extent?.(isNamed) ?? []),
  ];
  // In a correlation, the rows have the id.
  const lostId = isNamed && asFinding?.extent && outcome === 'expired' ? disruption.id : undefined;
  const impact = presentSentences([
    lostId !== undefined && t('Session {0} expired.', formatSessionId(lostId)),
    ...effects,
  ]);
  const lines = await readEvidence(evidence, cluster, {});
  // A client sends a ping every third of its timeout.
  const beganBy = Math.min(
    since + timeoutMs / 3,
    ...lines.flatMap(({ instant }) => (instant > since ? instant : [])),
  );
  const decidingLine = cause.evidence.find((line) => line !== undefined);
  return {
    from: Math.round(since),
    ...(!isOnsetLogged(cause) && { beganBy: Math.round(beganBy) }),
    to,
    outcome,
    ...(client && { clients: clientsOfLosses([disruption]) }),
    cause: {
      id,
      kind,
      certainty,
      words: text,
      servers: servers.map(({ node, myid }) => ({ node, ...(myid !== undefined && { myid }) })),
      ...(decidingLine && { at: lineLocationOf(decidingLine) }),
      ...(await advise(fix, servers, cluster, { certainty, from })),
      ...(knownBug && { knownBug }),
    },
    ...titleFrom(plainLabel, client?.name, label),
    ...describedBy([...opening, ...details, ...asStatements('impact', ...impact)]),
    ...(impact.length > 0 && { ephemerals: [...ephemerals] }),
    lines,
  };
}
