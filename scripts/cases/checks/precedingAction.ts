import type { Correlation } from '../../../server/src/protocol/correlation.ts';
import type { Product } from '../product.ts';
import { type Failures, incomplete, wrong } from './failure.ts';

export interface PrecededCheck {
  /** `FILE:LINE`. */
  readonly at: string;
  /** A pattern for the lines of the action that set off the fault. Without one, no action did. */
  readonly action?: string;
  /** Whether the rule reaches that action. Otherwise it may be silent. */
  readonly mustName?: boolean;
}

/** Checks the action that Correlate names as having come just before its finding. */
export async function* checkPreceded({ at, action, mustName }: PrecededCheck, product: Product): Failures {
  const { incident } = await product.json<Correlation>(['correlate', '.', '--at', at]);
  const named = incident?.precededBy ?? [];
  for (const { words, lines } of named)
    if (action === undefined || !lines.every(({ text }) => new RegExp(action).test(text)))
      yield wrong(`says "${words}"`);
  if (mustName && named.length === 0) yield incomplete(`does not name /${action}/`);
}
