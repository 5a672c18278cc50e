import type { Interval } from '../../log/instant.ts';
import { addTo } from '../../log/listsBy.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { recordsBetween } from '../../reading/records/recordsBetween.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Cluster, Server } from '../cluster.ts';
import { isQuorum } from '../quorum.ts';
import { transactionLogsFor } from './writes.ts';

/** Finds a transaction in a span that a quorum of the servers has in its logs. Never rejects. */
export async function majorityWriteIn(span: Interval, cluster: Cluster): Promise<LineLocation | undefined> {
  const { logs, ensemble, omissions } = cluster;
  const holders = new Map<unknown, Server[]>();
  for (const server of cluster.members) {
    const own = logs.filter(({ log }) => ensemble.memberOf(log.uri)?.node.name === server.node);
    for (const dated of transactionLogsFor(span, own)) {
      const first = await firstWriteIn(span, dated).catch(omissions.onUnreadable(dated.log));
      if (!first) continue;
      addTo(holders, first.zxid, server);
      if (isQuorum(holders.get(first.zxid) ?? [], span.from, cluster)) return first;
      break;
    }
  }
  return undefined;
}

async function firstWriteIn(
  { from, to }: Interval,
  { log, clock }: DatedLog,
): Promise<(LineLocation & { zxid: unknown }) | undefined> {
  const window = { from: clock.toStamp(from), to: clock.toStamp(to) };
  for await (const [first] of recordsBetween({ ...log, timeIndex: await log.timeIndex() }, window))
    if (first) return { uri: log.uri, line: first.record.line, zxid: first.record.fields['zxid'] };
  return undefined;
}
