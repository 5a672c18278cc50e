import type { Limits } from '../../decoders/unpack/limits.ts';
import { tarEntries, type TarEntry } from '../../decoders/unpack/tar.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { type ArchiveListing, ListingBuilder } from './archiveListing.ts';
import { type Content, tarEntryContent } from './content.ts';

export type TarLocation = Omit<TarEntry, 'name' | 'source'>;

export async function listTar(
  content: Content,
  control: TaskControl,
  limits: Limits,
): Promise<ArchiveListing> {
  const builder = await readTar(content, control, limits);
  return builder.build((entry) => tarEntryContent(content, entry));
}

/** Reads the headers of a tar, and stops before the first file for which `isEnd` holds. */
export async function readTar(
  content: Content,
  control: TaskControl,
  limits: Limits,
  isEnd: (entry: TarEntry) => boolean = () => false,
): Promise<ListingBuilder<TarLocation>> {
  const builder = new ListingBuilder<TarLocation>();
  await content.withSource(async ({ source, problem }) => {
    async function* entries(): AsyncGenerator<TarEntry> {
      for await (const entry of tarEntries(source, limits, control, builder.skip)) {
        if (isEnd(entry)) return;
        yield entry;
      }
    }
    await builder.addAll(entries(), problem, ({ offset, size, sparse }) =>
      sparse ? { offset, size, sparse } : { offset, size },
    );
  }, control);
  return builder;
}
