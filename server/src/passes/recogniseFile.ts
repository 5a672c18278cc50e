import { dirname, join } from 'node:path';
import {
  CONFIGURATION_FILES,
  detectGenericLog,
  exportedSourceOf,
  hasKafkaLayout,
  isExportedLog,
  HEAD_BYTES,
  headOf,
  isMostlyScriptOutput,
  hasSingleLogger,
  identifyingTexts,
  type Recognised,
  SourceSampler,
  SERVER_MARKS,
  type FormatVerdict,
  verdictInSeries,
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

/**
 * Up to this size, a whole file is searched for further logs. A larger one is only sampled in a few windows.
 */
const SMALL_BYTES = 4 << 20;
/**
 * Up to this size, a compressed file from a log collector is decompressed to find all of its sources, such as
 * containers.
 */
const MAX_DECOMPRESSED_BYTES = 256 << 20;
const WINDOW_BYTES = 16 << 10;
const WINDOWS = 8;
/** The limit on all windows, including those added between windows that show different sources. */
const MAX_WINDOWS = 256;
/** How many lines of another format are enough to recognise it. */
const MAX_MARKED_LINES = 30;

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
  const first = await withConfiguration(await recogniseQueued(headOf(name, bytes, isWhole)), path);
  const recognition = recognitionOf(first);
  if (name !== '' && source.size <= MAX_DECOMPRESSED_BYTES && isExportedLog(first.head))
    return (source.unpack ?? ((use) => use(source)))((whole) => recogniseExported(first, whole));
  if (isWhole || (recognition ? !recognition.format.marks : bytes.includes(0))) return first;
  const isOneProgram = !recognition && (hasKafkaLayout(first.head) || hasSingleLogger(first.head));
  const search = isOneProgram ? searchForServer : searchAfterHead;
  if (!source.unpack) return search(first, source);
  const maxBytes = recognition?.sourceOf ? MAX_DECOMPRESSED_BYTES : recognition ? 0 : SMALL_BYTES;
  return source.size <= maxBytes ? source.unpack((whole) => search(first, whole)) : first;
}

/** Recognises every source of a converted export. Among brokers, the servers may have too few lines for samples. */
async function recogniseExported(first: RecognisedFile, source: ByteSource): Promise<RecognisedFile> {
  const lines = await linesOfSources(source, new SourceSampler(undefined, exportedSourceOf), Infinity);
  const all = recogniseHead({ ...first.head, lines });
  const recognised = [all, first].find(recognitionOf);
  const generic =
    !recognised && new Set(lines.map(exportedSourceOf)).add('').size > 2 && detectGenericLog(all.head);
  if (!generic) return recognised ?? first;
  return { head: all.head, verdict: { found: { ...generic, parts: [], sourceOf: exportedSourceOf } } };
}

/** Searches the rest of another program's log for the lines of a server. */
async function searchForServer(first: RecognisedFile, source: ByteSource): Promise<RecognisedFile> {
  const marked = await findMarkedLines(source, SERVER_MARKS);
  if (marked.length === 0) return first;
  const file = recogniseHead({ ...first.head, lines: [...first.head.lines, ...marked] });
  return recognitionOf(file) ? file : first;
}

const recogniseHead = (head: FileHead): RecognisedFile => ({ head, verdict: verdictOn(head) });

const queueYielder = new Yielder();
let queueTail: Promise<unknown> = Promise.resolve();

/**
 * Recognises files one at a time. Many are opened at once, and together they would delay requests such as a
 * hover.
 */
function recogniseQueued(head: FileHead): Promise<RecognisedFile> {
  const file = queueTail
    .then(() => queueYielder.yieldIfDue())
    .then(() => ({ head, verdict: verdictInSeries(head, verdictOn) }));
  queueTail = file.catch(() => undefined);
  return file;
}

const recognitionOf = ({ verdict }: RecognisedFile): Recognised | undefined =>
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
  const texts = await Promise.all(CONFIGURATION_FILES.map((name) => tryReadHead(join(dirname(path), name))));
  const configurations = texts.filter((text) => text !== undefined);
  return configurations.length > 0 ? recogniseHead({ ...head, configurations }) : file;
}

/** Reads a file's head. Undefined if there is no such readable file. */
async function tryReadHead(path: string): Promise<string | undefined> {
  try {
    if (!(await statOf(path)).isFile()) return undefined;
    return await readTextHead(path, HEAD_BYTES);
  } catch {
    return undefined;
  }
}

