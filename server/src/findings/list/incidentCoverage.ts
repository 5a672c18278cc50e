import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import { type Cluster, isPartlyLogged, isServing, type Server } from '../../facts/cluster.ts';
import { excerptsOf } from '../../facts/excerpts/excerptRecords.ts';
import { formatServerList, serverName } from '../../facts/names.ts';
import { isOnlyGcLogs, pausesOfGcOnlyServers } from '../../facts/pauses/gcOnlyServers.ts';
import { longestOf } from '../../facts/pauses/pauseSeries.ts';
import { clientsWithoutServerLogs } from '../../facts/sessions/clientLogs.ts';
import { countEffectiveExpiries, isExpiryCountPartial } from '../../facts/sessions/expiries.ts';
import { quietServersOf } from '../../facts/setup/quietServers.ts';
import { type History, isStray, type Phase } from '../../facts/state/history/history.ts';
import { instant, type Interval, type Span } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import { formatDuration } from '../../protocol/spans.ts';
import type { Member } from '../../workspace/nodes/ensemble.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { mostCommonZone } from '../clusterHistory.ts';
import { hasUnexplainedLines } from './lineNotes.ts';

/** The counts in an answer. */
interface AnswerCounts {
  readonly incidents: number;
  readonly problems: number;
  readonly omissions: number;
  /** The records at level ERROR or above. */
  readonly errors: number;
  readonly unexplainedErrors: number;
  /** Beside a problem, the answer then does not say that no server dropped out. */
  readonly isTerse: boolean;
}

/** Says which servers and times an answer covers, and what the logs cannot show. */
export async function coverageNotes(
  history: History,
  counts: AnswerCounts,
  requestedSpan: Span,
): Promise<string[]> {
  const { cluster } = history;
  const count = counts.incidents;
  const { servers, span } = cluster;
  if (count + counts.problems === 0 && (await hasUnexplainedLines(cluster)))
    return [t('No cause was found, but some warnings are not known, so this is no all-clear.')];
  // The note on quiet servers says what is unknown.
  if (cluster.size > 0 && quietServersOf(cluster).length === cluster.size) return [];
  if (!span && count === 0 && clientsWithoutServerLogs(cluster).length > 0)
    return clientNotes(cluster, counts);
  if (!span) return [...(count === 0 ? await longestPauseNotes(cluster) : []), noSpanNote(cluster, count)];
  // Who quotes a few lines knows that they are not the whole story.
  if (cluster.coverage.isSparse) {
    if (count + counts.problems > 0) return missingLogNotes(cluster);
    if (!servers.every(({ coverage }) => coverage === 'some-lines'))
      return [t('No incident found in these lines. They do not show the state of the ensemble.')];
  }
  const notes = [...missingLogNotes(cluster), ...excerptNotes(cluster)];
  const withCompleteLogs = servers.filter(({ coverage }) => coverage === 'complete');
  if (count > 0) return [...notes, ...earlyEndNotes(history, Math.min(span.to, requestedSpan.to))];
  if (withCompleteLogs.length === 0 || withCompleteLogs.length < servers.length) return notes;
  const unproven = servers.filter(
    ({ periods }) =>
      !periods.some(isServing) &&
      (periods.filter(hasRole).length !== 1 || !periods.slice(-1).some(mayHaveServed)),
  );
  if (unproven.length > 0)
    return [
      ...notes,
      // A server without a known role may have had sessions all along.
      unproven.some(({ periods }) => !periods.some(hasRole))
        ? t('The role of {0} is unknown, so this is no all-clear.', formatServerList(unproven))
        : t('The logs do not show whether {0} ever became available.', formatServerList(unproven)),
    ];
  if (counts.isTerse && counts.problems > 0) return notes;
  return [...notes, ...allClearNotes(history, span, requestedSpan, counts)];
}

/** Says when the server logs end or begin, if none reaches into the requested time. */
export function outsideLogsNote({ span, ensemble }: Cluster, { from, to }: Span): string | undefined {
  if (!span || (from <= span.to && to >= span.from)) return undefined;
  const moment = formatMoment(from > span.to ? span.to : span.from, mostCommonZone(ensemble));
  return from > span.to
    ? t('The server logs end at {0}, before the requested time.', moment)
    : t('The server logs begin at {0}, after the requested time.', moment);
}

/** Describes GC logs alone, whose pauses are too short for an incident. */
async function longestPauseNotes(cluster: Cluster): Promise<string[]> {
  const longest = isOnlyGcLogs(cluster) ? longestOf(await pausesOfGcOnlyServers(cluster)) : undefined;
  if (!longest) return [];
  const { server, from, to } = longest;
  const moment = formatMoment(from, server.gcLogs[0]?.clock.zone.name ?? 'UTC');
  return [
    t(
      'The longest GC pause of {0} took {1}, from {2}.',
      serverName(server),
      formatDuration(to - from),
      moment,
    ),
  ];
}

