import type { LogFile } from '../../../files/logFile.ts';
import { alreadyRead, readOnce } from '../../../files/passResults.ts';
import { lineAt } from '../../../files/slices/sliceText.ts';
import type { Clock } from '../../../log/clock.ts';
import { type Instant, instant, stamp } from '../../../log/instant.ts';
import { sharedEventKey } from '../../../log/sharedEvent.ts';
import type { LoggedCommit, ServerFacts } from '../../../passes/serverFacts.ts';
import type { TimeIndex } from '../../../reading/indexing/timeIndex.ts';
import { findText, type OnLines, type SearchRange } from '../../../reading/search/findText.ts';
import { yieldingSource } from '../../../reading/source/byteSource.ts';

/** The commit of a new session in a server log. All servers of an ensemble log it within milliseconds. */
export interface Commit {
  readonly session: string;
  /** When it was logged, according to `clock`. */
  readonly at: Instant;
  readonly log: LogFile;
  readonly clock: Clock;
  readonly byteOffset: number;
}

/** The unread middle of a log is searched in full up to this size, and sampled if it is larger. */
const MAX_WHOLE_BYTES = 16 << 20;
/** The maximum number of samples from a larger log, and the size of each. */
const MAX_SAMPLES = 32;
const SAMPLE_BYTES = 256 << 10;

/** Caches the commits in the middle of each log, between the two ends that are always read. */
const middleCommits = new WeakMap<LogFile, Promise<LoggedCommit[]>>();

/**
 * Finds the commits of a log, in file order. For a large log, it returns those at both ends and, once the log
 * is scanned, samples in between. An unreadable log has none.
 */
export async function commitsIn(log: LogFile, clock: Clock): Promise<Commit[]> {
  const { commits = [], unread } = (await readOnce(log, 'serverFacts').catch(() => undefined)) ?? {};
  if (unread && !middleCommits.has(log) && (unread.bytes <= MAX_WHOLE_BYTES || alreadyRead(log, 'scanLog')))
    middleCommits.set(
      log,
      readMiddle(log, clock, unread).catch(() => []),
    );
  return [...commits, ...((await middleCommits.get(log)) ?? [])]
    .sort((a, b) => a.byteOffset - b.byteOffset)
    .map(({ session, byteOffset, stamp: localStamp }) => ({
      session,
      byteOffset,
      at: clock.toInstant(localStamp),
      log,
      clock,
    }));
}

type UnreadMiddle = NonNullable<ServerFacts['unread']>;

async function readMiddle(log: LogFile, clock: Clock, middle: UnreadMiddle): Promise<LoggedCommit[]> {
  const { sharedEventReader } = log.dialect;
  if (!sharedEventReader) return [];
  const needles = sharedEventReader.texts
    .filter((text) => isCommit(sharedEventReader.keyOfLine(`${text}1`, false)))
    .map((text) => new TextEncoder().encode(text));
  const decoder = new TextDecoder();
  const commits: LoggedCommit[] = [];
  const fullRange = { from: middle.offset, to: middle.offset + middle.bytes };
  const ranges =
    middle.bytes <= MAX_WHOLE_BYTES ? [fullRange] : samplesOf(await log.timeIndex(), clock, middle);
  // The timestamps of some logs depend on their line numbers.
  const timeIndex = log.dialect.restamp && (await log.timeIndex());
  for (const range of ranges) {
    const firstLine = timeIndex ? await lineAt(log, timeIndex, range.from) : 0;
    const add: OnLines = (lines) => {
      for (const { bytes, offset, line } of lines) {
        const session = bytes && sharedEventReader.keyOfLine(decoder.decode(bytes), false);
        if (!bytes || !isCommit(session)) continue;
        const localStamp = log.dialect.headerFinder(firstLine + line).stampAt(bytes, 0, bytes.length);
        if (Number.isFinite(localStamp))
          commits.push({ session, byteOffset: offset, stamp: stamp(localStamp) });
      }
    };
    await log.read((source) => findText(yieldingSource(source), needles, add, {}, range));
  }
  return commits;
}

const isCommit = (moment: string | undefined): moment is string =>
  moment?.startsWith(sharedEventKey.sessionBegan('')) === true;

/** Chooses byte ranges at round instants, so that the samples of all servers contain the same sessions. */
function samplesOf(timeIndex: TimeIndex, clock: Clock, middle: UnreadMiddle): SearchRange[] {
  const [first, last] = [clock.toInstant(middle.from), clock.toInstant(middle.to)];
  const stepMs = 2 ** Math.ceil(Math.log2(Math.max(1, last - first) / MAX_SAMPLES));
  const ranges: SearchRange[] = [];
  for (let at = Math.ceil(first / stepMs) * stepMs; at < last; at += stepMs) {
    const localStamp = clock.toStamp(instant(at));
    const block = timeIndex.max.findIndex((max) => max >= localStamp);
    const from = Math.max(timeIndex.offsets[block] ?? Infinity, ranges.at(-1)?.to ?? middle.offset);
    const to = Math.min(from + SAMPLE_BYTES, middle.offset + middle.bytes);
    if (from < to) ranges.push({ from, to });
  }
  return ranges;
}

/**
 * Finds the only gap of at least `minMs` in a log between two commits. `after` and `before` are the times of
 * the records that precede and follow it. Undefined if there is no such gap, or several.
 */
export async function findOnlySilence(
  { log, clock, byteOffset }: Commit,
  next: Commit,
  minMs: number,
): Promise<{ after: Instant; before: Instant } | undefined> {
  if (next.log !== log || next.byteOffset - byteOffset > MAX_WHOLE_BYTES) return undefined;
  const bytes = new Uint8Array(Math.max(0, next.byteOffset - byteOffset));
  await log.read((source) => source.read(bytes, byteOffset)).catch(() => 0);
  const headerFinder = log.dialect.headerFinder();
  const times: Instant[] = [];
  for (let start = 0, end; (end = bytes.indexOf(0x0a, start)) >= 0; start = end + 1) {
    const localStamp = headerFinder.stampAt(bytes, start, end);
    if (Number.isFinite(localStamp)) times.push(clock.toInstant(stamp(localStamp)));
  }
  const silences = times.flatMap((after, index) => {
    const before = times[index + 1] ?? next.at;
    return before - after >= minMs ? { after, before } : [];
  });
  return silences.length === 1 ? silences[0] : undefined;
}
