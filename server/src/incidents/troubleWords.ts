import { t } from '@vscode/l10n';
import { shift } from '../log/instant.ts';
import { formatSpan } from '../protocol/spans.ts';
import { type Cluster, type DatedTrouble, periodAt, type Server } from './cluster.ts';
import { listed, nameOf } from './names.ts';

/** A sign of trouble, and the server that wrote it. */
export interface ServerTrouble {
  readonly server: Server;
  readonly trouble: DatedTrouble;
}

/** Words signs of one kind, of one or more servers: `servers 2 and 3 heard nothing of server 7, their leader`. */
export function troubleWords(told: readonly ServerTrouble[], cluster: Cluster): string {
  const [first] = told as [ServerTrouble];
  const troubles = told.map(({ trouble }) => trouble);
  const servers = [...new Set(told.map(({ server }) => server))];
  const own = listed(servers);
  const isOne = servers.length === 1;
  const timed = (words: string): string =>
    troubles.length > servers.length ? t('{0}, {1} ×', words, troubles.length) : words;
  const lengths = troubles.flatMap(({ ms }) => ms ?? []);
  const span = lengths.length === 0 ? '' : rangeOf(Math.min(...lengths), Math.max(...lengths));
  // A leader that is killed leads up to the moment in which the first one loses it.
  const leader = cluster.servers.find(
    (one) => !servers.includes(one) && periodAt(one, shift(first.trouble.at, -1))?.role === 'leading',
  );
  const theLeader = leader
    ? isOne
      ? t('{0}, its leader', nameOf(leader))
      : t('{0}, their leader', nameOf(leader))
    : isOne
      ? t('its leader')
      : t('their leader');
  switch (first.trouble.is) {
    case 'learner-silence':
      return troubles.every(({ lacksAck }) => lacksAck)
        ? t('{0}, the leader, got no acknowledgement from {1}', own, learnersOf(troubles, cluster))
        : t('{0}, the leader, heard nothing of {1}', own, learnersOf(troubles, cluster));
    case 'learner-hung-up':
      return t('{0}, the leader, lost {1}', own, learnersOf(troubles, cluster));
    case 'leader-silence':
      return timed(t('{0} heard nothing of {1}', own, theLeader));
    case 'leader-hung-up':
      return timed(t('{0} lost {1}', own, theLeader));
    case 'paused':
      return timed(t('{0} noticed that it had stood still for {1}', own, span));
    case 'disk-full':
      return timed(t('{0}: no space left on its disk', own));
    case 'disk-failed':
      return timed(t('{0}: its disk failed', own));
    case 'disk-slow':
      return timed(t('{0}: fsync took {1}', own, span));
    case 'out-of-memory':
      return timed(t('{0} ran out of memory', own));
    case 'too-many-clients':
      return timed(t('{0} refused clients: too many connections', own));
    case 'sessions-expired': {
      const count = troubles.reduce((sum, one) => sum + (one.count ?? 1), 0);
      return count === 1 ? t('{0} expired a session', own) : t('{0} expired {1} sessions', own, count);
    }
    case 'zxids-used-up':
      return timed(t('{0} gave up leading: its zxids were used up', own));
    case 'failed':
      return timed(t('{0} reported a severe error', own));
  }
}

function learnersOf(troubles: readonly DatedTrouble[], { servers }: Cluster): string {
  const ids = new Set(troubles.map(({ of }) => of));
  const known = servers.filter(({ myid }) => myid !== undefined && ids.has(myid));
  return known.length > 0 ? listed(known) : ids.size === 1 ? t('a learner') : t('its learners');
}

const rangeOf = (least: number, most: number): string =>
  least === most ? formatSpan(least) : t('{0} to {1}', formatSpan(least), formatSpan(most));
