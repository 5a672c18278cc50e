// A pasted packet rarely has a date or a time zone. Its port shows its connection, and that shows when it was sent.
import { t } from '#translate';
import type { CorrelationStart } from '../../correlation/correlateLogs.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { connectionsOf, MAX_LEAD_MS } from '../../facts/links/connections.ts';
import { capturesOf } from '../../facts/links/usableCaptures.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { isLog } from '../../files/logFile.ts';
import { readNotes } from '../../files/notes.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { endpointsIn, isSameEndpoint } from '../../log/endpoint.ts';
import { instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { offsetMinutes } from '../../log/zone.ts';
import type { CorrelateParams } from '../../protocol/correlation.ts';
import { SECOND_MS, ZONE_STEP_MS } from '../../protocol/units.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { instantOf, type PacketRow, readPacketRow } from './packetRow.ts';

/**
 * Finds where a correlation from a row of Wireshark or tcpdump starts. Undefined for any other line, and if no log has
 * its connection. Rejects with the signal's reason.
 */
export async function startAtPacketRow(
  snapshot: Snapshot,
  { uri, line, text }: Extract<CorrelateParams, { uri: string }>,
  control: TaskControl = {},
): Promise<CorrelationStart | undefined> {
  const file = snapshot.findAny(uri);
  const log = file && isLog(file) ? file : undefined;
  const content = log
    ? log.notesText
    : (text ?? file?.unsavedText ?? (await readNotes(uri, snapshot.bundles).catch(() => undefined)));
  const row = readPacketRow(content?.split(/\r\n|\n|\r/, line + 1)[line] ?? '');
  if (!row) return undefined;
  for (const ensemble of await snapshot.ensembles()) {
    const { cluster } = await findIncidents(ensemble, control);
    const start = (await startInCapture(row, cluster)) ?? (await startAtConnection(row, cluster));
    if (start) return start;
  }
  return undefined;
}

/** Finds the packet with the row's number. The captures of both ends may have one of that connection there. */
async function startInCapture(row: PacketRow, cluster: Cluster): Promise<CorrelationStart | undefined> {
  if (row.number === undefined) return undefined;
  const line = row.number - 1;
  const starts: CorrelationStart[] = [];
  for (const { log } of capturesOf(cluster)) {
    const record = await recordOnLine(log, line).catch(() => undefined);
    if (record?.line !== line) continue;
    const hasSocket = endpointsIn(record.message).some(({ endpoint }) =>
      isSameEndpoint(endpoint, row.socket),
    );
    const apartMs = (instantOf(row, 0, record.stamp) ?? record.stamp) - record.stamp;
    const fitsTime = Math.abs(apartMs - Math.round(apartMs / ZONE_STEP_MS) * ZONE_STEP_MS) < SECOND_MS;
    if (hasSocket && fitsTime) starts.push({ log, line, isCopy: true });
  }
  return only(starts);
}

/** Dates a row by the start or the loss of its connection. If its time fits neither, it starts at their line. */
async function startAtConnection(row: PacketRow, cluster: Cluster): Promise<CorrelationStart | undefined> {
  const ends = (await connectionsOf(cluster)).endsFrom(row.socket);
  const zones = new Set(['UTC', ...cluster.logs.map(({ clock }) => clock.zone.name)]);
  const readings = ends
    .flatMap(({ start, lines }) => [...lines.slice(0, 1), ...(start ? [start] : [])])
    .flatMap((line) =>
      [...zones].flatMap((zone) => {
        const at = instantOf(row, offsetMinutes(zone, line.at), line.at);
        return at === undefined ? [] : { at: instant(at), zone, distanceMs: Math.abs(at - line.at) };
      }),
    );
  const [best] = readings
    .filter(({ distanceMs }) => distanceMs <= MAX_LEAD_MS)
    .sort((a, b) => a.distanceMs - b.distanceMs);
  if (best) {
    const zone = {
      name: best.zone,
      reason: t('because it fits the connection with that port'),
      assumed: false,
    };
    return { time: { from: best.at, to: best.at, lengthMs: 0, text: row.text, zone } };
  }
  const end = only(ends);
  const line = end?.lines[0] ?? end?.start;
  const log = cluster.logs.find((dated) => dated.log.uri === line?.uri)?.log;
  return line && log && { log, line: line.line, isCopy: true };
}
