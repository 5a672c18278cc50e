import { t } from '#translate';
import { MAGIC_BYTES } from '../../decoders/unpack/archiveFormat.ts';
import { LimitReached, mebibytes } from '../../decoders/unpack/limits.ts';
import { isRotatedByLogger, type Recognised } from '../../formats/detect.ts';
import {
  beginsAsJson,
  csvTableIn,
  hasFrames,
  hasHostsFirst,
  hasUptimes,
  HEAD_BYTES,
  isJsonExport,
  isJsonWithLogLines,
  isOutOfOrder,
  mayLackHosts,
  mayBeOutOfOrder,
  sampleBytesFor,
  sampleDecoder,
  storageOf,
  unknownJsonText,
  whyServersAreUnknown,
} from '../../formats/exports/index.ts';
import type { FileHead } from '../../log/format.ts';
import { linesOf, wholeLinesAt } from '../../passes/sampleLines.ts';
import { parseBundleUri, bundleUri } from '../../protocol/documentUris.ts';
import { type ByteSource, bytesAt } from '../../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import {
  convertCsv,
  type Converter,
  convertFrames,
  convertJson,
  convertLines,
  convertUptimes,
  fileHeadOf,
  LINES_PER_YIELD,
} from './exportedLog.ts';

// An export is a log that must be converted before it is read: JSON, CSV, or lines without dates or order. It is
// presented as an archive that holds one log, oldest line first: `export.json!/export.log`.

/** The size limit of an export. It is held in memory in full, since its oldest line may be its last. */
const MAX_BYTES = 256 * 2 ** 20;

/** One syntax of exports. */
export interface ExportKind {
  /** Returns the name of the log inside an export with this name. */
  readonly logName: (name: string) => string;
  readonly convert: Converter;
  /** Says that a file is read as the log with this name. */
  readonly describe: (log: string) => string;
}

const JSON_TEXT: ExportKind = {
  logName: (name) => `${name.replace(/\.(?:json|txt|log)$/i, '')}.log`,
  convert: convertJson,
  describe: (log) => t('this is a JSON export, and its messages are read as the log {0}', log),
};
const CSV: ExportKind = {
  logName: (name) => `${name.replace(/\.(?:csv|tsv|txt|log)$/i, '')}.log`,
  convert: convertCsv,
  describe: (log) => t('this is a CSV export, and its messages are read as the log {0}', log),
};
/** A file in written order needs no copy, and is no export. */
const LINES: ExportKind = {
  logName: (name) => name,
  convert: convertLines,
  describe: () => t('the lines are out of order, so they are read from a sorted copy'),
};
const UPTIMES: ExportKind = {
  logName: (name) => name,
  convert: convertUptimes,
  describe: () => t('the lines have uptimes, so they are read from a copy with dates'),
};
const FRAMES: ExportKind = { ...JSON_TEXT, logName: (name) => name, convert: convertFrames };

/** Recognises the kinds of export that the first lines show, before it is known what log they hold. */
function syntaxOf(head: FileHead): ExportKind | undefined {
  if (isJsonExport(head)) return JSON_TEXT;
  return csvTableIn(head) && CSV;
}

/**
 * Decides whether a file is an export, and of which kind. `found` is what its lines were recognised as. It spares
 * nearly all logs the search for disorder. Rejects with an I/O error.
 */
export async function exportKindOf(
  source: ByteSource,
  headBytes?: Buffer,
  found?: Recognised,
): Promise<ExportKind | undefined> {
  const head = fileHeadOf(headBytes ?? (await bytesAt(source, 0, HEAD_BYTES)));
  const syntax = found ? undefined : syntaxOf(head);
  if (syntax) return syntax;
  if (hasFrames(head)) return FRAMES;
  if (hasUptimes(head) && !found?.undated) return UPTIMES;
  const storage = storageOf(head);
  const isServersJson = storage === 'json' && found?.dialect.catalogue !== undefined;
  const needsSample = !found || found.parts !== undefined || storage === 'index' || isServersJson;
  if (!needsSample && !mayBeOutOfOrder(head, found.dialect)) return undefined;
  return isOutOfOrder(head) || (needsSample && (await isRestOutOfOrder(head, source))) ? LINES : undefined;
}

const WINDOWS = 32;

