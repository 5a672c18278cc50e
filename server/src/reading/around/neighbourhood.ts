import type { Dialect, Purpose } from '../../log/format.ts';
import { type LogRecord, weight } from '../../log/record.ts';
import { blocksAround, blocksWhere, countHeads, type WindowBlocks } from '../indexing/findBlocks.ts';
import type { TimeIndex } from '../indexing/timeIndex.ts';
import { type Blocks, type HeaderPosition, withBlocks } from '../records/blocks.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { priorityOf, weighHeads } from './mostSevere.ts';
import { type Nearest, nearestStamps } from './nearestStamp.ts';

/** The records of one file around a timestamp. */
export interface Neighbourhood {
  /**
   * The distance in ms to the nearest record at or before the timestamp, and after it. Undefined if there is
   * none.
   */
  readonly before: number | undefined;
  readonly after: number | undefined;
  /** The nearest record. Ties go to one in the window, then the most severe, then the first in the file. */
  readonly nearest: LogRecord | undefined;
  /**
   * At most `limit` records in the window, in time order with ties in file order. Severe and near ones are
   * preferred, and the nearest is always included. An event that extends into the window counts as inside.
   * Details appear only if the window has nothing else.
   */
  readonly hits: readonly LogRecord[];
  /** How many records in the window {@link hits} leaves out. Details count only if there is nothing else. */
  readonly more: number;
}

/** A window around a timestamp, and how many of its records to return. */
export interface StampWindow {
  readonly stamp: number;
  readonly from: number;
  readonly to: number;
  readonly limit: number;
  /** Whether records include their kind, which list rows normally omit. */
  readonly kinds?: boolean;
}

/**
 * Reads the records around a timestamp in one file. The result is exact for any record order. Records have
 * only what a list row shows, unless kinds are requested. Rejects with an I/O error.
 */
export async function lookAround(
  source: ByteSource,
  dialect: Dialect,
  timeIndex: TimeIndex,
  around: StampWindow,
  signal?: AbortSignal,
): Promise<Neighbourhood> {
  return withBlocks({ source, dialect, timeIndex, signal }, (blocks) => look(blocks, around));
}

async function look(blocks: Blocks, around: StampWindow): Promise<Neighbourhood> {
  // The nearest records are usually in the window, and then need no further reads.
  const { records, total, around: near } = await recordsIn(blocks, around);
  const { before, after } = near ?? (await nearestStamps(blocks, around.stamp));
  const minDistance = Math.min(before ?? Infinity, after ?? Infinity);
  const nearest =
    mostSevereAt(records, around.stamp, minDistance) ??
    mostSevereAt(await recordsOutside(blocks, around, minDistance), around.stamp, minDistance);
  const hits = chooseHits(records, nearest, around);
  return { before, after, nearest, hits, more: Math.max(0, total - hits.length) };
}

const purposeOf = ({ kinds }: Pick<StampWindow, 'kinds'>): Purpose | undefined => (kinds ? undefined : 'row');

/** How many records are decoded for one answer. In a busier window, those nearest to the pivot are. */
const MAX_DECODED = 20_000;
/** How many heads are read beyond each edge of the window, because an event may extend into it. */
const BEYOND = 40;
/** No event lasts this long, so heads further away are not read. */
const MAX_DURATION_MS = 24 * 3_600_000;
/** How many details are shown if there is nothing else. */
const MAX_DETAILS = 5;

interface RecordsIn {
  readonly records: LogRecord[];
  readonly total: number;
  /** The nearest records on both sides, if both are in the window and all of it was read. */
  readonly around?: Nearest | undefined;
}

