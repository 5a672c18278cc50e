import { constants, platform, setPriority } from 'node:os';

const { PRIORITY_NORMAL, PRIORITY_BELOW_NORMAL } = constants.priority;

/**
 * Lowers or restores this thread's priority, so that the thread that answers requests gets a core
 * immediately. Does nothing if the system forbids it, or outside Linux, which alone has per-thread
 * priorities.
 */
export function setLowPriority(low: boolean): void {
  if (platform() !== 'linux' || low === isLow) return;
  try {
    setPriority(low ? PRIORITY_BELOW_NORMAL : PRIORITY_NORMAL);
    isLow = low;
  } catch {
    // The thread keeps its current priority.
  }
}

let isLow = false;
