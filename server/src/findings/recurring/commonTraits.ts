import { t } from '#translate';
import { isLossOfContact, mayBeNetworkFault } from '../../diagnosis/traits.ts';
import type { Cluster, Server } from '../../facts/cluster.ts';
import { shownTemplate } from '../../facts/messages/repeatedWarnings.ts';
import { capitalised, formatServerList, serverName } from '../../facts/names.ts';
import {
  type ComparedMessage,
  comparedMessages,
  type KnownEvent,
  locationAt,
} from '../../facts/recurring/comparedMessages.ts';
import { findPrecursors, planComparison, type Precursor } from '../../facts/recurring/precursors.ts';
import { commonPhase } from '../../facts/recurring/rhythm.ts';
import { leaderDuring } from '../../facts/state/roles/leaders.ts';
import { isFromOtherProgram } from '../../files/logFile.ts';
import { isDecodedFormat } from '../../log/decodedFormats.ts';
import { readAction } from '../../log/hostActivity.ts';
import { instant } from '../../log/instant.ts';
import { sharedText } from '../../log/templates/families.ts';
import { offsetMinutes } from '../../log/zone.ts';
import { isStopOrKill } from '../../protocol/causeTraits.ts';
import type { CommonTrait, Incident } from '../../protocol/incidents.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { formatDuration } from '../../protocol/spans.ts';
import { DAY_MS, HOUR_MS } from '../../protocol/units.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import { shortList } from '../../workspace/skippedFiles.ts';
import { mostCommonZone } from '../clusterHistory.ts';
import { formatRoughly, paragraph } from '../sentences.ts';
import { withoutOtherActions } from './commonActions.ts';
import { findConcurrentTrait } from './concurrentTrait.ts';

const MAX_MESSAGES = 3;
/**
 * A line this shortly before an incident is not a precursor, because the start of a freeze or crash is often
 * taken from the last line logged.
 */
const LAST_LINE_MS = 250;

/**
 * Finds what the occurrences of a recurring incident have in common, the strongest trait first. `omitted` says
 * what was not compared. Rejects with the signal's reason.
 */
export async function findCommonTraits(
  occurrences: readonly Incident[],
  ensembleIncidents: readonly Incident[],
  server: Server | undefined,
  { cluster, otherLogs }: { readonly cluster: Cluster; readonly otherLogs: readonly DatedLog[] },
  control: TaskControl,
): Promise<{ traits: CommonTrait[]; omitted: string | undefined }> {
  const starts = occurrences.map(({ from }) => from);
  const comparison = planComparison(starts, ensembleIncidents, cluster.span ?? { from: 0, to: 0 });
  const logs = comparableLogs([...cluster.logs, ...otherLogs], server, cluster);
  const { messages, skipped } = await comparedMessages(logs, comparison, cluster.omissions, control);
  const evidence = new Set(
    occurrences.flatMap(({ lines }) => lines).map(({ uri, line }) => `${line} ${uri}`),
  );
  const isPartOfIncident = ({ message, leadTimes }: Precursor<ComparedMessage>): boolean =>
    message.event === undefined &&
    leadTimes.filter(({ at, ms }) => {
      const { uri, line } = locationAt(message, at) ?? {};
      return evidence.has(`${line} ${uri}`) || (ms < LAST_LINE_MS && server?.logs.includes(message.log));
    }).length >
      leadTimes.length / 2;
  const zone = mostCommonZone(cluster.ensemble);
  const localStarts = starts.map((start) => start + offsetMinutes(zone, start) * 60_000);
  const isDaily = commonPhase(localStarts, DAY_MS) !== undefined;
  const areStops = occurrences.every(({ cause }) => isStopOrKill(cause));
  // An hourly job does not explain a daily fault, nor a client's visit why a server was stopped.
  const isBystander = ({ isHourly, message }: Precursor<ComparedMessage>): boolean =>
    (isHourly && isDaily) ||
    (areStops &&
      message.parts[0].template.level === 'INFO' &&
      !message.event &&
      !!message.log.log.dialect.catalogue);
  const candidates = withoutOtherActions(
    findPrecursors(messages, comparison).filter(
      (precursor) => !isPartOfIncident(precursor) && !isBystander(precursor),
    ),
    occurrences,
    actionOf,
  );
  // A job logs many different lines, so each program keeps its strongest. The earliest may have caused the others.
  const precursors = candidates
    .filter(
      (precursor, index) =>
        candidates.findIndex((other) => sourceOf(other) === sourceOf(precursor)) === index,
    )
    .sort((a, b) => Number(a.isHourly) - Number(b.isHourly) || usualLeadMs(b) - usualLeadMs(a))
    .slice(0, MAX_MESSAGES);
  const isUnexplained = precursors.length === 0 && occurrences.every(({ cause }) => mayBeNetworkFault(cause));
  const traits = [
    isUnexplained ? await findConcurrentTrait(occurrences, comparison, logs, cluster, control) : undefined,
    ...precursors.map((precursor) => messageTrait(precursor, occurrences.length)),
    server && leaderChangeTrait(occurrences, server, cluster),
    timeOfDayTrait(localStarts),
  ];
  const names = [...skipped].map(({ log, node }) => [node, nameOf(log)].filter(Boolean).join('/'));
  return { traits: traits.filter((trait) => trait !== undefined), omitted: omissionText(names) };
}

function omissionText(skippedNames: readonly string[]): string | undefined {
  if (skippedNames.length === 0) return undefined;
  return t(
    'These logs were too large or too many to search in full for what the occurrences have in common: {0}.',
    shortList(skippedNames),
  );
}

