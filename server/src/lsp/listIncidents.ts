import { orBackupUri } from '../files/captures/dataFileUris.ts';
import { rankingOf } from '../findings/groups.ts';
import { incidents } from '../findings/list/incidents.ts';
import type { IncidentsAnswer, IncidentsParams, IncidentsWithUnassigned } from '../protocol/index.ts';
import { timeNotes } from '../workspace/clocks/timeDoubts.ts';
import { dataCopiesOf } from '../workspace/dataCopies.ts';
import { reasonText } from '../workspace/nodes/ownerTexts.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import type { Context } from './context.ts';

/** Answers `logLens.incidents`. */
export async function listIncidents(
  { editor, followUp }: Context,
  params: IncidentsParams,
  signal: AbortSignal,
): Promise<IncidentsWithUnassigned> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  const answer = await incidents(snapshot, { ...params, isLocal: true }, { signal });
  void followUp.readForRoles(snapshot.ensembleIfBuilt?.partlyReadLogs ?? [], snapshot).catch(() => undefined);
  // In logs that keep growing, that would be repeated with each renewal.
  if (!editor.watcher.isGrowing) followUp.prepareSessions(snapshot);
  const unassigned = findUnassigned(snapshot, answer.notes);
  const notes = await timeNotes(snapshot, true);
  const dataCopies = dataCopiesOf(snapshot).length;
  const decodedFiles = findDecodedFiles(snapshot, answer);
  return {
    ...answer,
    ranking: rankingOf(answer),
    ...(decodedFiles.length > 0 && { decodedFiles }),
    ...(dataCopies > 0 && { dataCopies }),
    ...(notes.length > 0 && { timeNotes: notes }),
    ...(unassigned.length > 0 && { unassigned }),
  };
}

function findDecodedFiles({ logs }: Snapshot, answer: IncidentsAnswer): string[] {
  const decoded = new Set(logs.flatMap((log) => (log.decoded ? log.uri : [])));
  const evidence = [...answer.incidents, ...answer.problems].flatMap(({ lines, cause }) =>
    cause.at ? [...lines, cause.at] : lines,
  );
  return [...new Set(evidence.map(({ uri }) => uri))].filter(
    (uri) => decoded.has(uri) || decoded.has(orBackupUri(uri)),
  );
}

/** Pairs the logs whose server is unknown with the notes that say so. */
function findUnassigned(
  { ensembleIfBuilt, nameOf }: Snapshot,
  notes: readonly string[],
): { uri: string; note: string }[] {
  const roster = ensembleIfBuilt?.roster;
  return (roster?.unassignedLogs ?? []).flatMap(({ uri }) => {
    const reason = reasonText(roster?.owners.get(uri)?.reason, nameOf);
    const note = notes.find((text) => text.includes(reason) && text.includes(nameOf(uri)));
    return note === undefined ? [] : { uri, note };
  });
}
