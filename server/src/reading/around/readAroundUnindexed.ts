import type { Dialect } from '../../log/format.ts';
import type { ByteSource } from '../source/byteSource.ts';
import { type StampWindow, canRankByLevel, readAround, type Neighbourhood } from './neighbourhood.ts';
import { probe, probeSpan } from './probe.ts';
import type { ProbedHeaders } from './probedHeaders.ts';

/**
 * Reads the records around a timestamp in a file that is not indexed, using {@link probe} to locate them. The
 * result is only as exact as that, and its line numbers are NaN. Undefined if probing does not suit the file
 * or the query. Rejects with the signal's reason or an I/O error.
 */
export async function readAroundUnindexed(
  source: ByteSource,
  dialect: Dialect,
  around: StampWindow,
  probed: ProbedHeaders,
  signal?: AbortSignal,
): Promise<Neighbourhood | undefined> {
  const options = { signal, probed };
  if (canRankByLevel(dialect)) {
    const span = await probeSpan(source, dialect, around, options);
    const answer = span && (await readAround(source, dialect, span, around, signal));
    if (answer && isWithin(answer, around)) return answer;
  }
  const timeIndex = await probe(source, dialect, around, options);
  return timeIndex && readAround(source, dialect, timeIndex, around, signal);
}

/** Whether the nearest records on both sides are in the window, so that nothing outside it matters. */
const isWithin = ({ before, after }: Neighbourhood, { stamp, from, to }: StampWindow): boolean =>
  before !== undefined && after !== undefined && before <= stamp - from && after <= to - stamp;
