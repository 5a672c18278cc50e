import { t } from '#translate';
import { showClientLines } from '../advice/clients.ts';
import { restart } from '../advice/restart.ts';
import { nameSessionTimeout, sessionTimeoutCap } from '../advice/sessionTimeout.ts';
import { changeSetting } from '../advice/settings.ts';
import { correctShortTimeout, shortTimeoutText } from '../advice/shortTimeout.ts';
import { type Advice, flatSteps, sentences as joinSentences } from '../advice/step.ts';
import { suddenFaultOf } from '../diagnosis/onsets.ts';
import { isClientPause, isFaultLogged, isOrderlyClose } from '../diagnosis/traits.ts';
import type { Cluster } from '../facts/cluster.ts';
import { type Evidence, asEvidence, withRole } from '../facts/evidence.ts';
import { capitalised } from '../facts/names.ts';
import { type ClientEvent, hasServerLogs, isUnnamedClient } from '../facts/sessions/clientLogs.ts';
import {
  clientEvidence,
  type Disruption,
  isKeeperSession,
  isOnlyReportedLost,
  refusalOf,
} from '../facts/sessions/disruption.ts';
import { type DeletedZnodes, deletedZnodes } from '../facts/sessions/ephemerals.ts';
import { FAILURES } from '../facts/sessions/episodes.ts';
import { type LoggedReaction, reactionsTo } from '../facts/sessions/reactions.ts';
import { findShortTimeout, type ShortTimeout } from '../facts/sessions/shortTimeouts.ts';
import type { Instant } from '../log/instant.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { Statement } from '../protocol/statements.ts';
import type { DiagnosedDisruption } from './disruptions.ts';
import { overlapText } from './ephemeralOverlap.ts';
import { asStatements } from './statements.ts';

/** The texts, advice and evidence for a disruption. */
export interface DisruptionDescription {
  /** The outcome with its cause. */
  readonly outcome: string;
  readonly details: readonly Statement[];
  /** What the application did, what the expiry deleted, and which session took over. */
  readonly impact: readonly string[];
  /** The outcome and its cause in a sentence that names the client. Undefined if that has no name. */
  readonly headline: string | undefined;
  readonly fix: Advice;
  readonly ephemerals: readonly string[];
  readonly evidence: readonly (Evidence | undefined)[];
}

/** What the texts, the advice and the evidence of a disruption share. */
interface Circumstances {
  readonly reactions: readonly LoggedReaction[];
  /** The znode whose children the client was waiting for. */
  readonly listedPath: string | undefined;
  /** The application gave up leadership, although its session lived. */
  readonly leadershipLoss: ClientEvent | undefined;
  readonly clientSideExpiry: ClientEvent | undefined;
  readonly shortTimeout: ShortTimeout | undefined;
  /** True if the session expired with a shorter timeout than its client had asked for. */
  readonly wasTimeoutCapped: boolean;
  /** True if the requested timeout would have been long enough. */
  readonly wouldHaveSurvived: boolean;
}

/** Describes a disruption: its outcome, cause, impact and advice. */
export async function describeDisruption(
  disruption: DiagnosedDisruption,
  cluster: Cluster,
): Promise<DisruptionDescription> {
  const { cause, outcome } = disruption;
  const deleted = outcome === 'expired' ? await deletedZnodes(disruption, cluster) : undefined;
  const circumstances = circumstancesOf(disruption);
  const losses = deleted ? lossSentences(deleted, disruption, cluster) : [];
  return {
    outcome: outcomeSentence(disruption, cluster),
    details: [...asStatements('guess', cause.suspicion), ...detailsOf(disruption, circumstances)],
    impact: [...circumstances.reactions.map(({ sentence }) => sentence), ...losses],
    headline: namedOutcome(disruption),
    fix: adviceFor(disruption, circumstances),
    // The znode that was taken over comes first.
    ephemerals: [...new Set([deleted?.successor?.path ?? [], deleted?.paths ?? []].flat())],
    evidence: [
      ...withCauseRow(cause),
      ...effectEvidence(disruption, circumstances, deleted),
      clientEvidence(circumstances.shortTimeout?.line, disruption, t('the timeout of the client')),
    ],
  };
}

