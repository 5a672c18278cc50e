import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import { exceptionTexts } from '../../zookeeper/exceptions/readException.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { textOfRecord } from '../../facts/evidence.ts';
import { type Excerpt, type ExcerptRecord, excerptsOf } from '../../facts/excerpts/excerptRecords.ts';
import { httpInServerId, whyHarmless } from '../../facts/messages/harmless.ts';
import type { MessageKind } from '../../facts/messages/messages.ts';
import { maskedText } from '../../facts/messages/repeatedWarnings.ts';
import { only } from '../../log/lists.ts';
import { isWarning, type LogRecord, weightOf } from '../../log/record.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';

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
 * found. `isAlone` is false beside whole logs, where an unknown warning is not what the user asks about.
 */
export async function lineNotes(cluster: Cluster, isAlone = true): Promise<string[]> {
  const excerpts = await excerptsOf(cluster);
  const records = excerpts.flatMap(recordsToExplain);
  const warnings = records.filter(isWarning);
  const others = records.filter(
    (record) =>
      !warnings.includes(record) && (NOTABLE_KINDS.has(record.kind) || whyHarmless(record) !== undefined),
  );
  const chosen = [...warnings, ...others, ...(records.length <= FEW_RECORDS ? records : [])];
  const notes = new Map<string, { readonly text: string; readonly isHarmless: boolean }>();
  for (const record of chosen) {
    const reason = sentences(whyHarmless(record), whoSentHttp(record, records)) || undefined;
    const meaning =
      reason ??
      meaningOf(record) ??
      (isAlone && excerpts.length === 1 && warnings.includes(record) ? unknownMeaning() : undefined);
    if (meaning === undefined || notes.has(meaning)) continue;
    const quote = quoteOf(record);
    const text = reason ? t('{0} is harmless. {1}', quote, reason) : t('{0}: {1}', quote, meaning);
    notes.set(meaning, { text, isHarmless: reason !== undefined });
  }
  const explained = [...notes.values()].sort((a, b) => Number(a.isHarmless) - Number(b.isHarmless));
  return [...clientPortNotes(records), ...explained.slice(0, MAX_NOTES).map(({ text }) => text)];
}

/** Quotes each kind of error or known warning in a short excerpt of which no finding cites a line, errors first. */
export async function uncitedLineNotes(
  cluster: Cluster,
  isCited: (record: ExcerptRecord) => boolean,
  isWanted: (record: ExcerptRecord) => boolean,
): Promise<string[]> {
  const warnings = (await excerptsOf(cluster)).flatMap(recordsToExplain).filter(isWarning);
  const kindOf = (record: ExcerptRecord): string =>
    `${record.level} ${meaningOf(record) ?? maskedText(textOfRecord(record))}`;
  const uncited = [...Map.groupBy(warnings, kindOf).values()]
    .filter((alike) => !alike.some(isCited))
    .flatMap((alike) => alike.find((record) => isWanted(record) && whyHarmless(record) === undefined) ?? []);
  const errors = uncited.filter(isError);
  const knownWarnings = uncited.filter((record) => !isError(record) && meaningOf(record) !== undefined);
  return [...errors, ...knownWarnings]
    .slice(0, Math.max(errors.length, MAX_NOTES))
    .map((record) => t('{0}: {1}', quoteOf(record), meaningOf(record) ?? unknownMeaning()));
}

export const isError = ({ level }: LogRecord): boolean => weightOf(level) >= weightOf('ERROR');

const unknownMeaning = (): string => t('This message is not known, so it may or may not matter.');

const quoteOf = (record: ExcerptRecord): string =>
  quoteLog(truncatedToWidth(textOfRecord(record), MAX_QUOTE_LENGTH));

/** Returns the records of a server. `remainingLines.ts` explains those of other programs. */
const recordsToExplain = ({ server, records }: Excerpt): readonly ExcerptRecord[] => (server ? records : []);

/** Says what a message and its exception mean. */
function meaningOf(record: ExcerptRecord): string | undefined {
  const { exception, explanation, kind, namesZooKeeper } = record;
  const isOwn = exception && (kind !== undefined || namesZooKeeper || exception.actor !== undefined);
  return (
    sentences(
      whyClosed(record) ?? explanation,
      isOwn && exceptionTexts(exception, exception.actor).meaning,
    ) || undefined
  );
}

/** Whether a short excerpt has a warning that nothing explains, which rules out an all-clear. */
export const hasUnexplainedLines = async (cluster: Cluster): Promise<boolean> =>
  (await excerptsOf(cluster))
    .flatMap(recordsToExplain)
    .some((record) => isWarning(record) && (whyHarmless(record) ?? meaningOf(record)) === undefined);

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

/** Names the address that connected to the election port just before an HTTP request arrived there. */
function whoSentHttp(
  { message, uri, at }: ExcerptRecord,
  records: readonly ExcerptRecord[],
): string | undefined {
  if (!httpInServerId(message)) return undefined;
  const connections = records.filter(
    (other) =>
      other.kind === 'peer-connecting' &&
      other.uri === uri &&
      other.at <= at &&
      at - other.at <= SAME_EVENT_MS,
  );
  const address = only(connections)?.fields['address'];
  return address === undefined ? undefined : t('It came from {0}.', quoteLog(String(address)));
}
