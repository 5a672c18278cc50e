import { shift } from '../../../log/instant.ts';
import { isServing, periodAt, type Server } from '../../cluster.ts';
import { type Message, messagesOf, rootCauseOf } from '../../messages/messages.ts';

const DEFECT =
  /^(?:NullPointer|IllegalArgument|IllegalState|\w{0,10}IndexOutOfBounds|ConcurrentModification|NoSuchElement|ClassCast)Exception$/;

/** Whether a message has an exception that indicates a bug, and not a network, disk or peer problem. */
export const isDefect = (message: Message): boolean => DEFECT.test(rootCauseOf(message)?.type ?? '');

/** Failed attempts to follow are significant if they took this share of the outage, or half a timeout. */
const MIN_SHARE = 0.25;

/**
 * Finds the bug-like exceptions that ended a server's attempts to follow a leader. Skips those that cost too
 * little time to explain their outage.
 */
export async function significantDefects(server: Server): Promise<Message[]> {
  const { periods, timeoutMs } = server;
  const defects = (await messagesOf(server, ['learner-lost-leader'])).filter(isDefect);
  const byOutage = Map.groupBy(defects, ({ at }) =>
    periods.findLast((period) => isServing(period) && period.from < at),
  );
  return [...byOutage].flatMap(([lastServing, errors]) => {
    const from = lastServing?.to ?? periods[0]?.from ?? 0;
    const to =
      periods.find((period) => isServing(period) && period.from >= from)?.from ?? periods.at(-1)?.to ?? 0;
    // Each error ends a role period, so look up the period 1 ms before it.
    const lostMs = errors.reduce(
      (sum, { at }) => sum + at - (periodAt(server, shift(at, -1))?.from ?? -Infinity),
      0,
    );
    return lostMs >= Math.min(timeoutMs / 2, MIN_SHARE * (to - from)) ? errors : [];
  });
}