const firstEvent = ({ events }: Disruption, kind: ClientEvent['kind']): ClientEvent | undefined =>
  events.find((event) => event.kind === kind);

function circumstancesOf(disruption: Disruption): Circumstances {
  const { events, outcome, timeoutMs = 0, requestedMs = 0 } = disruption;
  const reactions = reactionsTo(disruption);
  const isOtherwiseHarmless = outcome === 'survived' && reactions.length === 0;
  const clientSideExpiry = outcome === 'expired' ? firstEvent(disruption, 'expiry-injected') : undefined;
  // No timeout is long enough for a process that has ended.
  const wasRunning = events.length > 0 || refusalOf(disruption) !== undefined;
  const wasTimeoutCapped = outcome === 'expired' && wasRunning && timeoutMs > 0 && requestedMs > timeoutMs;
  // The disruption lasts from the client's last contact to its return. Any timeout longer than that would
  // have kept the session alive.
  const wouldHaveSurvived =
    wasTimeoutCapped &&
    firstEvent(disruption, 'expired') !== undefined &&
    !clientSideExpiry &&
    disruption.to - disruption.from + disruption.tickMs < requestedMs;
  return {
    reactions,
    listedPath: firstEvent(disruption, 'read-timeout')?.path,
    leadershipLoss: isOtherwiseHarmless ? firstEvent(disruption, 'leadership-lost') : undefined,
    clientSideExpiry,
    shortTimeout: outcome === 'closed' ? undefined : findShortTimeout(disruption.client, disruption),
    wasTimeoutCapped,
    wouldHaveSurvived,
  };
}

function detailsOf(disruption: DiagnosedDisruption, circumstances: Circumstances): Statement[] {
  const { cause, timeoutMs = 0, requestedMs = 0 } = disruption;
  const { shortTimeout, listedPath, clientSideExpiry } = circumstances;
  return asStatements(
    'detail',
    cause.detail,
    shortTimeout && shortTimeoutText(shortTimeout),
    isKeeperSession(disruption) &&
      joinSentences(
        t('The session id is a plain number, as ClickHouse Keeper gives them.'),
        t('Keeper is not ZooKeeper, and Log Lens does not read its logs.'),
      ),
    listedPath && t('The client was waiting for the children of {0}.', quoteLog(listedPath)),
    circumstances.wasTimeoutCapped &&
      t(
        'The client asked for a timeout of {0}, but the servers granted only {1}.',
        formatDuration(requestedMs),
        formatDuration(timeoutMs),
      ),
    circumstances.wouldHaveSurvived && t('The requested timeout would have been long enough.'),
    clientSideExpiry && givingUpSentence(clientSideExpiry, disruption),
    circumstances.leadershipLoss && t('The application gave up leadership, although its session lived.'),
  );
}

function isTimeoutInvolved(disruption: DiagnosedDisruption, { reactions }: Circumstances): boolean {
  const { cause, outcome } = disruption;
  const [loss] = disruption.events;
  if (!loss) return false;
  if (outcome === 'expired' || isOnlyReportedLost(disruption) || isClientPause(cause)) return true;
  if (loss.kind === 'read-timeout') return true;
  return loss.kind === 'suspended' && loss.wasConnected && cause.isSymptom === true && reactions.length > 0;
}

