import { t } from '#translate';
import {
  checkClientPauses,
  mayRunInJvm,
  sendSrvrFromClient,
  showClientLines,
} from '../../../advice/clients.ts';
import { nameSessionTimeout } from '../../../advice/sessionTimeout.ts';
import { correctShortTimeout, shortTimeoutText } from '../../../advice/shortTimeout.ts';
import type { Steps } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { type Message, messagesOf } from '../../../facts/messages/messages.ts';
import { clientExcerptsOf } from '../../../facts/excerpts/excerptRecords.ts';
import { containerOfClient } from '../../../facts/containers/otherContainers.ts';
import { podOfClient } from '../../../facts/kubernetes/pods.ts';
import { type ClientLog, type ClientNotice, clientsOf } from '../../../facts/sessions/clientLogs.ts';
import {
  type Complaints,
  complaintsOutsideEpisodes,
  isRequestTimeout,
} from '../../../facts/sessions/complaints.ts';
import {
  clientEvidence,
  expiryEvidence,
  isOnlyReportedLost,
  lossEvidence,
} from '../../../facts/sessions/disruption.ts';
import { eventsBetween } from '../../../facts/sessions/eventsBetween.ts';
import { reactionsIn } from '../../../facts/sessions/reactions.ts';
import { findShortTimeout } from '../../../facts/sessions/shortTimeouts.ts';
import { slowStartsOf } from '../../../facts/sessions/slowStarts.ts';
import { firstIndexWhere } from '../../../log/bisect.ts';
import { cached } from '../../../log/cached.ts';
import type { Span } from '../../../log/instant.ts';
import { CLOCK_TOLERANCE_MS } from '../../../log/tolerances.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import { MINUTE_MS } from '../../../protocol/units.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';
import { withReactions } from '../../withReactions.ts';
import { oversizedRequests } from '../clients/requestTooLarge.ts';
import { hasFailed } from '../exceptions/excerptProblems.ts';
import { clientProblem } from './clientProblem.ts';
import { serverLogStep } from './serverLogStep.ts';

/** An exception with a known cause explains the complaints within this time. */
const MAX_CAUSE_DISTANCE_MS = 10 * MINUTE_MS;

export const clientNoConnection: Rule = {
  id: 'unknown/client-no-connection',
  kind: 'unknown',
  doc: {
    title: 'The application reported that it had no connection to ZooKeeper',
    evidence:
      "`ConnectionLoss`, `Session expired`, `State change: SUSPENDED` or a timeout of the application, and no line of ZooKeeper's client at that time that gives the reason.",
    fix: "Send `srvr` from the client's host. Add the lines of `ClientCnxn` from the application's log, and the servers' logs.",
  },
  whyDisrupted(disruption, cluster) {
    const { client, outcome, events } = disruption;
    if (!client || !events[0]?.state) return undefined;
    const isLost = outcome === 'expired' || isOnlyReportedLost(disruption);
    const program = client.knownProgram;
    return {
      certainty: 'proven',
      isSymptom: true,
      servers: [],
      label: isLost ? t('Session lost') : t('No connection'),
      ...(isLost && { variant: 'lost', namesExpiry: true }),
      text: t('the cause is unknown'),
      ...(program?.reportsSlowReplyAsLoss && {
        detail: t('{0} also reports a lost connection if a reply is slow.', program.name),
      }),
      fix: () => [
        isLost || outcome === 'survived' ? checkClientPauses(client) : checkServers(client, cluster),
        !showClientLines(client) && askForClientLines(client),
        serverLogStep(disruption, cluster),
      ],
      evidence: [lossEvidence(disruption), expiryEvidence(disruption)],
    };
  },
  async problems(cluster) {
    const problems: ProblemFinding[] = [];
    for (const client of clientsOf(cluster)) {
      const complaints = await findUnexplained(client, cluster);
      const refusals = complaints.length > 0 ? await refusalsIn(cluster) : [];
      const refused = complaints.filter(
        (some) => classify(some, client) === 'no-connection' && refusalBefore(some, refusals),
      );
      problems.push(...describeRefused(refused, refusals, client));
      const others = complaints.filter((some) => !refused.includes(some));
      for (const [report, alike] of Map.groupBy(others, (some) => classify(some, client)))
        problems.push(...describe(report, alike, client, cluster));
    }
    return problems;
  },
};

/** Finds the complaints that no other rule reports. */
async function findUnexplained(client: ClientLog, cluster: Cluster): Promise<Complaints[]> {
  const all = complaintsOutsideEpisodes(client);
  if (all.length === 0) return [];
  const excerpt = (await clientExcerptsOf(cluster)).find((other) => other.client === client);
  const causes = excerpt?.records.filter(
    (record) => hasFailed(record, excerpt) && record.exception.failure?.category,
  );
  const hasCause = ({ from, to }: Span): boolean =>
    causes?.some(({ at }) => from - MAX_CAUSE_DISTANCE_MS <= at && at <= to + MAX_CAUSE_DISTANCE_MS) === true;
  const duringStart = new Set(slowStartsOf(client).flatMap(({ complaints }) => complaints));
  return all
    .map((some) => ({ ...some, lines: some.lines.filter((line) => !line.fault && !duringStart.has(line)) }))
    .filter((some) => some.lines.length > 0 && !hasCause(some));
}

