import { formatSessionId, readSessionId } from '../../zookeeper/ids.ts';
import type { ListedSession, SessionsAnswer, SessionsParams } from '../../protocol/session.ts';
import { otherNotes } from '../../protocol/incidents.ts';
import { incompleteTexts } from '../../protocol/omissions.ts';
import { incompleteLines } from '../../workspace/partlyRead.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import { ClientCounts } from './busiestClients.ts';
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
  { query, limit = DEFAULT_LIMIT, from = -Infinity, to = Infinity }: SessionsParams,
  { catalogue, nameOf, snapshot }: SessionLookup & { readonly snapshot?: Snapshot },
  signal?: AbortSignal,
): Promise<SessionsAnswer> {
  const index = await catalogue.ids();
  const ids = index.all;
  const matching =
    query === undefined || query.trim() === ''
      ? ids
      : catalogue.beginningWith(query, Math.max(limit, ids.length));
  const hasRange = Number.isFinite(from) || Number.isFinite(to);
  const listed: ListedSession[] = [];
  const clients = new ClientCounts();
  let visited = 0;
  for (const id of matching) {
    if (listed.length >= limit) break;
    if (++visited % BATCH_SIZE === 0) {
      await new Promise((resolve) => setImmediate(resolve));
      signal?.throwIfAborted();
    }
    const seen = catalogue.mentionsOf(id);
    const { first, last, address } = seen ?? {};
    if (hasRange && !(first && last && first.at <= to && last.at >= from)) continue;
    const text = formatSessionId(id);
    const client = catalogue.ensemble.addresses.clientOf(text);
    if (!first || first.at >= from) clients.add(address, client);
    listed.push({
      id: text,
      ...(client !== undefined && { client }),
      ...(address !== undefined && { address }),
      myid: readSessionId(id).myid,
      ...sharedMyids(id, catalogue),
      logs: seen?.logs ?? 0,
      lines: seen?.lines ?? 0,
      ...(first && { first: toSessionLocation(first, catalogue) }),
      ...(last && { last: toSessionLocation(last, catalogue) }),
    });
  }
  const inRange = hasRange ? new Set(listed.map(({ id }) => id)) : undefined;
  const omissions = catalogueOmissions(catalogue, nameOf);
  return {
    ...clients.finish(),
    sessions: listed,
    more: matching.length - visited,
    collisions: index
      .collisions()
      .map((group) => ({
        hash: readSessionId(group[0] ?? 0n).hash,
        ids: group.map(formatSessionId).filter((id) => inRange?.has(id) ?? true),
      }))
      .filter((group) => group.ids.length > 1),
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
