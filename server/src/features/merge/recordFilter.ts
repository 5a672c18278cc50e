import { CannotAnswer } from '../../correlation/pivot.ts';
import { type RecordTest, routineTest } from '../../facts/routine/routine.ts';
import { messageTemplate } from '../../facts/routine/template.ts';
import { anyOf, longestMatch, PatternError, TextMatcher } from '../../files/textMatcher.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { cachedAsync } from '../../log/cached.ts';
import { weightOf } from '../../log/record.ts';
import { FILTER_LEVELS, type LogFilter } from '../../protocol/merged.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { RecordLines } from '../../reading/records/recordsBetween.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { isDecodedFormat } from '../render/decodedFormats.ts';
import { logsOfServer } from './sources.ts';

/** Runs `use` with a compiled filter. Rejects with {@link CannotAnswer} for a bad pattern or an unknown server. */
export async function withFilter<Result>(
  options: LogFilter,
  logs: readonly DatedLog[],
  snapshot: Snapshot,
  use: (filter: RecordFilter) => Promise<Result>,
): Promise<Result> {
  let filter: RecordFilter | undefined;
  try {
    filter = new RecordFilter(options, logs, snapshot);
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
  readonly #hide: TextMatcher | undefined;
  readonly #options: LogFilter;
  readonly #logs: ReadonlySet<DatedLog>;
  readonly #routineTest: (log: DatedLog) => Promise<RecordTest>;

  constructor(options: LogFilter, all: readonly DatedLog[], snapshot: Snapshot) {
    const { servers = [], logs = [], grep = [], hide = [] } = options;
    const ofServers = servers.length > 0 ? servers.flatMap((name) => logsOfServer(name, all, snapshot)) : all;
    this.#logs = new Set(ofServers.filter(({ log }) => logs.length === 0 || logs.includes(log.uri)));
    this.#options = options;
    this.#routineTest = cachedAsync((log: DatedLog) => routineTest(log, () => incidentStarts(snapshot)));
    if (grep.length > 0) this.grep = new TextMatcher(grep);
    if (hide.length > 0) this.#hide = new TextMatcher(hide);
  }

  includes(log: DatedLog): boolean {
    return this.#logs.has(log);
  }

  /** Returns an expression that finds at least the records to keep in a log's bytes, if there is one. */
  markFor({ log: { dialect, recognition } }: DatedLog): RegExp | undefined {
    const { like = [], level } = this.#options;
    if (this.grep?.mark) return this.grep.mark;
    if (isDecodedFormat(recognition.format.id) || dialect.isColoured) return undefined;
    // Another layout may escape punctuation or spell its levels differently.
    const texts = like.map((template) => longestMatch(template, dialect.headerShape ? WORDS : WORD));
    if (texts.length > 0 && !texts.includes('')) return anyOf(texts);
    return level && dialect.headerShape && weightOf(level) >= weightOf('WARN')
      ? anyOf(FILTER_LEVELS.slice(FILTER_LEVELS.indexOf(level)))
      : undefined;
  }

  async keep(log: DatedLog, batch: readonly RecordLines[]): Promise<readonly RecordLines[]> {
    this.counts.parsed += batch.length;
    if (!this.includes(log)) return [];
    const { hidesRoutine, pinned = [], level = 'TRACE', like = [], unlike = [] } = this.#options;
    const isRoutine = hidesRoutine ? await this.#routineTest(log) : undefined;
    const candidates = batch.filter(
      ({ record }) =>
        weightOf(record.level) >= weightOf(level) &&
        (!isRoutine?.(record) ||
          pinned.some(({ uri, line }) => line === record.line && uri === log.log.uri)) &&
        (like.length === 0 || like.includes(messageTemplate(record))) &&
        (unlike.length === 0 || !unlike.includes(messageTemplate(record))),
    );
    const texts = (): string[] => candidates.map(({ lines }) => lines.join('\n'));
    const [matches, hidden] = [await this.grep?.test(texts()), await this.#hide?.test(texts())];
    const kept = candidates.filter((_, index) => matches?.[index] !== false && hidden?.[index] !== true);
    this.counts.kept += kept.length;
    return kept;
  }

  dispose(): void {
    this.grep?.dispose();
    this.#hide?.dispose();
  }
}

const WORD = /[a-z]+/gi;
const WORDS = /[a-z]+(?: [a-z]+)*/gi;
