import { withDataFilesAround } from '../../files/captures/dataFilesAround.ts';
import { incidentsIfReady } from '../../incidents/incidents.ts';
import { instant } from '../../log/instant.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The next question is probably about one of this many latest incidents. */
const MAX_INCIDENTS = 8;
/** A correlation near the start of an incident reads packets this far from it. */
const MARGIN_MS = 45_000;

/**
 * Caches the captures and tcpmon data around the incidents, if this process had to extract them. A question about
 * another incident then extracts nothing. Never rejects.
 */
export async function readAhead(snapshot: Snapshot): Promise<void> {
  for (const ensemble of snapshot.knownEnsembles) {
    const found = incidentsIfReady(ensemble);
    const logs = found?.cluster.logs.filter(({ log }) => log.decoded?.readAhead) ?? [];
    for (const { from } of found?.serverIncidents.slice(-MAX_INCIDENTS) ?? []) {
      const span = { from: instant(from - MARGIN_MS), to: instant(from + MARGIN_MS) };
      for (const { log, clock } of await withDataFilesAround(logs, span))
        await log.decoded
          ?.readAhead?.({ from: clock.toStamp(span.from), to: clock.toStamp(span.to) })
          .catch(() => undefined);
    }
  }
}
