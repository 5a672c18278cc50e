import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { type RecordTest, routineTest } from '../../facts/routine/routine.ts';
import { knownPartIn } from '../../files/knownLines.ts';
import { isFromOtherProgram, type LogFile } from '../../files/logFile.ts';
import { anyOf, longestMatch, PatternError, TextMatcher } from '../../files/textMatcher.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { cached, cachedAsync } from '../../log/cached.ts';
import { plainText } from '../../log/copiedText.ts';
import { isDecodedFormat } from '../../log/decodedFormats.ts';
import type { Dialect } from '../../log/format.ts';
import { type LogRecord, weightOf } from '../../log/record.ts';
import { FILTER_LEVELS, isSearch, type LogFilter, type TextPattern } from '../../protocol/merged.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { RecordLines } from '../../reading/records/recordsBetween.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Masker } from '../../workspace/masker.ts';
import { shortList } from '../../workspace/skippedFiles.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { countedRecords, type CountedRecords, hasLineIn } from './countedRecords.ts';
import { evidenceLines } from './evidenceLines.ts';
import { rowText } from './rowText.ts';
import { hasLabelIn, logsOfServer, type MergeSource, unknownServerText, withCopies } from './sources.ts';
import {
  isGone,
  mayNameLog,
  namesLog,
  shownTemplateTest,
  storedTemplateTest,
  withConvertedLogs,
  withCurrentNames,
  withSplitLogs,
} from './storedFilters.ts';
import { Tracebacks, type TracedRecord } from './tracebacks.ts';

/** How much a search parses of the logs in whose bytes it cannot find the text as shown. */
const MAX_PARSED_BYTES = 32 << 20;

interface FilterOptions extends LogFilter {
  /** Whether records pass without a match of `grep`, because the caller searches them. */
  readonly defersSearch?: boolean;
  /** For an assistant: patterns see only the known parts of a record, masked by this. A match would confirm a guess. */
  readonly mask?: Masker;
  /** Gets a note about each name that no log has. A stored filter may outlive one. If set, such a server is no error. */
  readonly onStaleFilter?: (note: string) => void;
}

/** Runs `use` with a compiled filter. Rejects with {@link CannotAnswer} for a bad pattern or an unknown server. */
export async function withFilter<Result>(
  options: FilterOptions,
  logs: readonly MergeSource[],
  snapshot: Snapshot,
  use: (filter: RecordFilter) => Promise<Result>,
): Promise<Result> {
  let filter: RecordFilter | undefined;
  try {
    const { hidesRoutine, pinned = [] } = options;
    const evidence = hidesRoutine ? await evidenceLines(snapshot) : [];
    const counted = options.counted && (await countedRecords(options.counted.id, snapshot));
    const uris = logs.map(({ log }) => log.uri);
    const isKnown = (name: string): boolean => logsOfServer(name, logs, snapshot).length > 0;
    const servers = withCurrentNames(options.servers, isKnown);
    const unknown = servers.filter((name) => !isKnown(name));
    for (const name of unknown) {
      if (!options.onStaleFilter) throw new CannotAnswer(unknownServerText(name, logs, snapshot));
      options.onStaleFilter(t('The filter for {0} is ignored, because no log has that name.', name));
    }
    const named = {
      servers: servers.filter((name) => !unknown.includes(name)),
      notServers: withCurrentNames(options.notServers, isKnown),
      logs: withSplitLogs(withConvertedLogs(options.logs, snapshot), uris),
      notLogs: withSplitLogs(withConvertedLogs(options.notLogs, snapshot), uris),
    };
    const staleNames = [
      ...named.notServers.filter((name) => !isKnown(name)),
      ...[...named.logs, ...named.notLogs].filter((uri) => isGone(uri, snapshot)).map(snapshot.nameOf),
    ];
    for (const name of staleNames) options.onStaleFilter?.(t('The filter for {0} matches no log.', name));
    filter = new RecordFilter(
      { ...options, ...named, pinned: [...pinned, ...evidence] },
      logs,
      snapshot,
      counted,
    );
    return await use(filter);
  } catch (error) {
    throw error instanceof PatternError ? new CannotAnswer(error.message) : error;
  } finally {
    filter?.dispose();
  }
}

/** Returns the instants at which the incidents of all ensembles began, in order. */
const incidentStarts = cachedAsync(async (snapshot: Snapshot): Promise<number[]> => {
  const all = await mapConcurrently(await snapshot.ensembles(), 1, (part) => findIncidents(part));
  return all
    .flatMap(({ serverIncidents, expiryIncidents }) => [...serverIncidents, ...expiryIncidents])
    .map(({ from }) => from)
    .sort((a, b) => a - b);
});

