import { deserialize, serialize } from 'node:v8';
import type { Dialect } from '../log/format.ts';
import type { ByteSource, FileRange } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';

/**
 * The priority of a job, highest first.
 * - `search`: the user is waiting for it.
 * - `index`: answers are provisional without it.
 * - `soon`: answers show no roles without it.
 * - `later`: id filters.
 * - `background`: a long job, which the others do not wait for.
 */
export type Urgency = 'search' | 'index' | 'soon' | 'later' | 'background';

/** Where a thread finds the bytes of a log. */
export interface LogLocation {
  readonly path: string;
  /** Set for an extracted log, whose path leads through an archive. */
  readonly range?: FileRange | undefined;
}

/** A log on disk, as it was when it was opened. */
export interface FileToRead extends LogLocation {
  readonly dialect: Dialect;
  readonly size: number;
  /** Equal as long as the file is the same. */
  readonly fingerprint: string;
}

/**
 * Reads a whole log for one purpose. `Result` is plain data, because it may come from a worker thread by
 * structured clone. A new pass is one file with such an object, plus its name in registry.ts.
 */
export interface Pass<Result> {
  readonly urgency: Urgency;
  /** Whether it reads so little of such logs that a thread would only add overhead. */
  isShort?(dialect: Dialect): boolean;
  /** True when its result for a large log is kept in the cache folder. */
  readonly isCached?: true;
  /** Converts a cached result to a more compact form of plain data, and back. */
  pack?(result: Result): unknown;
  unpack?(packed: unknown): Result;
  /**
   * For a cached pass: true if {@link read} can resume from its last result for the same log, which it gets
   * as `before`.
   */
  readonly canResume?: true;
  /**
   * Reads the log, yielding every few milliseconds. `before` may be from another log with the same beginning.
   * Rejects with the signal's reason or an I/O error.
   */
  read(source: ByteSource, dialect: Dialect, control?: TaskControl, before?: Result): Promise<Result>;
}

/** Serialises the result of a cached pass. */
export const toBytes = <Result>(pass: Pass<Result>, result: Result): Uint8Array =>
  serialize(pass.pack ? pass.pack(result) : result);

export function fromBytes<Result>(pass: Pass<Result>, bytes: Uint8Array): Result {
  const data: unknown = deserialize(bytes);
  return pass.unpack ? pass.unpack(data) : (data as Result);
}
