import { TemplateCounts } from '../../facts/routine/template.ts';
import { hostPrefix } from '../../log/syslogHeader.ts';
import type { Flood } from '../../protocol/merged.ts';
import type { MergedRecord } from './mergedRecords.ts';
import { mainQuantity, type Quantity, quantitiesIn } from './quantities.ts';
import type { RecordFilter } from './recordFilter.ts';

/** A record, which stands for its repeats too if it has a `flood`. */
export interface FoldedRecord extends MergedRecord {
  readonly flood?: Flood;
  /** What the records of the flood have in common. */
  readonly template?: string;
}

/** The records of one log with the same message, the same peers and similar numbers. */
interface Repeats {
  readonly first: MergedRecord;
  readonly template: string;
  readonly values: readonly number[];
  readonly firstQuantity: Quantity | undefined;
  largest: Quantity | undefined;
  last: MergedRecord;
  count: number;
}

/** A record that may become a part of a flood. */
interface Waiting {
  readonly record: MergedRecord;
  repeats: Repeats;
}

const MIN_FLOOD = 5;
/** Numbers are similar if the larger is less than this many times the smaller. */
const MAX_RATIO = 10;
/** Floods end when this many records wait for them, which bounds the memory. */
const MAX_WAITING = 5_000;
/** How many series of one message, each with other numbers, are followed at a time. */
const MAX_SERIES = 8;
/** An IP address, a host name before its address or port, or the number of a server. */
const PEER =
  /(?<![\w.])(?:\d{1,3}\.){3}\d{1,3}|(?<![\w:])(?:[\da-f]{0,4}:){3,7}[\da-f]{1,4}(?=[\]%:])|(?<![\w.-])[a-z][\w.-]{0,252}(?=\/[<\d[]|:\d{2,5}\b)|(?:\b(?:sid|myid|id|server|peer|learner)|channel to)[ :=]{1,3}\d{1,4}\b/gi;

/**
 * Folds each flood into its first record. A flood is one message that repeats with gaps of at most `maxGapMs`.
 * A pinned record ends all floods, so that what surrounds the evidence stays next to it.
 */
export async function* foldFloods(
  batches: AsyncIterable<readonly MergedRecord[]>,
  filter: Pick<RecordFilter, 'isPinned'>,
  maxGapMs: number,
): AsyncGenerator<readonly FoldedRecord[]> {
  const open = new Map<string, Repeats[]>();
  let waiting: Waiting[] = [];
  let counts = new TemplateCounts();
  const endFloods = (): FoldedRecord[] => {
    // Families are known only now. Their members that are no flood by themselves may be one together.
    const families = counts.families();
    for (const item of waiting) {
      const family = item.repeats.count < MIN_FLOOD && families.get(item.repeats.template);
      if (family) item.repeats = addTo(open, item.record, family, maxGapMs);
    }
    const folded = waiting.flatMap(({ record, repeats }): FoldedRecord | [] => {
      if (repeats.count < MIN_FLOOD) return record;
      return record === repeats.first
        ? { ...record, flood: floodOf(repeats), template: repeats.template }
        : [];
    });
    [waiting, counts] = [[], new TemplateCounts()];
    open.clear();
    return folded;
  };
  for await (const batch of batches)
    for (const record of batch)
      if (filter.isPinned(record.source, record.record)) yield [...endFloods(), record];
      else if (!record.isChained) {
        const repeats = addTo(open, record, counts.add(record.record), maxGapMs);
        if (repeats.count < MIN_FLOOD) waiting.push({ record, repeats });
        if (waiting.length >= MAX_WAITING) yield endFloods();
      }
  yield endFloods();
}

/** Adds a record to the repeats that it continues, or begins new ones. */
function addTo(
  open: Map<string, Repeats[]>,
  merged: MergedRecord,
  template: string,
  maxGapMs: number,
): Repeats {
  const { record, lines, chain, source, at } = merged;
  const peers = hostPrefix(record.message) + (record.message.match(PEER)?.join() ?? '');
  // Other lines below a record may be anything, such as an error of another thread.
  const key = [source.log.uri, record.level, template, peers, lines.length, chain].join('\n');
  const quantities = quantitiesIn(record.message);
  const values = quantities.map(({ value }) => value);
  const quantity = mainQuantity(record, quantities);
  const recent = (open.get(key) ?? []).filter(({ last }) => at - last.at <= maxGapMs).slice(-MAX_SERIES);
  open.set(key, recent);
  let repeats = recent.find((other) => areSimilar(other.values, values));
  if (!repeats) {
    repeats = {
      first: merged,
      template,
      values,
      firstQuantity: quantity,
      largest: quantity,
      last: merged,
      count: 0,
    };
    recent.push(repeats);
  }
  repeats.count++;
  repeats.last = merged;
  if (quantity && (!repeats.largest || quantity.value > repeats.largest.value)) repeats.largest = quantity;
  return repeats;
}

const areSimilar = (values: readonly number[], others: readonly number[]): boolean =>
  values.every((value, index) => {
    const other = others[index] ?? value;
    return Math.max(value, other) < MAX_RATIO * Math.max(1, Math.min(value, other));
  });

const quantityText = ({ value, unit }: Quantity): string =>
  `${value < 100 ? value : Math.round(value)} ${unit}`.trimEnd();

const floodOf = ({ count, last, largest, firstQuantity }: Repeats): Flood => ({
  count,
  lastLine: last.record.line,
  until: last.at,
  ...(largest && largest !== firstQuantity && { largest: quantityText(largest) }),
});
