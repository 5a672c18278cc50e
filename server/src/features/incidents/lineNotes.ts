import { t } from '@vscode/l10n';
import type { Cluster } from '../../facts/cluster.ts';
import { textOfRecord } from '../../facts/evidence.ts';
import { allRecords, isPastedText, shortExcerpts } from '../../facts/excerpts/shortExcerpts.ts';
import { whyHarmless } from '../../facts/messages/harmless.ts';
import type { MessageKind } from '../../facts/messages/messages.ts';
import { type LogRecord, weightOf } from '../../log/record.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { shortened } from '../text/shortened.ts';

const MAX_NOTES = 5;
const MAX_QUOTE_LENGTH = 100;
/** With at most this many records, all are explained, because the user must have picked each on purpose. */
const FEW_RECORDS = 3;

/** Kinds of messages that indicate trouble although ZooKeeper logs them at level INFO. */
const NOTABLE_KINDS: ReadonlySet<string | undefined> = new Set<MessageKind>([
  'snapshot-invalid',
  'session-expired',
  'session-refused',
  'client-ahead-of-server',
  'election-waiting',
]);

/**
 * Explains the lines of a short excerpt, and says which are harmless. Used if no incident or problem was
 * found.
 */
export async function lineNotes(cluster: Cluster): Promise<string[]> {
  // A user who pastes a whole server start also wants its warnings explained.
  const isPasted = isPastedText(cluster);
  const logs = (isPasted ? cluster.servers : shortExcerpts(cluster)).flatMap((server) => server.logs);
  const records = (await Promise.all(logs.map(({ log }) => allRecords(log)))).flat();
  const warnings = records.filter(({ level }) => weightOf(level) >= weightOf('WARN'));
  const others = records.filter(
    (record) =>
      !warnings.includes(record) && (NOTABLE_KINDS.has(record.kind) || whyHarmless(record) !== undefined),
  );
  const chosen = [...warnings, ...others, ...(records.length <= FEW_RECORDS ? records : [])];
  const notes = new Map<string, { readonly text: string; readonly isHarmless: boolean }>();
  for (const record of chosen) {
    const reason = whyHarmless(record);
    const meaning =
      reason ??
      whyExpired(record, records) ??
      whyClosed(record) ??
      record.explanation ??
      (isPasted && warnings.includes(record)
        ? t('This message is not known, so it may or may not matter.')
        : undefined);
    if (meaning === undefined || notes.has(meaning)) continue;
    const quote = quoteLog(shortened(textOfRecord(record), MAX_QUOTE_LENGTH));
    const text = reason ? t('{0} is harmless. {1}', quote, reason) : t('{0}: {1}', quote, meaning);
    notes.set(meaning, { text, isHarmless: reason !== undefined });
  }
  const explained = [...notes.values()].sort((a, b) => Number(a.isHarmless) - Number(b.isHarmless));
  return [...clientPortNotes(records), ...explained.slice(0, MAX_NOTES).map(({ text }) => text)];
}

/**
 * Warns of a missing client port. From 3.5, a server starts without one. Its server.N line may set one, which
 * only a later log line shows.
 */
function clientPortNotes(records: readonly LogRecord[]): string[] {
  const isUnset = (key: string): boolean => records.some(({ message }) => message === `${key} is not set`);
  const isBound = records.some(({ kind }) => kind === 'client-port-bound');
  return isUnset('clientPort') && isUnset('secureClientPort') && !isBound
    ? [
        t(
          'The configuration has no clientPort, and these lines show no client port being opened. Unless the server.N line of this server ends in ";2181" or another port, clients cannot connect. Set clientPort then.',
        ),
      ]
    : [];
}

/** Explains a failed client connection by its exception, where the catalogue's meaning is too general. */
function whyClosed({ kind, message, fields }: LogRecord): string | undefined {
  const text = `${message} ${fields['exception'] ?? ''}`;
  if (kind !== 'client-connection-failed' || text.includes('ZooKeeperServer not running')) return undefined;
  return /session 0x0\b.{0,80}(?:Unreasonable length|Len error)/.test(text)
    ? t(
        'What connected to the client port did not send a valid session request. Look for a Kafka client, a probe or a scanner that was given this port. Do not raise jute.maxbuffer.',
      )
    : t('The server closed a client connection because of this error.');
}

/** Explains a session's expiry if the previous line about it shows that the client closed its connection. */
function whyExpired(expiry: LogRecord, records: readonly LogRecord[]): string | undefined {
  const id = expiry.kind === 'session-expired' ? expiry.fields['sessionId'] : undefined;
  const last = records.findLast(
    (record) =>
      record.line < expiry.line &&
      record.kind !== 'client-disconnected' &&
      textOfRecord(record).includes(String(id)),
  );
  return id !== undefined && last?.kind === 'client-hung-up'
    ? t(
        'The client closed its connection without closing its session, and did not reconnect in time. A program that exits without calling close() does that.',
      )
    : undefined;
}
