import { ProgressType } from 'vscode-languageserver/node';
import { incidents } from '../features/incidents/incidents.ts';
import { isSlowToAnalyse, newestIncidents } from '../features/incidents/newestIncidents.ts';
import type {
  IncidentsParams,
  IncidentsWithUnassigned,
  NewestIncidents,
  PartialResultOptions,
} from '../protocol/index.ts';
import { reasonText } from '../workspace/nodes/ownerTexts.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import type { Context } from './context.ts';

/**
 * Answers `logLens.incidents`. With large logs and a `partialResultToken`, it sends the newest incidents
 * first.
 */
export async function listIncidents(
  { editor, followUp, connection }: Context,
  { partialResultToken, ...params }: IncidentsParams & PartialResultOptions,
  signal: AbortSignal,
): Promise<IncidentsWithUnassigned> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  const answered = new AbortController();
  if (partialResultToken !== undefined && isSlowToAnalyse(snapshot))
    void sendNewest(connection, partialResultToken, snapshot, answered.signal);
  const answer = await incidents(snapshot, params, { signal }).finally(() => answered.abort());
  void followUp.readForRoles(snapshot.ensembleIfBuilt?.partlyReadLogs ?? [], snapshot).catch(() => undefined);
  followUp.prepareSessions(snapshot);
  const unassigned = findUnassigned(snapshot, answer.notes);
  return { ...answer, ...(unassigned.length > 0 && { unassigned }) };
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

/**
 * Sends the newest incidents, unless the complete answer comes first. Errors are ignored, because that answer
 * reports unreadable logs.
 */
async function sendNewest(
  connection: Context['connection'],
  token: string | number,
  snapshot: Snapshot,
  signal: AbortSignal,
): Promise<void> {
  try {
    const newest = await newestIncidents(snapshot, { signal });
    if (newest?.incidents.length && !signal.aborted)
      await connection.sendProgress(NEWEST_INCIDENTS_PROGRESS, token, newest);
  } catch {
    return;
  }
}

const NEWEST_INCIDENTS_PROGRESS = new ProgressType<NewestIncidents>();
