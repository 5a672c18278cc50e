import { formatSessionId, readSessionId } from '../../zookeeper/ids.ts';
import type { ListedSession, SessionsAnswer, SessionsParams } from '../../protocol/session.ts';
import { otherNotes } from '../../protocol/incidents.ts';
import { incompleteTexts } from '../../protocol/omissions.ts';
import { incompleteLines } from '../../workspace/partlyRead.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import {
  sharedMyids,
  toSessionLocation,
  type SessionLookup,
  catalogueNotes,
  catalogueOmissions,
} from './session.ts';

const DEFAULT_LIMIT = 1_000;
/** The number of sessions looked up before yielding to other requests. */
const BATCH_SIZE = 500;

/**
 * Answers `logLens.sessions` with the sessions in the logs and their hash collisions. Rejects with the
 * signal's reason.
 */
export async function sessions(
  { query, limit = DEFAULT_LIMIT }: SessionsParams,
  { catalogue, nameOf, snapshot }: SessionLookup & { readonly snapshot?: Snapshot },
  signal?: AbortSignal,
): Promise<SessionsAnswer> {
  const index = await catalogue.ids();
  const ids = index.all;
  const matching =
    query === undefined || query.trim() === ''
      ? Array.from(ids.subarray(0, limit))
      : catalogue.beginningWith(query, Math.max(limit, ids.length));
  const listed: ListedSession[] = [];
  for (const id of matching.slice(0, limit)) {
    if (listed.length % BATCH_SIZE === BATCH_SIZE - 1) {
      await new Promise((resolve) => setImmediate(resolve));
      signal?.throwIfAborted();
    }
    const seen = catalogue.mentionsOf(id);
    const client = catalogue.ensemble.addresses.clientOf(formatSessionId(id));
    listed.push({
      id: formatSessionId(id),
      ...(client !== undefined && { client }),
      myid: readSessionId(id).myid,
      ...sharedMyids(id, catalogue),
      logs: seen?.logs ?? 0,
      lines: seen?.lines ?? 0,
      ...(seen?.first ? { first: toSessionLocation(seen.first, catalogue) } : {}),
      ...(seen?.last ? { last: toSessionLocation(seen.last, catalogue) } : {}),
    });
  }
  const count = query === undefined || query.trim() === '' ? ids.length : matching.length;
  const omissions = catalogueOmissions(catalogue, nameOf);
  return {
    sessions: listed,
    more: count - listed.length,
    collisions: index.collisions().map((group) => ({
      hash: readSessionId(group[0] ?? 0n).hash,
      ids: group.map(formatSessionId),
    })),
    ...(catalogue.isCut && { isCut: true }),
    notes: [
      ...(snapshot ? incompleteLines(snapshot) : []),
      ...incompleteTexts({ omissions }),
      ...otherNotes({ omissions, notes: catalogueNotes(catalogue, nameOf) }),
    ],
    unread: snapshot ? listUnreadFiles(snapshot) : [],
    pending: catalogue.pending.map(({ uri }) => uri),
  };
}
