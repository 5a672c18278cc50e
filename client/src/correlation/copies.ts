import type { Correlation, Hit } from '#protocol';

/** Every server writes an identical copy of a log in this format. */
const REPLICATED_FORMAT = 'transaction-log';
/** Both ends of a connection capture the same packet within this time. */
const SAME_PACKET_MS = 100;

/**
 * Finds the logs whose nearest record duplicates that of another log, and maps their uris to the original's.
 *
 * Duplicates are replicated transactions, one packet in two captures, or the same line in two files of one
 * server. The same message from two servers in the same millisecond is not a duplicate.
 */
export function findCopies({ pivot, logs }: Pick<Correlation, 'pivot' | 'logs'>): Map<string, string> {
  const keyOf = ({ instant, text }: Hit, owner: string): string => `${owner} ${instant} ${text}`;
  const originals = new Map<string, string>();
  if (pivot.uri !== undefined)
    for (const owner of [REPLICATED_FORMAT, pivot.member?.name ?? pivot.node ?? pivot.uri])
      originals.set(keyOf(pivot, owner), pivot.uri);
  const copies = new Map<string, string>();
  for (const { uri, format, member, node, nearest } of logs) {
    if (!nearest) continue;
    const owner = format === REPLICATED_FORMAT ? REPLICATED_FORMAT : (member?.name ?? node ?? uri);
    const key =
      format === 'capture'
        ? `${Math.round(nearest.deltaMs / SAME_PACKET_MS)} ${nearest.text}`
        : keyOf(nearest, owner);
    const original = originals.get(key);
    if (original === undefined) originals.set(key, uri);
    else copies.set(uri, original);
  }
  return copies;
}
