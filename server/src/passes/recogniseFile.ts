import { dirname, join } from 'node:path';
import {
  CONFIGURATION_FILES,
  hasKafkaLayout,
  HEAD_BYTES,
  headOf,
  isChatter,
  hasSingleLogger,
  marksOf,
  type Recognised,
  SourceSampler,
  SERVER_MARK,
  type FormatVerdict,
  verdictOn,
} from '../formats/detect.ts';
import type { FileHead } from '../log/format.ts';
import { type ByteSource, bytesAt } from '../reading/source/byteSource.ts';
import { statOf } from '../reading/source/quickFileCalls.ts';
import { readTextHead } from '../reading/text/decodeText.ts';
import { linesWith } from '../reading/text/lines.ts';
import { Yielder } from '../reading/yielder.ts';

/** A file's format, and the lines that show it: its first lines, or some from each log in it. */
export interface RecognisedFile {
  readonly head: FileHead;
  readonly verdict: FormatVerdict;
}

/** Up to this size, all lines are searched for further logs. In a larger file only some windows are. */
const SMALL_BYTES = 4 << 20;
/** A compressed file that names sources is decompressed to find all of them, up to this size. */
const MAX_UNPACKED = 256 << 20;
const WINDOW_BYTES = 16 << 10;
const WINDOWS = 8;
/** The total number of windows that are read, if they show different sources. */
const MAX_WINDOWS = 256;
/** How many lines of another format are enough to recognise it. */
const MAX_MARKED = 30;

/**
 * Recognises a file by its head, and searches the rest for logs that start later. A logging configuration is
 * looked for next to `path`. `headBytes` are the file's first bytes, if already read. Rejects with an
 * I/O error.
 */
export async function recogniseFile(
  name: string,
  source: ByteSource,
  path?: string,
  headBytes?: Buffer,
): Promise<RecognisedFile> {
  const bytes = headBytes ?? (await bytesAt(source, 0, HEAD_BYTES));
  const isWhole = bytes.length === source.size;
  const first = await withConfiguration(await judgeInTurn(headOf(name, bytes, isWhole)), path);
  const found = foundIn(first);
  if (!isWhole && !found && hasKafkaLayout(first.head) && !source.unpack) {
    const marked = await markedLines(source, [SERVER_MARK]);
    return marked.length > 0 ? judge({ ...first.head, lines: [...first.head.lines, ...marked] }) : first;
  }
  if (isWhole || (found ? !found.format.marks : bytes.includes(0) || hasSingleLogger(first.head)))
    return first;
  if (!source.unpack) return lookAfterHead(first, source);
  const maxUnpacked = found?.sourceOf ? MAX_UNPACKED : found ? 0 : SMALL_BYTES;
  return source.size <= maxUnpacked ? source.unpack((whole) => lookAfterHead(first, whole)) : first;
}

const judge = (head: FileHead): RecognisedFile => ({ head, verdict: verdictOn(head) });

const betweenFiles = new Yielder();
let lastTurn: Promise<unknown> = Promise.resolve();

/** Recognises one file after the other. Many are opened at once, and together they would delay a hover. */
function judgeInTurn(head: FileHead): Promise<RecognisedFile> {
  const file = lastTurn.then(() => betweenFiles.yieldIfDue()).then(() => judge(head));
  lastTurn = file.catch(() => undefined);
  return file;
}

const foundIn = ({ verdict }: RecognisedFile): Recognised | undefined =>
  'found' in verdict ? verdict.found : undefined;

/**
 * Recognises a head again with the logging configuration, if its layout was only inferred or not understood.
 */
async function withConfiguration(file: RecognisedFile, path: string | undefined): Promise<RecognisedFile> {
  const { head, verdict } = file;
  const mayHelp =
    'found' in verdict
      ? verdict.found.isInferred
      : verdict.refusals.some(({ isPartialMatch }) => isPartialMatch);
  if (path === undefined || !mayHelp) return file;
  const texts = await Promise.all(CONFIGURATION_FILES.map((name) => textOf(join(dirname(path), name))));
  const configurations = texts.filter((text) => text !== undefined);
  return configurations.length > 0 ? judge({ ...head, configurations }) : file;
}

