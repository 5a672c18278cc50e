import { t } from '#translate';
import { MAGIC_BYTES } from '../../decoders/unpack/archiveFormat.ts';
import { LimitReached, mebibytes } from '../../decoders/unpack/limits.ts';
import type { Recognised } from '../../formats/detect.ts';
import {
  beginsAsJson,
  csvTableIn,
  hasHostsFirst,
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
} from '../../formats/exports.ts';
import type { FileHead } from '../../log/format.ts';
import { linesOf, wholeLinesAt } from '../../passes/sampleLines.ts';
import { parseBundleUri, bundleUri } from '../../protocol/documentUris.ts';
import { type ByteSource, bytesAt } from '../../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import {
  convertCsv,
  type Converter,
  convertJson,
  convertLines,
  fileHeadOf,
  LINES_PER_YIELD,
} from './exportedLog.ts';

// An export is a log that must be converted before it is read: JSON, CSV, or lines in another order. It is
// presented as an archive that holds one log, oldest line first: `export.json!/export.log`.

/** The size limit of an export. It is held in memory in full, since its oldest line may be its last. */
const MAX_BYTES = 256 * 2 ** 20;

/** One syntax of exports. */
export interface ExportKind {
  /** Returns the name of the log inside an export with this name. */
  readonly logName: (name: string) => string;
  readonly convert: Converter;
}

const JSON_TEXT: ExportKind = {
  logName: (name) => `${name.replace(/\.(?:json|txt|log)$/i, '')}.log`,
  convert: convertJson,
};
const CSV: ExportKind = {
  logName: (name) => `${name.replace(/\.(?:csv|tsv|txt|log)$/i, '')}.log`,
  convert: convertCsv,
};
/** A file in written order needs no copy, and is no export. */
const LINES: ExportKind = { logName: (name) => name, convert: convertLines };

/** Recognises the kind of export. Undefined for any other file. Rejects with an I/O error. */
export async function exportKindOf(source: ByteSource): Promise<ExportKind | undefined> {
  const head = fileHeadOf(await bytesAt(source, 0, HEAD_BYTES));
  if (isJsonExport(head)) return JSON_TEXT;
  if (csvTableIn(head)) return CSV;
  return isOutOfOrder(head) || (await isRestOutOfOrder(head, source)) ? LINES : undefined;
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
  /** Set if it cannot be read line by line either. */
  readonly isRefused?: boolean;
}

export function jsonExportIn(file: ExportCandidate): Export | undefined {
  if (!beginsAsJson(decoder.decode(file.headBytes.subarray(0, MAGIC_BYTES)))) return undefined;
  const head = fileHeadOf(file.headBytes);
  if (!isJsonExport(head)) return isJsonWithLogLines(head) ? { reason: unknownJsonText(head) } : undefined;
  return exportIn(file, JSON_TEXT, (log) =>
    t('this is a JSON export, and its messages are read as the log {0}', log),
  );
}

export function csvExportIn(file: ExportCandidate): Export | undefined {
  const lines = fileHeadOf(file.headBytes);
  const table = csvTableIn(lines);
  if (!table || isJsonExport(lines)) return undefined;
  if (file.source.size > MAX_BYTES && (isOutOfOrder(lines) || !hasHostsFirst(table)))
    return { reason: tooLargeText(), isOverLimit: true, isRefused: true };
  return exportIn(file, CSV, (log) =>
    t('this is a CSV export, and its messages are read as the log {0}', log),
  );
}

function exportIn(
  file: ExportCandidate,
  kind: ExportKind,
  describe: (log: string) => string,
): Export | undefined {
  const convertedUri = uriOfLogIn(file, kind);
  if (convertedUri === undefined) return undefined;
  if (file.source.size > MAX_BYTES) return { reason: tooLargeText(), isOverLimit: true };
  return { reason: describe(`${file.name}!/${kind.logName(file.name)}`), convertedUri };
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

/**
 * Returns the URI of a copy in written order, for a log that is in another. Roles, sessions and incidents need each
 * source's lines in order. Rejects with an I/O error.
 */
export const orderedUri = async (file: ExportCandidate, found: Recognised): Promise<string | undefined> =>
  file.source.size <= MAX_BYTES && (await needsOrdering(file, found)) ? uriOfLogIn(file, LINES) : undefined;

/** Whether a log would get a copy in written order, if it were not too large. */
export const isTooLargeToOrder = async (file: ExportCandidate, found: Recognised): Promise<boolean> =>
  file.source.size > MAX_BYTES && needsOrdering(file, found);

async function needsOrdering(file: ExportCandidate, { dialect, parts }: Recognised): Promise<boolean> {
  const head = fileHeadOf(file.headBytes);
  const storage = storageOf(head);
  const needsSample = parts !== undefined || storage === 'index' || (storage === 'json' && dialect.catalogue);
  if (!needsSample && !mayBeOutOfOrder(head, dialect)) return false;
  const isUnordered = isOutOfOrder(head) || (needsSample && (await isRestOutOfOrder(head, file.source)));
  return isUnordered === true && !csvTableIn(head);
}

function uriOfLogIn({ uri, name }: ExportCandidate, kind: ExportKind): string | undefined {
  const location = parseBundleUri(uri) ?? (uri.startsWith('file:') ? { file: uri, inside: [] } : undefined);
  return location && bundleUri({ ...location, inside: [...location.inside, kind.logName(name)] });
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
