import { shift } from '../../log/instant.ts';
import { listsBy } from '../../log/listsBy.ts';
import { isServing, periodAt, type Server } from '../cluster.ts';
import { type Message, messagesOf, rootCauseOf } from '../messages/messages.ts';

const DEFECT =
  /^(?:NullPointer|IllegalArgument|IllegalState|\w{0,10}IndexOutOfBounds|ConcurrentModification|NoSuchElement|ClassCast)Exception$/;

/** Whether a message has an exception that indicates a bug, and not a network, disk or peer problem. */
export const isDefect = (message: Message): boolean => DEFECT.test(rootCauseOf(message)?.type ?? '');

/** Failed attempts matter if they took this share of the time that a server was unavailable. */
const MIN_SHARE = 0.25;

/**
 * Finds the bugs that ended a server's attempts to follow a leader, except brief ones in an outage that has
 * another cause.
 */
export async function significantDefects(server: Server): Promise<Message[]> {
  const { periods, timeoutMs } = server;
  const defects = (await messagesOf(server, ['learner-lost-leader'])).filter(isDefect);
  const byOutage = listsBy(defects, ({ at }) =>
    periods.findLast((period) => isServing(period) && period.from < at),
  );
  return [...byOutage].flatMap(([lastServing, errors]) => {
    const from = lastServing?.to ?? periods[0]?.from ?? 0;
    const to =
      periods.find((period) => isServing(period) && period.from >= from)?.from ?? periods.at(-1)?.to ?? 0;
    // The error ends its period, so that period is the one just before it.
    const lostMs = errors.reduce(
      (sum, { at }) => sum + at - (periodAt(server, shift(at, -1))?.from ?? -Infinity),
      0,
    );
    return lostMs >= Math.min(timeoutMs / 2, MIN_SHARE * (to - from)) ? errors : [];
  });
}
