// Samples the lines after the head of a file, to recognise the logs that begin there.
import { HEAD_BYTES, headOf, isSourcePrefix, SourceSampler } from '../formats/detect.ts';
import { type LogCollector, SourcePrefix } from '../log/wrapping.ts';
import { findText, type FoundLine } from '../reading/search/findText.ts';
import { type ByteSource, bytesAt, yieldingSource } from '../reading/source/byteSource.ts';
import { eachLine } from '../reading/text/lines.ts';
import { Yielder } from '../reading/yielder.ts';

/** Up to this size, a compressed file is searched for further logs. */
export const SMALL_BYTES = 4 << 20;
export const WINDOW_BYTES = 16 << 10;
const WINDOWS = 8;
/** The limit on all windows, including those added between windows that show different sources. */
const MAX_WINDOWS = 256;
/** How many lines of another format are enough to recognise it. */
const MAX_MARKED_LINES = 30;

/**
 * Finds some lines that contain one of the formats' characteristic texts. A JVM's first GC may come long
 * after its server started.
 */
export async function findMarkedLines(source: ByteSource, marks: readonly string[]): Promise<string[]> {
  const needles = marks.map((mark) => Buffer.from(mark));
  const ranges =
    source.size <= MAX_PARSED_BYTES
      ? [{ from: Math.min(HEAD_BYTES, source.size), to: source.size }]
      : windowsIn(source).map((from) => ({ from, to: from + WINDOW_BYTES }));
  const lines: string[] = [];
  const add = (found: readonly FoundLine[]): boolean => {
    for (const { bytes } of found)
      if (bytes && lines.length < MAX_MARKED_LINES) lines.push(Buffer.from(bytes).toString());
    return lines.length < MAX_MARKED_LINES;
  };
  for (const range of ranges) await findText(source, needles, add, {}, range);
  return lines;
}

/**
 * Samples every source in a file. Between windows of a large one that show different sources, it looks for
 * more by bisection.
 */
export async function linesOfSources(
  source: ByteSource,
  collector: LogCollector,
  marks: readonly string[],
): Promise<string[]> {
  const sample = new SourceSampler(collector, marks);
  if (isSourcePrefix(collector) && findsAllSources(source, collector)) {
    await samplePrefixed(source, collector, sample);
    return sample.lines;
  }
  const yielder = new Yielder();
  const sampleAt = async (from: number, count = WINDOW_BYTES): Promise<LineSample> => {
    await yielder.yieldIfDue();
    const named = sample.add(linesOf(await wholeLinesAt(source, from, count)));
    return { from, sources: [...named].sort().join('\n') };
  };
  let before = await sampleAt(0, HEAD_BYTES);
  if (findsAllSources(source, collector)) {
    for (let from = HEAD_BYTES; from < source.size; from += HEAD_BYTES) await sampleAt(from, HEAD_BYTES);
    return sample.lines;
  }
  const gaps: (readonly [LineSample, LineSample])[] = [];
  for (const from of windowsIn(source)) {
    const next = await sampleAt(from);
    gaps.push([before, next]);
    before = next;
  }
  let windows = gaps.length;
  // The loop also visits the halves that it appends.
  for (const [left, right] of gaps) {
    if (left.sources === right.sources || right.from - left.from <= WINDOW_BYTES) continue;
    if (++windows > MAX_WINDOWS) break;
    const middle = await sampleAt(Math.floor((left.from + right.from) / 2));
    gaps.push([left, middle], [middle, right]);
  }
  return sample.lines;
}

/** Up to this size, every line of a file is checked for a new prefix. Among brokers, samples may miss a quiet server. */
const MAX_PREFIXED_BYTES = 2 ** 30;
/** The same for a syslog or JSON, of which each line must be parsed. */
const MAX_PARSED_BYTES = 16 << 20;

/** Whether {@link linesOfSources} reads all of a file. */
export const findsAllSources = ({ size }: ByteSource, collector: LogCollector): boolean =>
  size <= (isSourcePrefix(collector) ? MAX_PREFIXED_BYTES : MAX_PARSED_BYTES);

/** After this many lines of a source, only a few more are sampled. */
const MAX_LINES_OF_SOURCE = 2_000;
const LATER_STEP = 1_000;

/** Samples the sources of a file with prefixes. Most lines of a large one are skipped by their first bytes. */
async function samplePrefixed(
  source: ByteSource,
  collector: LogCollector,
  sample: SourceSampler,
): Promise<void> {
  const counts = new Map<string, number>();
  const sampled: SourcePrefix[] = [];
  let last = 0;
  let skipped = 0;
  await eachLine(yieldingSource(source), (bytes, start, end) => {
    for (let tries = 0; tries < sampled.length; tries++, last = (last + 1) % sampled.length)
      if (sampled[last]?.isAt(bytes, start) && ++skipped % LATER_STEP !== 0) return;
    const line = Buffer.from(
      bytes.buffer,
      bytes.byteOffset + start,
      Math.min(end - start, HEAD_BYTES),
    ).toString();
    for (const name of sample.add([line])) {
      const count = (counts.get(name) ?? 0) + 1;
      if (counts.size < MAX_WINDOWS || count > 1) counts.set(name, count);
      if (count % MAX_LINES_OF_SOURCE === 0 && source.size > SMALL_BYTES)
        sampled.push(new SourcePrefix(line, collector(line)));
    }
  });
}

/** A sampled window: its byte offset, and the sorted names of the sources in it. */
interface LineSample {
  readonly from: number;
  readonly sources: string;
}

/** Returns the offsets of windows spread evenly over a file. The last one ends at the file's end. */
const windowsIn = ({ size }: ByteSource): number[] =>
  Array.from({ length: WINDOWS }, (_, at) =>
    Math.floor(((at + 1) * Math.max(0, size - WINDOW_BYTES)) / WINDOWS),
  );

/** Reads a range of bytes, without the partial lines at its ends. */
export async function wholeLinesAt(source: ByteSource, from: number, count: number): Promise<Buffer> {
  const bytes = await bytesAt(source, from, count);
  return bytes.subarray(from === 0 ? 0 : bytes.indexOf('\n') + 1, Math.max(0, bytes.lastIndexOf('\n')));
}

export const linesOf = (bytes: Buffer): readonly string[] => headOf('', bytes, true).lines;
