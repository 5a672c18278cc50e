import { setFlagsFromString } from 'node:v8';

/** A process below this size would only lose time by collecting garbage sooner. */
const SMALL_PROCESS_BYTES = 128 << 20;
const CHECK_INTERVAL_MS = 50;

/** Makes all threads of a large process collect garbage sooner. By default each lets its heap grow fourfold first. */
export function limitHeapGrowth(): void {
  const timer = setInterval(() => {
    if (process.memoryUsage.rss() < SMALL_PROCESS_BYTES) return;
    clearInterval(timer);
    setFlagsFromString('--heap-growing-percent=70');
  }, CHECK_INTERVAL_MS).unref();
}

let isLimited = false;

/**
 * Turns V8's inlining off, or on again. Diagnosing small logs runs much code briefly, and inlining it would take
 * a quarter of the CPU time. Only the versions of Node that were measured are changed.
 */
export function limitOptimiser(limits: boolean): void {
  if (limits === isLimited || !/^2[02]\./.test(process.versions.node)) return;
  isLimited = limits;
  setFlagsFromString(limits ? '--no-turbo-inlining' : '--turbo-inlining');
}
