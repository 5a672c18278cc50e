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
  if (name !== '' && source.size <= MAX_DECOMPRESSED_BYTES && isExportedLog(first.head))
    return withWholeFile(source, (whole) => recogniseExported(first, whole));
  const recognition = recognitionOf(first);
  // Only a format with marks shares its files with other logs, and an unknown file with a NUL is binary.
  const mayHaveMoreLogs = recognition ? recognition.format.marks !== undefined : !bytes.includes(0);
  if (isWhole || !mayHaveMoreLogs) return first;
  if (source.unpack && source.size > maxBytesToDecompress(recognition)) return first;
  const isOneProgram = !recognition && (hasKafkaLayout(first.head) || hasSingleLogger(first.head));
  const search = isOneProgram ? searchForServer : searchAfterHead;
  return withWholeFile(source, (whole) => search(first, whole));
}

/** Reads the whole content of a file, which is decompressed first if necessary. */
const withWholeFile = (
  source: ByteSource,
  read: (whole: ByteSource) => Promise<RecognisedFile>,
): Promise<RecognisedFile> => (source.unpack ? source.unpack(read) : read(source));

/** Up to which size a compressed file is searched for further logs. One that is a single known log never is. */
function maxBytesToDecompress(recognition: Recognised | undefined): number {
  if (!recognition) return SMALL_BYTES;
  return recognition.sourceOf ? MAX_DECOMPRESSED_BYTES : 0;
}

/**
 * Recognises every source of a converted export, whose lines begin like `zk-0 | 2024-03-05T08:11:02.235Z`. It reads
 * all lines, because among brokers the servers may have too few for samples.
 */
async function recogniseExported(first: RecognisedFile, source: ByteSource): Promise<RecognisedFile> {
  const lines = await linesOfSources(source, new SourceSampler(undefined, exportedSourceOf), Infinity);
  const all = recogniseHead({ ...first.head, lines });
  const recognised = [all, first].find(recognitionOf);
  if (recognised) return recognised;
  const sourceNames = new Set(lines.map(exportedSourceOf).filter((name) => name !== ''));
  const generic = sourceNames.size > 1 ? detectGenericLog(all.head) : undefined;
  if (!generic) return first;
  return { head: all.head, verdict: { found: { ...generic, parts: [], sourceOf: exportedSourceOf } } };
}

/** Searches the rest of another program's log for the lines of a server. */
async function searchForServer(first: RecognisedFile, source: ByteSource): Promise<RecognisedFile> {
  const file = await recogniseWithMarked(first.head, source, SERVER_MARKS);
  return file && recognitionOf(file) ? file : first;
}

/** Recognises a head together with the later lines that have one of the marks. Undefined if there are none. */
async function recogniseWithMarked(
  head: FileHead,
  source: ByteSource,
  marks: readonly string[],
): Promise<RecognisedFile | undefined> {
  const marked = await findMarkedLines(source, marks);
  return marked.length > 0 ? recogniseHead({ ...head, lines: [...head.lines, ...marked] }) : undefined;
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

/** Searches the rest of a file for the logs that its head does not show. */
async function searchAfterHead(first: RecognisedFile, source: ByteSource): Promise<RecognisedFile> {
  const file = recognitionOf(first) ? first : await findLaterLog(first.head, source);
  const recognition = file && recognitionOf(file);
  if (!recognition) return first;
  const { head, verdict } = file;
  const { format, parts, sourceOf } = recognition;
  // A collector names the source on each line, as in `zk2_1  | 2023-03-12 21:30:02,129 [myid:2] - INFO …`.
  if (sourceOf) {
    const lines = await linesOfSources(source, new SourceSampler(format, sourceOf));
    const all = recogniseHead({ ...head, lines });
    return recognitionOf(all) ? all : file;
  }
  // A broker may begin to write to the server's file at any time: `INFO starting (kafka.server.KafkaServer)`.
  if (!parts && hasKafkaLayout(head)) {
    const shared = await recogniseWithMarked(head, source, [' (kafka.']);
    if (shared && recognitionOf(shared)?.parts) return shared;
  }
  if (format.ownFiles?.test(head.name)) return file;
  // Console output, such as zookeeper.out, may also have the JVM's GC log.
  const marked = await findMarkedLines(source, identifyingTexts(format));
  return { head: { ...head, lines: [...head.lines, ...marked] }, verdict };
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
    if (recognition?.sourceOf) return file;
    // If the lines name no source, the log must reach the end of the file. Otherwise the file only quotes it.
    const isLast = from + WINDOW_BYTES >= source.size;
    if (recognition && isLast && isMostlyScriptOutput(head)) return file;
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