/** Converts the lines of windows that are spread over a file, or all of a small one. Rejects with an I/O error. */
function sampleOf<Item>(
  file: ByteSource,
  bytes: number,
  convert: (line: string, index: number) => Item,
): Promise<Item[]> {
  const sample = async (source: ByteSource): Promise<Item[]> => {
    const yielder = new Yielder();
    const step = Math.ceil(source.size / WINDOWS);
    const items: Item[] = [];
    for (let from = 0; from < source.size; from += step)
      for (const line of linesOf(await wholeLinesAt(source, from, Math.min(step, bytes / WINDOWS))))
        if (items.push(convert(line, items.length)) % LINES_PER_YIELD === 0) await yielder.yieldIfDue();
    return items;
  };
  return file.unpack ? file.unpack(sample) : sample(file);
}

async function isRestOutOfOrder(head: FileHead, source: ByteSource): Promise<boolean> {
  const bytes = sampleBytesFor(head);
  if (head.isWhole || bytes === 0 || source.size > MAX_BYTES) return false;
  return isOutOfOrder(head, await sampleOf(source, bytes, sampleDecoder(head)));
}

const HOST_SAMPLE_BYTES = 512 << 10;

/** Refuses a server log that is an export of several servers without their hosts. Rejects with an I/O error. */
export async function whyHostsAreMissing(head: FileHead, source: ByteSource): Promise<string | undefined> {
  if (!mayLackHosts(head) || source.size > MAX_BYTES) return undefined;
  return whyServersAreUnknown(
    head,
    head.isWhole ? head.lines : await sampleOf(source, HOST_SAMPLE_BYTES, String),
  );
}

/** A file that may be an export, on disk or in an archive. */
interface ExportCandidate {
  readonly uri: string;
  readonly name: string;
  readonly source: ByteSource;
  readonly headBytes: Buffer;
}

/** The description of an export, and the URI of its log if that can be read. */
export interface Export {
  readonly reason: string;
  readonly convertedUri?: string;
  /** Set if it is too large to convert. */
  readonly isOverLimit?: true;
  /** Set if it cannot be read line by line. */
  readonly isRefused?: boolean;
}

/** Describes a JSON or CSV export, also one that cannot be read. Undefined for any other file. */
export function documentExportIn(file: ExportCandidate): Export | undefined {
  const mayBeJson = beginsAsJson(decoder.decode(file.headBytes.subarray(0, MAGIC_BYTES)));
  if (!mayBeJson && isRotatedByLogger(file.name)) return undefined;
  const head = fileHeadOf(file.headBytes);
  const kind = syntaxOf(head);
  if (!kind) return isJsonWithLogLines(head) ? { reason: unknownJsonText(head), isRefused: true } : undefined;
  const found = describe(file, kind);
  const table = found?.isOverLimit && csvTableIn(head);
  const isUnreadableTable = table && (isOutOfOrder(head) || !hasHostsFirst(table));
  return found && { ...found, isRefused: kind === JSON_TEXT || isUnreadableTable === true };
}

/** Describes a log whose lines must be unwrapped, dated or ordered first. Rejects with an I/O error. */
export async function lineExportIn(file: ExportCandidate, found: Recognised): Promise<Export | undefined> {
  const kind = await exportKindOf(file.source, file.headBytes, found);
  return kind && describe(file, kind);
}

function describe({ uri, name, source }: ExportCandidate, kind: ExportKind): Export | undefined {
  const location = parseBundleUri(uri) ?? (uri.startsWith('file:') ? { file: uri, inside: [] } : undefined);
  if (!location) return undefined;
  if (source.size > MAX_BYTES) return { reason: tooLargeText(), isOverLimit: true };
  const log = kind.logName(name);
  const convertedUri = bundleUri({ ...location, inside: [...location.inside, log] });
  return { reason: kind.describe(`${name}!/${log}`), convertedUri };
}

/** Where each line of an export's log is in the export, and when it was collected. */
export interface Origins {
  readonly lines: number[];
  readonly columns: number[];
  readonly times: number[];
}

/** Rejects like {@link wholeExport}. */
export async function originsOf(source: ByteSource, control?: TaskControl): Promise<Origins> {
  const { convert } = (await exportKindOf(source)) ?? LINES;
  const { lines } = await convert(await wholeExport(source), control);
  const origins: Origins = { lines: [], columns: [], times: [] };
  for (const { line, column = 0, time } of lines) {
    origins.lines.push(line);
    origins.columns.push(column);
    origins.times.push(time);
  }
  return origins;
}

/** Reads all of an export. Rejects with LimitReached or an I/O error. */
export async function wholeExport(source: ByteSource): Promise<Buffer> {
  if (source.size > MAX_BYTES) throw new LimitReached(tooLargeText());
  return bytesAt(source, 0, source.size);
}

export const tooLargeText = (): string =>
  t(
    'exports larger than {0} are not supported. Export a shorter period, or one host at a time',
    mebibytes(MAX_BYTES),
  );

const decoder = new TextDecoder();
