import type { Stamp } from '../log/instant.ts';
import { RoleChangeFilter } from '../log/roleChangeFilter.ts';
import type { Role, RoleChange } from '../log/server.ts';
import { SAME_EVENT_MS } from '../log/tolerances.ts';
import type { ProcessBoundary } from './processStart.ts';

/** A role change and the record that states it. */
export interface FoundRoleChange extends ProcessBoundary {
  readonly change: RoleChange;
  readonly stamp: Stamp;
  /** 0-based. NaN if the lines before it were not counted. */
  readonly line: number;
  /** The byte offset in the log at which the line begins. */
  readonly offset: number;
}

/**
 * Lost connections to other servers. They are stored in parallel arrays, because a log may have very many.
 */
export interface LostPeers {
  /** The ids of the other servers. */
  readonly serverIds: Float64Array;
  readonly stamps: Float64Array;
  readonly lines: Float64Array;
}

/** The address from which another server connected. */
export interface IncomingPeer {
  /** Its id, if the record gives it. */
  readonly serverId: number | undefined;
  readonly address: string;
  readonly line: number;
}

export interface CollectedRoleChanges {
  /** In file order, without events about peers and without repeats. */
  readonly changes: readonly FoundRoleChange[];
  readonly lost: LostPeers;
  readonly peerAddresses: readonly IncomingPeer[];
}

/** How many connections of other servers are kept per log. Each has an address to store. */
const MAX_PEER_ADDRESSES = 20_000;
/** How many of the latest connections are searched to find a learner by its address. */
const MAX_SEARCHED_ADDRESSES = 100;

/** The line that confirms an announcement follows within this time, in ms. */
export const MAX_CONFIRMATION_MS = 10_000;

export const isAnnouncement = (change: RoleChange | undefined): boolean =>
  change !== undefined && 'isAnnouncement' in change;

function roleAfter(change: RoleChange): Role | undefined {
  if (change.kind === 'lost') return 'looking';
  return change.kind === 'role' ? change.role : undefined;
}

/** Whether a change only repeats the one that announced it. */
const confirms = ({ change, stamp }: FoundRoleChange, last: FoundRoleChange | undefined): boolean =>
  last !== undefined &&
  isAnnouncement(last.change) &&
  !isAnnouncement(change) &&
  change.kind === last.change.kind &&
  roleAfter(change) === roleAfter(last.change) &&
  Math.abs(stamp - last.stamp) <= MAX_CONFIRMATION_MS;

/** A role is shut down in milliseconds, or in a second if a thread is slow to stop. */
const MAX_USUAL_SHUTDOWN_MS = 2_000;

/** Whether a learner needed long from its leader's last word of the sync until it took part in writes. */
const endsSlowStart = ({ change, stamp }: FoundRoleChange, last: FoundRoleChange | undefined): boolean =>
  last?.change.kind === 'serves' &&
  last.change.role === undefined &&
  change.kind === 'serves' &&
  change.role === 'following' &&
  stamp - last.stamp > SAME_EVENT_MS;

/** Collects role changes in file order, and drops those that add nothing new. */
export class RoleChangeCollector {
  readonly #changes: FoundRoleChange[] = [];
  readonly #peerAddresses: IncomingPeer[] = [];
  readonly #lost = { serverIds: [] as number[], stamps: [] as number[], lines: [] as number[] };
  #filter = new RoleChangeFilter();
  /** When the last election began, if no other role has followed. Otherwise NaN. */
  #electionAt = NaN;

  add(found: FoundRoleChange): void {
    const { change, stamp, line } = found;
    if (change.kind === 'lost-peer') this.#addLostPeer(change.serverId, stamp, line);
    else if (change.kind === 'lost-learner') {
      const serverId = this.#peerAddresses
        .slice(-MAX_SEARCHED_ADDRESSES)
        .findLast((peer) => peer.address === change.address && peer.serverId !== undefined)?.serverId;
      if (serverId !== undefined) this.#addLostPeer(serverId, stamp, line);
    } else if (change.kind === 'met-peer') {
      const { serverId, address, shows } = change;
      if (this.#peerAddresses.length < MAX_PEER_ADDRESSES)
        this.#peerAddresses.push({ serverId, address, line });
      if (shows) this.add({ ...found, change: { kind: 'shows', role: shows } });
    } else if (confirms(found, this.#changes.at(-1)) || endsSlowStart(found, this.#changes.at(-1)))
      this.#changes.splice(-1, 1, found);
    else {
      if (change.kind === 'role' && change.role === 'looking') this.#noteEndOfShutdown(stamp);
      if (change.kind === 'serves' && change.role && Number.isFinite(stamp))
        this.add({ ...found, change: { kind: 'has-role', role: change.role } });
      // In a filtered log, one election can follow another without a role in between.
      const isAnotherElection =
        roleAfter(change) === 'looking' && stamp - this.#electionAt > MAX_CONFIRMATION_MS;
      if (!Number.isFinite(stamp) || this.#filter.isNew(change) || isAnotherElection) {
        this.#changes.push(found);
        if (change.kind !== 'shows') this.#electionAt = NaN;
      }
    }
    if (change.kind === 'role' && change.role === 'looking') this.#electionAt = stamp;
  }

  /** Notes that part of the log was skipped, in which the same role may have been taken again. */
  skip(): void {
    this.#filter = new RoleChangeFilter();
  }

  finish(): CollectedRoleChanges {
    const { serverIds, stamps, lines } = this.#lost;
    return {
      changes: this.#changes,
      peerAddresses: this.#peerAddresses,
      lost: {
        serverIds: new Float64Array(serverIds),
        stamps: new Float64Array(stamps),
        lines: new Float64Array(lines),
      },
    };
  }

  /** Records how long the last role took to shut down, if this is the first election since. */
  #noteEndOfShutdown(stamp: Stamp): void {
    const index = this.#changes.findLastIndex(({ change }) => change.kind !== 'has-served');
    const loss = this.#changes[index];
    if (loss?.change.kind !== 'lost' || !Number.isNaN(this.#electionAt)) return;
    const shutdownMs = stamp - loss.stamp;
    if (shutdownMs > MAX_USUAL_SHUTDOWN_MS)
      this.#changes[index] = { ...loss, change: { ...loss.change, shutdownMs } };
  }

  #addLostPeer(serverId: number, stamp: number, line: number): void {
    if (!Number.isFinite(stamp)) return;
    this.#lost.serverIds.push(serverId);
    this.#lost.stamps.push(stamp);
    this.#lost.lines.push(line);
  }
}
