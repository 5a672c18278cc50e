import type { Dialect } from '../../log/format.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { type StampWindow, canRankByLevel, lookAround, type Neighbourhood } from './neighbourhood.ts';
import { probe, probeSpan } from './probe.ts';
import type { ProbedHeads } from './probedHeads.ts';

/**
 * Reads the records around a timestamp in a file that is not indexed. Their line numbers are NaN. It is as
 * exact as {@link probe}, and undefined if probing does not suit the file or the query. Rejects with the
 * signal's reason or an I/O error.
 */
export async function lookAroundUnindexed(
  source: ByteSource,
  dialect: Dialect,
  around: StampWindow,
  probed: ProbedHeads,
  signal?: AbortSignal,
): Promise<Neighbourhood | undefined> {
  const options = { signal, probed };
  if (canRankByLevel(dialect)) {
    const span = await probeSpan(source, dialect, around, options);
    const answer = span && (await lookAround(source, dialect, span, around, signal));
    if (answer && isWithin(answer, around)) return answer;
  }
  const timeIndex = await probe(source, dialect, around, options);
  return timeIndex && lookAround(source, dialect, timeIndex, around, signal);
}

/** Whether the nearest records on both sides are in the window, so that nothing outside it matters. */
const isWithin = ({ before, after }: Neighbourhood, { stamp, from, to }: StampWindow): boolean =>
  before !== undefined && after !== undefined && before <= stamp - from && after <= to - stamp;