/** Decides which records to keep, for one request, and counts them. */
export class RecordFilter {
  /** The records that were parsed, those of them that were kept, and those that were dropped unparsed. */
  readonly counts = { parsed: 0, kept: 0, skipped: 0 };
  readonly grep: TextMatcher | undefined;
  readonly mask: Masker | undefined;
  /** The logs that are too large to parse for a search, and in which it may miss the text as shown. */
  readonly searchedAsWritten: MergeSource[] = [];
  readonly #parsedLogs = new Set<MergeSource>();
  readonly #pinned: ReadonlyMap<string, ReadonlySet<number>>;
  readonly #hide: TextMatcher | undefined;
  readonly #isLike: (item: RecordLines, dialect: Dialect) => boolean;
  readonly #isUnlike: (item: RecordLines, dialect: Dialect) => boolean;
  readonly #tracebacksOf = cached(() => new Tracebacks());
  readonly #counted: CountedRecords | undefined;
  readonly #options: LogFilter;
  readonly #logs: ReadonlySet<DatedLog>;
  readonly #routineTest: (log: DatedLog) => Promise<RecordTest>;

  constructor(
    options: FilterOptions,
    all: readonly MergeSource[],
    snapshot: Snapshot,
    counted?: CountedRecords,
  ) {
    const {
      servers = [],
      logs = [],
      notServers = [],
      notLogs = [],
      grep = [],
      hide = [],
      pinned = [],
    } = options;
    const ofServers = servers.length > 0 ? servers.flatMap((name) => logsOfServer(name, all, snapshot)) : all;
    this.#logs = new Set(
      ofServers.filter(
        (dated) =>
          (logs.length === 0 || withCopies(dated.log, snapshot).some(({ uri }) => mayNameLog(logs, uri))) &&
          counted?.areIn(dated.log) !== false &&
          !namesLog(notLogs, dated.log.uri) &&
          (notServers.length === 0 || !hasLabelIn(notServers, dated, snapshot)),
      ),
    );
    this.#pinned = new Map(
      [...Map.groupBy(pinned, ({ uri }) => uri)].map(([uri, lines]) => [
        uri,
        new Set(lines.map(({ line }) => line)),
      ]),
    );
    this.#options = options;
    this.mask = options.mask;
    this.#counted = counted;
    this.#isLike = options.like?.length ? shownTemplateTest(options.like) : () => true;
    this.#isUnlike = storedTemplateTest(options.unlike ?? []);
    this.#routineTest = cachedAsync((log: DatedLog) => routineTest(log, () => incidentStarts(snapshot)));
    if (grep.length > 0 && !options.defersSearch) this.grep = new TextMatcher(grep);
    if (hide.length > 0) this.#hide = new TextMatcher(hide);
    if (this.grep) this.#chooseLogsToParse(all, isOnlyInRows(grep, this.grep, snapshot));
  }

  /** Whether a line without a date, a level or a known server may pass. */
  get admitsUndated(): boolean {
    const { servers = [], logs = [], like = [], level } = this.#options;
    return (
      !this.#counted &&
      servers.length + logs.length + like.length === 0 &&
      weightOf(level) <= weightOf('INFO')
    );
  }

  /** Whether a search has to parse all of a log, because its bytes may lack the text that is shown. */
  parsesWhole(source: MergeSource): boolean {
    return this.#parsedLogs.has(source);
  }

  isPinned({ log }: DatedLog, record: LogRecord): boolean {
    return hasLineIn(this.#pinned.get(log.uri), record);
  }

  includes(log: DatedLog): boolean {
    return this.#logs.has(log);
  }

  /** Returns an expression that finds at least the records to keep in a log's bytes, if there is one. */
  markFor(source: MergeSource): RegExp | undefined {
    const { dialect, recognition } = source.log;
    const { like = [], level } = this.#options;
    // The bytes do not have the stars of a mask.
    const isMarkInBytes = !(this.mask && this.grep?.mark?.source.includes('*'));
    if (this.grep?.mark && isMarkInBytes && !this.parsesWhole(source))
      return isFromOtherProgram(source.log) ? withoutRowPrefix(this.grep.mark) : this.grep.mark;
    if (isDecodedFormat(recognition.format.id) || dialect.isColoured) return undefined;
    // A mark is matched as Latin-1.
    const counted = this.#counted?.textsIn(source.log) ?? [];
    if (counted.length > 0) return anyOf(counted.map((text) => Buffer.from(text).toString('latin1')));
    // Another layout may escape punctuation or spell its levels differently.
    const texts = like.map((template) => longestMatch(template, dialect.headerShape ? WORDS : WORD));
    if (texts.length > 0 && !texts.includes('')) return anyOf(texts);
    return level && dialect.headerShape && weightOf(level) >= weightOf('WARN')
      ? anyOf(FILTER_LEVELS.slice(FILTER_LEVELS.indexOf(level)))
      : undefined;
  }

  async keep(log: MergeSource, batch: readonly RecordLines[]): Promise<readonly TracedRecord[]> {
    this.counts.parsed += batch.length;
    if (!this.includes(log)) return [];
    const { hidesRoutine, level = 'TRACE', logs = [], notLogs = [] } = this.#options;
    const isRoutine = hidesRoutine ? await this.#routineTest(log.analysed ?? log) : undefined;
    const candidates = batch.filter(
      ({ record, lines }) =>
        (logs.length === 0 || namesLog(logs, log.log.uri, lines)) &&
        !namesLog(notLogs, log.log.uri, lines) &&
        weightOf(record.level) >= weightOf(level) &&
        (!isRoutine?.(record) || this.isPinned(log, record)) &&
        this.#counted?.has(log.log, record) !== false &&
        this.#isLike({ record, lines }, log.log.dialect) &&
        !this.#isUnlike({ record, lines }, log.log.dialect),
    );
    const texts =
      (this.grep ?? this.#hide) ? candidates.map((item) => searchedText(log, item, this.mask)) : [];
    const matches = await this.grep?.test(texts);
    const hidden = await this.#hide?.test(texts);
    let kept = candidates.filter((_, index) => matches?.[index] !== false && hidden?.[index] !== true);
    // A search or a level may keep a line of a traceback without its exception.
    const foldsTraces = hidesRoutine && !isSearch(this.#options) && weightOf(level) <= weightOf('INFO');
    if (foldsTraces && isFromOtherProgram(log.log))
      kept = this.#tracebacksOf(log).fold(batch, kept, (record) => this.isPinned(log, record));
    this.counts.kept += kept.length;
    return kept;
  }

  /** Says for each record whether `grep` matches it. */
  async matches(records: readonly (RecordLines & { source: MergeSource })[]): Promise<readonly boolean[]> {
    return (await this.grep?.test(records.map((item) => searchedText(item.source, item, this.mask)))) ?? [];
  }

  dispose(): void {
    this.grep?.dispose();
    this.#hide?.dispose();
  }

  #chooseLogsToParse(all: readonly MergeSource[], needsRows: boolean): void {
    const bytesOf = ({ timeIndex: { offsets, count } }: MergeSource): number => offsets[count] ?? 0;
    const reworded = all.filter(
      (source) => this.includes(source) && (needsRows || isDecodedFormat(source.log.recognition.format.id)),
    );
    let bytes = 0;
    for (const source of reworded.sort((a, b) => bytesOf(a) - bytesOf(b))) {
      bytes += bytesOf(source);
      if (bytes <= MAX_PARSED_BYTES) this.#parsedLogs.add(source);
      else this.searchedAsWritten.push(source);
    }
  }
}

/** Names the logs in which a search may have missed the text as shown. */
export function asWrittenNotes({ searchedAsWritten }: RecordFilter, { nameOf }: Snapshot): string[] {
  const names = shortList(searchedAsWritten.map(({ log }) => nameOf(log.uri)));
  return searchedAsWritten.length === 0
    ? []
    : [t('Too large to search the text as shown, so only the original lines were searched: {0}.', names)];
}

/**
 * A row has `program: ` or `sudo user: ` next to its message, and the log does not. This keeps the longest part.
 * The rows of Ansible and Puppet differ more, so their lines always pass.
 */
const withoutRowPrefix = ({ source, flags }: RegExp): RegExp =>
  new RegExp(
    source
      .split('|')
      .map((text) => longestMatch(text.replaceAll(/: |(?<=sudo) /gi, '\n'), /.+/g))
      .concat('Invoked with ', String.raw`/Stage\[`)
      .join('|'),
    flags,
  );

/** A regular expression for the start of a row, or for the punctuation that a row adds. */
const ROW_SYNTAX = /(?<!\[)\^|\\[|()]/;

/** Whether a search may match a row of a quoted log but not its lines, as the name of a client does. */
function isOnlyInRows(patterns: readonly TextPattern[], { mark }: TextMatcher, snapshot: Snapshot): boolean {
  const names = snapshot.knownEnsembles
    .flatMap((part) => part.ensembleIfBuilt?.clients ?? [])
    .flatMap(({ id, name }) => [id, name]);
  if (mark) return names.some((name) => mark.test(name));
  return patterns.some(({ text }) => ROW_SYNTAX.test(text) || names.some((name) => text.includes(name)));
}

/** A pattern is tried on the lines of a record, and on its row. */
function searchedText(source: MergeSource, item: RecordLines, mask: Masker | undefined): string {
  const row = rowText(source, item);
  if (mask) return [...sharedLines(source.log, item, mask), mask(row)].join('\n');
  const text = `${plainText(item.lines.join('\n'))}\n${row}`;
  return MAY_HAVE_CHANGED.test(row) ? `${text}\n${rowText(source, item, true)}` : text;
}

/** Returns the lines of a record as an assistant may see them. */
export const sharedLines = (log: LogFile, { record, lines }: RecordLines, mask: Masker): string[] =>
  lines.map((line, at) => mask(plainText(knownPartIn(log, line, record.line + at))));

/** A row that names a client or shows an action. Stored filters may have its former text. */
const MAY_HAVE_CHANGED = /0x[\da-f]{12,16} \(|\b(?:sudo \S{1,80}|cron|systemd|Ansible|Puppet): /;

const WORD = /[a-z]+/gi;
const WORDS = /[a-z]+(?: [a-z]+)*/gi;
