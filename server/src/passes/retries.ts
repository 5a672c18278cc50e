import type { ClientEventKind, DatedClientLine } from '../log/clientEvent.ts';
import { USUAL_DISORDER_MS } from '../log/tolerances.ts';
import { MINUTE_MS } from '../protocol/units.ts';

// A client without a connection tries its servers in turn, for as long as it runs. Each change in how it fails
// is kept with the attempts around it. The attempts in between become the `repeats` of an equal one.

/** How many attempts are kept on both sides of a change. That is one for each server of most ensembles. */
const CONTEXT = 5;
/** An attempt that has not come for this long is a change. */
const MAX_ABSENCE_MS = 5 * MINUTE_MS;
/** A longer silence ends a run. In a log that shows only failures, a short one may hide a connection. */
const MAX_SILENCE_MS = MINUTE_MS;
const MAX_SILENCE_AFTER_FAILURE_MS = 5_000;

/**
 * - `start` and `failure` make up an attempt.
 * - `complaint` comes with each attempt, or only says again that there is no connection.
 * - `aside` has no bearing on the session, and is always kept.
 *
 * A line without a role ends a run.
 */
type Role = 'start' | 'failure' | 'complaint' | 'aside';

const ROLES: Partial<Record<ClientEventKind, Role>> = {
  connecting: 'start',
  'socket-established': 'start',
  'read-timeout': 'failure',
  'connect-timeout': 'failure',
  'connection-closed': 'failure',
  'connection-refused': 'failure',
  'not-connected': 'complaint',
  'sasl-not-configured': 'complaint',
  'has-ticket': 'complaint',
  'tls-failed': 'complaint',
  'no-ticket': 'aside',
  'password-sasl-refused': 'aside',
  'request-failed': 'aside',
  reaction: 'aside',
};

function roleOf({ kind, code, reaction }: DatedClientLine): Role | undefined {
  if (reaction !== undefined && kind !== 'reaction') return undefined;
  return code === 'ConnectionLoss' ? 'complaint' : ROLES[kind];
}

/** Whether a line is a part of an attempt to connect, and says nothing else. */
export const isAttemptLine = (line: DatedClientLine): boolean =>
  !line.isRemote && (roleOf(line) === 'start' || roleOf(line) === 'failure');

/** The lines of one attempt, as positions in the list of all lines. */
interface Attempt {
  readonly lines: number[];
  /** The complaints that came during it. */
  readonly complaints: number[];
  /** Equal for attempts that fail in the same way at the same server. */
  key: string;
  readonly stamp: number;
}

/** Joins the repeated attempts in each period without a connection that has at least `minLines` lines. */
export function joinRetries(lines: readonly DatedClientLine[], minLines: number): DatedClientLine[] {
  const joiner = new RetryJoiner(lines);
  for (let from = 0, to = 0; to <= lines.length; to++) {
    if (to < lines.length && lines[to]?.kind !== 'established') continue;
    if (to - from >= minLines) joiner.joinBetween(from, to);
    from = to + 1;
  }
  return joiner.finish();
}

class RetryJoiner {
  readonly #lines: readonly DatedClientLine[];
  readonly #isDropped: Uint8Array;
  readonly #repeats = new Map<number, number[]>();
  readonly #keys = new Map<string, number>();
  readonly #lastByText = new Map<string, { readonly line: DatedClientLine; readonly key: number }>();
  /** A program's reaction is explained by the error in the same record. */
  readonly #reactionStamps: ReadonlySet<number>;

  constructor(lines: readonly DatedClientLine[]) {
    this.#lines = lines;
    this.#isDropped = new Uint8Array(lines.length);
    this.#reactionStamps = new Set(lines.filter(({ reaction }) => reaction).map(({ stamp }) => stamp));
  }

  /** Divides some lines into runs of attempts, and joins each. */
  joinBetween(from: number, to: number): void {
    let run: Attempt[] = [];
    let previous: DatedClientLine | undefined;
    for (let index = from; index < to; index++) {
      const line = this.#lineAt(index);
      const role = roleOf(line);
      if (role === 'complaint') run.at(-1)?.complaints.push(index);
      if (role === 'complaint' || role === 'aside') continue;
      if (!role || (previous && !follows(previous, line))) {
        this.#join(run);
        [run, previous] = [[], undefined];
      }
      if (!role) continue;
      if (!previous || (ROLES[previous.kind] === 'failure' && !isSameTimeout(previous, line)))
        run.push({ lines: [], complaints: [], key: '', stamp: line.stamp });
      const attempt = run.at(-1) as Attempt;
      attempt.lines.push(index);
      attempt.key += ` ${this.#keyOf(line)}`;
      previous = line;
    }
    this.#join(run);
  }