function adviceFor(disruption: DiagnosedDisruption, circumstances: Circumstances): Advice {
  const { cause, outcome, client, requestedMs = 0 } = disruption;
  const { reactions, listedPath, shortTimeout, wouldHaveSurvived, leadershipLoss } = circumstances;
  const program = client?.knownProgram;
  const ownAdvice = outcome === 'expired' ? [] : reactions.flatMap(({ advice }) => advice?.() ?? []);
  const timeoutStep: Advice = (deployment, servers) => {
    if (flatSteps(cause.fix(deployment, servers)).some((step) => step.isAboutSessionTimeout))
      return ownAdvice;
    return isTimeoutInvolved(disruption, circumstances)
      ? [ownAdvice, nameSessionTimeout(program, deployment, disruption)]
      : ownAdvice.map((text) => joinSentences(text, sessionTimeoutCap(deployment)));
  };
  return (deployment, servers) => [
    listedPath &&
      cause.isSymptom &&
      t(
        'Count the children of {0} with stat in zkCli.sh (numChildren). A very long list takes long to send.',
        quoteLog(listedPath),
      ),
    cause.isSymptom && shortTimeout && correctShortTimeout(),
    cause.fix(deployment, servers),
    !cause.isSymptom && shortTimeout && correctShortTimeout(),
    cause.isSymptom && client && showClientLines(client),
    timeoutStep(deployment, servers),
    wouldHaveSurvived && [
      changeSetting(deployment, 'all', 'maxSessionTimeout', requestedMs),
      restart(deployment, 'all', t('It worked if the client logs the timeout that it asked for.')),
    ],
    leadershipLoss &&
      !program &&
      t(
        "To keep leadership while the connection is suspended, use Curator's SessionConnectionStateErrorPolicy.",
      ),
  ];
}

function effectEvidence(
  disruption: Disruption,
  { reactions, leadershipLoss, clientSideExpiry }: Circumstances,
  deleted: DeletedZnodes | undefined,
): (Evidence | undefined)[] {
  const expired = firstEvent(disruption, 'expired');
  const expiryTitle = expired?.state
    ? t('the client gave the session up')
    : t('the client learned of the expiry');
  return [
    ...reactions.map(({ evidence }) => evidence),
    clientEvidence(leadershipLoss, disruption, t('the application gave up leadership')),
    clientEvidence(clientSideExpiry, disruption, t('the client gave the session up')),
    asEvidence(deleted?.successor, t('the znode was created again')),
    clientEvidence(expired, disruption, expiryTitle) ??
      asEvidence(refusalOf(disruption), t('the client learned of the expiry')),
  ].map((line) => withRole('effect', line));
}

/** Marks the line that shows the fault: a logged one, or the client's own report of a pause or of a dead link. */
function withCauseRow(cause: DiagnosedDisruption['cause']): readonly (Evidence | undefined)[] {
  const { evidence, text } = cause;
  if (isFaultLogged(cause)) return [withRole('cause', evidence[0]), ...evidence.slice(1)];
  const isReported = isClientPause(cause) || suddenFaultOf(cause) === 'link';
  const line = isReported ? evidence.find((other) => other && !other.role) : undefined;
  if (!line || cause.certainty === 'possible') return evidence;
  const quote = line.quote && isOnsetLogged(cause) ? { ...line.quote, instant: cause.since } : line.quote;
  const title = isClientPause(cause) ? text : line.title;
  return evidence.with(evidence.indexOf(line), { ...line, role: 'cause', title, ...(quote && { quote }) });
}

/** Whether a line shows when a fault began. Otherwise, only the last contact before it is known. */
export const isOnsetLogged = <Cause extends DiagnosedDisruption['cause']>(
  cause: Cause,
): cause is Cause & { readonly since: Instant } =>
  cause.since !== undefined && (cause.certainty === 'proven' || isFaultLogged(cause));

const isText = (text: string | false | undefined): text is string => typeof text === 'string' && text !== '';

function givingUpSentence({ library, reason, ms }: ClientEvent, { client }: Disruption): string {
  if (client?.knownProgram?.endsSessionAtAnyError)
    return reason
      ? t('{0} ended its session by itself, with the reason {1}.', client.knownProgram.name, quoteLog(reason))
      : t('{0} ends its session by itself at any error.', client.knownProgram.name);
  return library === 'Java' && ms
    ? t('The client gave the session up by itself after {0} without an answer.', formatDuration(ms))
    : t('The client gave the session up by itself after one timeout without a connection.');
}

