/** What is counted: bytes read, server records parsed, texts searched for ids or secrets, and commits compared. */
export type Work = Record<'bytes' | 'records' | 'idSearches' | 'maskings' | 'commits', number>;

export const noWork = (): Work => ({ bytes: 0, records: 0, idSearches: 0, maskings: 0, commits: 0 });

/** Measures where the time goes. The terminal installs one for `--timings`. */
export interface Timer {
  /** Runs a step, and adds its time to the steps of the same name. */
  time<Result>(step: string, work: () => Result): Result;
  /** Adds work to the current step. */
  count(kind: keyof Work, amount: number): void;
}

let timer: Timer | undefined;

export function useTimer(next: Timer | undefined): void {
  timer = next;
}

/** Runs `work`, and measures it as the step `kind name` if a timer is installed. */
export const timed = <Result>(kind: string, name: string, work: () => Result): Result =>
  timer ? timer.time(`${kind} ${name}`, work) : work();

export const countWork = (kind: keyof Work, amount = 1): void => timer?.count(kind, amount);

export const countBytes = (bytes: number): void => countWork('bytes', bytes);
