// The only place where Log Lens starts another program.
import { spawn } from 'node:child_process';
import { t } from '@vscode/l10n';
import { MINUTE_MS, SECOND_MS } from '../protocol/units.ts';
import { waitUpTo } from '../reading/promises.ts';

const MAX_SILENT_MINUTES = 10;
const MAX_ERROR_LENGTH = 4_000;

/** A program ended with an error. The message is its last line. */
export class ProgramError extends Error {
  override name = 'ProgramError';
  constructor(program: string, status: number | string | null, stderr: string) {
    const lastLine = stderr.trim().split('\n').at(-1)?.trim().slice(0, 400);
    super(lastLine || t('{0} ended with status {1}.', program, String(status)));
  }
}

/** Runs the user's program without a shell, and yields its output. Throws if it fails or is cancelled. */
export async function* outputOf(
  program: 'ssh' | 'kubectl',
  args: readonly string[],
  signal: AbortSignal,
  input = '',
): AsyncGenerator<Buffer> {
  signal.throwIfAborted();
  // Windows would look in the current folder first, which may hold files from anywhere.
  if (process.platform === 'win32') process.env['NoDefaultCurrentDirectoryInExePath'] = '1';
  const child = spawn(program, args, { signal });
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-MAX_ERROR_LENGTH);
  });
  child.on('error', (error: NodeJS.ErrnoException) =>
    child.stdout.destroy(
      error.code === 'ENOENT'
        ? new Error(t('{0} was not found. Install it, or add it to PATH.', program))
        : error,
    ),
  );
  const closed = new Promise((resolve) => child.on('close', resolve));
  const exited = Promise.race([closed, new Promise((resolve) => child.on('exit', resolve))]);
  const silence = setTimeout(
    () => child.stdout.destroy(new Error(t('Nothing arrived for {0} minutes.', MAX_SILENT_MINUTES))),
    MAX_SILENT_MINUTES * MINUTE_MS,
  );
  // If the program ends before it reads, its status says why.
  child.stdin.on('error', () => undefined).end(input);
  try {
    for await (const chunk of child.stdout) {
      silence.refresh();
      yield chunk as Buffer;
    }
    await exited;
    if (child.exitCode === 0) return;
    // A shared ssh connection can keep stderr open.
    await waitUpTo(SECOND_MS, closed);
    throw new ProgramError(program, child.exitCode ?? child.signalCode, stderr);
  } finally {
    clearTimeout(silence);
    if (child.pid !== undefined) child.kill();
    child.stderr.destroy();
  }
}
