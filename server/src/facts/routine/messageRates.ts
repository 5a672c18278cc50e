import { blockAt } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { cachedAsync } from '../../log/cached.ts';
import type { Stamp } from '../../log/instant.ts';
import { addTo } from '../../log/listsBy.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { evenSample } from '../recurring/precursors.ts';
import { messageTemplate } from './template.ts';

/** How often a log has one message. */
export interface MessageRate {
  /** When it occurs in the sampled blocks, in order. A burst counts once. */
  readonly stamps: readonly Stamp[];
  /** The mean time from one of them to the next. */
  readonly periodMs: number;
  /** True if it occurs throughout the log. */
  readonly isSteady: boolean;
}

const MAX_BLOCKS = 40;
const BURST_MS = 2_000;
/** A shorter log cannot show what is steady. */
const MIN_SPAN_MS = 60_000;
/** A steady message occurs in each fifth of the log's time in which anything was sampled. */
const PARTS = 5;

/** Measures each message of a log, by its template. A large log is sampled. Rejects with an I/O error. */
export const messageRates = cachedAsync(async (log: LogFile): Promise<ReadonlyMap<string, MessageRate>> => {
  const { count, range } = await log.timeIndex();
  if (!range) return new Map();
  const blocks = evenSample([...Array(count).keys()], MAX_BLOCKS);
  const stampsByTemplate = new Map<string, Stamp[]>();
  await mapConcurrently(blocks, 1, async (index) => {
    for (const record of (await blockAt(log, index)).records())
      if (Number.isFinite(record.stamp)) addTo(stampsByTemplate, messageTemplate(record), record.stamp);
  });
  const spanMs = Math.max(MIN_SPAN_MS, range.max - range.min + 1);
  const countParts = (stamps: readonly Stamp[]): number =>
    new Set(stamps.map((at) => Math.floor((PARTS * (at - range.min)) / spanMs))).size;
  const parts = spanMs > MIN_SPAN_MS ? countParts([...stampsByTemplate.values()].flat()) : Infinity;
  return new Map(
    [...stampsByTemplate].map(([template, all]) => {
      const stamps = withoutBursts(all);
      const periodMs = (spanMs * blocks.length) / count / stamps.length;
      return [template, { stamps, periodMs, isSteady: stamps.length >= PARTS && countParts(all) >= parts }];
    }),
  );
});

function withoutBursts(stamps: readonly Stamp[]): Stamp[] {
  const kept: Stamp[] = [];
  for (const at of stamps.toSorted((a, b) => a - b))
    if (at - (kept.at(-1) ?? -Infinity) >= BURST_MS) kept.push(at);
  return kept;
}
