// Runs the built command once for each message. Its modules stay loaded, which halves the time of the cases.
const { Readable } = require('node:stream');

const cli = require.resolve(process.argv[2]);

/** @param {import('./terminal.ts').Command} command */
function run({ args, cwd, zone, stdin = new Uint8Array() }) {
  const chunks = { stdout: [], stderr: [] };
  for (const name of ['stdout', 'stderr']) {
    process[name].removeAllListeners('error');
    process[name].write = (chunk, done) => {
      chunks[name].push(Buffer.from(chunk));
      if (typeof done === 'function') queueMicrotask(done);
      return true;
    };
  }
  Object.defineProperty(process, 'stdin', { value: Readable.from([Buffer.from(stdin)]), configurable: true });
  process.argv = [process.execPath, cli, ...args];
  process.exitCode = undefined;
  process.env.TZ = zone;
  process.chdir(cwd);
  // The command has ended when a process of its own would exit.
  process.channel.unref();
  process.once('beforeExit', () => {
    process.channel.ref();
    process.chdir(__dirname);
    process.send({
      stdout: String(Buffer.concat(chunks.stdout)),
      stderr: String(Buffer.concat(chunks.stderr)),
      exitCode: process.exitCode ?? 0,
      processBytes: process.memoryUsage.rss(),
    });
  });
  delete require.cache[cli];
  require(cli);
}

process.on('message', run);
