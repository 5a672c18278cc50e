// What releases stored, and the logs that it is about.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { type Case, extractFolder, listCases, readArchive } from '../../scripts/cases/caseFiles.ts';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import type { LogFilter } from '../../server/src/protocol/index.ts';

/** An entry that Add to Notes wrote, and the line that it was about. */
export interface StoredNote {
  readonly markdown: string;
  readonly comment: string;
  /** The URI of the log's file. */
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

export type SettingName = 'zones' | 'clockOffsets' | 'servers';

/** A key of the settings, and those of them that then applied to a line. */
export interface StoredKey {
  readonly key: string;
  readonly file: string;
  readonly line: number;
  readonly settings: readonly SettingName[];
}

/** What one release stored about one folder of logs. */
export interface Stored {
  readonly notes: readonly StoredNote[];
  /** Each with the indices of the notes whose lines it selected. */
  readonly filters: readonly { readonly filter: LogFilter; readonly selects: readonly number[] }[];
  /** The keys of one group are set together. */
  readonly keys: readonly (readonly StoredKey[])[];
}

export type Input = Pick<Case, 'name' | 'writeTo'>;

/** The name of each input's folder. A host may be named after it. */
export const FOLDER_NAME = 'site-a';

const FOLDER = resolve('test/stored');
const RELEASES = join(FOLDER, 'releases');
const EXTENSION = '.json.gz';
/** Stands for the folder of the logs in a fixture. */
const ROOT = '/logs-of-this-input';

/** A long export, whose edges were cut. */
const CASES = ['exports/grafana-txt-limit'];

/** Lists the folders of `logs.tar.zst`, and some cases. */
export async function listInputs(): Promise<Input[]> {
  const archive = await readArchive(join(FOLDER, 'logs.tar.zst'));
  const names = new Set(archive.map(({ name }) => name.slice(0, name.indexOf('/'))));
  const own = [...names].map((name) => ({
    name,
    writeTo(target: string): Promise<void> {
      extractFolder(archive, name, target);
      return Promise.resolve();
    },
  }));
  return [...own, ...listCases(CASES)];
}

export const listReleases = (): string[] => readdirSync(RELEASES).map((file) => file.replace(EXTENSION, ''));

const readRelease = (release: string): Record<string, Stored> =>
  JSON.parse(gunzipSync(readFileSync(join(RELEASES, release + EXTENSION))).toString()) as Record<
    string,
    Stored
  >;

const pathInUris = (folder: string): string => uriOfFile(folder).slice('file://'.length);

/** Reads what a release stored about an input, as if that had been in `folder`. */
export function readStored(release: string, input: string, folder: string): Stored | undefined {
  const stored = readRelease(release)[input];
  return stored && (JSON.parse(JSON.stringify(stored).replaceAll(ROOT, pathInUris(folder))) as Stored);
}

export function writeStored(release: string, input: string, folder: string, stored: Stored): void {
  const path = join(RELEASES, release + EXTENSION);
  const all = { ...(existsSync(path) && readRelease(release)), [input]: stored };
  writeFileSync(path, gzipSync(JSON.stringify(all).replaceAll(pathInUris(folder), ROOT)));
}
