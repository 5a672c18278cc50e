import * as fc from 'fast-check';

/**
 * A property that must hold for every input. `npm test` tries a fixed set of inputs, and `npm run fuzz` tries
 * new ones.
 */
export interface Property {
  readonly name: string;
  /** The number of inputs that `npm test` tries. */
  readonly defaultRuns: number;
  readonly check: (seed: number, inputs: number) => Promise<CheckResult>;
}

/** The result of checking some inputs. */
export interface CheckResult {
  readonly inputs: number;
  /** The seed, the shrunk input and the error, if the property did not hold. */
  readonly failure: string | undefined;
  /** The last input that took at least {@link SLOW_MS} of CPU time, if any. */
  readonly slow: { readonly ms: number; readonly input: unknown } | undefined;
}

const SLOW_MS = 2_000;

/** The message has the seed and the shrunk input, and the cause is what the property threw. */
const failureText = ({ message, cause }: Error): string =>
  `${message}\n${cause instanceof Error ? cause.stack : String(cause)}`;

/** Creates a property from a function that throws or rejects if it does not hold. */
export function property<Input>(
  name: string,
  inputs: fc.Arbitrary<Input>,
  holds: (input: Input) => unknown,
  defaultRuns = 100,
): Property {
  return {
    name,
    defaultRuns,
    check: async (seed, numRuns) => {
      let tried = 0;
      let slow: CheckResult['slow'];
      const timed = async (input: Input): Promise<void> => {
        tried++;
        const start = performance.now();
        await holds(input);
        if (performance.now() - start < SLOW_MS) return;
        // Other programs may have caused the delay, so measure the CPU time of a second run.
        const before = process.cpuUsage();
        await holds(input);
        const { user, system } = process.cpuUsage(before);
        const ms = (user + system) / 1000;
        if (ms >= SLOW_MS) slow = { ms, input };
      };
      const failure = await fc
        .assert(fc.property(inputs, timed), { seed, numRuns })
        .then(() => undefined, failureText);
      return { inputs: tried, failure, slow };
    },
  };
}
