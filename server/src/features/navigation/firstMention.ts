import type { Location } from 'vscode-languageserver-types';
import type { LogFile } from '../../files/logFile.ts';
import type { Clock } from '../../log/clock.ts';
import { type Instant, type Stamp, stamp as stampOf } from '../../log/instant.ts';
import type { Token } from '../../log/token.ts';
import { readBlock, recordsOf } from '../../reading/records/block.ts';
import { blockOfLine } from '../../reading/records/recordAt.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { findReferences, logsToSearch } from '../../search/references.ts';
import { type SearchTarget, searchTargetOf } from '../../search/searchTarget.ts';
import { clocksByUri } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** An occurrence of the search target, with the time of its record. */
interface DatedMention {
  readonly location: Location;
  readonly at: Instant;
  /** Present if the record opens or closes a connection. */
  readonly change?: 'began' | 'ended' | undefined;
}

/**
 * How long Linux keeps the ports of a closed connection (TIME_WAIT). Until then, records with these ports
 * belong to the old connection. Later ones may belong to a new one.
 */
const TIME_WAIT_MS = 60_000;

/** The record that contains a token: its log, and its timestamp if it has one. */
export interface ContainingRecord {
  readonly log: LogFile;
  readonly stamp: Stamp | undefined;
}

/** Finds the first mention of an endpoint or a transaction in all logs. Rejects with the signal's reason. */
export async function firstMention(
  token: Token,
  snapshot: Snapshot,
  { log, stamp }: ContainingRecord,
  control: TaskControl = {},
): Promise<Location[]> {
  const target = searchTargetOf(token);
  if (!target) return [];
  const dated = await snapshot.datedLogs(control);
  const logs = dated.map((entry) => entry.log);
  const clocks = clocksByUri(dated);
  const isConnection = token.kind === 'endpoint' && stamp !== undefined && Number.isFinite(stamp);
  const at = isConnection ? clocks.get(log.uri)?.toInstant(stamp) : undefined;
  const first = await earliestMention(logs, clocks, target, at, control);
  return first ? [first] : [];
}

/**
 * Finds the earliest mention in all logs by true time, or undefined if no dated record has one.
 *
 * For a connection, `at` is the time of one of its records. Earlier connections with the same ports are then
 * ignored, and the record that opens the connection is preferred. Rejects with the signal's reason.
 */
async function earliestMention(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  target: SearchTarget,
  at: Instant | undefined,
  control: TaskControl = {},
): Promise<Location | undefined> {
  const locations = await findReferences(logsToSearch(logs), target, undefined, control);
  const byLog = Map.groupBy(locations, ({ uri }) => uri);
  const matchingLogs = logs.filter(({ uri }) => byLog.has(uri));
  const hasSocketSamples = ({ dialect }: LogFile): boolean => dialect.connections?.reader !== undefined;
  const mentions: DatedMention[] = [];
  for (const log of matchingLogs.filter((candidate) => !hasSocketSamples(candidate)))
    for await (const mention of datedMentions(log, clocks.get(log.uri), byLog.get(log.uri) ?? [], control))
      mentions.push(mention);
  const previousConnectionEnd = Math.max(
    -Infinity,
    ...mentions.flatMap((candidate) =>
      candidate.change === 'ended' && at !== undefined && candidate.at < at - TIME_WAIT_MS
        ? [candidate.at]
        : [],
    ),
  );
  const isThisConnection = (candidate: DatedMention): boolean =>
    candidate.at > previousConnectionEnd + TIME_WAIT_MS;
  // Blocks are read in time order, so reading can stop soon after the first mention of this connection.
  for (const log of matchingLogs.filter(hasSocketSamples)) {
    const first = await earliestInLog(
      log,
      clocks.get(log.uri),
      byLog.get(log.uri) ?? [],
      isThisConnection,
      control,
    );
    if (first) mentions.push(first);
  }
  const connectionMentions = mentions.filter(isThisConnection).sort((a, b) => a.at - b.at);
  const began = connectionMentions.find(
    (candidate) => candidate.change === 'began' && at !== undefined && candidate.at <= at,
  );
  return (began ?? connectionMentions[0])?.location;
}

async function earliestInLog(
  log: LogFile,
  clock: Clock | undefined,
  locations: readonly Location[],
  isThisConnection: (mention: DatedMention) => boolean,
  control: TaskControl,
): Promise<DatedMention | undefined> {
  let best: DatedMention | undefined;
  for await (const mention of datedMentions(log, clock, locations, control, () => best?.at ?? Infinity))
    if (isThisConnection(mention) && (!best || mention.at < best.at)) best = mention;
  return best;
}

/**
 * Yields locations with the times of their records, block by block in time order, until a block starts after
 * `until`.
 */
async function* datedMentions(
  log: LogFile,
  clock: Clock | undefined,
  locations: readonly Location[],
  control: TaskControl,
  until: () => number = () => Infinity,
): AsyncGenerator<DatedMention> {
  const { timeBase } = log.dialect;
  if (!clock || (timeBase !== 'utc' && timeBase !== 'local')) return;
  const timeIndex = await log.timeIndex(control);
  const minStampOf = (block: number): number => timeIndex.min[block] ?? Infinity;
  const blocks = [...Map.groupBy(locations, ({ range }) => blockOfLine(timeIndex, range.start.line))].sort(
    ([a], [b]) => minStampOf(a) - minStampOf(b),
  );
  for (const [index, blockLocations] of blocks) {
    control.signal?.throwIfAborted();
    const { change } = log.dialect.connections ?? {};
    if (Number.isFinite(minStampOf(index)) && clock.toInstant(stampOf(minStampOf(index))) > until()) return;
    const block = await log.read((source) => readBlock(source, log.dialect, timeIndex, index));
    for (const location of blockLocations) {
      const lineInBlock = location.range.start.line - block.firstLine;
      const recordIndex = block.headerLines.findLastIndex((line) => line <= lineInBlock);
      const stamp = block.stamps[recordIndex];
      if (stamp === undefined || !Number.isFinite(stamp)) continue;
      const [record] = change ? recordsOf(block, log.dialect, recordIndex, recordIndex + 1) : [];
      yield { location, at: clock.toInstant(stampOf(stamp)), ...(record && { change: change?.(record) }) };
    }
    await new Promise((resolve) => setImmediate(resolve));
  }
}
