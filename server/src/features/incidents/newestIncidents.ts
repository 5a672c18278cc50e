import type { LogFile } from '../../files/logFile.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import type { NewestIncidents } from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { newestParts } from '../../workspace/newestParts.ts';
import { isReadWhole } from '../../workspace/nodes/logFacts.ts';
import { readServerLogs } from '../../workspace/readServerLogs.ts';
import { Snapshot } from '../../workspace/snapshot.ts';
import { toProtocolIncident, toProtocolSpan } from './incidents.ts';

/**
 * With at least this many unread bytes, the newest incidents are shown first. Smaller logs can be read
 * completely in about the time that this preview takes.
 */
const MIN_UNREAD_BYTES = 1e9;
/** How much of each server's logs is read. */
const NEWEST_BYTES = 64 << 20;
/** An incident this soon after the first line that was read may have its cause before that line. */
const MARGIN_MS = 300_000;

const isServerLog = ({ dialect }: LogFile): boolean => dialect.catalogue !== undefined;

/** Whether finding all incidents will take long enough to show the newest ones first. */
export const isSlowToAnalyse = ({ logs }: Snapshot): boolean =>
  logs.reduce((sum, log) => sum + (isServerLog(log) && !isReadWhole(log) ? log.size : 0), 0) >=
  MIN_UNREAD_BYTES;

/**
 * Finds the incidents in the newest `bytes` of each server's logs. Returns undefined if the newest log of a
 * server is still compressed. Rejects with an I/O error or the signal's reason.
 */
export async function newestIncidents(
  snapshot: Snapshot,
  control: TaskControl = {},
  bytes = NEWEST_BYTES,
): Promise<NewestIncidents | undefined> {
  const parts = await newestParts(snapshot.logs.filter(isServerLog), bytes);
  if (parts.some(({ logs }) => logs.length === 0)) return undefined;
  const others = snapshot.logs.filter((log) => !isServerLog(log));
  // This snapshot must not share its results with the snapshot of the whole logs.
  const newest = new Snapshot(
    { logs: [...parts.flatMap(({ logs }) => logs), ...others], unusable: snapshot.nonLogFiles },
    { ...snapshot.context, servers: { serverOfLog: undefined }, complete: undefined },
  );
  await readServerLogs(newest);
  const truncatedLogs = parts.flatMap(({ logs, isCut }) => (isCut ? logs.slice(-1) : []));
  const results = await mapConcurrently(await newest.ensembles(control.signal), 1, async (ensemble) => {
    const { cluster, serverIncidents } = await findIncidents(ensemble, control);
    const { roster, clocks } = cluster.ensemble;
    const starts = truncatedLogs.map(({ uri }) => {
      const first = roster.factsByLog.get(uri)?.first;
      return (first === undefined ? undefined : clocks.get(uri)?.toInstant(first)) ?? -Infinity;
    });
    const complete = serverIncidents.filter(({ from }) => from >= Math.max(...starts) + MARGIN_MS);
    const incidents = await mapConcurrently(complete, 1, (loss) =>
      toProtocolIncident(loss, cluster, control),
    );
    return { incidents, offset: toProtocolSpan(cluster).zoneOffsetMinutes };
  });
  return {
    incidents: results
      .flatMap(({ incidents }) => incidents)
      .map(({ from, kind, title, words }) => ({ from, kind, title, words }))
      .sort((a, b) => a.from - b.from),
    zoneOffsetMinutes: results[0]?.offset ?? 0,
  };
}
