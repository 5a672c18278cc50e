import { cached } from '../log/cached.ts';
import type { SearchText } from '../log/catalogue.ts';
import type { Dialect } from '../log/format.ts';
import { NO_STAMP } from '../log/instant.ts';
import { mayBeginRun } from '../log/roleChangeFilter.ts';
import { joinUnparsed, type UnparsedLines } from '../log/unparsed.ts';
import { findHeaderBefore, stampBefore } from '../reading/records/nearbyHeaders.ts';
import { rangeOfPrefix } from '../reading/search/prefixRange.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { type CommitSample, NO_COMMITS, sampleCommits } from './commits.ts';
import {
  addCounts,
  joinTables,
  type ScanTable,
  rowsOf,
  tableBefore,
  type TableRow,
  type TextCounts,
} from './scanTable.ts';
import { type PackedTable, packTable, unpackTable } from './packedRows.ts';
import type { Pass } from './pass.ts';
import { type ProcessBoundary, readBoundary } from './processStart.ts';
import { type RolesInTable, rolesInTable } from './rolesInTable.ts';
import { finalSealOf, matchesTextSeal, type ResumePoint, textSealOf } from './seal.ts';
import { searchMessages } from './searchMessages.ts';
import { factsIn, type FoundFact, isReadInFull } from './serverFacts.ts';

/**
 * The result of scanning a whole server log. For a small log only `table` and `counts` are filled, because the
 * `serverFacts` pass reads all of it and finds the rest.
 */
export interface ScannedLog extends CommitSample {
  readonly table: ScanTable;
  readonly counts: TextCounts;
  readonly roles: RolesInTable;
  /** The facts in the table, such as the addresses of learners. */
  readonly facts: readonly FoundFact[];
  /**
   * Where to resume if the log grows: the start of the last record, which may be incomplete. Undefined if
   * that record is very long.
   */
  readonly readTo: ResumePoint | undefined;
  /** The boundary before each start, by the byte offset of the start. */
  readonly boundaries: ReadonlyMap<number, ProcessBoundary>;
  /** The facts in the rows that are searched only for them, such as startup lines. */
  readonly bannerFacts: readonly FoundFact[];
  /** The known messages that are in another layout, and so are missing from the table. */
  readonly unparsed?: UnparsedLines | undefined;
}

type PackedScan = Omit<ScannedLog, 'table'> & { readonly table: PackedTable };

/**
 * Searches a whole log for the catalogue messages that have `scan` or `describesServer` set. When the log has
 * grown, it searches only the new part.
 */
export const scanLog: Pass<ScannedLog> = {
  urgency: 'background',
  isCached: true,
  canResume: true,
  pack: (scanned): PackedScan => ({ ...scanned, table: packTable(scanned.table) }),
  unpack: (packed) => ({ ...(packed as PackedScan), table: unpackTable((packed as PackedScan).table) }),
  read: async (source, dialect, control = {}, earlier, options = {}) => {
    const { share = 1, fullTexts = [], isInBatch, isRotated } = options;
    const isSmall = isReadInFull(source.size, share);
    const own = dialect.prefix && !isSmall ? await rangeOfPrefix(source, dialect.prefix, control) : undefined;
    const size = own?.to ?? source.size;
    const { texts, skipped } = splitTexts(dialect.catalogue?.scanTexts() ?? [], fullTexts);
    const resume = earlier?.readTo;
    const isGrown = resume && (await matchesTextSeal(source, resume));
    const { byte: from, line } = isGrown ? resume : { byte: own?.from ?? 0, line: own?.line ?? 0 };
    const last = Math.max(from, await findHeaderBefore(source, dialect, size));
    const body = await searchMessages(
      source,
      dialect,
      texts,
      { from, to: last, line },
      control,
      skipped.length,
    );
    const tail = await searchMessages(source, dialect, texts, { from: last, to: size, line: body.line });
    const table = joinTables([
      ...(isGrown ? [tableBefore(earlier.table, from)] : []),
      body.table,
      tail.table,
      await truncatedTable(source, dialect, skipped),
    ]);
    const before = isGrown ? earlier : undefined;
    const { rows, unlimitedRows, bannerRows } = rowsByUse(table, isSmall ? [] : [...table.keys()], dialect);
    const boundaries = await readBoundaries(source, dialect, unlimitedRows, before?.boundaries);
    const range = { from, to: last, line };
    const sample = isSmall
      ? NO_COMMITS
      : await sampleCommits(source, dialect, range, share * MAX_COMMITS, { signal: control.signal });
    return {
      table,
      counts: addCounts(before?.counts ?? new Map(), body.counts),
      ...joinSamples(before, sample),
      roles: rolesInTable(rows, boundaries, dialect),
      facts: factsIn(rows, dialect),
      boundaries,
      bannerFacts: factsIn(bannerRows, dialect),
      unparsed: [before?.unparsed, body.unparsed, tail.unparsed].reduce(joinUnparsed),
      readTo:
        last < size && !isInBatch
          ? {
              byte: last,
              line: body.line,
              seal: await (isRotated ? finalSealOf(source, last) : textSealOf(source, last, before?.readTo)),
            }
          : undefined,
    };
  },
};