const isFirstConnection = ({ id, events: [loss] }: Disruption): boolean =>
  !loss?.wasConnected && (id === undefined || loss?.isSessionless === true);

function namedOutcome(disruption: DiagnosedDisruption): string | undefined {
  const { client, cause, outcome } = disruption;
  if (!client || isUnnamedClient(client) || client.log.quoted || outcome === 'closed') return undefined;
  const loss = lossPhrase(disruption);
  const subject = `${t('the client')} `;
  return cause.text.startsWith(subject)
    ? t('{0} {1}, and {2}.', client.name, cause.text.slice(subject.length), loss)
    : t('{0} {1}: {2}.', client.name, loss, cause.text);
}

function lossPhrase(disruption: Disruption): string {
  const { outcome } = disruption;
  if (isOnlyReportedLost(disruption)) return t('reported that it lost its session');
  if (outcome === 'expired') return t('lost its session');
  if (isFirstConnection(disruption))
    return outcome === 'survived' ? t('connected only after failed attempts') : t('could not connect');
  return outcome === 'survived' ? t('lost its connection (session kept)') : t('lost its connection');
}

function outcomeSentence(disruption: DiagnosedDisruption, cluster: Cluster): string {
  const { outcome, cause, events, from, to, end, client } = disruption;
  const [loss] = events;
  const isFirstAttempt = isFirstConnection(disruption);
  if (isOnlyReportedLost(disruption))
    return t('The client reported that it lost its session: {0}.', cause.text);
  if (outcome === 'expired') {
    // The output shows this sentence after the start time of the disruption, so the expiry is given relative
    // to that.
    const afterMs = (end?.at ?? from) - from;
    return afterMs < 1_000
      ? t('The session expired: {0}.', cause.text)
      : t('The session expired {0} into the disruption: {1}.', formatDuration(afterMs), cause.text);
  }
  if (outcome === 'survived' && isFirstAttempt && loss)
    return t('The client connected only after failed attempts: {0}.', cause.text);
  if (outcome === 'survived') return t('The session survived a lost connection: {0}.', cause.text);
  if (isOrderlyClose(cause)) return capitalised(t('{0}.', cause.text));
  // At level WARN, the library logs no success. The application may have connected if its log goes on.
  const mayHaveConnected =
    client && client.span.to > to && client.events.every(({ kind }) => FAILURES.has(kind));
  if (isFirstAttempt && mayHaveConnected)
    return t('The client had failed connection attempts: {0}.', cause.text);
  if (isFirstAttempt) return t('The client could not connect: {0}.', cause.text);
  if (events.some(({ kind }) => kind === 'established'))
    return t('The client reconnected, but lost its connection again: {0}.', cause.text);
  // A client's log may end before the client reconnects.
  return hasServerLogs(cluster) && !cause.isSymptom && !mayHaveConnected
    ? t('The client lost its connection and did not get it back: {0}.', cause.text)
    : t('The client lost its connection: {0}.', cause.text);
}

const MAX_PATHS_LISTED = 3;

function lossSentences(
  { paths, count, successor }: DeletedZnodes,
  disruption: Disruption,
  { ensemble }: Cluster,
): string[] {
  const pathList = paths
    .slice(0, MAX_PATHS_LISTED)
    .map((path) => quoteLog(path))
    .join(t(', '));
  const deleted = deletionText(count, pathList);
  if (!successor || !disruption.end) return [deleted];
  const { session, at, path } = successor;
  const created = t(
    'Session {0} created {1} again {2} later.',
    ensemble.addresses.withClientNames(session),
    quoteLog(path),
    formatDuration(Math.max(0, at - disruption.end.at)),
  );
  return [deleted, created, overlapText(successor, disruption)].filter(isText);
}

function deletionText(count: number, pathList: string): string {
  if (count === 1) return t('The expiry deleted the ephemeral znode {0}.', pathList);
  if (count <= MAX_PATHS_LISTED) return t('The expiry deleted the ephemeral znodes {0}.', pathList);
  return t('The expiry deleted {0} ephemeral znodes, among them {1}.', count, pathList);
}
