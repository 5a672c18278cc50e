import { routineTest } from '../../facts/routine/routine.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import type { LogHits } from '../../protocol/correlation.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { allDatedLogs } from '../allLogs/sources.ts';
import { hasOrdinarySize } from './folderSize.ts';

const MAX_LOGS = 40;

/** Fills in {@link LogHits.routine}. In a large folder only server logs are tested, since others need counting. */
export async function withRoutineMarked(
  logs: readonly LogHits[],
  { cluster, serverIncidents }: ClusterIncidents,
  snapshot: Snapshot,
): Promise<LogHits[]> {
  const testsAll = await hasOrdinarySize(snapshot);
  const tested = testsAll
    ? await allDatedLogs(snapshot, {})
    : cluster.logs.filter(({ log }) => log.dialect.catalogue);
  const byUri = new Map(tested.map((dated) => [dated.log.uri, dated]));
  const candidates = logs.filter(({ uri, hits }) => hits.length > 0 && byUri.has(uri));
  const starts = (): Promise<number[]> => Promise.resolve(serverIncidents.map(({ from }) => from));
  const marked = new Map<string, LogHits>();
  await mapConcurrently(candidates.slice(0, testsAll ? Infinity : MAX_LOGS), 1, async (log) => {
    const dated = byUri.get(log.uri);
    const routine = dated && (await skipRoutine(log, dated, starts).catch(() => undefined));
    if (routine) marked.set(log.uri, { ...log, routine });
  });
  return logs.map((log) => marked.get(log.uri) ?? log);
}

/** Goes from the nearest record to the first that is not routine. Rejects with an I/O error. */
async function skipRoutine(
  { nearest, hits }: LogHits,
  dated: DatedLog,
  starts: () => Promise<number[]>,
): Promise<LogHits['routine']> {
  const isIndexed =
    dated.log.compressed?.isUnpacked() === true || dated.log.timeIndexIfBuilt?.() !== undefined;
  if (!nearest || !isIndexed) return undefined;
  const isRoutine = await routineTest(dated, starts);
  for (const hit of [nearest, ...hits.toSorted((a, b) => Math.abs(a.deltaMs) - Math.abs(b.deltaMs))]) {
    const record = hit.line === undefined ? undefined : await recordOnLine(dated.log, hit.line);
    if (!record || !isRoutine(record)) return hit === nearest ? undefined : { nearestOther: hit };
  }
  return {};
}
