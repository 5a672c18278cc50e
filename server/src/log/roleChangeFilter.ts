import type { Role, RoleChange } from './server.ts';

/** Roles in which clients are served, and which have an epoch. */
const SERVING: ReadonlySet<Role> = new Set<Role>(['following', 'leading', 'observing']);

/**
 * Drops redundant role changes from those of one log, given in file order. A server that keeps losing its
 * leader, or shows on every line that it leads, has the same role as after the first such line. Changes about
 * peers are all kept.
 */
export class RoleChangeFilter {
  /** Undefined until a change has shown it. */
  #role: Role | undefined;
  #isShown = false;
  #serves = false;
  #hasEpoch = false;
  #hasSynced = false;
  #isTerse = false;

  /** Whether a dated change adds information. */
  isNew(change: RoleChange): boolean {
    switch (change.kind) {
      case 'start':
        return this.#becomes('starting');
      case 'mode':
        return this.#role !== 'starting' && this.#becomes('starting');
      case 'end':
        return this.#role !== 'down' && this.#becomes('down');
      case 'role':
        return (this.#role !== 'looking' || change.role !== 'looking') && this.#becomes(change.role);
      case 'has-role':
        this.#isTerse = change.isTerse === true;
        return (this.#role !== change.role || change.isTerse === true) && this.#becomes(change.role);
      case 'syncs':
        return this.awaitsSync && (this.#hasSynced = true);
      case 'has-served':
        return this.#isTerse && this.#role === 'looking';
      case 'lost':
        return this.#role !== 'looking' && this.#becomes('looking');
      case 'shows':
        if (this.#isShown || this.#role !== undefined) return false;
        [this.#serves, this.#hasEpoch] = [false, false];
        return (this.#isShown = true);
      case 'serves':
        return !this.#serves && this.#mayServe && (this.#serves = true);
      case 'epoch':
        return (
          (!this.#hasEpoch || (change.hasQuorum === true && !this.#serves)) &&
          this.#mayServe &&
          (this.#hasEpoch = true)
        );
      case 'fails':
        return this.#mayServe || this.#role === 'standalone';
      case 'has-admin-port':
      case 'reads-again':
      case 'reconfigured':
      case 'lost-peer':
      case 'lost-learner':
      case 'met-peer':
        return true;
    }
  }

  /** Whether the next `syncs` would be new. */
  get awaitsSync(): boolean {
    return !this.#serves && !this.#hasSynced && this.#isLearner;
  }

  get #isLearner(): boolean {
    return this.#role === 'following' || this.#role === 'observing';
  }

  get #mayServe(): boolean {
    return this.#role === undefined || SERVING.has(this.#role);
  }

  #becomes(role: Role): true {
    this.#role = role;
    this.#hasSynced = false;
    [this.#serves, this.#hasEpoch] = [false, false];
    return true;
  }
}
