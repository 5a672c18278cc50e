import { statSync } from 'node:fs';
import { groupByServer, type GroupingResult, type GroupingInput } from '../grouping/groupByServer.ts';
import type { Dialect, FileHead, HeaderFinder, HeaderShape } from '../log/format.ts';
import { type ScannedUnit, scanUnit, type ScanUnit } from '../reading/indexing/scan.ts';
import { buildTimeIndex, type TimeIndex } from '../reading/indexing/timeIndex.ts';
import { findText, type FoundLine, type SearchEnd, type SearchRange } from '../reading/search/findText.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { formatFingerprint } from '../reading/source/quickFileCalls.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { BlockStart } from './growth.ts';
import { withLogSync } from './openFileSync.ts';
import { batchToBytes, type LogLocation, fromBytes, type Pass, type PassOptions, toBytes } from './pass.ts';
import { type PassName, passes } from './registry.ts';
import { Rewritten } from './rewritten.ts';

/** A job for a worker thread. */
export type Job = FileJob | BatchJob | { readonly kind: 'group'; readonly ungrouped: GroupingInput };

/** Runs a pass over several small files. It fails if one of them has changed. */
interface BatchJob {
  readonly kind: 'batch';
  readonly pass: PassName;
  readonly options: PassOptions;
  readonly files: readonly (LogLocation &
    LogJob & {
      readonly fingerprint: string;
      /** Whether it has the dialect of the file before it, and so need not be recognised again. */
      readonly hasPreviousDialect: boolean;
    })[];
}

type FileJob = LogLocation &
  /** Scans a part of the file, if it still has this inode and has not shrunk. */
  (
    | {
        readonly kind: 'scan';
        readonly ino: number | undefined;
        readonly shape: HeaderShape | undefined;
        /** The dialect whose header finder is used if the headers have no fixed shape. */
        readonly dialect: string | undefined;
        readonly unit: ScanUnit;
      }
    | ({ readonly kind: 'buildTimeIndex'; readonly from: BlockStart } & LogJob)
    | { readonly kind: 'find'; readonly needles: readonly Uint8Array[]; readonly searchRange: SearchRange }
    /** Runs a pass. `before` is its serialised earlier result, from which it may resume. */
    | ({
        readonly kind: 'pass';
        readonly pass: PassName;
        readonly options?: PassOptions;
        readonly before?: Uint8Array | undefined;
      } & LogJob)
  );

/** A job on the first `size` bytes of a file. It fails if the file no longer has the named dialect. */
interface LogJob {
  readonly dialect: string;
  readonly size: number;
}

/** The result of each kind of job. */
export interface JobResults {
  readonly scan: ScannedUnit;
  readonly buildTimeIndex: TimeIndex;
  readonly find: SearchEnd & { readonly lines: readonly FoundLine[] };
  /** Serialised if the pass is cached. */
  readonly pass: unknown;
  /** The result of each file. They are serialised together if the pass is cached. */
  readonly batch: unknown[] | Uint8Array;
  readonly group: GroupingResult;
}

/**
 * The maximum number of lines in one search result, which is held in memory. The caller asks for the rest.
 */
const MAX_LINES = 4_000;

/** Does a job on this thread. `throwIfCancelled` runs before each read. */
export async function resultOf(
  job: Job,
  control: TaskControl,
  throwIfCancelled: () => void,
): Promise<JobResults[Job['kind']]> {
  switch (job.kind) {
    case 'scan':
      return withLogSync(job, throwIfCancelled, async (source, ino) => {
        if (ino !== (job.ino ?? ino) || source.size < job.unit.to) throw new Rewritten();
        const matcher =
          job.dialect === undefined ? job.shape : await headerFinderOf(job.path, source, job.dialect);
        const scanned = await scanUnit(source, matcher, job.unit, control);
        if (scanned.to < job.unit.to) throw new Rewritten();
        return scanned;
      });
    case 'buildTimeIndex':
      return readLog(job, throwIfCancelled, (source, dialect) =>
        buildTimeIndex(source, dialect.headerFinder(job.from.line), control, job.from),
      );
    case 'find':
      return withLogSync(job, throwIfCancelled, (source) =>
        find(source, job.needles, job.searchRange, control),
      );
    case 'group':
      return groupByServer(job.ungrouped);
    case 'batch':
      return readBatch(job, throwIfCancelled);
    case 'pass': {
      const pass: Pass<unknown> = passes[job.pass];
      const before: unknown = job.before && fromBytes(pass, job.before);
      const result = await readLog(job, throwIfCancelled, (source, dialect) =>
        pass.read(source, dialect, control, before, job.options),
      );
      return pass.isCached ? toBytes(pass, result) : result;
    }
  }
}

async function readBatch(
  { pass: name, files, options }: BatchJob,
  throwIfCancelled: () => void,
): Promise<JobResults['batch']> {
  const pass: Pass<unknown> = passes[name];
  const results: unknown[] = [];
  let dialect: Dialect | undefined;
  for (const file of files) {
    const result = await withLogSync(file, throwIfCancelled, async (source) => {
      if (!dialect || !file.hasPreviousDialect) dialect = await dialectNamed(file.dialect, file.path, source);
      return pass.read(source, dialect, {}, undefined, { ...options, isInBatch: true });
    });
    if (formatFingerprint(statSync(file.path)) !== file.fingerprint) throw new Rewritten();
    results.push(result);
  }
  return pass.isCached ? batchToBytes(pass, results) : results;
}

const readLog = <Result>(
  job: LogJob & LogLocation,
  throwIfCancelled: () => void,
  read: (source: ByteSource, dialect: Dialect) => Promise<Result>,
): Promise<Result> =>
  withLogSync(job, throwIfCancelled, async (source) => {
    const { path, dialect: name, size, sample } = job;
    if (source.size < size) throw new Rewritten();
    return read({ ...source, size }, await dialectNamed(name, path, source, sample));
  });

const headerFinderOf = async (path: string, source: ByteSource, name: string): Promise<HeaderFinder> =>
  (await dialectNamed(name, path, source)).headerFinder();

/** Recognises a log again. Rejects with {@link Rewritten} if it no longer has the dialect of this name. */
async function dialectNamed(
  name: string,
  path: string,
  source: ByteSource,
  sample?: FileHead,
): Promise<Dialect> {
  // Loading all formats takes as long as the rest of a thread's startup, so only jobs that need them wait for
  // it.
  const { dialectOf } = await import('./dialectOf.ts');
  const dialect = await dialectOf(path, source, name, sample);
  if (!dialect) throw new Rewritten();
  return dialect;
}

async function find(
  source: ByteSource,
  needles: readonly Uint8Array[],
  searchRange: SearchRange,
  control: TaskControl,
): Promise<JobResults['find']> {
  const lines: FoundLine[] = [];
  const onLines = (batch: readonly FoundLine[]): boolean => {
    for (const line of batch) lines.push(line);
    return lines.length < MAX_LINES;
  };
  return { ...(await findText(source, needles, onLines, control, searchRange)), lines };
}
