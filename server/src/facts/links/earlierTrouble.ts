import { t } from '@vscode/l10n';
import { cached } from '../../log/cached.ts';
import { type Instant, type Interval, shift, type Stamp } from '../../log/instant.ts';
import { isQuorumPort, portOf } from '../../log/ports.ts';
import type { LogRecord } from '../../log/record.ts';
import type { CorrelationWindow } from '../../protocol/correlation.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { type Blocks, type HeaderPosition, withBlocks } from '../../reading/records/blocks.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Ensemble, Member } from '../../workspace/nodes/ensemble.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import type { PivotFacts } from './pivotFacts.ts';
import { quorumPortsOf } from './quorumPorts.ts';

/** How far back from a timeout to search for TCP problems, in ms. */
const MAX_BACK_MS = 120_000;
/**
 * The longest gap between TCP problems that belong together, in ms. TCP doubles its retransmission timeout,
 * and gives up before this.
 */
const MAX_GAP_MS = 30_000;
/** The maximum number of blocks (about 96 MiB) read from one log in each backward step of the search. */
const MAX_BLOCKS = 1_500;

/** A record that shows a TCP problem on a connection, between the `host:port` addresses in `ends`. */
export interface ConnectionTrouble {
  readonly from: Instant;
  readonly ends: readonly [string, string];
  /** The kind of the record, such as `retransmission`. */
  readonly kind: string;
  /** The line that shows it. */
  readonly location: LineLocation;
}

/**
 * Extends a correlation window back to the first TCP trouble on a lost connection. That connection is the one
 * reported by the pivot, the line from which the correlation starts. Unreadable logs are ignored, and those
 * with too many records are named in the notes. Rejects with the signal's reason.
 */
export async function widenToTrouble(
  window: CorrelationWindow,
  facts: PivotFacts,
  logs: readonly DatedLog[],
  ensemble: Ensemble | undefined,
  control: TaskControl = {},
): Promise<CorrelationWindow> {
  const { first, tooDenseLogs } = await troubleBefore(window.from, facts, logs, ensemble, control);
  const notes = [...(window.notes ?? [])];
  if (tooDenseLogs.length > 0)
    notes.push(
      t(
        '{0} not searched for earlier TCP problems (too many samples per second)',
        tooDenseLogs.join(t(', ')),
      ),
    );
  if (!first) return notes.length === 0 ? window : { ...window, notes };
  return {
    ...window,
    from: first.from,
    reason: [window.reason, extensionText(first, facts.instant)].join(t('; ')),
    notes: [...notes, beganText(first, facts.instant)],
  };
}

/**
 * Finds the first and last TCP problem on the connection whose loss the pivot line reports. Returns neither
 * unless the first is earlier than `moment`. Rejects with the signal's reason.
 */
export async function troubleBefore(
  moment: number,
  facts: PivotFacts,
  logs: readonly DatedLog[],
  ensemble: Ensemble | undefined,
  control: TaskControl = {},
): Promise<TroubleRange> {
  const connection = lostConnectionOf(facts, ensemble);
  if (!connection) return { tooDenseLogs: [] };
  const troubleRange = await findTroubleRange(connection, facts.instant, logs, control);
  return troubleRange.first && troubleRange.first.from < moment
    ? troubleRange
    : { tooDenseLogs: troubleRange.tooDenseLogs };
}

/** Says why the window was extended: `extended to 23 s for TCP retransmissions on …:33556 → …:2888`. */
function extensionText({ from, ends, kind }: ConnectionTrouble, pivot: Instant): string {
  const distance = formatSpan(pivot - from);
  const [local, peer] = ends.map(portOf) as [number, number];
  switch (kind) {
    case 'retransmission':
      return t('extended to {0} for TCP retransmissions on …:{1} → …:{2}', distance, local, peer);
    case 'unplaced-retransmission':
      return t(
        'extended to {0} for TCP retransmissions on …:{1} → …:{2} (exact time unknown)',
        distance,
        local,
        peer,
      );
    default:
      return t('extended to {0} for TCP problems on …:{1} → …:{2}', distance, local, peer);
  }
}

