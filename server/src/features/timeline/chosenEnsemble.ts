import { sourceUriOf } from '../../protocol/documentUris.ts';
import type { EnsembleChoice } from '../../protocol/ensembleChoice.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { readServerLogs } from '../../workspace/readServerLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/**
 * Returns the logs of the ensemble that a timeline or chart should show. That is the one named `ensemble`, or
 * else the one that has the log `uri`. Rejects with the signal's reason.
 */
export async function chosenEnsemble(
  snapshot: Snapshot,
  { ensemble, uri }: EnsembleChoice,
  { signal }: TaskControl,
): Promise<Snapshot> {
  await readServerLogs(snapshot);
  const all = await snapshot.ensembles(signal);
  const around = snapshot.forLog(uri && sourceUriOf(uri));
  return all.find(({ ensembleName }) => ensembleName === ensemble) ?? around.knownEnsembles[0] ?? snapshot;
}
