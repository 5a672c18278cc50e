import { cached } from '../log/cached.ts';
import { timed } from '../log/timings.ts';
import type { Pass } from '../passes/pass.ts';
import { type PassName, type PassResult, passes } from '../passes/registry.ts';
import { yieldingSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { LogFile } from './logFile.ts';
import { type RunOnce, runOnce } from './runOnce.ts';

/** The passes that were started for each log. A log that changes gets a new `LogFile`. */
const runsOf = cached(() => new Map<PassName, RunOnce<unknown>>());

/**
 * Runs a pass over a log once for each state of its file, and caches the result. Rejects with the signal's
 * reason or an I/O error.
 */
export function readOnce<Name extends PassName>(
  log: LogFile,
  name: Name,
  control?: TaskControl,
): Promise<PassResult<Name>> {
  const runs = runsOf(log);
  const run = runs.get(name) ?? runOnce((runControl) => read(log, name, runControl));
  runs.set(name, run);
  return run(control) as Promise<PassResult<Name>>;
}

/** Returns the result of a pass if it has already finished. */
export const alreadyRead = <Name extends PassName>(log: LogFile, name: Name): PassResult<Name> | undefined =>
  runsOf(log).get(name)?.done() as PassResult<Name> | undefined;

/** Runs a pass in a thread if the log is large, and otherwise on this thread. */
async function read<Name extends PassName>(
  log: LogFile,
  name: Name,
  control: TaskControl = {},
): Promise<PassResult<Name>> {
  const { dialect } = log;
  const pass: Pass<PassResult<Name>> = passes[name];
  // A worker thread detects the dialect from the file alone, so it would miss `restamp`'s corrections.
  const fromThread =
    dialect.restamp || pass.isShort?.(dialect) ? undefined : await log.inThread?.(name, control);
  return (
    fromThread ??
    log.read((source) => timed('pass', name, () => pass.read(yieldingSource(source), dialect, control)))
  );
}
