// Measures a flood, which is a message that came much more often than usual. The table of messages shows roughly
// when that was. Those records are read again, for its exact time and for who is behind it.
import { countInSpans } from '../../files/countInSpans.ts';
import { blocksInSpans } from '../../files/recordsInSpans.ts';
import { actorsIn, withoutActors } from '../../log/actors.ts';
import { boundToStamp } from '../../log/clock.ts';
import { hasMeasurements } from '../../log/format.ts';
import type { Span, Stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { keyOf, Shape, textToGroup } from '../../log/templates/shape.ts';
import { RATE_MS } from '../../log/templates/table.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { ActorCounts, type Attribution, type Citation } from './actorCounts.ts';
import type { Deviation, Reading } from './deviations.ts';
import type { LoggedMessage, LogMessages } from './logMessages.ts';

/** A flood as the table shows it. */
export interface FloodSign extends Span {
  readonly message: LoggedMessage;
  /** The highest usual rate, as {@link Deviation.limit}. */
  readonly limit: number;
}

/** The counts are those of all records from `from` to `to`, both included. */
export interface Flood extends Span, Attribution {
  readonly count: number;
  readonly first: Citation;
  /** The files that have its records. */
  readonly files: readonly DatedLog[];
  /** Whether each record is the start of another session. */
  readonly opensSessions: boolean;
}

/** A rate takes this long to pass its limit. A longer pause ends a flood. */
const EDGE_MS = MINUTE_MS;
/** This much of the time before a flood shows what is usual for each actor. */
const BASELINE_MS = 5 * MINUTE_MS;
/** A flood begins and ends where it has this share of its mean rate. */
const EDGE_SHARE = 0.1;
const MAX_KNOWN_SHAPES = 20_000;
/** This many records of a flood show whether its sessions are new. */
const SESSION_SAMPLE = 1_000;

/** Joins an outlier of a rate with those that follow each other without a pause. */
export function floodSignAt(
  outlier: Reading,
  { outliers, limit }: Deviation,
  message: LoggedMessage,
): FloodSign {
  let { from, to } = outlier.occurrence;
  for (const { occurrence } of outliers)
    if (occurrence.from <= to + EDGE_MS) to = Math.max(to, occurrence.to);
  for (const { occurrence } of outliers.toReversed())
    if (occurrence.to >= from - EDGE_MS) from = Math.min(from, occurrence.from);
  return { message, from, to, limit };
}

/**
 * Measures a flood in some logs, of which the first shows it. Undefined if its records cannot be found. Rejects with
 * an I/O error or the signal's reason.
 */
export async function measureFlood(
  sign: FloodSign,
  logs: readonly LogMessages[],
  clientOf: (session: string) => string | undefined,
  control: TaskControl,
): Promise<Flood | undefined> {
  const [cited] = logs;
  if (!cited || cited.files.some(({ dated }) => hasMeasurements(dated.log.dialect))) return undefined;
  const reader = new MessageReader(sign.message, control);
  const span = await findSpan(sign, cited, logs, reader);
  if (!span) return undefined;
  const { from, to } = span;
  const start = Math.min(...logs.map((log) => baselineStart(log, from)));
  const files = new Set<DatedLog>();
  const sessions: string[] = [];
  let first: Citation | undefined;
  const countWith = async (counts: ActorCounts): Promise<ActorCounts> => {
    for (const log of logs)
      await reader.read(log, { from: start, to }, (citation, _, messageOf) => {
        const message = messageOf();
        counts.add(message, citation.at >= from ? citation : undefined);
        if (citation.at < from) return;
        files.add(citation.dated);
        if (!first || citation.at < first.at) first = citation;
        if (sessions.length < SESSION_SAMPLE) sessions.push(sessionIn(message));
      });
    return counts;
  };
  const counts = await countWith(new ActorCounts(clientOf));
  const attribution = counts.attribution(start < from ? (to - from) / (from - start) : 0);
  const value = counts.isLossy ? attribution.leader?.value : undefined;
  const leader = value && (await countWith(new ActorCounts(clientOf, value))).countOf(value);
  // A server logs the same message when a client resumes its session.
  const opensSessions =
    sign.message.template.kind === 'session-established' && new Set(sessions).size > 0.9 * sessions.length;
  return (
    first && {
      ...span,
      ...(leader ? { leader } : attribution),
      count: counts.during,
      first,
      files: [...files],
      opensSessions,
    }
  );
}

const sessionIn = (message: string): string =>
  actorsIn(message).find(({ kind }) => kind === 'session')?.value ?? '';

const baselineStart = ({ activeTime }: LogMessages, from: number): number =>
  Math.max(from - BASELINE_MS, activeTime.start);

/** Finds the flood of the message itself, and then its extent among its like in all logs, which have their own usual rates. */
async function findSpan(
  sign: FloodSign,
  cited: LogMessages,
  logs: readonly LogMessages[],
  reader: MessageReader,
): Promise<Span | undefined> {
  const perMs = sign.limit / 2 / RATE_MS;
  const own = await findSurge(sign, perMs, (window, visit) =>
    reader.read(cited, window, (citation, likeness) => likeness === 'same' && visit(citation)),
  );
  if (!own || (logs.length === 1 && !reader.hasSeenAlike)) return own && { from: own.from, to: own.to };
  // Every log gets the same test, so that the answer does not depend on which of them showed the flood.
  const edgePerMs = Math.max(perMs, (EDGE_SHARE * own.excess) / Math.max(RATE_MS, own.to - own.from));
  let from = Infinity;
  let to = -Infinity;
  for (const log of logs) {
    const before = { from: baselineStart(log, own.from), to: own.from - 1 };
    let usualCount = 0;
    await reader.read(log, before, () => usualCount++);
    const usualPerMs = usualCount / Math.max(1, before.to - before.from);
    const surge = await findSurge(own, edgePerMs + 2 * usualPerMs, (window, visit) =>
      reader.read(log, window, visit),
    );
    if (!surge || surge.to < own.from || surge.from > own.to) continue;
    from = Math.min(from, surge.from);
    to = Math.max(to, surge.to);
  }
  return from <= to ? { from, to } : { from: own.from, to: own.to };
}

/** Finds the stretch of records near a span that most exceeds a rate. It reads on for as long as that lasts. */
async function findSurge(
  near: Span,
  perMs: number,
  read: (window: Span, visit: (citation: Citation) => void) => Promise<void>,
): Promise<(Span & { readonly excess: number }) | undefined> {
  const best = { from: 0, to: -Infinity, excess: 0 };
  const open = { from: 0, to: -Infinity, excess: 0 };
  const add = ({ at }: Citation): void => {
    open.excess -= Math.max(0, at - open.to) * perMs;
    if (open.excess <= 0) Object.assign(open, { from: at, excess: 0 });
    open.to = Math.max(open.to, at);
    open.excess++;
    if (open.excess > best.excess) Object.assign(best, open);
  };
  let window = { from: near.from - EDGE_MS, to: near.to + EDGE_MS };
  await read(window, add);
  while (best.to > window.to - EDGE_MS) {
    window = { from: window.to + 1, to: 2 * window.to - near.from };
    await read(window, add);
  }
  return best.excess >= perMs * RATE_MS ? best : undefined;
}

/** A message that is `alike` differs only in its actors. */
type Likeness = 'same' | 'alike' | 'other';

/** Reads the records of a message, and of those that are like it. */
class MessageReader {
  hasSeenAlike = false;
  readonly #shape = new Shape();
  readonly #decoder = new TextDecoder();
  /** By the key of a message's words. */
  readonly #known = new Map<number, Likeness>();
  readonly #template: LoggedMessage['template'];
  readonly #key: number;
  readonly #control: TaskControl;

  constructor({ template }: LoggedMessage, { signal }: TaskControl) {
    this.#template = template;
    this.#key = this.#keyWithoutActors(template.text);
    this.#control = { signal };
  }

  #keyWithoutActors(text: string): number {
    return keyOf(this.#shape.readText(withoutActors(text, '0')));
  }

  #likenessOf(record: LogRecord): Likeness {
    const { masked } = this.#template;
    const text = textToGroup(record);
    const shape = this.#shape.readText(text);
    const key = keyOf(shape);
    const known = this.#known.get(key);
    if (known) return known;
    let likeness: Likeness = 'other';
    if (keyOf(shape, masked) === keyOf(this.#template, masked)) likeness = 'same';
    else if (this.#keyWithoutActors(text) === this.#key) likeness = 'alike';
    if (this.#known.size === MAX_KNOWN_SHAPES) this.#known.clear();
    this.#known.set(key, likeness);
    this.hasSeenAlike ||= likeness === 'alike';
    return likeness;
  }

  /** Visits the records of a log in a span, file by file. */
  async read(
    { files }: LogMessages,
    { from, to }: Span,
    visit: (citation: Citation, likeness: Likeness, messageOf: () => string) => unknown,
  ): Promise<void> {
    const yielder = new Yielder(this.#control);
    const indexed = [];
    for (const { dated } of files)
      indexed.push({ dated, timeIndex: await dated.log.timeIndex(this.#control) });
    indexed.sort((a, b) => (a.timeIndex.range?.min ?? 0) - (b.timeIndex.range?.min ?? 0));
    for (const { dated, timeIndex } of indexed) {
      const { log, clock } = dated;
      const stamps = [{ from: boundToStamp(clock, from), to: boundToStamp(clock, to) }];
      const add = (record: LogRecord): void => {
        const likeness = this.#likenessOf(record);
        if (likeness !== 'other')
          visit({ dated, line: record.line, at: clock.toInstant(record.stamp) }, likeness, () =>
            textOf(record),
          );
      };
      const addKnown = (bytes: Uint8Array, start: number, end: number, at: Stamp, line: number): boolean => {
        const likeness = this.#known.get(keyOf(this.#shape.readBytes(bytes, start, end)));
        if (likeness && likeness !== 'other')
          visit({ dated, line, at: clock.toInstant(at) }, likeness, () =>
            this.#decoder.decode(bytes.subarray(start, end)),
          );
        return likeness !== undefined;
      };
      const indexes = blocksInSpans(timeIndex, stamps);
      await countInSpans(
        { log, timeIndex, indexes, stamps },
        { add, addKnown },
        yielder,
        this.#control.signal,
      );
    }
  }
}

/** A transaction has its session only as a field. */
const textOf = ({ kind, message, fields }: LogRecord): string =>
  kind === 'transaction' ? `${fields['sessionId']} ${message}` : message;