/** Names the servers that vanish without an outage. They may hang, or their logs were collected earlier. */
function earlyEndNotes(history: History, end: number): string[] {
  const { cluster } = history;
  const vanished = cluster.servers.filter((server) => {
    if ((server.quietUntil ?? end) + server.timeoutMs >= end || isStray(server, cluster)) return false;
    const state = history.finalStateOf(server);
    return state?.serving === 'unknown' && state.period !== undefined && isServing(state.period);
  });
  return vanished.length === 0
    ? []
    : [t('The logs of {0} end early, so a later outage there may be missing.', formatServerList(vanished))];
}

/** Logs that were collected together begin and end within this time of each other. */
const COLLECTION_SKEW_MS = 60_000;

/** Says in which part of the requested time the logs of all servers show no incident. */
function allClearNotes(
  history: History,
  span: Interval,
  requestedSpan: Span,
  counts: AnswerCounts,
): string[] {
  const { cluster } = history;
  const { servers, ensemble } = cluster;
  const moment = (at: number): string => formatMoment(instant(at), mostCommonZone(ensemble));
  if (outsideLogsNote(cluster, requestedSpan) !== undefined) return [];
  const availability = servers.map((server) => ({ server, ...availableSpan(server, history) }));
  const partial = availability.filter(
    (entry) =>
      entry.from > Math.max(requestedSpan.from, span.from + COLLECTION_SKEW_MS) ||
      entry.to < Math.min(requestedSpan.to, span.to - COLLECTION_SKEW_MS),
  );
  const from = Math.max(requestedSpan.from, span.from, ...partial.map((entry) => entry.from));
  const to = Math.min(requestedSpan.to, span.to, ...partial.map((entry) => entry.to));
  return [
    ...partial
      .filter((entry) => entry.from <= entry.to)
      .map((entry) =>
        t(
          'The logs show {0} as available only from {1} to {2}.',
          serverName(entry.server),
          moment(entry.from),
          moment(entry.to),
        ),
      ),
    from >= to
      ? t('No incident found, but the logs do not show that all servers were available in that time.')
      : sentences(
          allClearText(cluster, moment(from), moment(to), counts),
          countedText(cluster, requestedSpan, counts),
        ),
  ];
}

/** Says what an all-clear is based on. */
function countedText(cluster: Cluster, { from, to }: Span, { errors, omissions }: AnswerCounts): string {
  const begun = cluster.servers.map(({ periods }) =>
    periods.filter((period) => !period.beganBefore && from <= period.from && period.from <= to),
  );
  const span = { from: instant(from), to: instant(to) };
  const bound = (count: number, isPartial: boolean): string => `${isPartial ? '≥ ' : ''}${count}`;
  return t(
    'Counted in the server logs: starts {0}, elections {1}, expired sessions {2}, errors {3}.',
    begun.flat().filter(({ role }) => role === 'starting').length,
    // All servers take part in the same elections.
    Math.max(
      0,
      ...begun.map(
        (periods) => periods.filter(({ role }) => role === 'leading' || role === 'following').length,
      ),
    ),
    bound(countEffectiveExpiries(cluster, span), isExpiryCountPartial(cluster, span)),
    bound(errors, omissions > 0),
  );
}

function allClearText({ servers, size }: Cluster, from: string, to: string, counts: AnswerCounts): string {
  if (counts.omissions > 0)
    return t('No incident found between {0} and {1}, but the analysis is incomplete.', from, to);
  if (counts.problems === 0 && counts.unexplainedErrors > 0)
    return t(
      'No incident found between {0} and {1}, but some warnings or errors are not explained.',
      from,
      to,
    );
  const roles = new Set(servers.flatMap(({ periods }) => periods.map(({ role }) => role)));
  // A follower has a leader, even if no line names it.
  const lacksLeader = (roles.has('following') || roles.has('observing')) && !roles.has('leading');
  if (size > servers.length || lacksLeader)
    return t('No outage of {0} found between {1} and {2}.', formatServerList(servers), from, to);
  return counts.problems > 0
    ? t('No server dropped out between {0} and {1}, but there are problems.', from, to)
    : t('No incident found between {0} and {1}.', from, to);
}

/** A server that kept a role for longer than this may have finished syncing. Some versions never log that. */
const SYNC_MS = 20_000;

const mayHaveServed = (period: RolePeriod): boolean =>
  hasRole(period) && (period.beganBefore ?? period.to - period.from > SYNC_MS);

const hasRole = (period: RolePeriod): boolean =>
  isServing(period) || period.role === 'following' || period.role === 'leading';

/** Returns the span from the first to the last time at which a server had a role, and nothing shows that it was out. */
function availableSpan(server: Server, { cluster, phases }: History): Span {
  const index = cluster.members.indexOf(server);
  const isAvailable = ({ states, from }: Phase): boolean => {
    const { serving, period } = states[index] ?? {};
    return serving !== 'no' && period !== undefined && hasRole(period) && from <= period.to;
  };
  return {
    from: phases.find(isAvailable)?.from ?? Infinity,
    to: Math.min(
      phases.findLast(isAvailable)?.to ?? -Infinity,
      server.periods.findLast(hasRole)?.to ?? -Infinity,
    ),
  };
}

