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
    // Bytecode is saved at the exit, and fits only the flags of the next start.
    process.prependListener('exit', () => setFlagsFromString('--heap-growing-percent=0'));
  }, CHECK_INTERVAL_MS).unref();
}
