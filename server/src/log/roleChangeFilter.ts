import type { Role, RoleChange } from './server.ts';

/** Roles in which clients are served, and which have an epoch. */
export const SERVING_ROLES: ReadonlySet<Role> = new Set<Role>(['following', 'leading', 'observing']);

/** Whether a change can be the first that a process logs. An embedded server reads no configuration first. */
export const mayBeginRun = (change: RoleChange | undefined): boolean =>
  change?.kind === 'start' ||
  change?.kind === 'mode' ||
  change?.kind === 'reads-again' ||
  (change?.kind === 'role' && change.role === 'standalone');

/**
 * Drops the role changes of one log that add no information. Changes must be passed in file order. For
 * example, of many consecutive "lost the leader" lines only the first counts. Changes about peers are all
 * kept.
 */
export class RoleChangeFilter {
  /** The current role. Undefined until a change states it. */
  #role: Role | undefined;
  #hasInferredRole = false;
  /** True after a start failed on a port. The process that has the port may write to this log too. */
  #awaitsOtherProcess = false;
  #isServing = false;
  #hasEpoch = false;
  #hasSynced = false;
  /** True if this ZooKeeper version does not log when it begins to serve. */
  #isTerse = false;
  /** True if this process logs its phases, so that only the last of them ends a sync. */
  #logsPhases = false;

  /**
   * Whether a role change adds information. If so, the state is updated. Pass only changes with a timestamp.
   */
  isNew(change: RoleChange): boolean {
    switch (change.kind) {
      case 'start':
        this.#logsPhases = false;
        return this.#setRole('starting');
      case 'mode':
        return this.#role !== 'starting' && this.#setRole('starting');
      case 'reads-again':
        return this.#role !== 'down' || this.#setRole('starting');
      case 'end':
        if (this.#role === 'down') return false;
        this.#setRole('down');
        this.#awaitsOtherProcess = change.isPortTaken === true;
        return true;
      case 'role':
        this.#logsPhases ||= change.isAnnouncement === true;
        return (this.#role !== 'looking' || change.role !== 'looking') && this.#setRole(change.role);
      case 'has-role':
        this.#isTerse = change.isTerse === true;
        return (this.#role !== change.role || change.isTerse === true) && this.#setRole(change.role);
      case 'syncs':
        if (change.isTruncated) return true;
        if (this.#logsPhases || !this.#awaitsSync) return false;
        this.#hasSynced = true;
        return true;
      case 'has-served':
        return this.#isTerse && this.#role === 'looking';
      case 'lost':
        return this.#role !== 'looking' && this.#setRole('looking');
      case 'shows':
        if (this.#awaitsOtherProcess) {
          this.#awaitsOtherProcess = false;
          return true;
        }
        if (this.#hasInferredRole || this.#role !== undefined) return false;
        this.#isServing = false;
        this.#hasEpoch = false;
        this.#hasInferredRole = true;
        return true;
      case 'serves':
        if (this.#isServing || !this.#mayServe) return false;
        this.#isServing = true;
        return true;
      case 'epoch':
        if (!this.#mayServe) return false;
        if (this.#hasEpoch) return change.hasQuorum === true && !this.#isServing;
        this.#hasEpoch = true;
        return true;
      case 'fails':
        return this.#mayServe || this.#role === 'standalone';
      case 'has-admin-port':
      case 'reconfigured':
      case 'lost-peer':
      case 'lost-learner':
      case 'met-peer':
        return true;
    }
  }

  /** Whether the server may be a learner before its sync. It may have taken that role in the previous file. */
  get #awaitsSync(): boolean {
    return !this.#isServing && !this.#hasSynced && (this.#role === undefined || this.#isLearner);
  }

  get #isLearner(): boolean {
    return this.#role === 'following' || this.#role === 'observing';
  }

  get #mayServe(): boolean {
    return this.#role === undefined || SERVING_ROLES.has(this.#role);
  }

  #setRole(role: Role): true {
    this.#role = role;
    this.#awaitsOtherProcess = false;
    this.#hasSynced = false;
    this.#isServing = false;
    this.#hasEpoch = false;
    return true;
  }
}