  finish(): DatedClientLine[] {
    const kept: DatedClientLine[] = [];
    this.#lines.forEach((line, index) => {
      if (this.#isDropped[index]) return;
      const repeats = this.#repeats.get(index);
      kept.push(repeats ? { ...line, repeats: Int32Array.from(repeats) } : line);
    });
    return kept;
  }

  #lineAt = (index: number): DatedClientLine => this.#lines[index] as DatedClientLine;

  #join(run: readonly Attempt[]): void {
    const isKept = findAttemptsToKeep(run);
    const latest = new Map<string, Attempt>();
    const complaints = new Set<number>();
    run.forEach((attempt, position) => {
      const original = isKept[position] ? undefined : latest.get(attempt.key);
      if (original) attempt.lines.forEach((index, at) => this.#repeat(original.lines[at] ?? 0, index));
      else latest.set(attempt.key, attempt);
      for (const index of attempt.complaints) {
        const line = this.#lineAt(index);
        const key = this.#keyOf(line);
        const isKnown = complaints.has(key);
        complaints.add(key);
        if (original && isKnown && !this.#reactionStamps.has(line.stamp)) this.#isDropped[index] = 1;
      }
    });
  }

  /** Drops a line. Only failures are ever counted, so only those are noted. */
  #repeat(originalIndex: number, index: number): void {
    const original = this.#lineAt(originalIndex);
    const { kind, line, stamp } = this.#lineAt(index);
    this.#isDropped[index] = 1;
    if (ROLES[kind] !== 'failure') return;
    const repeats = this.#repeats.get(originalIndex) ?? [];
    if (repeats.push(line - original.line, Math.round(stamp - original.stamp)) === 2)
      this.#repeats.set(originalIndex, repeats);
  }

  /** Numbers the lines that differ in more than their own port, or a fraction of a second in their timeout. */
  #keyOf(line: DatedClientLine): number {
    const { kind, library, text, session, server, failure, isRemote, ms = 0 } = line;
    const last = this.#lastByText.get(text);
    const isSame =
      last?.line.kind === kind &&
      last.line.session === session &&
      last.line.server === server &&
      last.line.failure === failure &&
      last.line.isRemote === isRemote;
    if (isSame) return last.key;
    const fields = [kind, library, session, server, failure, isRemote, Math.round(ms / 1000)];
    const wording = `${fields.join(' ')} ${text.replace(/\d+/g, '')}`;
    const key = this.#keys.get(wording) ?? this.#keys.size;
    this.#keys.set(wording, key);
    this.#lastByText.set(text, { line, key });
    return key;
  }
}

/** Whether a line goes on with the retries before it. */
function follows(previous: DatedClientLine, { kind, stamp, ms = 0 }: DatedClientLine): boolean {
  const areFailures = ROLES[previous.kind] === 'failure' && ROLES[kind] === 'failure';
  const silenceMs = stamp - previous.stamp;
  return (
    silenceMs >= -USUAL_DISORDER_MS &&
    silenceMs - ms <= (areFailures ? MAX_SILENCE_AFTER_FAILURE_MS : MAX_SILENCE_MS)
  );
}

/** The Java client logs a timeout twice. */
const isSameTimeout = (previous: DatedClientLine, { ms, stamp }: DatedClientLine): boolean =>
  ms !== undefined && previous.ms === ms && stamp - previous.stamp < ms / 2;

/** Marks the attempts around each one that is the first or the last of its kind. */
function findAttemptsToKeep(run: readonly Attempt[]): Uint8Array {
  const isKept = new Uint8Array(run.length);
  const keepAround = (position: number): unknown =>
    isKept.fill(1, Math.max(0, position - CONTEXT), position + CONTEXT + 1);
  const series = new Map<string, { last: number; count: number }>();
  run.forEach(({ key, stamp }, position) => {
    const known = series.get(key);
    if (known && stamp - (run[known.last]?.stamp ?? 0) <= MAX_ABSENCE_MS) {
      known.last = position;
      // The first failure may have ended a connection, so it cannot stand for failed attempts.
      if (++known.count === 2) isKept[position] = 1;
      return;
    }
    if (known) keepAround(known.last);
    keepAround(position);
    series.set(key, { last: position, count: 1 });
  });
  for (const { last } of series.values()) keepAround(last);
  return isKept;
}
