import { addTo } from '../../log/lists.ts';
import type { LogRecord } from '../../log/record.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Omissions } from '../omissions.ts';
import { identityOf } from '../routine/acrossLogs.ts';
import type { LoggedMessage, Occurrence } from '../routine/logMessages.ts';
import { messagesBefore, type TimedMessage } from '../routine/tables.ts';
import {
  candidateTest,
  type ComparedTimes,
  comparedWindows,
  maxCandidates,
  type MessageTimes,
} from './precursors.ts';

/** Events that are known to disturb a server, however they are worded in the log. */
const KNOWN_EVENTS = ['snapshot', 'purge', 'slow-ping', 'retransmission'] as const;
export type KnownEvent = (typeof KNOWN_EVENTS)[number];

/** A message of one host, within the compared times. */
export interface ComparedMessage extends MessageTimes {
  readonly event: KnownEvent | undefined;
  /** The message in each log that has it. */
  readonly parts: readonly [LoggedMessage, ...LoggedMessage[]];
  /** The first of those logs. */
  readonly log: DatedLog;
}

/** One job runs on two hosts if their messages are always this close. */
const SAME_RUN_MS = 5_000;
/** A reply to a ping normally takes under a millisecond. */
const MIN_SLOW_PING_MS = 200;

/**
 * Finds the messages that may come before the occurrences of an incident more often than in ordinary minutes.
 * Earlier logs in the list take priority. `skipped` are the logs that a limit left out, in whole or in part.
 * Rejects with the signal's reason.
 */
export async function comparedMessages(
  logs: readonly DatedLog[],
  comparison: ComparedTimes,
  omissions: Omissions,
  { signal }: TaskControl,
): Promise<{ messages: ComparedMessage[]; skipped: ReadonlySet<DatedLog> }> {
  const limit = maxCandidates(comparison);
  const skipped = new Set<DatedLog>();
  // With so few occurrences, no message could stand out from chance.
  if (limit < 1) return { messages: [], skipped };
  const onUnreadable = (error: unknown, { log }: DatedLog): void =>
    omissions.onUnreadable(log, signal)(error);
  const isCandidate = candidateTest(comparison);
  const candidates = new Map<number, ComparedMessage[]>();
  let count = 0;
  const counting = { select, varyingKind: 'ping-timed', onUnreadable, signal };
  for await (const ofHost of messagesBefore(logs, comparedWindows(comparison), counting, skipped))
    for (const [identity, same] of Map.groupBy(ofHost.filter(isSelected), ({ message }) =>
      identityOf(message),
    )) {
      const message = joinParts(same);
      if (!isCandidate(message) || candidates.get(identity)?.some((other) => areSameRuns(message, other)))
        continue;
      addTo(candidates, identity, message);
      // With too many candidates nothing can be significant, whatever the other logs add.
      if (++count > limit) return { messages: [], skipped: new Set() };
    }
  return { messages: [...candidates.values()].flat(), skipped };
}

/** A known event counts as one message, however it is worded. */
function select(record: LogRecord): LogRecord | undefined {
  const event = eventOf(record);
  if (event) return { ...record, level: 'INFO', kind: event, message: event, fields: {} };
  return record.detail || record.message.trim() === '' ? undefined : record;
}

/** The table of a whole log has the wordings of known events too. */
const isSelected = ({ message: { template } }: TimedMessage): boolean =>
  !template.kind || template.text === template.kind || !eventOf({ kind: template.kind, fields: {} });

function joinParts(same: readonly TimedMessage[]): ComparedMessage {
  const parts = same.map(({ message }) => message) as [LoggedMessage, ...LoggedMessage[]];
  const [{ template, occurrences }] = parts;
  return {
    event: KNOWN_EVENTS.find((event) => event === template.text),
    parts,
    log: (occurrences[0] as Occurrence).dated,
    times: [...new Set(parts.flatMap((part) => part.occurrences.map(({ from }) => from)))].sort(
      (a, b) => a - b,
    ),
    covered: same.map(({ covered }) => covered),
    readMs: Math.min(...same.map(({ readMs }) => readMs)),
  };
}

const areSameRuns = ({ times }: MessageTimes, other: MessageTimes): boolean =>
  times.length === other.times.length &&
  times.every((at, index) => Math.abs(at - (other.times[index] ?? 0)) <= SAME_RUN_MS);

/** Finds the line on which a message came at one of its times. */
export function locationAt({ parts }: ComparedMessage, at: number | undefined): LineLocation | undefined {
  const found = parts.flatMap(({ occurrences }) => occurrences).find(({ from }) => from === at);
  return found && { uri: found.dated.log.uri, line: found.period.lastLine };
}

function eventOf({ kind, fields }: Pick<LogRecord, 'kind' | 'fields'>): KnownEvent | undefined {
  if (kind === 'retransmission' || fields['retransmission'] === true) return 'retransmission';
  if (kind === 'snapshot-started' || kind === 'snapshot-taken') return 'snapshot';
  if (kind === 'purge-task' || kind === 'file-purged') return 'purge';
  return kind === 'ping-timed' && Number(fields['durationMs']) >= MIN_SLOW_PING_MS ? 'slow-ping' : undefined;
}