async function searchAfterHead(first: RecognisedFile, source: ByteSource): Promise<RecognisedFile> {
  const file = recognitionOf(first) ? first : await findLaterLog(first.head, source);
  const recognition = file && recognitionOf(file);
  if (!recognition) return first;
  const { head, verdict } = file;
  if (!recognition.sourceOf) {
    // A broker may begin to write to the server's file at any time.
    const ofBroker =
      !recognition.parts && hasKafkaLayout(head) ? await findMarkedLines(source, [' (kafka.']) : [];
    const shared = ofBroker.length > 0 && recogniseHead({ ...head, lines: [...head.lines, ...ofBroker] });
    if (shared && recognitionOf(shared)?.parts) return shared;
    if (recognition.format.ownFiles?.test(head.name)) return file;
    const marked = await findMarkedLines(source, identifyingTexts(recognition.format));
    return { head: { ...head, lines: [...head.lines, ...marked] }, verdict };
  }
  const lines = await linesOfSources(source, new SourceSampler(recognition.format, recognition.sourceOf));
  const all = recogniseHead({ ...head, lines });
  return recognitionOf(all) ? all : file;
}

/** Finds a supported log after a script's output, or after the lines of other sources. */
async function findLaterLog(head: FileHead, source: ByteSource): Promise<RecognisedFile | undefined> {
  const marks = identifyingTexts();
  let tries = 0;
  for (const from of windowsIn(source).reverse()) {
    const bytes = await wholeLinesAt(source, from, WINDOW_BYTES);
    if (!marks.some((mark) => bytes.includes(mark))) continue;
    const file = recogniseHead({ ...head, lines: linesOf(bytes) });
    const recognition = recognitionOf(file);
    // If the lines name no source, the log must reach the end of the file. Otherwise the file only quotes it.
    const isLast = from + WINDOW_BYTES >= source.size;
    if (recognition?.sourceOf ?? (recognition && isLast && isMostlyScriptOutput(head))) return file;
    if (++tries === MAX_TRIES) break;
  }
  return undefined;
}

/** How many windows may fail recognition. Another program may mention ZooKeeper's classes all the time. */
const MAX_TRIES = 2;

/**
 * Finds some lines that contain one of the formats' characteristic texts. A JVM's first GC may come long
 * after its server started.
 */
async function findMarkedLines(source: ByteSource, marks: readonly string[]): Promise<string[]> {
  const needles = marks.map((mark) => Buffer.from(mark));
  const isSmall = source.size <= SMALL_BYTES;
  const lines: string[] = [];
  for (const from of isSmall ? [0] : windowsIn(source)) {
    const bytes = await wholeLinesAt(source, from, isSmall ? source.size : WINDOW_BYTES);
    for (const { start, end } of linesWith(bytes, needles))
      if (from + end >= HEAD_BYTES && lines.length < MAX_MARKED_LINES)
        lines.push(bytes.toString('utf8', start, end));
  }
  return lines;
}

/**
 * Samples every source in a file. Between windows of a large one that show different sources, it looks for
 * more by bisection.
 */
async function linesOfSources(
  source: ByteSource,
  sample: SourceSampler,
  maxWholeBytes = SMALL_BYTES,
): Promise<string[]> {
  const yielder = new Yielder();
  const sampleAt = async (from: number, count = WINDOW_BYTES): Promise<LineSample> => {
    await yielder.yieldIfDue();
    const named = sample.add(linesOf(await wholeLinesAt(source, from, count)));
    return { from, sources: [...named].sort().join('\n') };
  };
  let before = await sampleAt(0, HEAD_BYTES);
  if (source.size <= maxWholeBytes) {
    for (let from = HEAD_BYTES; from < source.size; from += HEAD_BYTES) await sampleAt(from, HEAD_BYTES);
    return sample.lines;
  }
  const gaps: (readonly [LineSample, LineSample])[] = [];
  for (const from of windowsIn(source)) gaps.push([before, (before = await sampleAt(from))]);
  let windows = gaps.length;
  for (const [left, right] of gaps) {
    if (left.sources === right.sources || right.from - left.from <= WINDOW_BYTES) continue;
    if (++windows > MAX_WINDOWS) break;
    const middle = await sampleAt(Math.floor((left.from + right.from) / 2));
    gaps.push([left, middle], [middle, right]);
  }
  return sample.lines;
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
async function wholeLinesAt(source: ByteSource, from: number, count: number): Promise<Buffer> {
  const bytes = await bytesAt(source, from, count);
  return bytes.subarray(from === 0 ? 0 : bytes.indexOf('\n') + 1, Math.max(0, bytes.lastIndexOf('\n')));
}

const linesOf = (bytes: Buffer): readonly string[] => headOf('', bytes, true).lines;