/** Says how long before the pivot the trouble began, and on which connection. */
export function beganText({ from, ends: [local, peer], kind }: ConnectionTrouble, pivot: Instant): string {
  const distance = formatSpan(pivot - from);
  switch (kind) {
    case 'retransmission':
      return t('TCP retransmissions on {0} → {1} started {2} earlier', local, peer, distance);
    case 'unplaced-retransmission':
      return t('TCP retransmissions on {0} → {1} started up to {2} earlier', local, peer, distance);
    default:
      return t('TCP problems on {0} → {1} started {2} earlier', local, peer, distance);
  }
}

/** The first and last record of continuous trouble on a connection. */
export interface TroubleRange {
  readonly first?: ConnectionTrouble;
  readonly last?: ConnectionTrouble;
  /** Names of the logs that were not read, because they have too many records. */
  readonly tooDenseLogs: readonly string[];
}

/**
 * Finds where the TCP problems before the pivot began. Searches backwards in steps of {@link MAX_GAP_MS},
 * until a step finds none.
 */
async function findTroubleRange(
  connection: LostConnection,
  pivot: Instant,
  logs: readonly DatedLog[],
  control: TaskControl,
): Promise<TroubleRange> {
  const withTrouble = logs.filter(({ log }) => log.dialect.hasTrouble);
  const tooDenseLogs = new Set<string>();
  let first: ConnectionTrouble | undefined;
  let last: ConnectionTrouble | undefined;
  let readFrom = pivot;
  for (;;) {
    const from = shift(first?.from ?? pivot, -MAX_GAP_MS);
    if (from >= readFrom || from < pivot - MAX_BACK_MS) break;
    const range = { from, to: readFrom };
    const troubles = await Promise.all(
      withTrouble.map(async (datedLog) => {
        const logTroubles = await troubleIn(datedLog, connection, range, control);
        if (logTroubles === 'dense') tooDenseLogs.add(nameOf(datedLog.log));
        return logTroubles === 'dense' ? [] : logTroubles;
      }),
    );
    const earliest = earliestOf(troubles.flat());
    if (!earliest) break;
    first = earliest;
    last ??= troubles.flat().reduce((a, b) => (b.from > a.from ? b : a), earliest);
    readFrom = from;
  }
  return { ...(first && last ? { first, last } : {}), tooDenseLogs: [...tooDenseLogs] };
}

const earliestOf = (troubles: readonly ConnectionTrouble[]): ConnectionTrouble | undefined =>
  troubles.reduce<ConnectionTrouble | undefined>((a, b) => (a && a.from <= b.from ? a : b), undefined);

/** The trouble in a span; `dense` when there are too many records to read. */
type SpanTrouble = readonly ConnectionTrouble[] | 'dense';

const troubleCacheOf = cached(() => new Map<string, SpanTrouble>());
/** The maximum number of cached results for each log. */
const MAX_CACHED = 256;

async function troubleIn(
  { log, clock }: DatedLog,
  connection: LostConnection,
  range: Interval,
  control: TaskControl,
): Promise<SpanTrouble> {
  if (log.compressed && !log.compressed.isUnpacked()) return [];
  control.signal?.throwIfAborted();
  try {
    const timeIndex = await log.timeIndex(control);
    const span = { from: clock.toStamp(range.from), to: clock.toStamp(range.to) };
    const key = `${connection.key} ${span.from} ${span.to}`;
    const cache = troubleCacheOf(timeIndex);
    const cachedTrouble = cache.get(key);
    if (cachedTrouble) return cachedTrouble;
    const trouble = isDense(timeIndex, span)
      ? 'dense'
      : await readTrouble({ log, clock }, timeIndex, span, connection, control);
    if (cache.size >= MAX_CACHED) cache.clear();
    cache.set(key, trouble);
    return trouble;
  } catch {
    control.signal?.throwIfAborted();
    return [];
  }
}

