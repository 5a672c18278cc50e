import { t } from '@vscode/l10n';
import {
  beginsAsJson,
  exportedLines,
  type ExportedMessage,
  exportedMessage,
  HEAD_BYTES,
  headOf,
  isJsonExport,
  isMessageName,
} from '../../formats/detect.ts';
import { bundleOf, bundleUri } from '../../protocol/documentUris.ts';
import type { ByteSource } from '../../reading/byteSource.ts';
import type { Pace } from '../../reading/lines.ts';
import { Yielder } from '../../reading/yielder.ts';
import { jsonEntries } from '../../unpack/jsonEntries.ts';
import { Damaged, LimitReached, mebibytes } from '../../unpack/limits.ts';

// An export in JSON is read as a packed file that holds one log: `export.json!/export.log`.

/** An export is held in memory whole, since its oldest message may be its last. */
const MOST_BYTES = 256 * 2 ** 20;
/** Characters of the log that are handed on at once. */
const PIECE = 1 << 16;

/** The name of the log in an export. */
export const exportedName = (name: string): string => `${name.replace(/\.(?:json|txt|log)$/i, '')}.log`;

/** Whether a file with these first bytes is an export. */
export const isExport = (head: Uint8Array): boolean =>
  isJsonExport(headOf('', head, head.length < HEAD_BYTES));

/** What there is to say of a file that is an export: the uri of the log in it, or why that is not read. */
export interface ExportFound {
  readonly reason: string;
  readonly readAs?: string;
}

/** Finds out whether a file on disk or in a packed one is an export; `first` are some of its first bytes. Rejects with the system's error. */
export async function exportIn(
  uri: string,
  name: string,
  source: ByteSource,
  first: Uint8Array,
): Promise<ExportFound | undefined> {
  const place = bundleOf(uri) ?? (uri.startsWith('file:') ? { file: uri, inside: [] } : undefined);
  if (!place || !beginsAsJson(decoder.decode(first))) return undefined;
  if (!isExport(await bytesOf(source, HEAD_BYTES))) return undefined;
  if (source.size > MOST_BYTES) return { reason: tooLargeWords() };
  const inner = exportedName(name);
  return {
    reason: t('it is an export in JSON, whose messages are read as the log {0}', `${name}!/${inner}`),
    readAs: bundleUri({ ...place, inside: [...place.inside, inner] }),
  };
}

const tooLargeWords = (): string =>
  t(
    'an export in JSON is read up to {0}: write one record a line, the oldest first, as `jq -c` does',
    mebibytes(MOST_BYTES),
  );

/** Writes an export as a log. Throws Damaged or LimitReached after all that is sound; rejects with the signal's reason or the system's error. */
export async function* unpackExport(source: ByteSource, pace: Pace): AsyncGenerator<Uint8Array> {
  const bytes = await bytesOf(source, MOST_BYTES);
  const { entries, problem } = await jsonEntries(bytes, isMessageName, pace);
  const yielder = new Yielder(pace);
  const messages: ExportedMessage[] = [];
  for (const { start, end } of entries) {
    messages.push(exportedMessage(bytes.toString('utf8', start, end)));
    await yielder.yieldIfDue();
  }
  let piece = '';
  for (const line of exportedLines(messages)) {
    piece += line;
    if (piece.length < PIECE) continue;
    yield Buffer.from(piece);
    piece = '';
  }
  yield Buffer.from(piece);
  if (source.size > MOST_BYTES) throw new LimitReached(tooLargeWords());
  if (problem !== undefined) throw new Damaged(problem);
}

async function bytesOf(source: ByteSource, most: number): Promise<Buffer> {
  const bytes = Buffer.allocUnsafe(Math.min(most, source.size));
  return bytes.subarray(0, await source.read(bytes, 0));
}

const decoder = new TextDecoder();
