import { t } from '#translate';
import { heapContents, type HeapFiller } from '../../../advice/memory.ts';
import type { Server } from '../../../facts/cluster.ts';
import { formatServerTime, serverName } from '../../../facts/names.ts';
import { maxHeapMb } from '../../../facts/pauses/fullHeap.ts';
import { periodsInRole } from '../../../facts/state/roles/periods.ts';
import { type Instant, shift } from '../../../log/instant.ts';
import type { OutageFinding } from '../../rule.ts';

/** The factor by which the heap must have grown. A JVM reports a slightly different maximum at each start. */
const MIN_GROWTH = 1.2;
/** Only this many of the latest starts are compared. */
const MAX_STARTS = 10;

/**
 * Checks whether a full heap was fixed by raising the heap size. Every run from some later start on must log
 * a larger heap.
 */
export async function repairByLargerHeap(
  at: Instant,
  server: Server,
  filler: HeapFiller | undefined,
): Promise<Pick<OutageFinding, 'repair' | 'prevention'>> {
  const oldHeapMb = await maxHeapMb(server, shift(at, -1));
  if (oldHeapMb === undefined) return {};
  const starts = periodsInRole(server, 'starting').filter(({ from }) => from >= at);
  let raised: { readonly from: Instant; readonly mb: number } | undefined;
  for (const { from } of starts.slice(-MAX_STARTS).reverse()) {
    const mb = await maxHeapMb(server, from);
    if (mb === undefined || mb < MIN_GROWTH * oldHeapMb) break;
    raised = { from, mb };
  }
  if (!raised) return {};
  const { from, mb } = raised;
  return {
    repair: {
      at: from,
      text: t(
        'The heap of {0} was raised from {1} to {2} MB at {3}.',
        serverName(server),
        oldHeapMb,
        mb,
        formatServerTime(server, from),
      ),
    },
    prevention: (deployment, servers) => heapContents(deployment, servers, oldHeapMb, filler),
  };
}