interface StampSpan {
  readonly from: Stamp;
  readonly to: Stamp;
}

function isDense(timeIndex: TimeIndex, { from, to }: StampSpan): boolean {
  return blocksWhere(timeIndex, (min, max) => min <= to && max >= from).length > MAX_BLOCKS;
}

async function readTrouble(
  { log, clock }: Pick<DatedLog, 'log' | 'clock'>,
  timeIndex: TimeIndex,
  { from, to }: StampSpan,
  connection: LostConnection,
  { signal }: TaskControl,
): Promise<readonly ConnectionTrouble[]> {
  const { dialect } = log;
  // An increase of a counter is visible only in comparison with the previous second.
  const begin = from - 2 * dialect.resolution;
  const decode = async (blocks: Blocks): Promise<LogRecord[]> => {
    const isFiltered = dialect.mayMatter !== undefined;
    const positions: HeaderPosition[] = [];
    for (const index of blocksWhere(timeIndex, (min, max) => min <= to && max >= begin)) {
      const { stamps } = isFiltered ? await blocks.readChangedLines(index) : await blocks.at(index);
      stamps.forEach((stamp, header) => {
        if (stamp >= begin && stamp <= to) positions.push({ index, header, isFiltered });
      });
    }
    return blocks.decode(positions);
  };
  const records = await log.read((source) => withBlocks({ source, dialect, timeIndex, signal }, decode));
  return records.flatMap(
    ({ troubledEndpoints, eventPeriod, stamp, line, kind = 'trouble' }): ConnectionTrouble[] => {
      if (stamp < from || !troubledEndpoints || !connection.isBetween(troubledEndpoints)) return [];
      const location = { uri: log.uri, line };
      return [
        { from: clock.toInstant(eventPeriod?.start ?? stamp), ends: troubledEndpoints, kind, location },
      ];
    },
  );
}

/** The connection whose loss the pivot line reports. */
export interface LostConnection {
  /** Whether the connection between these ends, `host:port`, is this one. */
  isBetween(ends: readonly [string, string]): boolean;
  /** Equal for equal connections. */
  readonly key: string;
}

/**
 * Identifies the connection whose loss the pivot line reports, by the address in that line. For a learner's
 * line without one, any connection from its host to another server's quorum port matches. Undefined if
 * neither is known.
 */
export function lostConnectionOf(
  { timeout, uri }: Pick<PivotFacts, 'timeout' | 'uri'>,
  ensemble: Ensemble | undefined,
): LostConnection | undefined {
  if (timeout?.kind !== 'quorum') return undefined;
  const { address } = timeout;
  if (address !== undefined) return { key: address, isBetween: (ends) => ends.includes(address) };
  const member = uri === undefined ? undefined : ensemble?.memberOf(uri);
  return timeout.silent === 'leader' && member && ensemble ? connectionToLeader(member, ensemble) : undefined;
}

function connectionToLeader(learner: Member, ensemble: Ensemble): LostConnection {
  const hosts = new Set(learner.node.addresses);
  const others = ensemble.members.filter((member) => member !== learner);
  const peerHosts = new Set(others.flatMap(({ node }) => node.addresses));
  const ports = quorumPortsOf(ensemble);
  const connectsToLeader = (from: string, to: string): boolean =>
    hosts.has(hostOf(from)) && peerHosts.has(hostOf(to)) && isQuorumPort(portOf(to), ports);
  return {
    key: [[...hosts], [...peerHosts], ports].map((part) => part.join(' ')).join(' / '),
    isBetween: ([local, peer]) => connectsToLeader(local, peer) || connectsToLeader(peer, local),
  };
}

const hostOf = (end: string): string => end.replace(/:\d{1,5}$/, '').replace(/^\[|\]$/g, '');
