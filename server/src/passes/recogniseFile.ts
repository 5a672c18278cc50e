import { dirname, join } from 'node:path';
import {
  CONFIGURATION_FILES,
  CLIENT_MARKS,
  hasKafkaLayout,
  outerWrapperOf,
  HEAD_BYTES,
  headOf,
  isMostlyScriptOutput,
  hasSingleLogger,
  identifyingTexts,
  type Recognised,
  SERVER_MARKS,
  type FormatVerdict,
  verdictInSeries,
  verdictOn,
  withSecondLayout,
} from '../formats/detect.ts';
import type { FileHead } from '../log/format.ts';
import type { LogCollector } from '../log/wrapping.ts';
import { type ByteSource, bytesAt } from '../reading/source/byteSource.ts';
import { statOf } from '../reading/source/quickFileCalls.ts';
import { readTextHead } from '../reading/text/decodeText.ts';
import { Yielder } from '../reading/yielder.ts';
import {
  findMarkedLines,
  findsAllSources,
  linesOf,
  linesOfSources,
  SMALL_BYTES,
  wholeLinesAt,
  WINDOW_BYTES,
} from './sampleLines.ts';

/** A file's format, and the lines that show it: its first lines, or some from each log in it. */
export interface RecognisedFile {
  readonly head: FileHead;
  readonly verdict: FormatVerdict;
  /** The first lines, if `head` may be a sample. */
  readonly firstLines?: FileHead;
}

/**
 * Up to this size, a compressed file from a log collector is decompressed to find all of its sources, such as
 * containers.
 */
const MAX_DECOMPRESSED_BYTES = 256 << 20;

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
  const head = { ...headOf(name, bytes, isWhole), mayHideSources: !isWhole };
  const first = await withConfiguration(await recogniseQueued(head), path);
  const file = isWhole ? first : { ...(await searchRest(first, source, bytes)), firstLines: head };
  return (await withLastLayout(file, head, source)) ?? file;
}

/** The end of a server log shows whether its layout has changed. */
const END_BYTES = 8 << 10;

async function withLastLayout(
  file: RecognisedFile,
  head: FileHead,
  source: ByteSource,
): Promise<RecognisedFile | undefined> {
  const first = recognitionOf(file);
  const isOneLog = first?.dialect.catalogue && !(first.parts ?? first.collector ?? first.undated);
  if (!isOneLog || (source.unpack && !head.isWhole)) return undefined;
  const bytes = await wholeLinesAt(source, Math.max(0, source.size - END_BYTES), END_BYTES);
  const finder = first.dialect.headerFinder();
  let from = bytes.length;
  while (from > 0) {
    const start = from < 2 ? 0 : bytes.lastIndexOf('\n', from - 2) + 1;
    if (!Number.isNaN(finder.stampAt(bytes, start, from))) break;
    from = start;
  }
  const found = from < bytes.length && withSecondLayout(head, first, linesOf(bytes.subarray(from)));
  return found ? { ...file, verdict: { found } } : undefined;
}

/** Searches for the logs that begin after a file's first `bytes`. */
async function searchRest(first: RecognisedFile, source: ByteSource, bytes: Buffer): Promise<RecognisedFile> {
  const { head } = first;
  const wrapper = outerWrapperOf(head.lines);
  const named =
    wrapper &&
    head.lines
      .slice(-20)
      .map(wrapper)
      .find((line) => line.source !== '');
  if (
    wrapper &&
    named &&
    !named.stated?.isHostname &&
    !(source.unpack && source.size > MAX_DECOMPRESSED_BYTES)
  )
    return withWholeFile(source, (whole) => recogniseSources(first, whole, wrapper));
  const recognition = recognitionOf(first);
  // Only a format with marks shares its files with other logs, and an unknown file with a NUL is binary.
  const mayHaveMoreLogs = recognition ? recognition.format.marks !== undefined : !bytes.includes(0);
  if (!mayHaveMoreLogs) return first;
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
  return recognition.collector ? MAX_DECOMPRESSED_BYTES : 0;
}

/** Recognises a file by the first lines of each source in it. */
async function recogniseSources(
  first: RecognisedFile,
  source: ByteSource,
  collector: LogCollector,
): Promise<RecognisedFile> {
  const marks = [...identifyingTexts(recognitionOf(first)?.format), ...CLIENT_MARKS];
  const all = recogniseHead({
    ...first.head,
    mayHideSources: !findsAllSources(source, collector),
    lines: await linesOfSources(source, collector, marks),
  });
  return [all, first].find(recognitionOf) ?? all;
}

/** Searches a syslog without a server for ZooKeeper's clients. */
async function searchForClients(first: RecognisedFile, source: ByteSource): Promise<RecognisedFile> {
  const wrapper = outerWrapperOf(first.head.lines);
  const hasClient =
    wrapper?.(first.head.lines.at(-1) ?? '').stated?.isHostname &&
    (first.head.lines.some((line) => CLIENT_MARKS.some((mark) => line.includes(mark))) ||
      (await findMarkedLines(source, CLIENT_MARKS)).length > 0);
  return wrapper && hasClient && findsAllSources(source, wrapper)
    ? recogniseSources(first, source, wrapper)
    : first;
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
export async function tryReadHead(path: string): Promise<string | undefined> {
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
  if (!recognition) return searchForClients(first, source);
  const { head, verdict } = file;
  const { format, parts, collector } = recognition;
  // A collector names the source on each line, as in `zk2_1  | 2023-03-12 21:30:02,129 [myid:2] - INFO …`.
  if (collector) return recogniseSources(file, source, collector);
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
  const lastLines = await wholeLinesAt(source, Math.max(0, source.size - WINDOW_BYTES), WINDOW_BYTES);
  const atEnd = marks.some((mark) => lastLines.includes(mark))
    ? recogniseHead({ ...head, lines: linesOf(lastLines) })
    : undefined;
  const recognition = atEnd && recognitionOf(atEnd);
  // If the lines name no source, the log must reach the end of the file. Otherwise the file only quotes it.
  if (recognition && (recognition.collector || isMostlyScriptOutput(head))) return atEnd;
  const lines = await findMarkedLines(source, marks);
  const file = lines.length > 0 ? recogniseHead({ ...head, lines }) : undefined;
  return file && recognitionOf(file)?.collector ? file : undefined;
}
