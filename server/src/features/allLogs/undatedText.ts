import { t } from '#translate';
import type { LogFile } from '../../files/logFile.ts';
import { isDescription, reportedLines } from '../../files/describedStates.ts';
import { knownLines } from '../../files/knownLines.ts';
import { plainText } from '../../log/copiedText.ts';
import type { UndatedMatch } from '../../protocol/merged.ts';
import { readBlock } from '../../reading/records/block.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import { decodeText } from '../../reading/text/decodeText.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { shortList } from '../../workspace/skippedFiles.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import { ownLines } from './filteredRecords.ts';
import { asWrittenNotes, type RecordFilter } from './recordFilter.ts';
import { shownText } from './rowText.ts';
import type { MergeSource } from './sources.ts';

const MAX_FILE_BYTES = 4 << 20;
const MAX_MATCHES = 20;
/** These files of a server have no text worth naming. */
const ONLY_A_NUMBER = /\/(?:myid|(?:accepted|current)Epoch)$/;

/** What a search found outside the merge, and sentences about what it did not cover. */
export interface UndatedSearch {
  readonly matches: UndatedMatch[];
  readonly notes: string[];
}

/**
 * Searches the text that has no place in the merge: files without dates, such as `zookeeper.out`, and the lines
 * before the first date of a log. Rejects with the signal's reason, or if the pattern runs away.
 */
export async function searchUndatedText(
  snapshot: Snapshot,
  sources: readonly MergeSource[],
  filter: RecordFilter,
  control: TaskControl = {},
): Promise<UndatedSearch> {
  const { grep, mask } = filter;
  if (!grep) return { matches: [], notes: [] };
  const { nameOf } = snapshot;
  const yielder = new Yielder(control);
  const matches: UndatedMatch[] = [];
  const skipped: string[] = [];
  const matching = new Set<string>();
  let count = 0;
  for (const [uri, read] of undatedTexts(snapshot, sources, filter)) {
    await yielder.yieldIfDue();
    const bytes = await read?.().catch(() => undefined);
    if (!bytes) skipped.push(nameOf(uri));
    const written = bytes?.length ? plainText(decodeText(bytes)).split('\n') : [];
    const lines = mask ? (await knownLines(written)).lines.map(mask) : written;
    for (const [line, isMatch] of (await grep.test(lines)).entries()) {
      if (isMatch) matching.add(nameOf(uri));
      if (isMatch && ++count <= MAX_MATCHES)
        matches.push({ uri, name: nameOf(uri), line, text: shownText(lines[line]?.trim() ?? '') });
    }
  }
  const notes = [
    count > 0 && t('Matches without a date: {0}, in {1}.', count, shortList([...matching])),
    skipped.length > 0 && t('Not searched: {0}.', shortList(skipped)),
    ...asWrittenNotes(filter, snapshot),
  ];
  return { matches, notes: notes.filter((note) => note !== false) };
}

type ReadText = () => Promise<Uint8Array | undefined>;

/** Lists the files with undated text, each with a way to read that text if there is one. */
function undatedTexts(
  snapshot: Snapshot,
  sources: readonly MergeSource[],
  filter: RecordFilter,
): Map<string, ReadText | undefined> {
  const texts = new Map<string, ReadText | undefined>();
  const whole = ({ read }: Pick<LogFile, 'read'>): ReadText | undefined =>
    filter.admitsUndated
      ? () => read(async (file) => (file.size > MAX_FILE_BYTES ? undefined : bytesAt(file, 0, file.size)))
      : undefined;
  for (const { uri, attachment, convertedUri } of snapshot.nonLogFiles)
    if (convertedUri === undefined && !ONLY_A_NUMBER.test(uri))
      texts.set(
        uri,
        attachment && isDescription(attachment) && filter.admitsUndated
          ? async () => Buffer.from((await reportedLines(attachment)).join('\n'))
          : attachment && whole(attachment),
      );
  // These are named with their own reasons.
  for (const { uri } of listUnreadFiles(snapshot)) if (!texts.get(uri)) texts.delete(uri);
  for (const log of [...snapshot.logs, ...snapshot.otherLogs])
    if (log.quoted) texts.delete(log.uri);
    else texts.set(log.uri, log.decoded ? undefined : whole(log));
  for (const uri of [...snapshot.notes, ...(snapshot.ensembleIfBuilt?.roster.copies.keys() ?? [])])
    texts.delete(uri);
  for (const source of sources) {
    const { uri, decoded, quoted } = source.log;
    for (const covered of [uri, uri.replace(/#.*/, '')]) texts.delete(covered);
    if (filter.admitsUndated && !decoded && !quoted) texts.set(uri, () => beforeFirstDate(source));
  }
  return texts;
}

/** Reads the lines above a log's first record. Those of other logs in the same file are left blank. */
async function beforeFirstDate({ log, timeIndex }: MergeSource): Promise<Uint8Array> {
  const { bytes, starts, stamps } = await log.read((file) => readBlock(file, log.dialect, timeIndex, 0));
  const above = bytes.subarray(0, starts[stamps.findIndex(Number.isFinite)]);
  return log.isOwn ? Buffer.from(ownLines(decodeText(above).split('\n'), log).join('\n')) : above;
}
