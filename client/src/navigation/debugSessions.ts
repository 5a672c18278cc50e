/**
 * Follows the user's debug sessions. VS Code's active session is not enough: if a session and its child end together,
 * it can stay on one that has ended.
 */
export class DebugSessions {
  readonly #isRunningById = new Map<string, boolean>();

  start(id: string): void {
    this.#isRunningById.set(id, true);
  }

  end(id: string): void {
    this.#isRunningById.set(id, false);
  }

  /** Whether a session runs. `activeId` is VS Code's active one, whose start may be unreported. */
  isAnyRunning(activeId: string | undefined): boolean {
    const isActiveUnreported = activeId !== undefined && !this.#isRunningById.has(activeId);
    return isActiveUnreported || [...this.#isRunningById.values()].includes(true);
  }
}
