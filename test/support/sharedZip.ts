// Reads a zip as its recipient's own tools would, with none of the product's code.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { LogFolder } from './logFolder.ts';
import { runCli } from './terminal.ts';

export function filesInZip(path: string): Map<string, Buffer> {
  const zip = readFileSync(path);
  const end = zip.lastIndexOf('PK\x05\x06', undefined, 'latin1');
  const files = new Map<string, Buffer>();
  for (let at = zip.readUInt32LE(end + 16); at < end;) {
    const nameEnd = at + 46 + zip.readUInt16LE(at + 28);
    const header = zip.readUInt32LE(at + 42);
    const data = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
    files.set(
      zip.toString('utf8', at + 46, nameEnd),
      inflateRawSync(zip.subarray(data, data + zip.readUInt32LE(at + 20))),
    );
    at = nameEnd + zip.readUInt16LE(at + 30) + zip.readUInt16LE(at + 32);
  }
  return files;
}

export interface SharedZip {
  readonly folder: LogFolder;
  /** What the command printed. */
  readonly summary: string;
  readonly files: ReadonlyMap<string, Buffer>;
  /** All paths and contents. */
  readonly text: string;
}

/** Shares some files, which are in `logs`, as `case.zip`. */
export async function shareFiles(
  logs: Readonly<Record<string, string | Uint8Array>>,
  ...options: string[]
): Promise<SharedZip> {
  const folder = new LogFolder(
    Object.fromEntries(Object.entries(logs).map(([name, text]) => [`logs/${name}`, text])),
  );
  return shareFolder(folder, ...options);
}

export async function shareFolder(folder: LogFolder, ...options: string[]): Promise<SharedZip> {
  const { code, out, err } = await runCli(['share', 'logs', '--output', 'case.zip', ...options], {
    cwd: folder.path,
  });
  assert.equal(code, 0, err);
  const files = filesInZip(folder.at('case.zip'));
  return {
    folder,
    summary: out,
    files,
    text: [...files].map(([name, bytes]) => `${name}\n${String(bytes)}`).join('\n'),
  };
}

/** Lists the cause, certainty, servers and times of each finding. */
export async function findingsIn(folder: LogFolder, path: string): Promise<unknown[]> {
  const { out } = await runCli(['incidents', path, '--json'], { cwd: folder.path });
  const { incidents, problems } = JSON.parse(out) as IncidentsAnswer;
  return [...incidents, ...problems].map(({ cause, from, to }) => [
    cause.id,
    cause.certainty,
    cause.servers.map(({ myid }) => myid),
    Math.round(from),
    Math.round(to),
  ]);
}
