/* global __filename */
/**
 * Preloaded with `node --require` to watch the program under test. Exits with code 97 if the program uses the
 * network or starts a child process. Reports each file system write to standard error as `wrote: PATH`.
 */
const fs = require('node:fs');
const threads = require('node:worker_threads');

const writeSync = fs.writeSync;
const report = (what) => writeSync(2, `${what}\n`);
const forbid = (module, names) => {
  for (const name of names)
    module[name] = () => {
      report(`forbidden: ${name}`);
      process.exit(97);
    };
};

const {
  dgram,
  dns,
  http,
  http2,
  https,
  net,
  tls,
  child_process: programs,
} = Object.fromEntries(
  ['dgram', 'dns', 'http', 'http2', 'https', 'net', 'tls', 'child_process'].map((name) => [
    name,
    require(`node:${name}`),
  ]),
);
forbid(net, ['connect', 'createConnection', 'createServer']);
forbid(net.Socket.prototype, ['connect']);
forbid(net.Server.prototype, ['listen']);
forbid(dgram, ['createSocket']);
for (const module of [dns, dns.promises])
  forbid(
    module,
    Object.keys(module).filter((name) => /^(?:lookup|resolve|reverse)/.test(name)),
  );
for (const module of [http, https]) forbid(module, ['request', 'get', 'createServer']);
forbid(http2, ['connect', 'createServer', 'createSecureServer']);
forbid(tls, ['connect', 'createServer']);
forbid(programs, ['exec', 'execFile', 'execFileSync', 'execSync', 'fork', 'spawn', 'spawnSync']);
forbid(globalThis, ['fetch', 'WebSocket', 'EventSource']);

/** The `fs` functions that always write. */
const CHANGING =
  /^(?:appendFile|chmod|chown|copyFile|cp|createWriteStream|lchmod|lchown|link|lutimes|mkdir|mkdtemp|rename|rm|rmdir|symlink|truncate|unlink|utimes|writeFile)(?:Sync)?$/;

/** Returns the paths that a call changes. A rename changes both, and a hard link shares its source's data. */
function changedPaths(name, [first, second]) {
  if (/^(?:copyFile|cp|symlink)(?:Sync)?$/.test(name)) return [second];
  return /^(?:link|rename)(?:Sync)?$/.test(name) ? [first, second] : [first];
}

for (const module of [fs, fs.promises])
  for (const name of Object.keys(module)) {
    const original = module[name];
    const isOpen = /^open(?:Sync)?$/.test(name);
    if (!isOpen && !CHANGING.test(name)) continue;
    module[name] = (...args) => {
      const [, flags] = args;
      const onlyReads = isOpen && (typeof flags !== 'string' ? !(flags & 3) : flags === 'r');
      if (!onlyReads) for (const path of changedPaths(name, args)) report(`wrote: ${path}`);
      return original.apply(module, args);
    };
  }

// Worker threads need this guard passed to them explicitly.
const { Worker } = threads;
threads.Worker = class extends Worker {
  constructor(script, options) {
    super(script, { ...options, execArgv: [...(options?.execArgv ?? []), '--require', __filename] });
  }
};
