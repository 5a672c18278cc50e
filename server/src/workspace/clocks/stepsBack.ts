import { blockAt } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { type RunOnce, runOnce } from '../../files/runOnce.ts';
import { cached } from '../../log/cached.ts';
import { MIN_SETBACK_MS, type StepBack, StepSearch } from '../../passes/clockSteps.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { factsAtEnds, writersOf } from '../nodes/logFacts.ts';

/** The positions at which the timestamps of a log go back, other than for a few out-of-order lines. */
export interface StepsBack {
  /** In file order. */
  readonly steps: readonly StepBack[];
}

/** The maximum number of blocks with out-of-order lines that are read, newest first. They total 64 MiB. */
const MAX_BLOCKS = 2_048;

const searchOf = cached((log: LogFile): RunOnce<StepsBack> => runOnce((control) => findSteps(log, control)));

/**
 * Finds where the timestamps of a log go back by a second or more. The index shows which blocks to read, so
 * the size of the log does not matter. A step cannot be detected if it is shorter than the gap between the
 * records around it. Rejects with the signal's reason or an I/O error.
 */
export function stepsBackIn(log: LogFile, control?: TaskControl): Promise<StepsBack> {
  return searchOf(log)(control);
}

/** Returns the steps of a log if the search has already finished. */
export const knownStepsBack = (log: LogFile): readonly StepBack[] | undefined => searchOf(log).done()?.steps;

async function findSteps(log: LogFile, control: TaskControl = {}): Promise<StepsBack> {
  const timeIndex = await log.timeIndex(control);
  const { count, min, max, setbacks } = timeIndex;
  const first = firstSearched(timeIndex);
  const search = new StepSearch();
  const yielder = new Yielder();
  for (let index = first; index < count; index++) {
    const isInOrder = (setbacks?.[index] ?? 0) <= MIN_SETBACK_MS;
    if (isInOrder && search.trySkip(min[index] ?? Infinity, max[index] ?? -Infinity)) continue;
    await yielder.yieldIfDue();
    control.signal?.throwIfAborted();
    const { stamps, starts, headerLines, offset, firstLine } = (await blockAt(log, index)).block;
    for (const [recordIndex, at] of stamps.entries())
      if (Number.isFinite(at))
        search.add(at, firstLine + (headerLines[recordIndex] ?? 0), offset + (starts[recordIndex] ?? 0));
  }
  const steps = search.finish();
  // In a file of several servers, the time goes back where another's text begins.
  if (steps.length > 0 && writersOf((await factsAtEnds(log)).facts).length > 1) return { steps: [] };
  return { steps };
}

/** Returns the first block to search, so that at most {@link MAX_BLOCKS} blocks have out-of-order lines. */
function firstSearched({ count, setbacks }: TimeIndex): number {
  let unorderedBlocks = 0;
  for (let index = count - 1; index > 0; index--)
    if ((setbacks?.[index] ?? 0) > MIN_SETBACK_MS && ++unorderedBlocks === MAX_BLOCKS) return index;
  return 0;
}
