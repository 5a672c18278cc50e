// The `log-lens` command. `cli.ts` loads it.
import { saveReadPages } from './files/archives/unsavedPages.ts';
import { warn } from './terminal/display.ts';
import { warnAboutIgnored } from './terminal/ignoredOptions.ts';
import { run } from './terminal/run.ts';
import { limitHeapGrowth } from './terminal/heapGrowth.ts';

limitHeapGrowth();

let isPipeClosed = false;
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  isPipeClosed = true;
});
// After `2>&1 | head`, a warning meets the same closed pipe.
process.stderr.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

/**
 * Writes to standard output and waits until the text is flushed. Resolves to false once the pipe is closed.
 */
function print(text: string | Uint8Array): Promise<boolean> {
  if (isPipeClosed) return Promise.resolve(false);
  return new Promise((resolve) => process.stdout.write(text, () => resolve(!isPipeClosed)));
}

const argv = process.argv.slice(2);
if (argv[0] === 'lsp' && !argv.includes('--help')) {
  warnAboutIgnored('lsp', argv);
  // The LSP library reads its transport from the command-line options.
  if (!argv.includes('--stdio')) process.argv.push('--stdio');
  void import('./languageServer.ts');
} else {
  run(argv, print).then(
    async (code) => {
      process.exitCode = code;
      await saveReadPages();
    },
    (error: unknown) => {
      warn(error instanceof Error ? error.message : String(error));
      process.exitCode = 2;
    },
  );
}
