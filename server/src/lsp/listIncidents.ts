import { ProgressType } from 'vscode-languageserver/node';
import { incidents } from '../features/incidents/incidents.ts';
import { isSlowToAnalyse, newestIncidents } from '../features/incidents/newestIncidents.ts';
import type {
  IncidentsAnswer,
  IncidentsParams,
  NewestIncidents,
  PartialResultOptions,
} from '../protocol/index.ts';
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
): Promise<IncidentsAnswer> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  const answered = new AbortController();
  if (partialResultToken !== undefined && isSlowToAnalyse(snapshot))
    void sendNewest(connection, partialResultToken, snapshot, answered.signal);
  const answer = await incidents(snapshot, params, { signal }).finally(() => answered.abort());
  void followUp.readForRoles(snapshot.ensembleIfBuilt?.partlyReadLogs ?? [], snapshot).catch(() => undefined);
  followUp.prepareSessions(snapshot);
  return answer;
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
