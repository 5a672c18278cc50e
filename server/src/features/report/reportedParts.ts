// Converts servers, pauses and clocks to the plain data of a report.
import { isAnonymous, type Server, type ServerPause } from '../../facts/cluster.ts';
import { readPauseLengths, statisticsOf } from '../../facts/pauses/pauseStatistics.ts';
import { findLogOrDataFile } from '../../files/captures/dataFilesAround.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { type Instant, instant, type Interval } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import type { GcVerdict, Highlight } from '../../protocol/correlation.ts';
import type { IncidentLine } from '../../protocol/incidents.ts';
import type { ReportedClock, ReportedLine, ReportedPauses, ReportedServer } from '../../protocol/report.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { highlightsIn } from '../correlate/highlights.ts';
import { toProtocolPause } from '../correlate/whatHappened.ts';
import { addressOf, rolesIn } from '../servers/serverRoles.ts';

export function toReportedServer(
  server: Server,
  { cluster, history }: ClusterIncidents,
  span: Interval,
  serverPauses: readonly ServerPause[],
  evidence: readonly IncidentLine[],
): ReportedServer {
  const { node, myid } = server;
  const nodePauses = serverPauses.filter((pause) => pause.server === server);
  const address = addressOf(server, cluster);
  const highlights = highlightsIn(cluster, span, { instant: span.from, at: undefined }, nodePauses, [server]);
  return {
    node,
    ...(myid === undefined ? {} : { myid }),
    ...(address === undefined ? {} : { address }),
    ...(isAnonymous(server) && { anonymous: true }),
    roles: rolesIn(server, span, history),
    still: nodePauses.map(toProtocolPause),
    lines: toReportedLines([...highlights, ...evidence.filter((line) => line.node === node)], cluster.logs),
  };
}

/** Rejects with the signal's reason. */
export async function toReportedPauses(
  { node, writerName, words, pauses, logs }: GcVerdict,
  span: Interval,
  allLogs: readonly DatedLog[],
  control: TaskControl,
): Promise<ReportedPauses> {
  const gcLogs = allLogs.filter(({ log }) => logs.includes(log.uri));
  const statistics = statisticsOf(await readPauseLengths(gcLogs, control));
  const within = pauses.filter(({ from, to }) => to >= span.from && from <= span.to);
  const [longest] = [...within].sort((a, b) => b.to - b.from - (a.to - a.from));
  return {
    ...(node === undefined ? {} : { node }),
    ...(writerName !== undefined && { writerName }),
    words,
    count: within.length,
    ...(longest ? { longest: { from: longest.from, to: longest.to, text: longest.text } } : {}),
    ...(statistics && { statistics }),
  };
}

/** Returns the distinct lines in time order. */
function toReportedLines(
  candidates: readonly (Highlight | IncidentLine)[],
  logs: readonly DatedLog[],
): ReportedLine[] {
  const lines = new Map<string, ReportedLine>();
  for (const candidate of candidates) {
    const { uri, line, instant: at, text } = candidate;
    const log = findLogOrDataFile(logs, uri);
    const key = `${uri}:${line}`;
    if (!log || lines.has(key)) continue;
    const title = candidate.title === undefined ? {} : { title: candidate.title };
    lines.set(key, {
      uri,
      line,
      instant: at,
      written: originalTimestamp(at as Instant, log),
      ...title,
      text,
    });
  }
  return [...lines.values()].sort((a, b) => a.instant - b.instant);
}

/** Formats a time as the log wrote it: on its own clock, and with a time zone only if the log has one. */
function originalTimestamp(at: Instant, { log, clock }: DatedLog): string {
  const baseClock = clock.uncorrected ?? clock;
  const onOwnClock = instant(baseClock.toInstant(clock.toStamp(at)) + baseClock.offsetMs);
  if (log.dialect.timeBase !== 'local') return formatMoment(onOwnClock, clock.zone.name);
  return new Date(clock.toStamp(at)).toISOString().slice(0, -1).replace('T', ' ');
}

export const toReportedClock = ({ log: { uri }, clock, node }: DatedLog): ReportedClock => ({
  uri,
  ...(node === undefined ? {} : { node }),
  zone: clock.zone.name,
  reason: clock.undated ?? clock.zone.reason,
  offsetMs: clock.offsetMs,
});
