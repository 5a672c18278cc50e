import { t } from '#translate';
import { formatSessionId, parseZxid } from '../../zookeeper/ids.ts';
import { cachedAsync } from '../../log/cached.ts';
import { type Instant, stamp } from '../../log/instant.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Operation } from '../../files/binary/binaryKind.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster } from '../cluster.ts';
import { transactionLogsFor } from '../storage/writes.ts';

/** How many bytes of transactions a diagnosis reads: a few hundred thousand, in a tenth of a second. */
const MAX_DIAGNOSED_BYTES = 32 << 20;
/** How many are read for a question about one path, which takes about a second. */
export const MAX_SEARCHED_BYTES = 512 << 20;
/** A file counts as at least this large, because a compressed one has to be unpacked with its padding. */
const MIN_FILE_BYTES = 2 << 20;

/** The newest transaction logs of one server, oldest first. All servers store the same transactions. */
export interface TransactionHistory {
  readonly logs: readonly DatedLog[];
  /** True if older files were left out for their size, or all files. */
  readonly isPartial: boolean;
  readonly bytes: number;
  /** The zxids of the snapshots beside those logs, or else of all collected ones. */
  readonly snapshots: readonly bigint[];
}

/** Who did something to a znode, when, and on which line. */
export interface ZnodeEvent extends LineLocation {
  readonly at: Instant;
  readonly session: string;
}

export const eventOf = ({ line, time, session }: Operation, { log, clock }: DatedLog): ZnodeEvent => ({
  uri: log.uri,
  line,
  at: clock.toInstant(stamp(time)),
  session: formatSessionId(session),
});

/** The transactions that a diagnosis reads. */
export const diagnosedHistory = cachedAsync(({ logs }: Cluster): Promise<TransactionHistory> =>
  chooseHistory(logs, MAX_DIAGNOSED_BYTES),
);

/** Chooses the server that stored the most transactions, and as many of its files as fit into `maxBytes`. */
export async function chooseHistory(all: readonly DatedLog[], maxBytes: number): Promise<TransactionHistory> {
  const logs = all.filter(({ log }) => log.decoded?.transactions);
  let best = await newestWithin(logs, maxBytes);
  if (!best.isPartial)
    for (const inFolder of Map.groupBy(logs, folderOf).values()) {
      const history = await newestWithin(inFolder, maxBytes);
      if (history.bytes > best.bytes) best = history;
    }
  const own = snapshotsIn(all.filter((log) => folderOf(log) === folderOf(best.logs[0])));
  return { ...best, snapshots: own.length > 0 ? own : snapshotsIn(all) };
}

const folderOf = (dated?: DatedLog): string | undefined =>
  dated?.log.uri.slice(0, dated.log.uri.lastIndexOf('/'));

const snapshotsIn = (logs: readonly DatedLog[]): bigint[] =>
  logs.flatMap(({ log }) => parseZxid(/\/snapshot\.([\da-f]{1,16})\b/.exec(log.uri)?.[1] ?? '', 16) ?? []);

async function newestWithin(
  all: readonly DatedLog[],
  maxBytes: number,
): Promise<Omit<TransactionHistory, 'snapshots'>> {
  const candidates = transactionLogsFor({ from: -Infinity, to: Number.MAX_VALUE }, all);
  const logs: DatedLog[] = [];
  let bytes = 0;
  let cost = 0;
  for (const datedLog of candidates.toReversed()) {
    const { size, decoded } = datedLog.log;
    // The error of an unreadable file comes again when it is read.
    const used =
      size > MIN_FILE_BYTES ? ((await decoded?.transactions?.usedBytes().catch(() => 0)) ?? 0) : size;
    cost += Math.max(used, MIN_FILE_BYTES);
    if (cost > maxBytes) break;
    bytes += used;
    logs.unshift(datedLog);
  }
  return { logs, bytes, isPartial: logs.length < candidates.length };
}

/** Says which transactions were left out for their size. Undefined if none were. */
export function partialHistoryNote({ logs: [oldest], isPartial }: TransactionHistory): string | undefined {
  if (!isPartial) return undefined;
  return oldest
    ? t(
        'Transaction logs before {0} were not searched for changes of znodes.',
        oldest.log.uri.split('/').at(-1) ?? '',
      )
    : t('The transaction logs are too large to search for changes of znodes.');
}

/** After a longer silence, a server may have missed the end of the previous epoch. */
const MAX_EPOCH_GAP_MS = 60_000;

/**
 * Visits the operations of a history in order, each once. `onGap` is called where transactions may be missing,
 * as after a server was synced from a snapshot. Rejects with an I/O error or the signal's reason.
 */
export async function eachOperationOf(
  { logs, snapshots }: TransactionHistory,
  visit: (operation: Operation, log: DatedLog) => void,
  onGap: () => void,
  control: TaskControl = {},
): Promise<void> {
  let lastEpoch = -1;
  let lastCounter = 0;
  let lastTime = -Infinity;
  // A server skips transactions only by taking a snapshot in their place. Between files, a file may be missing too.
  const wasOnlyQuiet = ({ zxid }: Operation, isSameFile: boolean): boolean => {
    const last = (BigInt(lastEpoch) << 32n) + BigInt(lastCounter);
    return (
      (isSameFile || snapshots.some((taken) => taken <= last)) &&
      !snapshots.some((taken) => taken > last && taken < zxid)
    );
  };
  await mapConcurrently(logs, 1, async (datedLog) => {
    let line = -1;
    let isRepeated = false;
    await datedLog.log.decoded?.transactions?.eachOperation((operation) => {
      if (operation.line !== line) {
        const { epoch, counter, time } = operation;
        const isSameFile = line >= 0;
        ({ line } = operation);
        // A server that rejoined stores some transactions twice.
        isRepeated = (epoch - lastEpoch || counter - lastCounter) <= 0 && time <= lastTime;
        if (isRepeated) return;
        const isNext =
          epoch === lastEpoch
            ? counter === lastCounter + 1
            : epoch > lastEpoch &&
              counter <= 1 &&
              (time - lastTime <= MAX_EPOCH_GAP_MS || wasOnlyQuiet(operation, isSameFile));
        if (!isNext) onGap();
        lastEpoch = epoch;
        lastCounter = counter;
        lastTime = time;
      }
      if (!isRepeated) visit(operation, datedLog);
    }, control);
  });
}
