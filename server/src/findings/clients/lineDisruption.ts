import { t } from '#translate';
import type { CorrelationStart } from '../../correlation/correlateLogs.ts';
import type { LookBack } from '../../correlation/window/pivotWindow.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { type ClientLog, clientLogsOf, type ClientSession } from '../../facts/sessions/clientLogs.ts';
import type { Disruption } from '../../facts/sessions/disruption.ts';
import { type Episode, episodesOf, FAILURES, MAX_FAILURE_GAP_MS } from '../../facts/sessions/episodes.ts';
import { deletedZnodes } from '../../facts/sessions/ephemerals.ts';
import { findCausingOutages } from '../../facts/sessions/serverTrouble.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { type DiagnosedDisruption, disruptionsOf, withCauses } from '../../incidents/disruptions.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { instant } from '../../log/instant.ts';
import type { Correlation } from '../../protocol/correlation.ts';
import type { DisruptedSession, FindingAtLine, LineLocation } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { lastTimeOf, onlyAt } from '../../workspace/clients/repeats.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import {
  toProtocolDisruption,
  incidentsAround,
  isSmallEnoughToAnalyse,
  MAX_ANALYSED_BYTES,
  sessionRecordsOf,
} from './disruptions.ts';

/**
 * The maximum distance in lines from a disruption's own lines. It covers a stack trace and the application's
 * reaction.
 */
const NEAR_LINES = 12;
/** An application may notice a disruption this long before its client logs it, or this long after its end. */
const NEAR_MS = 10_000;
/** How many simultaneous sessions of a process are compared. */
const MAX_SESSIONS = 4;
const MAX_KEY_LINES = 5;

/** The session disruption that a line in a client's log belongs to: when it began, and its diagnosis. */
export interface LineDisruption extends LookBack {
  /** Absent if the logs are too large to be analysed now. */
  readonly incident?: DisruptedSession;
}

/** Finds the disruption that a line in a client's log belongs to. */
export async function disruptionOfLine(
  start: CorrelationStart,
  snapshot: Snapshot,
): Promise<LineDisruption | undefined> {
  if (!('log' in start) || !snapshot.otherLogs.includes(start.log)) return undefined;
  // Identifying the clients among large logs would delay the first answer.
  if (!snapshot.ensembleIfBuilt && !isSmallEnoughToAnalyse(snapshot)) return undefined;
  const { log, line } = start;
  const { uri } = log;
  const clients = (await clientLogsOf(snapshot)).filter((client) => isLogOf(client, uri));
  const clock = clients[0]?.parts.find((part) => part.log.uri === uri)?.clock;
  const record = clock && (await recordOnLine(log, line).catch(() => undefined));
  if (!clock || !record || !Number.isFinite(record.stamp)) return undefined;
  const at = clock.toInstant(record.stamp);
  const episodes = episodesAt({ uri, line, at }, clients);
  if (!episodes[0]) return undefined;
  const reason = t('back to when the client last heard from a server');
  const incidents = await incidentsAround(uri, snapshot, MAX_ANALYSED_BYTES);
  if (!incidents) return { from: episodes[0].episode.from, reason };
  const diagnosed = await diagnoseEpisodes(episodes, at, incidents, snapshot);
  if (!diagnosed) return undefined;
  const { since } = diagnosed.cause;
  return {
    from: since === undefined ? diagnosed.from : instant(Math.min(Math.round(since), diagnosed.from)),
    reason,
    ...(!diagnosed.cause.isSymptom && { incident: await asDisruptedSession(diagnosed, incidents.cluster) }),
  };
}

export const isLogOf = ({ parts, otherLogs, gcLogs }: ClientLog, uri: string | undefined): boolean =>
  [parts, otherLogs, gcLogs].some((logs) => logs.some(({ log }) => log.uri === uri));

export interface ClientEpisode {
  readonly client: ClientLog;
  readonly session: ClientSession;
  readonly episode: Episode;
}

/**
 * Finds the episode that a line belongs to. If it is not a line of one session, those of other sessions at the
 * same time follow.
 */
export function episodesAt(
  { uri, line, at }: LineLocation & { readonly at: number },
  clients: readonly ClientLog[],
): ClientEpisode[] {
  const candidates = clients
    .flatMap((client) =>
      client.sessions.flatMap((session) =>
        episodesOf(session).flatMap((episode) => {
          const inLog = episode.events.filter((event) => event.uri === uri);
          const lines = linesAway(line, inLog);
          const earlyMs = episode.from - at;
          const lateMs = at - episode.to;
          const isNear =
            lines <= NEAR_LINES
              ? earlyMs <= NEAR_MS && lateMs <= MAX_FAILURE_GAP_MS
              : earlyMs <= 0 && lateMs <= NEAR_MS;
          const isOwn = inLog.some((event) => event.line === line);
          // A silence is dated back from its end, which may put its start before the connection that it ended.
          const isConnectedSince = (event: Episode['events'][number]): boolean =>
            event.kind === 'established' &&
            at < event.at &&
            event.at + NEAR_MS < (episode.events[0]?.at ?? at);
          return isOwn || (isNear && !session.events.some(isConnectedSince))
            ? { client, session, episode, isOwn, lines, ms: Math.max(0, earlyMs, lateMs) }
            : [];
        }),
      ),
    )
    .sort((a, b) => a.ms - b.ms || a.lines - b.lines);
  const own = candidates.find(({ isOwn }) => isOwn);
  const { from = 0, to = 0 } = candidates[0]?.episode ?? {};
  return own
    ? [own]
    : candidates.filter(({ episode }) => episode.from <= to && episode.to >= from).slice(0, MAX_SESSIONS);
}

