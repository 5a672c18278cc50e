import { setFlagsFromString } from 'node:v8';

/** Makes all threads collect garbage sooner. By default each lets its heap grow fourfold first. */
export function limitHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=70');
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
