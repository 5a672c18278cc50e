import { takeWithin } from '../log/runningTotals.ts';
import type { FileToRead, PassOptions } from '../passes/pass.ts';
import type { PassRunner } from '../passes/passRunner.ts';
import type { PassName, PassResult } from '../passes/registry.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { type RunOnce, runOnce } from './runOnce.ts';

/** A batch is closed at this size. Its files share one job, one cache entry and one row limit. */
const BATCH_BYTES = 8 << 20;

interface Batch {
  readonly files: readonly FileToRead[];
  /** The latest run of each pass. It has no results if a file has changed. */
  readonly runs: Map<PassName, { readonly options: PassOptions; readonly results: RunOnce<unknown[]> }>;
}

/** A file that is too small for a thread or a cache entry, and so shares them with its rotated neighbours. */
export class BatchedFile {
  readonly #file: FileToRead;
  readonly #runner: PassRunner;
  #batch: Batch | undefined;

  constructor(file: FileToRead, runner: PassRunner) {
    this.#file = file;
    this.#runner = runner;
  }

  /** Divides the files of one log into batches, apart from those that have one. */
  static join(files: readonly BatchedFile[]): void {
    const { compare } = new Intl.Collator('en', { numeric: true });
    const waiting = files.filter((file) => !file.#batch).sort((a, b) => compare(a.#file.path, b.#file.path));
    while (waiting.length > 1) {
      // The file that fills a batch still belongs to it.
      const fitting = takeWithin(waiting, BATCH_BYTES - 1, (file) => file.#file.size);
      const members = waiting.splice(0, fitting.length + 1);
      const batch: Batch = { files: members.map((file) => file.#file), runs: new Map() };
      for (const member of members) member.#batch = batch;
    }
  }

  /**
   * Runs a pass over the whole batch, and returns this file's result. Undefined if the file must be read by
   * itself, which then reports any error. Rejects with the signal's reason.
   */
  async run<Name extends PassName>(
    name: Name,
    { signal }: TaskControl = {},
    options: PassOptions = {},
  ): Promise<PassResult<Name> | undefined> {
    // Parts are byte ranges of this file, and say nothing about its neighbours.
    if (!this.#batch || options.parts) return undefined;
    const { files, runs } = this.#batch;
    let run = runs.get(name);
    if (!run || !covers(run.options, options)) {
      const results = runOnce((control) =>
        this.#runner.runBatch(name, files, control, options).catch(() => {
          control?.signal?.throwIfAborted();
          return [];
        }),
      );
      runs.set(name, (run = { options, results }));
    }
    return (await run.results({ signal }))[files.indexOf(this.#file)] as PassResult<Name> | undefined;
  }
}

/** Whether a run left out nothing that is wanted now. */
const covers = ({ share, session, fullTexts = [] }: PassOptions, wanted: PassOptions): boolean =>
  share === wanted.share &&
  session === wanted.session &&
  fullTexts.every((text) => wanted.fullTexts?.includes(text));
