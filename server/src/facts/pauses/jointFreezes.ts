import { t } from '#translate';
import { countBelow } from '../../log/bisect.ts';
import { instant, type Interval, shift } from '../../log/instant.ts';
import { RESUME_MS } from '../../log/tolerances.ts';
import type { Yielder } from '../../reading/yielder.ts';
import { isServing, periodAt, type Server, type ServerPause, troublesBetween } from '../cluster.ts';
import { messagesOf } from '../messages/messages.ts';
import { formatServerList } from '../names.ts';
import type { LogSilence } from './logSilences.ts';

interface SilentServer extends LogSilence {
  readonly server: Server;
}

/**
 * Finds servers that froze together, as on a shared host. When they resume, they log timeouts waiting for each
 * other. Those timeouts are no evidence of a network fault, and cannot be used to date the freeze.
 * `knownPauses` are the pauses found for each server separately.
 */
export async function jointFreezes(
  silencesByServer: ReadonlyMap<Server, readonly LogSilence[]>,
  knownPauses: readonly ServerPause[],
  yielder: Yielder,
): Promise<ServerPause[]> {
  const longSilences = [...silencesByServer].flatMap(([server, silences]) =>
    silences
      .filter((silence) => outlastsTimeout(server, silence.to - silence.from))
      .map((silence) => ({ ...silence, server })),
  );
  const silencesEndingAt = lookupByEnd(longSilences);
  const pausesEndingAt = lookupByEnd(knownPauses);
  const freezes: ServerPause[] = [];
  for (const leader of longSilences.filter((silence) => roleIn(silence) === 'leading')) {
    await yielder.yieldIfDue();
    const learners = silencesEndingAt(leader.to).filter(
      (other) =>
        other.server !== leader.server &&
        roleIn(other) !== undefined &&
        wasConnected(other, leader) &&
        // A short timeout needs a narrower window: a learner that merely timed out could log
        // within RESUME_MS too.
        Math.abs(other.to - leader.to) <= Math.min(RESUME_MS, leader.server.timeoutMs / 10),
    );
    const group = [leader, ...learners];
    const since = learners.length > 0 ? await frozenSince(group, pausesEndingAt) : undefined;
    // A running server would have timed out on a frozen peer long before.
    if (since === undefined || !outlastsTimeout(leader.server, leader.to - since)) continue;
    const names = formatServerList(group.map(({ server }) => server));
    const how = t('the logs of {0} are silent for longer than their timeouts, and resume together', names);
    freezes.push(
      ...group.map(({ server, to }) => ({
        server,
        from: instant(since),
        to,
        cause: 'process' as const,
        how,
      })),
    );
  }
  return freezes;
}

/** Returns a function that finds the periods that end within {@link RESUME_MS} of a time, in their given order. */
function lookupByEnd<Period extends Interval>(periods: readonly Period[]): (at: number) => Period[] {
  const sorted = [...periods.entries()].sort(([, a], [, b]) => a.to - b.to);
  const ends = sorted.map(([, { to }]) => to);
  return (at) =>
    sorted
      .slice(countBelow(ends, at - RESUME_MS), countBelow(ends, at + RESUME_MS + 1))
      .sort(([a], [b]) => a - b)
      .map(([, period]) => period);
}

const outlastsTimeout = ({ timeoutMs, pingMs }: Server, ms: number): boolean => ms > timeoutMs + 2 * pingMs;

/** The role in which a server was available as its silence ended. */
function roleIn({ server, to }: SilentServer): string | undefined {
  const period = periodAt(server, shift(to, -1));
  return period && isServing(period) ? period.role : undefined;
}

/**
 * Whether a learner was connected to the leader all through their silence. Otherwise its rejoining merely
 * ended the silence of a quiet leader.
 */
function wasConnected(learner: SilentServer, leader: SilentServer): boolean {
  const leaderRole = periodAt(leader.server, shift(leader.to, -1));
  const leaderTroubles = troublesBetween(leader.server, {
    from: learner.from,
    to: shift(leader.to, -RESUME_MS),
  });
  const { myid } = learner.server;
  return (
    leaderRole !== undefined &&
    leaderRole.from <= learner.from &&
    !leaderTroubles.some(
      ({ category, learnerId = myid }) => category.startsWith('learner-') && learnerId === myid,
    )
  );
}

/**
 * Finds when a group of servers froze. Undefined without proof of a freeze, because quiet logs are silent
 * too, and a partition also ends their silences at the same moment.
 */
async function frozenSince(
  group: readonly SilentServer[],
  pausesEndingAt: (at: number) => readonly ServerPause[],
): Promise<number | undefined> {
  // The freeze cannot have begun before the last line that any of them logged.
  const lastSign = Math.max(...group.map(({ from }) => from));
  const starts = group.flatMap(({ server, to }) =>
    pausesEndingAt(to)
      .filter((pause) => pause.server === server && pause.cause !== 'gc')
      .filter((pause) => outlastsTimeout(server, pause.to - pause.from))
      .map(({ from }) => from),
  );
  if (starts.length > 0) return Math.max(lastSign, Math.min(...starts));
  for (const silence of group) if (await hasBacklog(silence)) return lastSign;
  return undefined;
}

/** Queued commands are processed closer together than this. A script that waits for a server polls more slowly. */
const AT_ONCE_MS = 100;

/**
 * Whether four-letter words from a monitoring tool had queued up. Such a tool does not send the same command
 * twice at once.
 */
async function hasBacklog({ server, to }: SilentServer): Promise<boolean> {
  const polls = await messagesOf(server, ['four-letter-word'], { from: to, to: shift(to, RESUME_MS) });
  const commands = polls.filter(({ fields }) => 'command' in fields);
  return [...Map.groupBy(commands, ({ text }) => text.replace(/:\d{1,5}$/, '')).values()].some((same) =>
    same.some(({ at }, index) => {
      const previous = same[index - 1];
      return previous !== undefined && at - previous.at < AT_ONCE_MS;
    }),
  );
}
