import type { IncidentsAnswer, TrafficOutcome } from '../../../server/src/protocol/incidents.ts';
import type { Product } from '../product.ts';
import { type Failures, incomplete, wrong } from './failure.ts';

export interface TrafficCheck {
  readonly faults: readonly {
    readonly about?: string;
    /** When it was provoked, in ms since 1970. */
    readonly at: number;
    /** The true outcomes by myid, such as `3>1`. The first direction must be measured, and the other may be unknown. */
    readonly outcomes: Readonly<Record<string, readonly TrafficOutcome[]>>;
  }[];
}

/** A fault ends its connection within this time. */
const REACH_MS = 15_000;

/** Checks the traffic of the connection that each fault ended. */
export async function* checkTraffic({ faults }: TrafficCheck, product: Product): Failures {
  const { incidents = [] } = await product.json<IncidentsAnswer>(['incidents', '.']);
  const all = incidents.flatMap(({ traffic = [] }) => traffic);
  for (const { about = '', at, outcomes } of faults)
    for (const [index, [direction, expected]] of Object.entries(outcomes).entries()) {
      const { outcome = 'unknown' } =
        all.find(
          ({ from, to, lostAt }) =>
            `${from.myid}>${to.myid}` === direction && Math.abs(lostAt - at) < REACH_MS,
        ) ?? {};
      if (outcome === 'unknown' ? index === 0 : !expected.includes(outcome))
        yield (outcome === 'unknown' ? incomplete : wrong)(`${direction} is ${outcome} ${about}`.trim());
    }
}