/** Returns the notes for an answer that is based on client logs alone. */
async function clientNotes(cluster: Cluster, { problems }: AnswerCounts): Promise<string[]> {
  const records = (await excerptsOf(cluster)).flatMap((excerpt) => excerpt.records);
  const notices = clientsWithoutServerLogs(cluster).flatMap((client) => client.notices);
  const isWithoutSasl =
    !records.some(({ exception }) => exception?.failure?.category === 'auth') &&
    notices.some(({ kind }) => kind === 'sasl-not-configured') &&
    !notices.some(({ code }) => code === 'NoAuth' || code === 'AuthFailed');
  const mentionsSasl = clientsWithoutServerLogs(cluster).some(({ events }) =>
    events.some(({ text }) => text.includes('Will not attempt to authenticate using SASL')),
  );
  const ranLate = clientsWithoutServerLogs(cluster).some(({ events }) =>
    events.some(({ kind }) => kind === 'deadline-exceeded'),
  );
  return [
    ...(ranLate && problems === 0
      ? [
          t(
            '"Exceeded deadline by" is harmless if it is far below the session timeout. The client only ran that much later than planned.',
          ),
        ]
      : []),
    ...(mentionsSasl && problems === 0
      ? [
          t(
            '"Will not attempt to authenticate using SASL" is harmless unless the servers require SASL. Every client without a JAAS configuration logs it, also with "unknown error".',
          ),
        ]
      : []),
    ...(isWithoutSasl
      ? [
          t(
            '"SASL configuration failed" and the "Auth failed" after it are harmless unless the servers or their ACLs require SASL. The client connects without it.',
          ),
        ]
      : []),
    cluster.ensemble.members.some(hasServerLog) ? noSpanNote(cluster, 0) : onlyClientsNote(),
  ];
}

function noSpanNote({ ensemble }: Cluster, count: number): string {
  if (ensemble.members.some(hasServerLog))
    return t('The logs do not show the role of any server, so incidents may be missing.');
  if (count === 0 && ensemble.roster.attachments.length > 0) return t('No ZooKeeper server log found.');
  return count > 0
    ? t('No ZooKeeper server log found. These incidents are based on GC logs alone.')
    : t('No ZooKeeper server log found, so incidents cannot be detected.');
}

/**
 * Names the servers whose roles are not known from their own logs: those without a log, and those whose log
 * shows no role.
 */
function missingLogNotes(cluster: Cluster): string[] {
  const { members, size, ensemble } = cluster;
  const servers = [...new Set([...cluster.servers, ...quietServersOf(cluster)])];
  // Excerpts show neither the size of the ensemble nor whose lines are missing.
  if (size <= servers.length || servers.every(isPartlyLogged)) return [];
  const withoutRole = ensemble.members
    .filter((member) => hasServerLog(member) && !servers.some(({ node }) => node === member.node.name))
    .map(({ node }) => ({ node: node.name, myid: node.myid }));
  const missing = members.filter(
    (server) => !servers.includes(server) && !withoutRole.some(({ node }) => node === server.node),
  );
  const missingCount = size - servers.length - withoutRole.length;
  const notes: string[] = [];
  // The log of a server with a copied myid is there, but under that other id.
  const ids = servers.flatMap(({ myid }) => myid ?? []);
  const hasSharedId = new Set(ids).size < ids.length;
  if (missing.length > 0 && hasSharedId)
    notes.push(t('No log shows the myid of {0}.', formatServerList(missing)));
  else if (missing.length > 0)
    notes.push(
      t(
        'No log found for {0}. Outages there are inferred from the other logs, which rarely show the cause.',
        formatServerList(missing),
      ),
    );
  else if (missingCount > 0)
    notes.push(
      t(
        'The logs of {0} of {1} servers are missing. Outages there are inferred from the other logs.',
        missingCount,
        size,
      ),
    );
  if (withoutRole.length > 0)
    notes.push(
      t(
        'The logs of {0} show no role, so incidents there may be missing. Add older logs that include the last election.',
        formatServerList(withoutRole),
      ),
    );
  return notes;
}

const hasServerLog = ({ node }: Member): boolean => node.logs.some(({ dialect }) => dialect.catalogue);

function excerptNotes({ servers, coverage }: Cluster): string[] {
  const partlyLogged = servers.filter(isPartlyLogged);
  if (coverage.partial.length > 0 && partlyLogged.length === servers.length)
    return [
      t(
        'These logs are excerpts, or have only warnings and errors. They may not show every incident, or every server of the ensemble.',
      ),
    ];
  return partlyLogged.length === 0
    ? []
    : [
        t(
          'The logs of {0} are excerpts, or have only warnings and errors. They may not show every incident.',
          formatServerList(partlyLogged),
        ),
      ];
}

export const onlyClientsNote = (): string =>
  t('No ZooKeeper server log found. This is based on the lines of clients alone.');
