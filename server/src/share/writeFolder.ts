// Writes the chosen files into a folder, with their secrets masked and their names replaced.
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { cachedByText } from '../log/cached.ts';
import { type TaskControl, Yielder } from '../reading/yielder.ts';
import type { Masker } from '../workspace/masker.ts';
import type { ShareManifest } from '../zookeeper/shareManifest.ts';
import { cleanLine } from './cleanLine.ts';
import { memoByShape } from './names/shapes.ts';
import type { StandIns } from './names/standIns.ts';
import { shapeWithNamesOf } from './names/words.ts';
import { type SharedFile, type SharedText, sumOf } from './sharedFile.ts';
import { StillReadable } from './stillReadable.ts';
import { relativeNames, uniquePaths } from './zipPaths.ts';

export interface Anonymiser {
  readonly mask: Masker;
  /** Has the names that the analysis identified. */
  readonly standIns: StandIns;
  /** Set if names and addresses stay. */
  readonly keepsNames: boolean;
}

export interface WrittenFolder {
  readonly files: ShareManifest['files'];
  /** The paths and commands that the sender should check. */
  readonly readable: readonly string[];
}

/** Rejects with an I/O error or the signal's reason. `progress` gets the share of the work that is done. */
export async function writeFolder(
  folder: string,
  files: readonly SharedFile[],
  anonymiser: Anonymiser,
  control: TaskControl,
): Promise<WrittenFolder> {
  const { standIns, keepsNames } = anonymiser;
  const names = relativeNames(
    files.map(({ path }) => path),
    (name) => standIns.isHost(name),
  );
  if (!keepsNames) await findNames(files, names, anonymiser, control);
  const readable = new StillReadable((word) => standIns.isStandIn(word));
  const unique = uniquePaths();
  const written: ShareManifest['files'][number][] = [];
  for (const [index, file] of files.entries()) {
    const own = (names[index] ?? []).map((name) => (keepsNames ? name : standIns.replaceName(name)));
    const chunks =
      'pcap' in file ? pcapChunks(file, anonymiser) : textChunks(file, anonymiser, readable, control);
    const first = await chunks.next();
    if (first.done) continue;
    const path = unique(own.join('/'));
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), first.value);
    await writeFile(join(folder, path), chunks, { flag: 'a' });
    for (const name of own) readable.addPath(name);
    written.push({ path, leftOut: sumOf([file.leftOut]) });
    control.progress?.((index + 1) / files.length);
  }
  return { files: written, readable: readable.items };
}

/** A name may first show as one on the last line, so all lines are read before any is written. */
async function findNames(
  files: readonly SharedFile[],
  names: readonly (readonly string[])[],
  { standIns, mask }: Anonymiser,
  control: TaskControl,
): Promise<void> {
  const yielder = new Yielder(control);
  const addFrom = memoByShape((line) => standIns.addFrom(cleanLine(line, mask)), shapeWithNamesOf);
  for (const path of names) standIns.addFrom(`./${path.join('/')}`);
  for (const file of files.filter((each) => 'lines' in each))
    for await (const lines of file.lines()) {
      for (const line of file.hasTags ? new Set(lines.map(tagsOf)) : lines) addFrom(line);
      await yielder.yieldIfDue();
    }
}

const tagsOf = (line: string): string => line.slice(0, line.lastIndexOf(' ', line.lastIndexOf(' ') - 1));

async function* pcapChunks(
  file: Exclude<SharedFile, SharedText>,
  { standIns, keepsNames }: Anonymiser,
): AsyncGenerator<Uint8Array> {
  const pcap = await file.pcap((address) =>
    keepsNames ? address : Uint8Array.from(standIns.addresses.standInFor([...address])),
  );
  if (pcap) yield pcap;
}

async function* textChunks(
  file: SharedText,
  { standIns, mask, keepsNames }: Anonymiser,
  readable: StillReadable,
  control: TaskControl,
): AsyncGenerator<string> {
  const yielder = new Yielder(control);
  const clean = (line: string): string => (file.isClean ? line : cleanLine(line, mask));
  const rename = (line: string): string => (keepsNames ? line : standIns.replaceNames(line));
  const needsOf = memoByShape((line) => {
    const cleaned = clean(line);
    const renamed = rename(cleaned);
    if (!keepsNames) readable.addLine(standIns.addresses.replace(renamed));
    return { hasSecret: cleaned !== line, hasName: renamed !== cleaned };
  });
  const convert = (line: string): string => {
    const { hasSecret, hasName } = needsOf(line);
    const cleaned = hasSecret ? clean(line) : line;
    return hasName ? rename(cleaned) : cleaned;
  };
  const withAddresses = (text: string): string => (keepsNames ? text : standIns.addresses.replace(text));
  const convertTags = cachedByText((tags) => withAddresses(convert(tags)));
  const convertSample = (line: string): string => {
    const tags = tagsOf(line);
    return convertTags(tags) + line.slice(tags.length);
  };
  for await (const lines of file.lines()) {
    await yielder.yieldIfDue();
    if (lines.length === 0) continue;
    yield `${file.hasTags ? lines.map(convertSample).join('\n') : withAddresses(lines.map(convert).join('\n'))}\n`;
  }
}
