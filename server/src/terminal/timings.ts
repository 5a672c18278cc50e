import { AsyncLocalStorage } from 'node:async_hooks';
import { noWork, type Timer, useTimer, type Work } from '../log/timings.ts';

interface StepTiming extends Work {
  calls: number;
  ms: number;
}

/** Steps that take less time and read nothing are not listed. */
const MIN_LISTED_MS = 1;

/** One call of a step that has not ended. */
interface Call {
  readonly step: StepTiming;
  /** How many steps that it started are still running. */
  inner: number;
}

/**
 * Adds up time and work by step. Both count for the innermost step only. Steps that run at the same time share that
 * time equally, so that the rows never add up to more than the total.
 */
export class StepTimer implements Timer {
  readonly #steps = new Map<string, StepTiming>();
  readonly #current = new AsyncLocalStorage<Call>();
  readonly #running = new Set<Call>();
  readonly #outsideSteps: StepTiming = { calls: 0, ms: 0, ...noWork() };
  #countedUntil = performance.now();

  time<Result>(name: string, work: () => Result): Result {
    const step = this.#steps.get(name) ?? { calls: 0, ms: 0, ...noWork() };
    this.#steps.set(name, step);
    step.calls++;
    const outer = this.#current.getStore();
    const call = { step, inner: 0 };
    this.#shareTime();
    this.#running.add(call);
    if (outer) outer.inner++;
    const end = (): void => {
      this.#shareTime();
      this.#running.delete(call);
      if (outer) outer.inner--;
    };
    let result: Result | undefined;
    try {
      return (result = this.#current.run(call, work));
    } finally {
      if (result instanceof Promise) result.then(end, end);
      else end();
    }
  }

  /** Divides the time since a step last began or ended among the innermost steps. */
  #shareTime(): void {
    const now = performance.now();
    const innermost = [...this.#running].filter(({ inner }) => inner === 0);
    for (const { step } of innermost) step.ms += (now - this.#countedUntil) / innermost.length;
    this.#countedUntil = now;
  }

  count(kind: keyof Work, amount: number): void {
    (this.#current.getStore()?.step ?? this.#outsideSteps)[kind] += amount;
  }

  /** The work of each step so far, and under `other` the work outside all steps. */
  get work(): ReadonlyMap<string, Work> {
    return new Map([...this.#steps, ['other', this.#outsideSteps]]);
  }

  /** Formats a table with the slowest step first. */
  report(totalMs: number, cpuMs: number): string {
    const steps = [...this.#steps].sort(([, a], [, b]) => b.ms - a.ms);
    const shown = steps.filter(([, { ms, bytes }]) => ms >= MIN_LISTED_MS || bytes > 0);
    const bytes = steps.reduce((sum, [, step]) => sum + step.bytes, this.#outsideSteps.bytes);
    return [
      `${'ms'.padStart(8)}${'bytes read'.padStart(15)}${'calls'.padStart(8)}  step\n`,
      ...shown.map(([name, step]) => row(step.ms, step.bytes, step.calls, name)),
      row(undefined, this.#outsideSteps.bytes, undefined, 'other reads, such as recognising files'),
      row(totalMs, bytes, undefined, `total, with ${Math.round(cpuMs)} ms of CPU time`),
    ].join('');
  }
}

const cell = (value: number | undefined, width: number): string =>
  (value === undefined ? '' : Math.round(value).toLocaleString('en')).padStart(width);

const row = (ms: number | undefined, bytes: number, calls: number | undefined, name: string): string =>
  `${cell(ms, 8)}${cell(bytes, 15)}${cell(calls, 8)}  ${name}\n`;

/** Runs a command, and then prints the time and the bytes read of each pass and rule to standard error. */
export async function withTimings<Result>(work: () => Promise<Result>): Promise<Result> {
  const timer = new StepTimer();
  const start = performance.now();
  const cpu = process.cpuUsage();
  useTimer(timer);
  try {
    return await work();
  } finally {
    useTimer(undefined);
    const { user, system } = process.cpuUsage(cpu);
    process.stderr.write(timer.report(performance.now() - start, (user + system) / 1000));
  }
}
