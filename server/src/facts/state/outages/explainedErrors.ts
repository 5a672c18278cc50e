import { t } from '#translate';
import { meaningOf, STOPPING_KINDS } from '../../../formats/zookeeper/catalogue/kinds.ts';
import type { Interval } from '../../../log/instant.ts';
import type { Cluster, Server } from '../../cluster.ts';
import { type Message, messagesOf } from '../../messages/messages.ts';
import { lastPeriod } from '../roles/periods.ts';

/** An error with its translated meaning from the catalogue. */
export interface ExplainedError extends Message {
  readonly meaning: string;
}

/** Finds a server's last error of some kinds in a span. */
export async function lastExplainedError(
  server: Server,
  span: Interval,
  kinds = STOPPING_KINDS,
): Promise<ExplainedError | undefined> {
  return withMeaning((await messagesOf(server, kinds, span)).at(-1));
}

/** Finds the last error with which a leader rejected a server's sync. That server only logs a timeout. */
export async function lastRejectionOf(
  { myid }: Server,
  span: Interval,
  { servers }: Cluster,
): Promise<ExplainedError | undefined> {
  const errors = await Promise.all(servers.map((leader) => messagesOf(leader, ['ack-of-other-epoch'], span)));
  return withMeaning(errors.flat().findLast(({ fields }) => Number(fields['peerMyid']) === myid));
}

function withMeaning(error: Message | undefined): ExplainedError | undefined {
  const meaning = error && meaningOf(error.kind);
  return error && meaning ? { ...error, meaning: t(meaning) } : undefined;
}

/** The part of a span since the server's last start in it. Earlier errors may have been repaired. */
export function lastRunIn(server: Server, { from, to }: Interval): Interval {
  const start = lastPeriod(server, 'starting', to)?.from ?? from;
  return { from: start > from ? start : from, to };
}
