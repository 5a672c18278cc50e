import { type ByteSource, bytesSource } from '../../reading/source/byteSource.ts';
import { decodeText } from '../../reading/text/decodeText.ts';
import { archiveFormatOf, MAGIC_BYTES } from '../../decoders/unpack/archiveFormat.ts';
import { CompressedBytes } from '../../decoders/unpack/compressedBytes.ts';
import { mebibytes } from '../../decoders/unpack/limits.ts';
import { kindsOf } from '../binary/binaryKinds.ts';
import { LogReader } from '../logReader.ts';
import { openArchivedLog } from './archivedLog.ts';
import { type Content, sourceContent, textContent } from './content.ts';
import { listArchive } from './listArchive.ts';
import { TempFile } from './tempFile.ts';
import { STORE_LIMITS, type UnpackedStore } from './unpackedStore.ts';

/** Up to this size, a stream stays in memory and may be pasted text or notes. */
const MAX_PASTED_BYTES = 4 << 20;

/**
 * Decompresses a stored stream, and converts it if a file with these bytes would be. A converted export gets
 * another name, because its lines move.
 */
export async function unpackStored(
  source: ByteSource,
  name: string,
  store: UnpackedStore,
): Promise<{ name: string; content: Content }> {
  let content = sourceContent(`${name}\n`, source);
  if (archiveFormatOf(await content.head(MAGIC_BYTES)))
    content = (await onlyEntryOf(content, name, store))?.[1] ?? content;
  const exported = await onlyEntryOf(content, name, store);
  if (!exported) return { name, content };
  const asFile = await openArchivedLog(`file:///${name}`, undefined, content, store, new LogReader());
  return asFile.convertedUri ? { name: `${name}!/${exported[0]}`, content: exported[1] } : { name, content };
}

/** Returns the name and content of the log in a compressed file or an export. */
async function onlyEntryOf(
  content: Content,
  name: string,
  store: UnpackedStore,
): Promise<[string, Content] | undefined> {
  const listing = await listArchive(content, name, store).catch(() => undefined);
  const [inner = ''] = listing?.isSingle ? listing.files.keys() : [];
  const entry = listing?.files.get(inner);
  return entry && [inner, entry];
}

/** Decodes a short text. Undefined for large, binary or damaged input. */
export async function pastedTextOf(content: Content, store: UnpackedStore): Promise<string | undefined> {
  const head = await content.head(MAGIC_BYTES);
  if (archiveFormatOf(head) || kindsOf('', head).length > 0) return undefined;
  const text = await textContent(content, store);
  return text.withSource(async ({ source, problem }) =>
    source.size > MAX_PASTED_BYTES || problem !== undefined
      ? undefined
      : decodeText(await text.head(source.size)),
  );
}

/**
 * Stores a stream, so that it can be read more than once. A large one goes into a temporary file, or is
 * compressed in memory if none can be created. Rejects with an I/O error, or if the stream is too large.
 */
export async function storeStream(stream: AsyncIterable<Buffer>, tempFolder: string): Promise<ByteSource> {
  const chunks: Buffer[] = [];
  let target: TempFile | CompressedBytes | undefined;
  let size = 0;
  for await (const chunk of stream) {
    chunks.push(chunk);
    size += chunk.length;
    if (size <= MAX_PASTED_BYTES) continue;
    target ??= await TempFile.create(tempFolder).catch(() => new CompressedBytes());
    const limit = target instanceof TempFile ? STORE_LIMITS.disk : STORE_LIMITS.memory;
    if (size > limit) throw new Error(`larger than ${mebibytes(limit)}`);
    for (const bytes of chunks.splice(0)) await target.add(bytes);
  }
  if (target instanceof CompressedBytes) target.end();
  return target ?? bytesSource(Buffer.concat(chunks));
}
