import type { SearchText } from '../log/catalogue.ts';
import type { Dialect } from '../log/format.ts';
import { NO_STAMP, type Stamp } from '../log/instant.ts';
import { findHeaderBefore, stampBefore } from '../reading/records/nearbyHeaders.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { type CommitSample, NO_COMMITS, sampleCommits } from './commits.ts';
import {
  addCounts,
  joinTables,
  type MessageTable,
  rowsOf,
  tableBefore,
  type TextCounts,
} from './messageTable.ts';
import { type PackedTable, packTable, unpackTable } from './packedRows.ts';
import type { Pass } from './pass.ts';
import { type RolesInTable, rolesInTable } from './rolesInTable.ts';
import { matchesSeal, type ResumePoint, sealOf } from './seal.ts';
import { searchMessages } from './searchMessages.ts';
import { factsIn, type FoundFact, isReadInFull, readFactsInRanges } from './serverFacts.ts';

/**
 * The result of scanning a whole server log. For a small log only `table` and `counts` are filled, because the
 * `serverFacts` pass reads all of it and finds the rest.
 */
export interface ScannedLog extends StartDetails, CommitSample {
  readonly table: MessageTable;
  readonly counts: TextCounts;
  readonly roles: RolesInTable;
  /** The facts in the table, such as the addresses of learners. */
  readonly facts: readonly FoundFact[];
  /**
   * Where to resume if the log grows: the start of the last record, which may be incomplete. Undefined if
   * that record is very long.
   */
  readonly readTo: ResumePoint | undefined;
}

/** Details read around each process start. */
interface StartDetails {
  /** The last timestamp before each start, by the byte offset of the start. */
  readonly stampsBefore: ReadonlyMap<number, Stamp | undefined>;
  /** Facts from the startup lines (the banner) of the latest runs. */
  readonly bannerFacts: readonly FoundFact[];
}

type PackedScan = Omit<ScannedLog, 'table'> & { readonly table: PackedTable };

/**
 * Searches a whole log for the catalogue messages that have `scan` set. When the log has grown, it searches
 * only the new part.
 */
export const scanLog: Pass<ScannedLog> = {
  urgency: 'background',
  isCached: true,
  canResume: true,
  pack: (scanned): PackedScan => ({ ...scanned, table: packTable(scanned.table) }),
  unpack: (packed) => ({ ...(packed as PackedScan), table: unpackTable((packed as PackedScan).table) }),
  read: async (source, dialect, control = {}, earlier, { share = 1, fullTexts = [] } = {}) => {
    const { size } = source;
    const allTexts = dialect.catalogue?.scanTexts() ?? [];
    const skipped = allTexts.filter(({ text }) => fullTexts.includes(text));
    const texts = skipped.length > 0 ? allTexts.filter((text) => !skipped.includes(text)) : allTexts;
    const resume = earlier?.readTo;
    const isGrown = resume && (await matchesSeal(source, resume.seal, resume.byte));
    const { byte: from, line } = isGrown ? resume : { byte: 0, line: 0 };
    const last = Math.max(from, await findHeaderBefore(source, dialect, size));
    const body = await searchMessages(source, dialect, texts, { from, to: last, line }, control);
    const tail = await searchMessages(source, dialect, texts, { from: last, to: size, line: body.line });
    const table = joinTables([
      ...(isGrown ? [tableBefore(earlier.table, from)] : []),
      body.table,
      tail.table,
      await truncatedTable(source, dialect, skipped),
    ]);
    const knownStamps = isGrown ? earlier.stampsBefore : NO_STARTS.stampsBefore;
    const isSmall = isReadInFull(size, share);
    const rows = isSmall ? [] : rowsOf(table);
    const starts = isSmall ? NO_STARTS : await readStarts(source, dialect, table, knownStamps, control);
    const range = { from, to: last, line };
    const sample = isSmall
      ? NO_COMMITS
      : await sampleCommits(source, dialect, range, share * MAX_COMMITS, { signal: control.signal });
    const before = isGrown ? earlier : undefined;
    return {
      table,
      counts: addCounts(before?.counts ?? new Map(), body.counts),
      commits: before?.commits.concat(sample.commits) ?? sample.commits,
      isThinned: sample.isThinned || before?.isThinned === true,
      roles: rolesInTable(rows, starts.stampsBefore, dialect),
      facts: factsIn(rows, dialect),
      ...starts,
      readTo: last < size ? { byte: last, line: body.line, seal: await sealOf(source, last) } : undefined,
    };
  },
};

/** With more commits than this, only a sample is kept. */
const MAX_COMMITS = 2_000;

/** Returns a table which says that no record with these texts was read. */
async function truncatedTable(
  source: ByteSource,
  dialect: Dialect,
  texts: readonly SearchText[],
): Promise<MessageTable> {
  if (texts.length === 0) return new Map();
  const byte = source.size;
  const truncation = { byte, stamp: (await stampBefore(source, dialect, byte)) ?? NO_STAMP };
  return new Map(
    texts.flatMap(({ names, mode }) => names.map((name) => [name, { mode, rows: [], truncation }])),
  );
}

const NO_STARTS: StartDetails = { stampsBefore: new Map(), bannerFacts: [] };

/** Bytes after the start of a process that usually hold its banner. */
const BANNER_BYTES = 48 << 10;
/** How many more bytes are read in all, where other lines push the first election further away. */
const MAX_EXTRA_BYTES = 8 << 20;
const MAX_BANNERS = 200;

async function readStarts(
  source: ByteSource,
  dialect: Dialect,
  table: MessageTable,
  knownStamps: StartDetails['stampsBefore'],
  control: TaskControl,
): Promise<StartDetails> {
  const stampsBefore = new Map<number, Stamp | undefined>();
  const banners: { from: number; to: number; line: number; firstRole?: number }[] = [];
  const unlimited = [...table].flatMap(([kind, { mode }]) => (mode === 'unlimited' ? kind : []));
  for (const row of rowsOf(table, unlimited)) {
    const { byteOffset: from, line } = row;
    const kind = dialect.servers?.roleChange(row)?.kind;
    if (kind !== 'start' && kind !== 'mode') {
      const banner = banners.at(-1);
      if (kind && banner) banner.firstRole ??= from;
      continue;
    }
    stampsBefore.set(from, knownStamps.get(from) ?? (await stampBefore(source, dialect, from)));
    if (kind === 'start') banners.push({ from, to: Math.min(source.size, from + BANNER_BYTES), line });
  }
  let extraLeft = MAX_EXTRA_BYTES;
  for (const banner of banners.toReversed()) {
    const extra = (banner.firstRole ?? 0) - banner.to;
    if (extra <= 0 || extra > extraLeft) continue;
    banner.to += extra;
    extraLeft -= extra;
  }
  const { facts } = await readFactsInRanges(source, dialect, banners.slice(-MAX_BANNERS), control);
  return { stampsBefore, bannerFacts: facts };
}
