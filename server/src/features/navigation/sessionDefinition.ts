import type { Location } from 'vscode-languageserver-types';
import { isLog } from '../../files/logFile.ts';
import { lineText } from '../../reading/records/lineText.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { SessionCatalogue, SessionMention } from '../../workspace/sessions/sessionCatalogue.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

const CREATION_KINDS: ReadonlySet<string> = new Set(['created', 'established', 'requested']);

/**
 * Finds the line on which a session was established, or else its first mention. Large logs are read only if
 * the others lack it. Rejects with the signal's reason.
 */
export async function sessionDefinition(
  id: bigint,
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<Location[]> {
  let catalogue = await snapshot.sessions.all(control);
  let mention = creationMention(id, catalogue);
  if (!mention && catalogue.pending.length > 0) {
    await snapshot.sessions.settled(control.signal);
    catalogue = await snapshot.sessions.all(control);
    mention = creationMention(id, catalogue);
  }
  mention ??= catalogue.mentionsOf(id)?.first;
  if (!mention) return [];
  const { uri, line, byteOffset } = mention;
  const log = snapshot.findAny(uri);
  if (!log || !isLog(log)) return [];
  const text = await log.read((source) => lineText(source, byteOffset));
  const idToken = log.dialect.ids?.(text).find((token) => token.kind === 'session' && token.id === id);
  const { start, end } = idToken ?? { start: 0, end: 0 };
  return [{ uri, range: { start: { line, character: start }, end: { line, character: end } } }];
}

/** Returns the first record that shows the creation of a session. */
export const creationMention = (id: bigint, catalogue: SessionCatalogue): SessionMention | undefined =>
  catalogue.life(id).find(({ kind }) => CREATION_KINDS.has(kind));
