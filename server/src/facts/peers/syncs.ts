import type { Cluster, Server } from '../cluster.ts';
import type { Message, MessageKind } from '../messages/messages.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { joinLogOf, filterByKind, peerIdOf, fullText } from './joinLog.ts';
import { serverWithId } from './peers.ts';

/** One attempt to sync a learner, as the leader's or the learner's log shows it. */
export interface Sync {
  readonly learner: Server;
  readonly start: Message;
  readonly end: Message;
  readonly isSnapshot: boolean;
}

const GAVE_UP = /Waiting for a quorum of followers|initTicks/;

/**
 * Finds the syncs that a leader ended with a timeout. The outage's server may be the leader or the learner.
 */
export async function abandonedSyncs(outage: ServerOutage, cluster: Cluster): Promise<Sync[]> {
  const { own, others } = await joinLogOf(outage, cluster);
  const syncs: Sync[] = [];
  let activeSyncs: Omit<Sync, 'end'>[] = [];
  for (const line of [...own, ...others]) {
    activeSyncs = activeSyncs.filter(
      ({ start }) => start.server === line.server && line.kind !== 'vote-proposed',
    );
    const id = peerIdOf(line);
    // Layouts without thread names do not say which learner a line is about.
    const { address } = line.fields;
    const sync = activeSyncs.findLast(
      ({ start }) => address === undefined || start.fields['address'] === address,
    );
    if (line.kind === 'learner-connected' && id !== undefined) {
      const learner = serverWithId(id, cluster);
      activeSyncs = [
        ...activeSyncs.filter((other) => other.learner !== learner),
        { learner, start: line, isSnapshot: false },
      ];
    } else if (sync && line.kind === 'sending-snapshot') {
      activeSyncs[activeSyncs.indexOf(sync)] = { ...sync, start: line, isSnapshot: true };
    } else if (sync && line.kind === 'leader-lost-learner') {
      if (fullText(line).includes('Read timed out')) syncs.push({ ...sync, end: line });
      activeSyncs = activeSyncs.filter((other) => other !== sync);
    } else if (GAVE_UP.test(String(line.fields['reason'] ?? line.text))) {
      syncs.push(
        ...activeSyncs.filter(({ isSnapshot }) => isSnapshot).map((open) => ({ ...open, end: line })),
      );
      activeSyncs = [];
    }
  }
  const isOwn = ({ learner, end }: Sync): boolean =>
    learner.node === outage.server.node ||
    (end.server === outage.server && end.kind !== 'leader-lost-learner');
  return syncs.filter(isOwn);
}

/** Finds the syncs in a learner's own log. Each ends at the first message of one of `endKinds`. */
export async function ownSyncs(
  outage: ServerOutage,
  cluster: Cluster,
  ...endKinds: readonly MessageKind[]
): Promise<Sync[]> {
  const { own } = await joinLogOf(outage, cluster);
  const lines = filterByKind(
    own,
    'getting-snapshot',
    'getting-diff',
    'learner-lost-leader',
    'vote-proposed',
    ...endKinds,
  );
  return lines.flatMap((start, index) => {
    const end = lines[index + 1];
    return start.kind?.startsWith('getting-') && end?.kind && endKinds.includes(end.kind)
      ? { learner: outage.server, start, end, isSnapshot: start.kind === 'getting-snapshot' }
      : [];
  });
}

export const durationOf = ({ start, end }: Sync): number => end.at - start.at;