/** Counts the lines between a line and the events of its log. Infinity if that has none. */
function linesAway(line: number, events: readonly { readonly line: number }[]): number {
  const first = events[0];
  const last = events.at(-1);
  return first && last ? Math.max(0, first.line - line, line - last.line) : Infinity;
}

/** Diagnoses the costliest of some episodes, with the cause that holds at an instant. */
export async function diagnoseEpisodes(
  episodes: readonly ClientEpisode[],
  at: number,
  incidents: ClusterIncidents,
  snapshot: Snapshot,
): Promise<DiagnosedDisruption | undefined> {
  if (episodes.length === 0) return undefined;
  const { cluster } = incidents;
  const catalogue = await (isSmallEnoughToAnalyse(snapshot)
    ? snapshot.sessions.all()
    : snapshot.sessions.knownSoFar({ waits: false }));
  const disruptions: Disruption[] = [];
  for (const { episode, client, session } of episodes) {
    const all = await disruptionsOf(sessionRecordsOf(session.id, catalogue, { client, session }), incidents);
    disruptions.push(...all.filter(({ events }) => events[0] === episode.events[0]));
  }
  const chosen = await costliest(disruptions, cluster);
  return chosen && (await withCauses([withoutPastOutages(chosen, at, cluster)], cluster))[0];
}

/** Picks among simultaneous disruptions the one that lost a znode, or else a session, or else the first. */
export async function costliest<Found extends Disruption>(
  disruptions: readonly Found[],
  cluster: Cluster,
): Promise<Found | undefined> {
  const expiries = disruptions.filter(({ outcome }) => outcome === 'expired').slice(0, MAX_SESSIONS);
  if (expiries.length > 1)
    for (const expiry of expiries) if (await deletedZnodes(expiry, cluster)) return expiry;
  return expiries[0] ?? disruptions[0];
}

/** Drops the start of a disruption if the client still fails at `at`, although the outages that began it are over. */
function withoutPastOutages(disruption: Disruption, at: number, cluster: Cluster): Disruption {
  const causes = findCausingOutages(disruption, cluster);
  const over = Math.max(...causes.map(({ to }) => to)) + NEAR_MS;
  // The first failure after the outages may be a repeat of an earlier one.
  const later = disruption.events
    .flatMap((event) => (lastTimeOf(event) > over && onlyAt(event, (time) => time > over)) || [])
    .sort((a, b) => a.at - b.at);
  const start = later.findIndex(({ kind }) => FAILURES.has(kind));
  const first = later[start];
  if (causes.length === 0 || !first || first.at > at || first.kind.startsWith('expir')) return disruption;
  const outages = disruption.outages.filter(({ to }) => to > over);
  return { ...disruption, from: first.at, events: later.slice(start), outages };
}

/** Gives a disruption the form in which every view of a correlation shows it. */
export async function asDisruptedSession(
  diagnosed: DiagnosedDisruption,
  cluster: Cluster,
): Promise<DisruptedSession> {
  const {
    outcome,
    ephemerals: [znode] = [],
    ...disruption
  } = await toProtocolDisruption(diagnosed, cluster, {});
  return {
    ...disruption,
    findingType: 'disruption',
    kind: 'session-disrupted',
    first: { node: diagnosed.client?.id ?? '' },
    ensemble: cluster.ensemble.name,
    alsoSeen: [],
    outages: [],
    noWritesMs: 0,
    sessionsExpired: outcome === 'expired' ? 1 : 0,
    effect: effectOf(diagnosed, znode),
  };
}

function effectOf({ outcome, events }: Disruption, znode: string | undefined): string {
  if (outcome === 'survived') return t('session survived');
  if (outcome !== 'expired')
    return events.some(({ kind }) => kind === 'established') ? t('disconnected again') : t('not reconnected');
  return znode === undefined ? t('session expired') : t('session expired, lost {0}', quoteLog(znode));
}

/**
 * Shows the disruption of a client's own line as the correlation's incident, with its evidence as the key
 * lines. A finding that was chosen from all incidents since then takes its place.
 */
export function withDisruption(answer: Correlation, ofLine: FindingAtLine | undefined): Correlation {
  const incident = ofLine && (answer.incident ?? ofLine);
  if (incident?.findingType !== 'disruption') return answer;
  const lines = incident.lines.map(({ title = '', count = 1, ...line }) => ({
    ...line,
    title,
    count,
    deltaMs: line.instant - answer.pivot.instant,
  }));
  const highlights = lines.filter((line) => !isSameLine(line, incident.cause.at));
  return { ...answer, incident, highlights, keyLines: lines.slice(0, MAX_KEY_LINES) };
}
