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
  #hasInferredRole = false;
  #isServing = false;
  #hasEpoch = false;
  #hasSynced = false;
  #isTerse = false;

  /** Whether a role change with a timestamp adds information. */
  isNew(change: RoleChange): boolean {
    switch (change.kind) {
      case 'start':
        return this.#setRole('starting');
      case 'mode':
        return this.#role !== 'starting' && this.#setRole('starting');
      case 'end':
        return this.#role !== 'down' && this.#setRole('down');
      case 'role':
        return (this.#role !== 'looking' || change.role !== 'looking') && this.#setRole(change.role);
      case 'has-role':
        this.#isTerse = change.isTerse === true;
        return (this.#role !== change.role || change.isTerse === true) && this.#setRole(change.role);
      case 'syncs':
        return this.awaitsSync && (this.#hasSynced = true);
      case 'has-served':
        return this.#isTerse && this.#role === 'looking';
      case 'lost':
        return this.#role !== 'looking' && this.#setRole('looking');
      case 'shows':
        if (this.#hasInferredRole || this.#role !== undefined) return false;
        [this.#isServing, this.#hasEpoch] = [false, false];
        return (this.#hasInferredRole = true);
      case 'serves':
        return !this.#isServing && this.#mayServe && (this.#isServing = true);
      case 'epoch':
        return (
          (!this.#hasEpoch || (change.hasQuorum === true && !this.#isServing)) &&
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
    return !this.#isServing && !this.#hasSynced && this.#isLearner;
  }

  get #isLearner(): boolean {
    return this.#role === 'following' || this.#role === 'observing';
  }

  get #mayServe(): boolean {
    return this.#role === undefined || SERVING.has(this.#role);
  }

  #setRole(role: Role): true {
    this.#role = role;
    this.#hasSynced = false;
    [this.#isServing, this.#hasEpoch] = [false, false];
    return true;
  }
}
