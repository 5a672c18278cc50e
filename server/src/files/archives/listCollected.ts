// Lists an archive of `log-lens collect` in two steps: its logs, and then its captures and tcpmon data.
import { deserialize, serialize } from 'node:v8';
import { firstSection } from '../../decoders/packets/sections.ts';
import { MAGIC_BYTES } from '../../decoders/unpack/archiveFormat.ts';
import type { Limits } from '../../decoders/unpack/limits.ts';
import type { LogCache } from '../../passes/passRunner.ts';
import { bytesSource } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { isBulkyName } from '../captures/bulkyFiles.ts';
import { isDataFileName } from '../captures/captureMembers.ts';
import { runOnce } from '../runOnce.ts';
import { type ArchiveListing, ListingBuilder } from './archiveListing.ts';
import { beginsBulkyRest } from './collectedArchive.ts';
import { type Content, sourceContent, tarEntryContent } from './content.ts';
import { readTar, type TarLocation } from './listTar.ts';

/** How much of the text files after the first bulky one is cached. Usually that is only the manifest. */
const MAX_KEPT_TEXT_BYTES = 4 << 20;
/** The header of a pcap file, or the fixed part of a pcapng section. No packet begins earlier. */
const CAPTURE_HEAD_BYTES = 24;

/** A file in the tar, with what the cache holds of it. */
interface KeptLocation extends TarLocation {
  /** All bytes of a small text file. */
  readonly text?: Uint8Array;
  /** What identifies a capture or a data file. */
  readonly head?: Uint8Array;
}

interface CollectedTar {
  /** The tar up to its first bulky file. */
  readonly start: Content;
  readonly whole: Content;
  /** With it, the listing is saved, and a later process extracts the whole tar only for what is not cached. */
  readonly cache: LogCache | undefined;
}

/** Lists the start of a collected tar. Its files keep their keys in the listing of the whole. */
export async function listCollected(
  { start, whole, cache }: CollectedTar,
  control: TaskControl,
  limits: Limits,
): Promise<ArchiveListing> {
  let restOffset = Infinity;
  const builder = await readTar(start, control, limits, (entry) => {
    if (beginsBulkyRest(entry, whole.size)) restOffset = entry.offset;
    return entry.offset === restOffset;
  });
  const open = (entry: KeptLocation): Content =>
    entry.offset < restOffset ? tarEntryContent(start, entry) : contentInRest(whole, entry);
  const listing = builder.build(open);
  if (restOffset === Infinity) return listing;
  const saved = await cache?.load('listing');
  if (saved) return new ListingBuilder(deserialize(saved) as Map<string, KeptLocation>).build(open);

  const listWhole = async (wholeControl: TaskControl = {}): Promise<ArchiveListing> => {
    const all = await readTar(whole, wholeControl, limits);
    // A damaged archive is listed again, so that its problem is told in the user's language.
    if (!cache || !all.flawlessFiles) return all.build(open);
    const files = await withKeptBytes(all.flawlessFiles, whole, restOffset);
    await cache.save('listing', serialize(files));
    return new ListingBuilder(files).build(open);
  };
  return { ...listing, whole: runOnce(listWhole) };
}

/** Returns a file after the logs. It counts as extracted, so that the cache changes no answer. */
function contentInRest(whole: Content, entry: KeptLocation): Content {
  const { text, head } = entry;
  const content = tarEntryContent(whole, entry);
  return {
    ...(text ? sourceContent(content.key, bytesSource(text)) : content),
    compressedSize: content.compressedSize,
    isUnpacked: () => true,
    ...(head && { costly: { head, isExtracted: () => whole.isUnpacked() } }),
  };
}

/** Adds what opening the files from `restOffset` on needs. */
async function withKeptBytes(
  files: ReadonlyMap<string, TarLocation>,
  whole: Content,
  restOffset: number,
): Promise<Map<string, KeptLocation>> {
  const kept = new Map<string, KeptLocation>(files);
  let bytesLeft = MAX_KEPT_TEXT_BYTES;
  for (const [path, entry] of files) {
    if (entry.offset < restOffset) continue;
    const content = tarEntryContent(whole, entry);
    const head = await content.head(MAGIC_BYTES);
    if (firstSection(head)) kept.set(path, { ...entry, head: head.slice(0, CAPTURE_HEAD_BYTES) });
    else if (isDataFileName(path)) kept.set(path, { ...entry, head });
    else if (!isBulkyName(path) && content.size <= bytesLeft) {
      const text = await content.head(content.size);
      if (text.includes(0)) continue;
      bytesLeft -= text.length;
      kept.set(path, { ...entry, text });
    }
  }
  return kept;
}
