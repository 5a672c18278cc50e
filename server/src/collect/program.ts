// The only place where Log Lens starts another program.
import { type ChildProcessWithoutNullStreams, spawn, type StdioOptions } from 'node:child_process';
import { t } from '#translate';
import { MINUTE_MS, SECOND_MS } from '../protocol/units.ts';
import { waitUpTo } from '../reading/promises.ts';
import { Messages } from './messages.ts';

const MAX_SILENT_MINUTES = 10;

/**
 * On Windows, the editor's Node gives a program a hidden console unless it inherits a stream. ssh would ask its
 * questions there, so it also gets our standard error as a fourth stream, which it never uses.
 */
const STREAMS: StdioOptions = process.platform === 'win32' ? ['pipe', 'pipe', 'pipe', 2] : 'pipe';

/** A program ended with an error. The message has its last lines. */
export class ProgramError extends Error {
  override name = 'ProgramError';
  readonly status: number | string | null;

  constructor(program: string, status: number | string | null, lines: readonly string[]) {
    super(lines.join('\n') || t('{0} ended with status {1}.', program, String(status)));
    this.status = status;
  }
}

interface RunOptions {
  readonly signal: AbortSignal;
  readonly input?: string;
  /** Gets each line of standard error as it arrives. */
  readonly onMessage?: (line: string) => void;
  /** The program may ask the user to sign in, so its first output has no time limit. */
  readonly mayAsk?: boolean;
}

/** Runs the user's program without a shell, and yields its output. Throws if it fails or is cancelled. */
export async function* outputOf(
  program: 'ssh' | 'kubectl',
  args: readonly string[],
  { signal, input = '', onMessage, mayAsk = false }: RunOptions,
): AsyncGenerator<Buffer> {
  signal.throwIfAborted();
  // Windows would look in the current folder first, which may hold files from anywhere.
  if (process.platform === 'win32') process.env['NoDefaultCurrentDirectoryInExePath'] = '1';
  const child = spawn(program, args, { signal, stdio: STREAMS }) as ChildProcessWithoutNullStreams;
  const messages = new Messages(onMessage);
  child.stderr.setEncoding('utf8').on('data', (text: string) => messages.add(text));
  child.on('error', (error: NodeJS.ErrnoException) =>
    child.stdout.destroy(
      error.code === 'ENOENT'
        ? new Error(t('{0} was not found. Install it, or add it to PATH.', program))
        : error,
    ),
  );
  const closed = new Promise((resolve) => child.on('close', resolve));
  const exited = Promise.race([closed, new Promise((resolve) => child.on('exit', resolve))]);
  const limitSilence = (): NodeJS.Timeout =>
    setTimeout(
      () => child.stdout.destroy(new Error(t('Nothing arrived for {0} minutes.', MAX_SILENT_MINUTES))),
      MAX_SILENT_MINUTES * MINUTE_MS,
    );
  let silence = mayAsk ? undefined : limitSilence();
  // If the program ends before it reads, its status says why.
  child.stdin.on('error', () => undefined).end(input);
  try {
    for await (const chunk of child.stdout) {
      silence = silence?.refresh() ?? limitSilence();
      yield chunk as Buffer;
    }
    await exited;
    if (child.exitCode === 0) return;
    // A shared ssh connection can keep stderr open.
    await waitUpTo(SECOND_MS, closed);
    throw new ProgramError(program, child.exitCode ?? child.signalCode, messages.end());
  } finally {
    clearTimeout(silence);
    if (child.pid !== undefined) child.kill();
    child.stderr.destroy();
    messages.end();
  }
}