async function recordsIn(blocks: Blocks, around: StampWindow): Promise<RecordsIn> {
  const { stamp, from, to } = around;
  const { dialect } = blocks;
  if (canRankByLevel(dialect)) return mostSevereIn(blocks, around);
  const context = contextOf(dialect);
  const { places: inside, headsBeyond, details } = await placesBetween(blocks, around, from - context);
  const maxDecoded = details > 0 ? MAX_SIEVED : MAX_DECODED;
  const lasting = dialect.resolution >= 1000 ? [] : await placesBeyond(blocks, around);
  const near =
    inside.length <= maxDecoded
      ? inside
      : inside.sort((a, b) => Math.abs(a.stamp - stamp) - Math.abs(b.stamp - stamp)).slice(0, maxDecoded);
  const places = new Map(
    [...near, ...lasting].map((place) => [`${place.index}:${place.head}:${place.sieved}`, place]),
  );
  const isIn = (item: { readonly stamp: number }): boolean => item.stamp >= from && item.stamp <= to;
  const chosen = [...places.values()].sort(inFileOrder);
  const changing = await blocks.changing(chosen, Math.max(around.limit, MAX_DETAILS));
  const steady = changing === chosen ? 0 : chosen.filter(isIn).length - changing.filter(isIn).length;
  const decoded = await blocks.decode(changing, purposeOf(around));
  const lastsInto = ({ eventPeriod }: LogRecord): boolean =>
    eventPeriod !== undefined && eventPeriod.start <= to && eventPeriod.end >= from;
  const records = decoded.filter((record) => isIn(record) || lastsInto(record));
  const important = records.filter((record) => !record.detail).length;
  const shown = important || records.length + steady + details;
  return { records, total: shown + inside.length - near.length + headsBeyond };
}

/**
 * How many milliseconds to read before a window. A format with one-second samples compares each with the
 * previous second.
 */
const contextOf = ({ resolution }: Dialect): number => (resolution >= 1000 ? 2 * resolution : 0);

/** Whether records can be ranked by their level alone, before they are decoded. */
export const canRankByLevel = (dialect: Dialect): boolean =>
  dialect.levelAt !== undefined && !dialect.mayMatter && contextOf(dialect) === 0;

/** Ranks records by their level, and decodes only those that are shown. */
async function mostSevereIn(blocks: Blocks, around: StampWindow): Promise<RecordsIn> {
  const { timeIndex, dialect } = blocks;
  const { near, headsBeyond } = blocksAround(timeIndex, around, MAX_BYTES);
  const { inside, before, after } = weighHeads(await blocks.readAll(near), dialect, around);
  const isAll = headsBeyond === 0 && before < Infinity && after < Infinity;
  return {
    records: await blocks.decode(inside.mostSevere(around.limit, isAll), purposeOf(around)),
    total: inside.count + headsBeyond,
    around: isAll ? { before, after } : undefined,
  };
}

/** How many bytes are read for one window. In a wider one, only the blocks nearest to the pivot are. */
const MAX_BYTES = 16 << 20;
/** The same limit if only head lines that may show a change are kept. */
const MAX_BYTES_SIEVED = 192 << 20;
/** How many of those records are decoded: four seconds of a host with 5,000 sockets. */
const MAX_SIEVED = 80_000;

const inFileOrder = (a: HeaderPosition, b: HeaderPosition): number => a.index - b.index || a.head - b.head;

type StampedPlace = HeaderPosition & { readonly stamp: number };

interface PlacesBetween extends Pick<WindowBlocks, 'headsBeyond'> {
  readonly places: StampedPlace[];
  /** How many heads were skipped because they are details. */
  readonly details: number;
}

/**
 * Finds the heads between two timestamps. If there are too many to decode, it keeps those that may show a
 * change, if the dialect can identify them.
 */
async function placesBetween(
  blocks: Blocks,
  { stamp, to }: StampWindow,
  from: number,
): Promise<PlacesBetween> {
  const { recordCounts } = blocks.timeIndex;
  const window = { stamp, from, to };
  const whole = blocksAround(blocks.timeIndex, window, Infinity);
  const sieved =
    blocks.dialect.mayMatter !== undefined && countHeads(blocks.timeIndex, whole.near) > MAX_DECODED;
  const maxBytes = sieved ? MAX_BYTES_SIEVED : MAX_BYTES;
  const { near, headsBeyond } = blocksAround(blocks.timeIndex, window, maxBytes);
  const places: StampedPlace[] = [];
  let details = 0;
  if (!sieved) await blocks.readAll(near);
  for (const index of near) {
    const { stamps } = sieved ? await blocks.changeLinesAt(index) : await blocks.at(index);
    details += sieved ? (recordCounts[index] ?? 0) - stamps.length : 0;
    for (let head = 0; head < stamps.length; head++) {
      const headStamp = stamps[head] ?? NaN;
      if (headStamp >= from && headStamp <= to) places.push({ index, head, stamp: headStamp, sieved });
    }
  }
  return { places, headsBeyond, details };
}

