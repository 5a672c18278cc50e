import type { Run } from '../product.ts';
import { type Failure, unwrapped, wrong } from './failure.ts';

export interface ExpectedExit {
  /** The exit code of the check's commands. 0 by default. */
  readonly exitCode?: number;
}

/** Checks that each command answered. Patterns alone would pass a silent or failed one, which says nothing false. */
export function* checkRuns(
  { exitCode: expected = 0 }: ExpectedExit,
  runs: readonly Run[],
): Generator<Failure, void> {
  for (const { args, stdout, stderr, exitCode } of runs) {
    const command = `log-lens ${args.join(' ')}`;
    // A command that finds nothing, or refuses its input, may only say why on standard error.
    const answer = exitCode === 0 ? stdout : stdout + stderr;
    if (exitCode !== expected)
      yield wrong(
        unwrapped(`${command} exits with ${exitCode} instead of ${expected}. ${stderr.slice(0, 200)}`).trim(),
      );
    else if (answer.trim() === '') yield wrong(`${command} prints nothing`);
  }
}
