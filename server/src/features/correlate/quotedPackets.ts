import { t } from '#translate';
import type { Cluster } from '../../facts/cluster.ts';
import { fileOf } from '../../files/partAt.ts';
import { endpointsIn, isSameEndpoint } from '../../log/endpoint.ts';
import type { Span } from '../../log/instant.ts';
import type { KeyLine, PivotHit } from '../../protocol/correlation.ts';
import { instantOf, readPacketRow } from './packetRow.ts';

/**
 * Finds the nearest packet of the pivot's connection among the rows pasted into notes. A row rarely has a date or
 * a time zone, so its ephemeral port must match, and its time of day in UTC or in the pivot's zone.
 */
export function findQuotedPacket(pivot: PivotHit, window: Span, { logs }: Cluster): KeyLine | undefined {
  const pivotLog = logs.find(({ log }) => log.uri === pivot.uri)?.log;
  const quoted = pivot.line === undefined ? undefined : pivotLog?.quoted?.get(pivot.line);
  const ends = endpointsIn(quoted ?? pivot.text);
  if (ends.length === 0) return undefined;
  const notes = new Map(logs.flatMap(({ log }) => (log.notesText ? [[fileOf(log.uri), log.notesText]] : [])));
  const title = t('a packet of this connection, matched by port and time of day');
  const packets = [...notes].flatMap(([uri, notesText]) =>
    notesText.split(/\r\n|\r|\n/).flatMap((row, line): KeyLine[] => {
      const packet = readPacketRow(row);
      if (!packet || !ends.some(({ endpoint }) => isSameEndpoint(endpoint, packet.socket))) return [];
      const { text } = packet;
      return [0, pivot.zoneOffsetMinutes]
        .flatMap((offset) => instantOf(packet, offset, pivot.instant) ?? [])
        .filter((instant) => window.from <= instant && instant <= window.to)
        .map((instant) => ({ uri, line, instant, deltaMs: instant - pivot.instant, count: 1, title, text }));
    }),
  );
  return packets.sort((a, b) => Math.abs(a.deltaMs) - Math.abs(b.deltaMs))[0];
}
