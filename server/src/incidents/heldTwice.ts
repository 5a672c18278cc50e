import { t } from '@vscode/l10n';
import type { Cluster } from '../facts/cluster.ts';
import { type Disruption, refusalOf } from '../facts/sessions/disruption.ts';
import { type DeletedZnodes, deletedZnodes } from '../facts/sessions/ephemerals.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { formatDuration } from '../protocol/spans.ts';

/** A shorter overlap may be an error of the clocks, in ms. */
const MIN_OVERLAP_MS = 500;

/** Says for how long two clients could believe that they held an ephemeral znode of an expired session. Undefined if they could not. */
export const heldTwiceText = async (disruption: Disruption, cluster: Cluster): Promise<string | undefined> =>
  overlapText((await deletedZnodes(disruption, cluster))?.successor, disruption);

/** The same, given the session that created the znode again. */
export function overlapText(
  successor: DeletedZnodes['successor'],
  disruption: Disruption,
): string | undefined {
  const learned =
    disruption.events.find(({ kind }) =>
      /^(?:expired|expiry-injected|leadership-lost|closed|auth-failed)$/.test(kind),
    ) ?? refusalOf(disruption);
  const overlapMs = (learned?.at ?? -Infinity) - (successor?.at ?? Infinity);
  if (!successor || overlapMs < MIN_OVERLAP_MS) return undefined;
  return t(
    'For {0}, until the first client learned of its expiry, two clients could believe that they held {1}.',
    formatDuration(overlapMs),
    quoteLog(successor.path),
  );
}
