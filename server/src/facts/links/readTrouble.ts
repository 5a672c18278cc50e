import { t } from '#translate';
import { recordingOf, withDataFilesAround } from '../../files/captures/dataFilesAround.ts';
import { readingProblem } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import type { Instant, Interval } from '../../log/instant.ts';
import { portPattern } from '../../log/ports.ts';
import type { LogRecord } from '../../log/record.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import {
  type Blocks,
  type DialectMemory,
  type HeaderPosition,
  withBlocks,
} from '../../reading/records/blocks.ts';
import { asLatin1 } from '../../reading/source/printedText.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';

/** The maximum number of blocks (about 96 MiB) that are decoded from one log for one span. */
const MAX_BLOCKS = 1_500;
/** No data file covers more time, so damage at its end cannot hide anything later. */
const MAX_DATA_FILE_MS = 3_600_000;
/** The maximum number of cached results for each log. */
const MAX_CACHED = 256;

/** A record that shows a TCP problem on a connection, between the `host:port` addresses in `ends`. */
export interface ConnectionTrouble {
  readonly from: Instant;
  readonly ends: readonly [string, string];
  /** The kind of the record, such as `retransmission`. */
  readonly kind: string;
  /** The line that shows it. */
  readonly location: LineLocation;
}

/** The connection whose loss a line reports. */
export interface LostConnection {
  /** Whether the connection between these ends, `host:port`, is this one. */
  isBetween(ends: readonly [string, string]): boolean;
  /** One of its ends has one of these ports. */
  readonly ports: readonly number[];
  /** Equal for equal connections. */
  readonly key: string;
}

/** A log that was not searched in full. Without a `problem`, it has too many records. */
export interface UnsearchedLog extends DatedLog {
  readonly problem?: string;
}

interface SpanTrouble {
  readonly troubles: ConnectionTrouble[];
  readonly unsearched: UnsearchedLog[];
}

const cacheOf = cached(() => new Map<string, SpanTrouble>());

/**
 * Finds the TCP problems of one connection in a span, in tcpmon data and captures. Rejects with the signal's
 * reason.
 */
export async function readTrouble(
  logs: readonly DatedLog[],
  connection: LostConnection,
  span: Interval,
  control: TaskControl,
): Promise<SpanTrouble> {
  // Compressed captures have their own budget, and are decompressed for their packet verdicts.
  const candidates = logs.filter(
    ({ log: { dialect, compressed } }) =>
      dialect.hasTrouble && !(dialect.connections?.segment && compressed?.isUnpacked() === false),
  );
  const near = await withDataFilesAround(candidates, span, control);
  const results: SpanTrouble[] = [];
  for (const files of Map.groupBy(near, ({ log }) => recordingOf(log)).values()) {
    const { log, clock } = files[0] as DatedLog;
    const states = files.map((file) => file.log.fingerprint);
    const key = [connection.key, span.from, span.to, clock.toStamp(span.from), ...states].join(' ');
    const cache = cacheOf(log);
    const result = cache.get(key) ?? (await readRecording(files, connection, span, control));
    if (cache.size >= MAX_CACHED) cache.clear();
    if (result.unsearched.every(({ problem }) => problem === undefined)) cache.set(key, result);
    results.push(result);
  }
  return {
    troubles: results.flatMap(({ troubles }) => troubles),
    unsearched: results.flatMap(({ unsearched }) => unsearched),
  };
}

/** Reads one log, or consecutive data files of one host, whose counters continue from file to file. */
async function readRecording(
  files: readonly DatedLog[],
  connection: LostConnection,
  span: Interval,
  { signal }: TaskControl,
): Promise<SpanTrouble> {
  const result: SpanTrouble = { troubles: [], unsearched: [] };
  const memory = files[0]?.log.dialect.memory?.();
  for (const dated of files) {
    const { log, clock } = dated;
    signal?.throwIfAborted();
    const { dialect, uri } = log;
    const from = clock.toStamp(span.from);
    const to = clock.toStamp(span.to);
    // An increase of a counter is visible only in comparison with the previous second.
    const stamps = { from: from - 2 * dialect.resolution, to };
    try {
      const timeIndex = await log.timeIndex({ signal });
      const records = await log.read((source) =>
        withBlocks({ source, dialect, timeIndex, signal }, (blocks) =>
          decodeConnection(blocks, stamps, connection, memory),
        ),
      );
      if (!records) result.unsearched.push(dated);
      const [damage] = log.decoded?.samples ? await log.decoded.notes({ signal }) : [];
      const end = timeIndex.range?.max ?? from;
      if (damage !== undefined && end < to && end > to - MAX_DATA_FILE_MS)
        result.unsearched.push({ ...dated, problem: t('corrupt: {0}', damage) });
      for (const { troubledEndpoints: ends, eventPeriod, stamp, line, kind = 'trouble' } of records ?? [])
        if (stamp >= from && ends && connection.isBetween(ends))
          result.troubles.push({
            from: clock.toInstant(eventPeriod?.start ?? stamp),
            ends,
            kind,
            location: { uri, line },
          });
    } catch (error) {
      signal?.throwIfAborted();
      result.unsearched.push({ ...dated, problem: readingProblem(error) });
    }
  }
  return result;
}

/** Decodes the records between two stamps that may be about a connection. Undefined if there are too many. */
async function decodeConnection(
  blocks: Blocks,
  { from, to }: { readonly from: number; readonly to: number },
  { ports }: LostConnection,
  memory: DialectMemory,
): Promise<LogRecord[] | undefined> {
  const { dialect, timeIndex } = blocks;
  const isFiltered = dialect.mayMatter !== undefined;
  const port = isFiltered && dialect.connections?.reader ? portPattern(ports) : undefined;
  const inSpan = blocksWhere(timeIndex, (min, max) => min <= to && max >= from);
  const wanted = port ? await blocks.withAddress(inSpan, port) : inSpan;
  if (wanted.length > MAX_BLOCKS) return undefined;
  const positions: HeaderPosition[] = [];
  for (const index of wanted) {
    const { stamps, starts, bytes } = await (isFiltered ? blocks.readChangedLines(index) : blocks.at(index));
    const hasPort = (header: number): boolean =>
      port?.test(asLatin1(bytes.subarray(starts[header], starts[header + 1]))) ?? true;
    stamps.forEach((stamp, header) => {
      if (stamp >= from && stamp <= to && hasPort(header)) positions.push({ index, header, isFiltered });
    });
  }
  return blocks.decode(positions, undefined, memory);
}