/** Finds the lines on which a server turned a client away, in time order. */
async function refusalsIn(cluster: Cluster): Promise<Message[]> {
  const atLimit = await Promise.all(
    cluster.servers.map((server) => messagesOf(server, ['too-many-connections-of-client'])),
  );
  return [...((await oversizedRequests(cluster))?.all ?? []), ...atLimit.flat()].sort((a, b) => a.at - b.at);
}

/** Finds the line on which a server closed a connection just before some complaints began. */
function refusalBefore({ from }: Span, refusals: readonly Message[]): Message | undefined {
  const next = refusals[firstIndexWhere(refusals, ({ at }) => at >= from - CLOCK_TOLERANCE_MS)];
  return next && next.at <= from ? next : undefined;
}

/** Reports the complaints that came just after a server turned some client away. */
function describeRefused(
  refused: readonly Complaints[],
  refusals: readonly Message[],
  client: ClientLog,
): ProblemFinding[] {
  const refusal = refused[0] && refusalBefore(refused[0], refusals);
  if (!refusal) return [];
  const lines = refused.flatMap((some) => some.lines);
  const isAtLimit = refusal.kind === 'too-many-connections-of-client';
  const problems = clientProblem(client, lines, t('the application reports a failure'), () => ({
    label: labelOf('no-connection'),
    sentences: [
      t('The client reported that it had no connection to ZooKeeper.'),
      isAtLimit
        ? t('Just before, a server had refused a host that had reached maxClientCnxns.')
        : t('Just before, a server had disconnected a client whose request exceeded jute.maxbuffer.'),
    ],
    fix: () =>
      isAtLimit
        ? t('Check whether this client runs on that host. If so, find what opens so many connections there.')
        : t('Check whether this client sent that request. If so, make it send less at once.'),
  }));
  const evidence = asEvidence(
    refusal,
    isAtLimit ? t('a connection was refused') : t('a request was too large'),
  );
  return problems.map((problem) => ({ ...problem, evidence: [...problem.evidence, evidence] }));
}

/** What some complaints report. With `unconfirmed`, the library shows a working connection. */
type Report = 'unconfirmed' | 'expired-after-timeout' | 'expired' | 'lost' | 'timeout' | 'no-connection';

const isExpiry = ({ code }: ClientNotice, { knownProgram }: ClientLog): boolean =>
  code === 'SessionExpired' && !knownProgram?.reportsExpiryWhileReconnecting;

function classify({ lines }: Complaints, client: ClientLog): Report {
  if (lines.every((line) => isUnconfirmed(line, client))) return 'unconfirmed';
  const expiry = lines.findIndex((line) => isExpiry(line, client));
  if (expiry >= 0) return lines.slice(0, expiry).some(isRequestTimeout) ? 'expired-after-timeout' : 'expired';
  if (lines.some(({ state }) => state === 'LOST')) return 'lost';
  return lines.every(isRequestTimeout) ? 'timeout' : 'no-connection';
}

const libraryEventsOf = cached(({ events }: ClientLog) =>
  events.filter(({ library }) => library && library !== 'Curator'),
);

/** Whether only the application complains, while its client's last line is that of a new connection. */
function isUnconfirmed({ kind, state, library, at }: ClientNotice, client: ClientLog): boolean {
  if (library || (kind !== 'not-connected' && state !== 'SUSPENDED')) return false;
  const events = libraryEventsOf(client);
  const next = firstIndexWhere(events, (each) => each.at > at);
  return events[next - 1]?.kind === 'established';
}

function labelOf(report: Report): string {
  const labels: Record<Report, string> = {
    unconfirmed: t('Reported by the application'),
    'expired-after-timeout': t('Session expired'),
    expired: t('Session expired'),
    lost: t('Session lost'),
    timeout: t('Timed out'),
    'no-connection': t('No connection'),
  };
  return labels[report];
}

function sentencesOf(report: Report, lines: readonly ClientNotice[], client: ClientLog): string[] {
  const program = client.knownProgram;
  const unknownCause = t('These lines do not show why.');
  switch (report) {
    case 'unconfirmed':
      return [
        t(
          'The application reported {0}, but its ZooKeeper client logged no lost connection.',
          quoteLog(lines[0]?.text ?? ''),
        ),
        t('A slow reply can cause that.'),
      ];
    case 'expired-after-timeout':
      return [
        t('A request of the client got no answer in time, and then its session was reported as expired.'),
        program?.endsSessionAtAnyError
          ? t('{0} ends its session by itself at any error.', program.name)
          : unknownCause,
      ];
    case 'expired':
      return [expirySentence(lines), unknownCause];
    case 'lost':
      return [
        t('The client had no connection to ZooKeeper, and reported that it lost its session.'),
        unknownCause,
      ];
    case 'timeout':
      return [t('A request of the client got no answer in time.'), unknownCause];
    case 'no-connection':
      return [t('The client reported that it had no connection to ZooKeeper.'), unknownCause];
  }
}