/** Finds heads just outside the window: a pause may have begun before it, or be reported after it. */
async function placesBeyond(blocks: Blocks, { from, to }: StampWindow): Promise<StampedPlace[]> {
  const { before: past = Infinity } = await nearestStamps(blocks, from);
  const { after: future = Infinity } = await nearestStamps(blocks, to);
  const places: StampedPlace[] = [];
  for (const [index, { stamps }] of blocks.read) {
    const last = past > MAX_DURATION_MS ? -1 : stamps.lastIndexOf(from - past);
    const first = future > MAX_DURATION_MS ? -1 : stamps.indexOf(to + future);
    for (let head = Math.max(0, last - BEYOND); head <= last; head++) {
      places.push({ index, head, stamp: stamps[head] ?? NaN, sieved: false });
    }
    for (let head = first; first >= 0 && head < Math.min(stamps.length, first + BEYOND); head++) {
      places.push({ index, head, stamp: stamps[head] ?? NaN, sieved: false });
    }
  }
  return places;
}

/** Reads the nearest records if none is in the window. A busy second may fill several blocks with them. */
async function recordsOutside(
  blocks: Blocks,
  around: StampWindow,
  minDistance: number,
): Promise<LogRecord[]> {
  const { stamp } = around;
  if (!Number.isFinite(minDistance)) return [];
  const mayHold = (first: number, last: number): boolean =>
    [stamp - minDistance, stamp + minDistance].some((at) => first <= at && at <= last);
  for (const index of blocksWhere(blocks.timeIndex, mayHold)) await blocks.at(index);
  const places: HeaderPosition[] = [];
  for (const [index, { stamps }] of blocks.read) {
    stamps.forEach((headStamp, head) => {
      if (Math.abs(headStamp - stamp) === minDistance && places.length < MAX_DECODED)
        places.push({ index, head, sieved: false });
    });
  }
  return blocks.decode(places, purposeOf(around));
}

/** Finds the most severe record at a given distance from a timestamp. Ties go to the first. */
export function mostSevereAt(
  records: readonly LogRecord[],
  stamp: number,
  distance: number,
): LogRecord | undefined {
  return records
    .filter((record) => Math.abs(record.stamp - stamp) === distance)
    .reduce<LogRecord | undefined>(
      (best, record) => (best && weight(best) >= weight(record) ? best : record),
      undefined,
    );
}

function chooseHits(
  records: readonly LogRecord[],
  nearest: LogRecord | undefined,
  { stamp, from, to, limit }: StampWindow,
): readonly LogRecord[] {
  const plain = records.filter((record) => !record.detail || record === nearest);
  const onlyDetails = plain.every((record) => record.detail);
  const inTime = nearest !== undefined && nearest.stamp >= from && nearest.stamp <= to;
  const maxHits = onlyDetails && inTime ? Math.min(limit, MAX_DETAILS) : limit;
  const shown = onlyDetails ? records : plain;
  if (shown.length <= maxHits) return inTimeOrder(shown);
  const ranked = shown.map((record, order) => ({
    record,
    order,
    rank: record === nearest ? Infinity : priorityOf(weight(record)),
    distance: Math.abs(record.stamp - stamp),
  }));
  // Equal ranks are compared separately, because Infinity minus Infinity is NaN.
  ranked.sort(
    (a, b) => (a.rank === b.rank ? 0 : b.rank - a.rank) || a.distance - b.distance || a.order - b.order,
  );
  ranked.length = maxHits;
  return inTimeOrder(ranked.sort((a, b) => a.order - b.order).map(({ record }) => record));
}

/** Sorts records by time. They come in file order, which is almost always the same. */
export function inTimeOrder(records: readonly LogRecord[]): readonly LogRecord[] {
  for (let at = 1; at < records.length; at++) {
    if ((records[at - 1]?.stamp ?? 0) > (records[at]?.stamp ?? 0))
      return [...records].sort((a, b) => a.stamp - b.stamp);
  }
  return records;
}