/** Returns the text of a message, with `…` for its numbers. */
const templateOf = ({ parts: [{ template }] }: ComparedMessage): string =>
  shownTemplate(sharedText(template).split(' | ', 1)[0]?.trim() ?? '').replace(/^(?:… )+/, '');

/** Returns the command or unit, if a message logs an action on a host. */
const actionOf = (message: ComparedMessage): string | undefined =>
  isFromOtherProgram(message.log.log)
    ? readAction(templateOf(message).replaceAll('…', '0'))?.what
    : undefined;

/** Matches the program of a syslog message, after the host name: `backup[…]: `. */
const PROGRAM = /^(?:[\w.-]+ )?([\w./-]+)(?:\[…\])?: /;

/** Identifies the program or the known event behind a message. */
function sourceOf({ message }: Precursor<ComparedMessage>): string {
  const { log, event } = message;
  const program = isFromOtherProgram(log.log) ? PROGRAM.exec(templateOf(message))?.[1] : undefined;
  return `${log.node} ${event ?? program ?? log.log.uri}`;
}

const usualLeadMs = ({ leadTimes }: Precursor<ComparedMessage>): number =>
  leadTimes.map(({ ms }) => ms).sort((a, b) => a - b)[leadTimes.length >> 1] ?? 0;

/** Returns the logs that have dates and are not excerpts: the server's own first, then smallest first. */
function comparableLogs(
  logs: readonly DatedLog[],
  server: Server | undefined,
  { coverage, ensemble }: Cluster,
): DatedLog[] {
  const excerpts = new Set(coverage.partial.map(({ log }) => log.uri));
  const isOwn = ({ log, node }: DatedLog): number =>
    Number((ensemble.memberOf(log.uri)?.node.name ?? node) === server?.node);
  return logs
    .filter(
      ({ log, clock }) =>
        !log.quoted &&
        !excerpts.has(log.uri) &&
        clock.undated === undefined &&
        /local|utc/.test(log.dialect.timeBase),
    )
    .sort((a, b) => isOwn(b) - isOwn(a) || a.log.size - b.log.size);
}

const eventName = (event: KnownEvent): string =>
  ({
    snapshot: t('A snapshot'),
    purge: t('A purge of old snapshots'),
    'slow-ping': t('A slow ping reply'),
    retransmission: t('A TCP retransmission'),
  })[event];

function messageTrait(
  { message, occurrences, ordinary, leadTimes, windowMs, isHourly }: Precursor<ComparedMessage>,
  total: number,
): CommonTrait {
  const { event, log } = message;
  const template = templateOf(message);
  const quoted = isDecodedFormat(log.log.recognition.format.id)
    ? t('{0} (decoded)', quoteLog(template))
    : quoteLog(template);
  const subject = event ? eventName(event) : quoted;
  const maxLead = formatDuration(Math.ceil(Math.max(...leadTimes.map(({ ms }) => ms)) / 1000) * 1000);
  const frequency = frequencyText(occurrences.hits, occurrences.total, total);
  const at = locationAt(message, leadTimes[0]?.at);
  const sampled = formatRoughly(ordinary.total * windowMs);
  return {
    words: paragraph([
      t('{0} came at most {1} before {2}.', subject, maxLead, frequency),
      isHourly ? t('It comes every hour, usually with no incident.') : baselineText(ordinary.hits, sampled),
      t('This is a correlation, not a proven cause.'),
    ]),
    subject,
    template,
    ...(at && { at }),
  };
}

/** Suspects a follower's own host if it dropped out under several leaders that kept their other followers. */
function leaderChangeTrait(
  occurrences: readonly Incident[],
  server: Server,
  cluster: Cluster,
): CommonTrait | undefined {
  const singleDropouts = occurrences.filter(
    ({ kind, outages, cause }) => kind === 'follower-lost' && outages.length === 1 && isLossOfContact(cause),
  );
  const leaders = new Set(
    singleDropouts.flatMap(
      ({ from }) => leaderDuring({ from: instant(from - 1), to: instant(from) }, 0, cluster) ?? [],
    ),
  );
  if (leaders.size < 2 || leaders.has(server)) return undefined;
  return {
    words: t(
      '{0} dropped out under different leaders ({1}). Look at its own host and link first.',
      capitalised(serverName(server)),
      formatServerList([...leaders]),
    ),
  };
}

function timeOfDayTrait(local: readonly number[]): CommonTrait | undefined {
  const timeOfDay = (ms: number): string => new Date(ms).toISOString().slice(11, 16);
  const daily = commonPhase(local, DAY_MS);
  if (daily)
    return {
      words: t(
        'All began between {0} and {1}, on {2} different days. Look for a daily job.',
        timeOfDay(daily.from),
        timeOfDay(daily.to + 60_000),
        daily.periods,
      ),
    };
  const hourly = commonPhase(local, HOUR_MS);
  const minute = (ms: number): string => timeOfDay(ms).slice(2);
  return (
    hourly && {
      words: t(
        'All began between {0} and {1} past the hour, in {2} different hours. Look for an hourly job.',
        minute(hourly.from),
        minute(hourly.to + 60_000),
        hourly.periods,
      ),
    }
  );
}

function frequencyText(hits: number, compared: number, total: number): string {
  if (compared < total) return t('{0} of {1} occurrences compared', hits, compared);
  return hits === compared ? t('all {0}', compared) : t('{0} of {1}', hits, compared);
}

function baselineText(hits: number, sampled: string): string {
  if (hits === 0) return t('For comparison, it never came in {0} of normal operation.', sampled);
  if (hits === 1) return t('For comparison, it came once in {0} of normal operation.', sampled);
  return t('For comparison, it came {0} times in {1} of normal operation.', hits, sampled);
}
