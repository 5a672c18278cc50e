import { setFlagsFromString } from 'node:v8';

/** Makes all threads collect garbage sooner. By default each lets its heap grow fourfold first. */
export function limitHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=70');
}

/** The V8 flag that delays optimising, with a late and its usual value, by the versions of Node that were measured. */
const DELAYS: Readonly<Record<string, readonly [flag: string, late: number, usual: number]>> = {
  20: ['interrupt-budget', 1_000_000, 67_584],
  22: ['invocation-count-for-turbofan', 30_000, 3_000],
};

let isLimited = false;

/**
 * Makes V8 optimise later and less, or as usual again. Diagnosing small logs runs much code briefly, and
 * optimising it would take a third of the CPU time.
 */
export function limitOptimiser(limits: boolean): void {
  const [flag, late, usual] = DELAYS[parseInt(process.versions.node)] ?? [];
  if (flag === undefined || limits === isLimited) return;
  isLimited = limits;
  setFlagsFromString(`--${flag}=${limits ? late : usual}`);
  setFlagsFromString(limits ? '--no-turbo-inlining' : '--turbo-inlining');
}