/** Reads a file's head. Undefined if there is no such readable file. */
async function textOf(path: string): Promise<string | undefined> {
  try {
    if (!(await statOf(path)).isFile()) return undefined;
    return await readTextHead(path, HEAD_BYTES);
  } catch {
    return undefined;
  }
}

async function lookAfterHead(first: RecognisedFile, source: ByteSource): Promise<RecognisedFile> {
  const file = foundIn(first) ? first : await findLaterLog(first.head, source);
  const found = file && foundIn(file);
  if (!found) return first;
  const { head, verdict } = file;
  if (!found.sourceOf) {
    if (found.format.ownFiles?.test(head.name)) return file;
    const marked = await markedLines(source, marksOf(found.format));
    return { head: { ...head, lines: [...head.lines, ...marked] }, verdict };
  }
  const lines = await linesOfSources(source, new SourceSampler(found.format, found.sourceOf));
  const all = judge({ ...head, lines });
  return foundIn(all) ? all : file;
}

/** Finds a supported log after a script's output, or after the lines of other sources. */
async function findLaterLog(head: FileHead, source: ByteSource): Promise<RecognisedFile | undefined> {
  const marks = marksOf();
  let tries = 0;
  for (const from of windowsIn(source).reverse()) {
    const bytes = await wholeLinesAt(source, from, WINDOW_BYTES);
    if (!marks.some((mark) => bytes.includes(mark))) continue;
    const file = judge({ ...head, lines: linesOf(bytes) });
    const found = foundIn(file);
    // Without sources, a log that does not extend to the end is only quoted.
    const isLast = from + WINDOW_BYTES >= source.size;
    if (found?.sourceOf ?? (found && isLast && isChatter(head))) return file;
    if (++tries === MAX_TRIES) break;
  }
  return undefined;
}

/** How many windows may fail recognition. Another program may mention ZooKeeper's classes all the time. */
const MAX_TRIES = 2;

/** Finds some lines with one of the marks. A JVM's first GC may come long after its server started. */
async function markedLines(source: ByteSource, marks: readonly string[]): Promise<string[]> {
  const needles = marks.map((mark) => Buffer.from(mark));
  const isSmall = source.size <= SMALL_BYTES;
  const lines: string[] = [];
  for (const from of isSmall ? [0] : windowsIn(source)) {
    const bytes = await wholeLinesAt(source, from, isSmall ? source.size : WINDOW_BYTES);
    for (const { start, end } of linesWith(bytes, needles))
      if (from + end >= HEAD_BYTES && lines.length < MAX_MARKED)
        lines.push(bytes.toString('utf8', start, end));
  }
  return lines;
}

/**
 * Samples every source in a file. Between windows of a large one that show different sources, it looks for
 * more by bisection.
 */
async function linesOfSources(source: ByteSource, sample: SourceSampler): Promise<string[]> {
  const yielder = new Yielder();
  const look = async (from: number, count = WINDOW_BYTES): Promise<LineSample> => {
    await yielder.yieldIfDue();
    const named = sample.add(linesOf(await wholeLinesAt(source, from, count)));
    return { from, sources: [...named].sort().join('\n') };
  };
  let before = await look(0, HEAD_BYTES);
  if (source.size <= SMALL_BYTES) {
    for (let from = HEAD_BYTES; from < source.size; from += HEAD_BYTES) await look(from, HEAD_BYTES);
    return sample.lines;
  }
  const gaps: (readonly [LineSample, LineSample])[] = [];
  for (const from of windowsIn(source)) gaps.push([before, (before = await look(from))]);
  let windows = gaps.length;
  for (const [left, right] of gaps) {
    if (left.sources === right.sources || right.from - left.from <= WINDOW_BYTES) continue;
    if (++windows > MAX_WINDOWS) break;
    const middle = await look(Math.floor((left.from + right.from) / 2));
    gaps.push([left, middle], [middle, right]);
  }
  return sample.lines;
}

/** Some lines from a byte on, and the names of their sources. */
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
async function wholeLinesAt(source: ByteSource, from: number, count: number): Promise<Buffer> {
  const bytes = await bytesAt(source, from, count);
  return bytes.subarray(from === 0 ? 0 : bytes.indexOf('\n') + 1, Math.max(0, bytes.lastIndexOf('\n')));
}

const linesOf = (bytes: Buffer): readonly string[] => headOf('', bytes, true).lines;
