import { cached } from '../log/cached.ts';
import { timed } from '../log/timings.ts';
import type { Pass, PassOptions } from '../passes/pass.ts';
import { type PassName, type PassResult, passes } from '../passes/registry.ts';
import { type ByteSource, yieldingSource } from '../reading/source/byteSource.ts';
import { noticeDeletion } from '../reading/source/openFiles.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { LogFile } from './logFile.ts';
import { type RunOnce, runOnce } from './runOnce.ts';

/** The passes that were started for each log. A log that changes gets a new `LogFile`. */
const runsOf = cached(() => new Map<PassName, RunOnce<unknown>>());

const optionsByLog = new WeakMap<LogFile, PassOptions>();

/** Sets what later passes over a log may leave out. Its passes must agree on its share, so that is set only once. */
export function planReading(log: LogFile, options: PassOptions): void {
  const hasBegun = runsOf(log).has('serverFacts') || runsOf(log).has('scanLog');
  const planned = optionsByLog.get(log);
  optionsByLog.set(log, { ...planned, ...options, ...(hasBegun && { share: planned?.share }) });
}

export const plannedReading = (log: LogFile): PassOptions => optionsByLog.get(log) ?? {};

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
  const run =
    runs.get(name) ?? runOnce((runControl) => runPass(log, name, runControl, optionsByLog.get(log)));
  runs.set(name, run);
  return run(control) as Promise<PassResult<Name>>;
}

/** Returns the result of a pass if it has already finished. */
export const alreadyRead = <Name extends PassName>(log: LogFile, name: Name): PassResult<Name> | undefined =>
  runsOf(log).get(name)?.done() as PassResult<Name> | undefined;

/** Runs a pass in a thread if the log is large, and otherwise on this thread. */
export async function runPass<Name extends PassName>(
  log: LogFile,
  name: Name,
  control: TaskControl = {},
  options: PassOptions = {},
): Promise<PassResult<Name>> {
  const { dialect } = log;
  const pass: Pass<PassResult<Name>> = passes[name];
  const file = log.sharedFile?.();
  if (name === 'clientLines' && file?.dialect.parts?.includes(dialect) && !log.hasBlankedLines) {
    const lines = (await readOnce(file, 'clientLinesOfParts', control)).get(dialect.name);
    // Its last line may be far from the end of the file.
    const range =
      lines?.lines.length && lines.lastStamp === undefined && (await log.timeIndex(control)).range;
    if (lines) return (range ? { ...lines, lastStamp: range.max } : lines) as PassResult<Name>;
  }
  // A worker thread detects the dialect from the file alone, so it would miss `restamp`'s corrections.
  const fromThread =
    dialect.restamp || pass.isShort?.(dialect)
      ? undefined
      : await log.inThread?.(name, control, options).catch(noticeDeletion(log.fingerprint));
  const read = (source: ByteSource): Promise<PassResult<Name>> =>
    timed('pass', name, () => pass.read(yieldingSource(source), dialect, control, undefined, options));
  const samples = pass.isShort?.(dialect) ? log.decoded?.samples : undefined;
  return fromThread ?? samples?.readHead(read) ?? log.read(read);
}

/**
 * Searches a part of a log. For a compressed log the result is cached by `name`, so it must be plain data.
 * Rejects like `find`, or with an I/O error.
 */
export function searchPart<Result>(
  log: LogFile,
  name: string,
  find: (source: ByteSource) => Promise<Result>,
): Promise<Result> {
  const search = (source: ByteSource): Promise<Result> => find(yieldingSource(source));
  return (log.dialect.restamp ? undefined : log.compressed?.search?.(name, search)) ?? log.read(search);
}
