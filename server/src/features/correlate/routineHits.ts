import { routineTest } from '../../facts/routine/routine.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import type { LogHits } from '../../protocol/correlation.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';

const MAX_LOGS = 40;

/** Fills in {@link LogHits.routine} for the server logs whose nearest record is routine, such as `ruok`. */
export async function withRoutineMarked(
  logs: readonly LogHits[],
  datedLogs: readonly DatedLog[],
): Promise<LogHits[]> {
  const serverLogs = new Map(
    datedLogs.flatMap((dated) => (dated.log.dialect.catalogue ? [[dated.log.uri, dated] as const] : [])),
  );
  const candidates = logs.filter(({ uri, hits }) => hits.length > 0 && serverLogs.has(uri));
  const marked = new Map<string, LogHits>();
  await mapConcurrently(candidates.slice(0, MAX_LOGS), 1, async (log) => {
    const dated = serverLogs.get(log.uri);
    const routine = dated && (await skipRoutine(log, dated).catch(() => undefined));
    if (routine) marked.set(log.uri, { ...log, routine });
  });
  return logs.map((log) => marked.get(log.uri) ?? log);
}

/** Goes from the nearest record to the first that is not routine. Rejects with an I/O error. */
async function skipRoutine({ nearest, hits }: LogHits, dated: DatedLog): Promise<LogHits['routine']> {
  const isIndexed =
    dated.log.compressed?.isUnpacked() === true || dated.log.timeIndexIfBuilt?.() !== undefined;
  if (!nearest || !isIndexed) return undefined;
  const isRoutine = await routineTest(dated, () => Promise.resolve([]));
  for (const hit of [nearest, ...hits.toSorted((a, b) => Math.abs(a.deltaMs) - Math.abs(b.deltaMs))]) {
    const record = await recordOnLine(dated.log, hit.line ?? -1);
    if (!record || !isRoutine(record)) return hit === nearest ? undefined : { nearestOther: hit };
  }
  return {};
}
