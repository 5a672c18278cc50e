import { t } from '@vscode/l10n';
import { heapContents } from '../../../advice/memory.ts';
import type { Server } from '../../../facts/cluster.ts';
import { serverName } from '../../../facts/names.ts';
import { maxHeapMb } from '../../../facts/pauses/fullHeap.ts';
import { periodsInRole } from '../../../facts/roles/periods.ts';
import { type Instant, shift } from '../../../log/instant.ts';
import { momentOn } from '../../repairs.ts';
import type { Finding } from '../../rule.ts';

/** A JVM reports a slightly different maximum from one start to the next. */
const MIN_GROWTH = 1.2;
/** Starts that are compared: the latest. */
const MAX_STARTS = 10;

/** The repair of a full heap, if every run of the server from some start on logs a larger one. */
export async function heapRaisedAfter(
  at: Instant,
  server: Server,
): Promise<Pick<Finding, 'repair' | 'prevention'>> {
  const before = await maxHeapMb(server, shift(at, -1));
  if (before === undefined) return {};
  const starts = periodsInRole(server, 'starting').filter(({ from }) => from >= at);
  let raised: { readonly from: Instant; readonly mb: number } | undefined;
  for (const { from } of starts.slice(-MAX_STARTS).reverse()) {
    const mb = await maxHeapMb(server, from);
    if (mb === undefined || mb < MIN_GROWTH * before) break;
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
        before,
        mb,
        momentOn(server, from),
      ),
    },
    prevention: (deployment, servers) => heapContents(deployment, servers, before),
  };
}
