// Runs a bundle with the bytecode that earlier runs left. Node's own compile cache is written before a file has run, so
// it lacks every function, and compiling those takes a quarter of a short run.
import { accessSync, constants, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { cachedDataVersionTag, deserialize, serialize } from 'node:v8';
import { Script } from 'node:vm';
import { makeFolder } from './passes/makeFolder.ts';

export interface CodeCacheOptions {
  /** Without one, nothing is read or written. */
  readonly folder: string | undefined;
  /** What this run does. Each task calls other functions. */
  readonly task: string;
  readonly maySave: boolean;
}

interface SavedCode {
  /** Names the V8, its flags, and the installation. */
  readonly version: string;
  /** For each task, the CPU time of the run that last added its functions, in ms. */
  readonly cpuMs: ReadonlyMap<string, number>;
  readonly byFile: ReadonlyMap<string, Uint8Array>;
}

const FILE_NAME = 'bytecode';
const CHECKSUM_BYTES = 4;

/** A shorter run has compiled too little to be worth saving, and a longer one has compiled all that it needs. */
const MIN_CPU_MS = 120;
const MAX_CPU_MS = 3_000;
/** A run that took this much longer than the saved one has probably called more functions. */
const GROWTH = 1.5;
/** A server may be killed, so it does not wait for its exit. */
const SAVE_AFTER_MS = 60_000;

/** Runs a file in the bundle's folder. Saved code that is damaged, outdated or another user's is ignored. */
export function runWithCodeCache(entry: string, { folder, task, maySave }: CodeCacheOptions): void {
  const tag = cachedDataVersionTag();
  const version = `${process.version} ${tag} ${__dirname} ${statSync(join(__dirname, entry)).ctimeMs}`;
  const path = folder === undefined ? undefined : join(folder, FILE_NAME);
  let saved: SavedCode = (path && read(path, version)) || {
    version,
    cpuMs: new Map<string, number>(),
    byFile: new Map<string, Uint8Array>(),
  };
  const scripts = new Map<string, Script>();

  if (path && maySave) {
    const save = (): void => {
      const { user, system } = process.cpuUsage();
      const cpuMs = (user + system) / 1_000;
      const savedMs = saved.cpuMs.get(task) ?? 0;
      const hasGrown = savedMs < MAX_CPU_MS && cpuMs > GROWTH * savedMs;
      const hasNewFile = scripts.keys().some((name) => !saved.byFile.has(name));
      // V8 rejects code that was saved under other flags.
      if (cpuMs < MIN_CPU_MS || !(hasGrown || hasNewFile) || cachedDataVersionTag() !== tag) return;
      saved = write(path, saved, scripts, [task, Math.max(cpuMs, savedMs)]);
    };
    process.on('exit', save);
    setTimeout(save, SAVE_AFTER_MS).unref();
    if (saved.byFile.size === 0) makeFolder(dirname(path)).catch(() => undefined);
  }

  const nodeRequire = createRequire(join(__dirname, entry));
  const modules = new Map<string, { exports: unknown }>();
  const load = (name: string): unknown => {
    if (!name.startsWith('./')) return nodeRequire(name);
    const filename = join(__dirname, name);
    const loaded = modules.get(name) ?? nodeRequire.cache[filename];
    if (loaded) return loaded.exports;
    const code = readFileSync(filename, 'utf8');
    const source = `(function (module, exports, require, __filename, __dirname) {${code}\n})`;
    const script = new Script(source, { filename, cachedData: saved.byFile.get(name) });
    const module = { exports: {} };
    scripts.set(name, script);
    modules.set(name, module);
    const run = script.runInThisContext() as (...scope: unknown[]) => void;
    run(module, module.exports, load, filename, __dirname);
    return module.exports;
  };
  load(`./${entry}`);
}

const checksumOf = (bytes: Uint8Array): number => process.getBuiltinModule('node:zlib').crc32(bytes);

function read(path: string, version: string): SavedCode | undefined {
  try {
    const { uid } = statSync(path);
    if (uid !== (process.geteuid?.() ?? uid)) return undefined;
    const bytes = readFileSync(path);
    const content = bytes.subarray(CHECKSUM_BYTES);
    if (checksumOf(content) !== bytes.readUInt32LE()) return undefined;
    const saved = deserialize(content) as SavedCode;
    return saved.version === version ? saved : undefined;
  } catch {
    return undefined;
  }
}

/** Adds the code of this run to the saved code, and returns both. If that fails, the next run compiles again. */
function write(
  path: string,
  saved: SavedCode,
  scripts: ReadonlyMap<string, Script>,
  cpuOfTask: readonly [task: string, ms: number],
): SavedCode {
  const tempPath = `${path}.${process.pid}`;
  try {
    accessSync(dirname(path), constants.W_OK);
  } catch {
    return saved;
  }
  const byFile = new Map(saved.byFile);
  for (const [name, script] of scripts) byFile.set(name, script.createCachedData());
  const code = { version: saved.version, cpuMs: new Map([...saved.cpuMs, cpuOfTask]), byFile };
  const content = serialize(code);
  const checksum = Buffer.alloc(CHECKSUM_BYTES);
  checksum.writeUInt32LE(checksumOf(content));
  try {
    writeFileSync(tempPath, Buffer.concat([checksum, content]), { mode: 0o600, flag: 'wx' });
    renameSync(tempPath, path);
  } catch {
    rmSync(tempPath, { force: true });
  }
  return code;
}