/** The Java client fails a request on a closed handle with the same code. A real expiry has more lines. */
const expirySentence = (lines: readonly ClientNotice[]): string =>
  lines.every(({ text }) => text.includes('KeeperErrorCode = Session expired'))
    ? t("The client's session had expired, or the application had closed it, as it does at shutdown.")
    : t('The client reported that its session had expired.');

/** Reports as one problem the times at which an application complained in the same way. */
function describe(
  report: Report,
  alike: readonly Complaints[],
  client: ClientLog,
  cluster: Cluster,
): ProblemFinding[] {
  const lines = alike.flatMap((some) => some.lines);
  const [first] = alike;
  if (!first) return [];
  const title = t('the application reports a failure');
  const label = labelOf(report);
  const sentences = sentencesOf(report, lines, client);
  if (report === 'unconfirmed') {
    const fix = (): Steps => [checkClientPauses(client), serverLogStep(first, cluster)];
    const problems = clientProblem(client, lines, title, () => ({ label, sentences, fix }));
    return problems.map((problem) => withReactions(problem, client));
  }

  const expiries = lines.filter((line) => isExpiry(line, client));
  const isLost = expiries.length > 0 || report === 'lost';
  const lost = isLost ? 'session' : 'connection';
  const reactions = reactionsIn(client, alike, lost);
  const connectString = connectStringOf(client);
  const isBack = hasConnectedAfter(lines.at(-1)?.at ?? first.to, client);
  const shortTimeout = findShortTimeout(client, first);
  const problems = clientProblem(client, expiries.length > 0 ? expiries : lines, title, () => ({
    label,
    sentences: [
      ...sentences.slice(0, 1),
      connectString && t('Its connect string is {0}.', quoteLog(connectString)),
      ...sentences.slice(1),
      shortTimeout && shortTimeoutText(shortTimeout),
      isBack && t('A later attempt succeeded.'),
    ],
    fix: (deployment) => [
      shortTimeout && correctShortTimeout(),
      firstStepOf(report, isBack, client, cluster),
      showClientLines(client) ?? askForClientLines(client),
      serverLogStep(first, cluster),
      !isLost && reactions.map(({ advice }) => advice?.()),
      (isLost || reactions.length > 0) && nameSessionTimeout(client.knownProgram, deployment),
    ],
  }));
  return problems.map((problem) => withReactions(withPrelude(problem, first, client), client, lost, lines));
}

/** Lets a problem begin with the lines that led to its expiry, such as a timeout. */
function withPrelude(problem: ProblemFinding, { lines }: Complaints, client: ClientLog): ProblemFinding {
  const expiry = lines.findIndex((line) => isExpiry(line, client));
  const prelude = lines.slice(0, Math.max(0, expiry));
  const [first] = prelude;
  if (!first) return problem;
  const quoted = prelude.find(isRequestTimeout) ?? first;
  const evidence = clientEvidence(quoted, { client }, t('the failure before the expiry'));
  return { ...problem, from: first.at, evidence: [evidence, ...problem.evidence] };
}

function firstStepOf(report: Report, isBack: boolean, client: ClientLog, cluster: Cluster): Steps {
  // The client ran, or it would not have noticed the timeout.
  if (report === 'expired-after-timeout')
    return t('Check the servers for a slow disk, GC pauses and a burst of requests at that time.');
  if (report === 'expired' || report === 'lost') return checkClientPauses(client);
  return !isBack && checkServers(client, cluster);
}

const checkServers = (client: ClientLog, cluster: Cluster): Steps =>
  sendSrvrFromClient(
    connectStringOf(client)?.split(/[,/]/)[0],
    podOfClient(client, cluster),
    containerOfClient(client, cluster),
  );

const askForClientLines = (client: ClientLog): Steps =>
  mayRunInJvm(client) &&
  !client.events.some(({ kind }) => kind === 'connecting') &&
  t(
    "Add the earlier lines of the application's log. Those of ClientCnxn, at level INFO, show each attempt and why it failed.",
  );

const connectStringOf = cached(({ notices, events }: ClientLog): string | undefined => {
  const lines = [...notices, ...events].filter(({ connectString }) => connectString);
  return lines.sort((a, b) => a.at - b.at).at(-1)?.connectString;
});

const hasConnectedAfter = (at: number, client: ClientLog): boolean =>
  eventsBetween(client, at, Infinity).some(
    ({ kind, state }) => kind === 'established' || state === 'RECONNECTED',
  );
