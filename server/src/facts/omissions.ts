import { t } from '#translate';
import { type LogFile, readingProblem } from '../files/logFile.ts';
import { instant, type Span } from '../log/instant.ts';
import { formatMoment } from '../log/zone.ts';
import { incompleteFileNotes, type ReadFiles } from '../workspace/partlyRead.ts';

/** Evidence that a limit or a damaged file kept out of the analysis. */
export interface Omission {
  /** A full sentence that says what was left out, without times. */
  readonly note: string;
  /** The time that it concerns. Either end may be infinite. Without a span, it concerns any time. */
  readonly span?: Span | undefined;
}

const NO_FILES: ReadFiles = {
  logs: [],
  otherLogs: [],
  unreadable: [],
  nonLogFiles: [],
  leftOut: [],
  isCut: false,
  nameOf: String,
};

const ALWAYS: Span = { from: -Infinity, to: Infinity };

/**
 * Collects the omissions of one ensemble. Facts are computed lazily and add omissions as they go, so read
 * this last when building an answer.
 */
export class Omissions {
  readonly #spansByNote = new Map<string, Map<string, Span>>();
  readonly #files: ReadFiles;
  #count = 0;

  constructor(files = NO_FILES) {
    this.#files = files;
  }

  /** Rises whenever something is left out, also for a reason that is already recorded. */
  get count(): number {
    return this.#count;
  }

  /** Records an omission. Those with the same note are shown as one. */
  add(note: string, { from, to }: Span = ALWAYS): void {
    this.#count++;
    const spans = this.#spansByNote.get(note) ?? new Map<string, Span>();
    this.#spansByNote.set(note, spans.set(`${from} ${to}`, { from, to }));
  }

  /** Returns a handler for the errors of reading a log. It records them, and rethrows a cancellation. */
  onUnreadable(
    log: Pick<LogFile, 'uri' | 'compressed'>,
    signal?: AbortSignal,
  ): (error: unknown) => undefined {
    return (error) => {
      signal?.throwIfAborted();
      this.#count++;
      const problem = readingProblem(error);
      const isInFileNotes = problem === log.compressed?.problem();
      if (!isInFileNotes) this.add(t('{0}: cannot be read: {1}.', this.#files.nameOf(log.uri), problem));
    };
  }

  /** Returns the newest `max` of `items`, which are in time order, and records the span of the others. */
  keepNewest<Item>(
    items: readonly Item[],
    max: number,
    spanOf: (item: Item) => Span,
    note: () => string,
  ): Item[] {
    const older = items.slice(0, -max);
    if (older.length > 0) this.add(note(), enclosingSpan(older.map(spanOf)));
    return items.slice(-max);
  }

  /** The omissions that concern a span. */
  within({ from, to }: Span): Omission[] {
    // Damage shows only when a file is read, which any fact may have done by now.
    const aboutFiles = incompleteFileNotes(this.#files);
    for (const note of aboutFiles) this.add(note);
    // What a file lacks comes first, because it explains other omissions.
    const rank = ([note]: [string, unknown]): number => Number(!aboutFiles.includes(note));
    return [...this.#spansByNote]
      .sort((a, b) => rank(a) - rank(b))
      .flatMap(([note, spans]) => {
        const overlapping = [...spans.values()].filter((span) => span.from <= to && span.to >= from);
        return overlapping.length === 0 ? [] : [{ note, span: enclosingSpan(overlapping) }];
      });
  }
}

/**
 * Like {@link Omissions.keepNewest}, for items that are spans. The third argument is the server or cluster
 * that records the omission.
 */
export const keepNewest = <Item extends Span>(
  items: readonly Item[],
  max: number,
  { omissions = new Omissions() }: { readonly omissions?: Omissions },
  note: () => string,
): Item[] => omissions.keepNewest(items, max, (item) => item, note);

/** Returns the smallest span that contains all `spans`, which must not be empty. */
export const enclosingSpan = (spans: readonly Span[]): Span =>
  spans.reduce((a, b) => ({ from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) }), {
    from: Infinity,
    to: -Infinity,
  });

/** Writes an omission with the time that it concerns. */
export function omissionText({ note, span: { from, to } = ALWAYS }: Omission, zone: string): string {
  const moment = (at: number): string => formatMoment(instant(at), zone);
  if (from === -Infinity)
    return to === Infinity ? note : t('{0} This affects the time before {1}.', note, moment(to));
  return to === Infinity
    ? t('{0} This affects the time after {1}.', note, moment(from))
    : t('{0} This affects {1} to {2}.', note, moment(from), moment(to));
}
