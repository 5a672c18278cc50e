// A frozen process keeps its role, so a role alone does not show that a server ran.
import { suddenFaultOf } from '../../diagnosis/onsets.ts';
import { isClientPause } from '../../diagnosis/traits.ts';
import { type Cluster, periodAt } from '../../facts/cluster.ts';
import { messagesOf } from '../../facts/messages/messages.ts';
import { findLeaderStall } from '../../facts/sessions/leaderStalls.ts';
import { instant } from '../../log/instant.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import { clientIn } from './faults.ts';
import type { Finding } from '../../protocol/incidents.ts';

/** A server and a client that froze together log within this time of the freeze's start and end, in ms. */
const EDGE_MS = 3_000;

/** Whether ZooKeeper may not have run during a client's silence. */
export async function mayHaveFrozenToo(finding: Finding, cluster: Cluster): Promise<boolean> {
  const { cause, to } = finding;
  if (isClientPause(cause) && cause.servers.length > 0) return true;
  const whole = { from: instant(startOf(finding)), to: instant(to) };
  if (clientIn(finding, cluster) && (await findLeaderStall(whole, cluster))) return true;
  const [server, other] = cluster.servers;
  const from = instant(startOf(finding) + EDGE_MS);
  if (!server || other || periodAt(server, from)?.role !== 'standalone') return false;
  const isSilence = clientIn(finding, cluster) !== undefined && (suddenFaultOf(cause) ?? 'kill') !== 'kill';
  if (!isSilence) return false;
  const span = { from, to: instant(to - EDGE_MS) };
  return (
    span.to < from ||
    (await messagesOf(server, ['session-expired', 'session-established'], span)).length === 0
  );
}
