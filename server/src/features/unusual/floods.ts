// Measures the changed rates among the events that get a row.
import { identityOf } from '../../facts/routine/acrossLogs.ts';
import { type Flood, measureFlood } from '../../facts/routine/flood.ts';
import type { LoggedMessage, LogMessages } from '../../facts/routine/logMessages.ts';
import { isRoutineKind } from '../../facts/routine/routine.ts';
import { actorsIn } from '../../log/actors.ts';
import { noClientAddressText } from '../../protocol/session.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { floodRank, type UnusualEvent } from './events.ts';
import type { LocatedObservation, Observation } from './observations.ts';

/** Each reads a part of the logs again. Further rows only say that the rate changed. */
const MAX_FLOODS = 8;

export interface MeasuredEvent {
  readonly event: UnusualEvent;
  readonly flood?: Flood;
}

/** Whether an observation is a changed rate of a message that can say who changed it. */
export const isFloodOfActors = ({ kind, message }: Observation): boolean =>
  kind === 'rate' && actorsIn(message.template.text).length > 0;

/**
 * Measures the floods of some events, the best first. An event is left out if it is the same flood as another
 * one, in another log or message. Rejects with the signal's reason.
 */
export async function withFloods(
  events: readonly UnusualEvent[],
  logs: readonly LogMessages[],
  snapshot: Snapshot,
  control: TaskControl,
): Promise<MeasuredEvent[]> {
  const measured: MeasuredEvent[] = [];
  let floodCount = 0;
  for (const event of events) {
    const [first] = event.members;
    const { sign, citations, all } = first;
    if (sign && measured.some((earlier) => includes(earlier, event))) continue;
    if (!sign || !isFloodOfActors(first) || floodCount++ >= MAX_FLOODS) {
      measured.push({ event });
      continue;
    }
    const addresses = snapshot.forLog(citations[0].dated.log.uri).ensembleIfBuilt?.addresses;
    const counted = logsToCount(first, all, logs, snapshot);
    const flood = await measureFlood(sign, counted, (id) => addresses?.clientOf(id), control).catch(() =>
      control.signal?.throwIfAborted(),
    );
    measured.push({ event, ...(flood && { flood }) });
  }
  const bestFirst = measured.toSorted((a, b) => rankOf(b) - rankOf(a));
  return measured.filter(
    (one) => !bestFirst.slice(0, bestFirst.indexOf(one)).some((better) => explains(better, one)),
  );
}

const rankOf = ({ event }: MeasuredEvent): number => floodRank(event.members[0]);

/** A server logs several messages for each session. Their floods are one row, unless they name different clients. */
function explains({ flood: better }: MeasuredEvent, { event, flood }: MeasuredEvent): boolean {
  if (!better || !flood || flood.from > better.to || flood.to < better.from) return false;
  if (!flood.files.some((file) => better.files.includes(file))) return false;
  if (flood.leader) return flood.leader.value === better.leader?.value;
  return better.opensSessions && isRoutineKind(event.members[0].message.template.kind);
}

/** Whether a measured flood has the records of another event. */
function includes(
  { event, flood }: MeasuredEvent,
  { members: [{ sign, message, citations }] }: UnusualEvent,
): boolean {
  if (!flood || !sign || sign.from > flood.to || sign.to < flood.from) return false;
  const hasMessage = event.members.some((member) => identityOf(member.message) === identityOf(message));
  return hasMessage && flood.files.includes(citations[0].dated);
}

/** A client can use any server, so all of an ensemble count. Each of them has a copy of every transaction. */
function logsToCount(
  { log, message }: LocatedObservation,
  alike: readonly LocatedObservation[],
  logs: readonly LogMessages[],
  snapshot: Snapshot,
): LogMessages[] {
  if (message.template.kind === 'transaction') return [log];
  const ensembleOf = ({ files: [file] }: LogMessages): Snapshot | undefined =>
    file?.dated.log.dialect.catalogue && snapshot.forLog(file.dated.log.uri);
  const ensemble = ensembleOf(log);
  const isSame = (other: LoggedMessage): boolean => identityOf(other) === identityOf(message);
  const others = ensemble
    ? logs.filter((other) => ensembleOf(other) === ensemble && other.messages.some(isSame))
    : alike.map((found) => found.log);
  return [...new Set([log, ...others])];
}

/** Says what shows the client, if a server's flood of sessions names none. */
export function missingClientNotes(measured: readonly MeasuredEvent[]): string[] {
  const lacksClient = measured.some(({ event, flood }) => {
    const { kind = '', text } = event.members[0].message.template;
    const hasAddress = actorsIn(text).some((actor) => actor.kind === 'address');
    return flood && !flood.leader && kind.startsWith('session-') && !hasAddress;
  });
  return lacksClient ? [noClientAddressText()] : [];
}
