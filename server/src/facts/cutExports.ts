// An export that was cut at a limit begins or ends at a random line, so what is missing there proves nothing.
import { t } from '#translate';
import { fileOf } from '../files/partAt.ts';
import { cached } from '../log/cached.ts';
import type { Span } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { Certainty } from '../protocol/incidents.ts';
import { MINUTE_MS } from '../protocol/units.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import type { Cluster } from './cluster.ts';
import { serverName } from './names.ts';
import type { ServerOutage } from './state/outages/outages.ts';

/** A start or an election may take this long without any fault, in ms. */
const MARGIN_MS = MINUTE_MS;

/** The time that a cut export covers. An edge that was not cut is infinite. */
async function edgesOf(logs: readonly DatedLog[]): Promise<Span> {
  let from = Infinity;
  let to = -Infinity;
  for (const { log, clock } of logs) {
    const range = (await log.timeIndex().catch(() => undefined))?.range;
    if (!range) continue;
    from = Math.min(from, clock.toInstant(range.min));
    to = Math.max(to, clock.toInstant(range.max));
  }
  return { from, to: logs[0]?.log.compressed?.cut?.() === 'start' ? Infinity : to };
}

const edgesByFile = cached(async ({ logs, otherLogs = [] }: Cluster): Promise<Map<string, Span>> => {
  const cut = [...logs, ...otherLogs].filter(({ log, clock }) => log.compressed?.cut?.() && !clock.undated);
  const edges = new Map<string, Span>();
  for (const [file, own] of Map.groupBy(cut, ({ log }) => fileOf(log.uri)))
    edges.set(file, await edgesOf(own));
  return edges;
});

interface Incident extends Span {
  readonly primary: ServerOutage & { readonly cause: { readonly id: string; readonly certainty: Certainty } };
}

/** Leaves out the incidents at the edge of a cut export whose cause no line proves, and records that. */
export async function withoutCutEdges<Item extends Incident>(
  incidents: readonly Item[],
  cluster: Cluster,
): Promise<Item[]> {
  const edges = await edgesByFile(cluster);
  return incidents.filter((incident) => {
    const { server, isOpen, cause } = incident.primary;
    const isAtEdge = ({ from, to }: Span): boolean => {
      if (isOpen && incident.from >= to - MARGIN_MS) return true;
      // The rest of a long outage is a fact, as long as no cause is claimed.
      const isShown = isUnknownCause(cause) && incident.to > from + MARGIN_MS;
      return incident.from <= from + server.timeoutMs && !isShown;
    };
    if (cause.certainty === 'proven' || ![...edges.values()].some(isAtEdge)) return true;
    const note = t('Whether and why {0} was out is unknown where the export is cut.', serverName(server));
    cluster.omissions.add(note, incident);
    return false;
  });
}
