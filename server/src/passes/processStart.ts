// A new process may log anything before the line that announces its start. Those lines are its lead-in.
import type { Dialect } from '../log/format.ts';
import type { Stamp } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import { linesIn, parseHeaderLine, stampBefore, windowsBefore } from '../reading/records/nearbyHeaders.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';

/** Where one process ends in a log, and the next begins. */
export interface ProcessBoundary {
  /**
   * The timestamp of the previous record. At a process start, it shows when the previous process last logged.
   * It may be undefined for other changes, or if no record is nearby.
   */
  readonly after: Stamp | undefined;
  /** At a process start: the timestamp of its first line, if that is an earlier one. */
  readonly began?: Stamp;
}

/** A process announces its start within this time of its first line, in ms. */
const MAX_LEAD_IN_MS = 15_000;
const MAX_LEAD_IN_RECORDS = 200;
/** The classes that launch a server. They stand in for the main thread if the layout names no threads. */
const LAUNCH_CLASSES = /^(?:ManagedUtil|QuorumPeerConfig|QuorumPeerMain|DatadirCleanupManager)$/;
/** Begins the lines of Bitnami's start script, which are records if a collector dated them. */
const SCRIPT_MARK = '==> ';

/**
 * Whether a record without a role change may be part of a lead-in. A new process has only its main thread, and
 * does not know its myid yet. A stack trace or a launcher's output below a record ends the previous process.
 */
export const mayLeadIn = ({
  fields: { thread, myid, class: name },
  line,
  endLine,
  message,
}: LogRecord): boolean =>
  myid === undefined &&
  line === endLine &&
  (thread === undefined
    ? LAUNCH_CLASSES.test(String(name)) || message.startsWith(SCRIPT_MARK)
    : thread === 'main');

/**
 * Divides the possible lead-in of a start between two processes at its longest silence, in which the JVM
 * started. `before` is the timestamp that precedes all of `leadIn`.
 */
export function boundaryOf(
  before: Stamp | undefined,
  leadIn: readonly Stamp[],
  start: Stamp,
): ProcessBoundary {
  const silenceMs = ({ after, began = start }: ProcessBoundary): number =>
    after === undefined ? Infinity : began - after;
  let best: ProcessBoundary = { after: leadIn.at(-1) ?? before };
  for (let index = leadIn.length - 1; index >= 0; index--) {
    const began = leadIn[index];
    if (began === undefined || !isJustBefore(began, start)) break;
    const boundary = { after: leadIn[index - 1] ?? before, began };
    if (silenceMs(boundary) > silenceMs(best)) best = boundary;
  }
  return best;
}

const isJustBefore = (at: number, start: Stamp): boolean => at <= start && start - at <= MAX_LEAD_IN_MS;

/** Finds the boundary by reading backwards from a start. Rejects with an I/O error. */
export async function readBoundary(
  source: ByteSource,
  dialect: Dialect,
  { byteOffset, stamp }: LogRecord,
): Promise<ProcessBoundary> {
  const after = await stampBefore(source, dialect, byteOffset);
  if (after === undefined || !isJustBefore(after, stamp)) return { after };
  const leadIn = await leadInBefore(source, dialect, byteOffset);
  const [first] = leadIn;
  return boundaryOf(
    first ? await stampBefore(source, dialect, first.byteOffset) : after,
    leadIn.map((record) => record.stamp),
    stamp,
  );
}

/** Reads the records directly above a start that may lead in to it. */
async function leadInBefore(source: ByteSource, dialect: Dialect, start: number): Promise<LogRecord[]> {
  const finder = dialect.headerFinder();
  const leadIn: LogRecord[] = [];
  for await (const { bytes, offset } of windowsBefore(source, dialect, start))
    for (const line of linesIn(bytes).reverse()) {
      if (finder.isFromOtherLog?.(bytes, line.start, line.end)) continue;
      const record = parseHeaderLine(bytes.subarray(line.start, line.end), dialect, offset + line.start, 0);
      if (!record || !Number.isFinite(record.stamp) || leadIn.length === MAX_LEAD_IN_RECORDS) return leadIn;
      if (!mayLeadIn(record) || dialect.servers?.roleChange(record)) return leadIn;
      leadIn.unshift(record);
    }
  return leadIn;
}
