import { type Interval, lengthOf } from '../../log/instant.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster, Server } from '../cluster.ts';
import { marksAround } from '../gaps/recordedMarks.ts';
import { findSourceGap } from '../gaps/sourceGap.ts';

/** A program that logs each second, as tcpmon does, leaves no longer gap. In ms. */
const MAX_SILENCE_MS = 2_500;
/** A log that ends this much later may only be in another time zone. */
const MIN_ZONE_ERROR_MS = 25 * MINUTE_MS;

/** Whether another program on a server's host logged after a moment, so that its files were collected later. */
export async function didHostLogAfter(server: Server, at: number, cluster: Cluster): Promise<boolean> {
  const { otherLogs = [], ensemble } = cluster;
  for (const { log, node, clock } of otherLogs) {
    const isOfHost = (ensemble.memberOf(log.uri)?.node.name ?? node) === server.node;
    // An unreadable file is reported elsewhere.
    const timeIndex = isOfHost ? await log.timeIndex().catch(() => undefined) : undefined;
    const last = timeIndex?.range && clock.toInstant(timeIndex.range.max);
    if (last !== undefined && at < last && last < at + MIN_ZONE_ERROR_MS) return true;
  }
  return false;
}

/** Whether another program on a server's host logged throughout a span. That host was then not suspended. */
export async function didHostKeepRunning(server: Server, span: Interval, cluster: Cluster): Promise<boolean> {
  const { logs, otherLogs = [], ensemble } = cluster;
  // In a wrong time zone, a steady log would seem to cover any span.
  const hasKnownZone = ({ clock }: DatedLog): boolean => !clock.zone.assumed;
  if (!server.logs.every(hasKnownZone)) return false;
  const isOfHost = ({ log, node }: DatedLog): boolean =>
    (ensemble.memberOf(log.uri)?.node.name ?? node) === server.node;
  const samples = logs.filter(({ log }) => log.dialect.connections?.fields);
  const witnesses = [...samples, ...otherLogs].filter(isOfHost).filter(hasKnownZone);
  const maxSilenceMs = Math.min(MAX_SILENCE_MS, lengthOf(span) / 2);
  for (const files of Map.groupBy(witnesses, ({ log }) => log.recognition.format.id).values()) {
    // An unreadable file is reported elsewhere.
    const marks = await marksAround(files, span).catch(() => []);
    if (marks.length > 0 && !findSourceGap(marks, span, maxSilenceMs)) return true;
  }
  return false;
}
