import { existsSync, mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createDecompressStream } from 'compress-utils/zstd/decompress';
import { extract } from 'tar-stream';
import type { Truth } from './truth.ts';

export const CASES_FOLDER = join(import.meta.dirname, '../../test/cases');

/** The modification time of plain files, which git does not keep. A syslog without a year is dated by it. */
const MODIFIED = new Date('2026-12-31T15:00:00Z');

export interface Case {
  /** `SET/CASE`. */
  readonly name: string;
  readonly truth: Truth;
  /** Writes the case's logs into a folder. */
  readonly writeTo: (folder: string) => Promise<void>;
}

/** Lists all cases, or those that are named as `SET` or `SET/CASE`. Throws if a name has no match. */
export function listCases(names: readonly string[] = [], root = CASES_FOLDER): Case[] {
  const all = readdirSync(root, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => casesOfSet(name, join(root, name)));
  const isNamed = ({ name }: Case, wanted: string): boolean =>
    `${name}/`.startsWith(wanted.replace(/\/?$/, '/'));
  const unknown = names.find((wanted) => !all.some((each) => isNamed(each, wanted)));
  if (unknown !== undefined) throw new Error(`There is no set or case ${unknown} in test/cases.`);
  return all.filter((each) => names.length === 0 || names.some((wanted) => isNamed(each, wanted)));
}

function casesOfSet(set: string, folder: string): Case[] {
  let archive: Promise<ArchivedFile[]> | undefined;
  return readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .map((file) => {
      const base = file.slice(0, -'.json'.length);
      const writeTo = async (target: string): Promise<void> => {
        if (existsSync(join(folder, base))) return copyPlainFiles(join(folder, base), target);
        archive ??= readArchive(join(folder, 'logs.tar.zst'));
        extractFolder(await archive, base, target);
      };
      return { name: `${set}/${base}`, truth: readTruth(join(folder, file)), writeTo };
    });
}

/** Writes the files of one folder of an archive. Throws if it has none. */
export function extractFolder(archive: readonly ArchivedFile[], folder: string, target: string): void {
  const files = archive.filter(({ name }) => name.startsWith(`${folder}/`));
  if (files.length === 0) throw new Error(`${folder} has no logs.`);
  for (const { name, bytes, mtime } of files) {
    const path = join(target, name.slice(folder.length));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, bytes);
    utimesSync(path, mtime, mtime);
  }
}

function readTruth(path: string): Truth {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as Truth;
  } catch (error) {
    throw new Error(`${path}: ${String(error)}`, { cause: error });
  }
}

async function copyPlainFiles(source: string, target: string): Promise<void> {
  await cp(source, target, { recursive: true });
  for (const path of readdirSync(target, { recursive: true, encoding: 'utf8' }))
    utimesSync(join(target, path), MODIFIED, MODIFIED);
}

interface ArchivedFile {
  readonly name: string;
  readonly bytes: Buffer;
  readonly mtime: Date;
}

export async function readArchive(path: string): Promise<ArchivedFile[]> {
  const zstd = await createDecompressStream();
  const tar = extract();
  tar.end(Buffer.concat([zstd.write(readFileSync(path)), zstd.finish()]));
  zstd.destroy();
  const files: ArchivedFile[] = [];
  for await (const entry of tar) {
    const chunks: Buffer[] = [];
    for await (const chunk of entry) chunks.push(chunk as Buffer);
    const { name, type, mtime } = entry.header;
    if (type === 'file') files.push({ name, bytes: Buffer.concat(chunks), mtime });
  }
  return files;
}