type SplitTexts = Readonly<Record<'texts' | 'skipped', readonly SearchText[]>>;

const splitsOf = cached((_all: readonly SearchText[]) => new Map<string, SplitTexts>());

/** Separates the texts that reached their limit. Rotated files get the same arrays, and so share one search. */
function splitTexts(all: readonly SearchText[], full: readonly string[]): SplitTexts {
  const key = full.join('\n');
  const split = splitsOf(all).get(key) ?? {
    texts: all.filter(({ text }) => !full.includes(text)),
    skipped: all.filter(({ text }) => full.includes(text)),
  };
  splitsOf(all).set(key, split);
  return split;
}

/**
 * Sorts the rows of some kinds by what they were searched for. `unlimitedRows` are those of `rows` that no limit
 * cuts, and `bannerRows` are searched only for their facts.
 */
function rowsByUse(
  table: ScanTable,
  kinds: readonly string[],
  dialect: Dialect,
): Record<'rows' | 'unlimitedRows' | 'bannerRows', readonly TableRow[]> {
  const isUnlimited = (kind: string): boolean => table.get(kind)?.mode === 'unlimited';
  const isScanned = (kind: string): boolean =>
    isUnlimited(kind) || dialect.catalogue?.isScanned(kind) === true;
  const bannerKinds = kinds.filter((kind) => !isScanned(kind));
  return {
    rows: rowsOf(table, kinds.filter(isScanned)),
    unlimitedRows: rowsOf(table, kinds.filter(isUnlimited)),
    bannerRows: rowsOf(table, bannerKinds),
  };
}

/** Finds the boundary before each start among the rows, unless an earlier scan has it. */
async function readBoundaries(
  source: ByteSource,
  dialect: Dialect,
  rows: readonly TableRow[],
  known: ScannedLog['boundaries'] | undefined,
): Promise<ScannedLog['boundaries']> {
  const boundaries = new Map<number, ProcessBoundary>();
  for (const row of rows) {
    if (!mayBeginRun(dialect.servers?.roleChange(row))) continue;
    const boundary = known?.get(row.byteOffset) ?? (await readBoundary(source, dialect, row));
    boundaries.set(row.byteOffset, boundary);
  }
  return boundaries;
}

function joinSamples(earlier: CommitSample | undefined, { commits, isThinned }: CommitSample): CommitSample {
  if (!earlier) return { commits, isThinned };
  return { commits: earlier.commits.concat(commits), isThinned: isThinned || earlier.isThinned };
}

/** With more commits than this, only a sample is kept. */
const MAX_COMMITS = 2_000;

/** Returns a table which says that no record with these texts was read. */
async function truncatedTable(
  source: ByteSource,
  dialect: Dialect,
  texts: readonly SearchText[],
): Promise<ScanTable> {
  if (texts.length === 0) return new Map();
  const byte = source.size;
  const truncation = { byte, stamp: (await stampBefore(source, dialect, byte)) ?? NO_STAMP };
  return new Map(
    texts.flatMap(({ names, mode }) => names.map((name) => [name, { mode, rows: [], truncation }])),
  );
}
