import { gcVerdicts } from '../../facts/pauses/gcVerdict.ts';
import type { Clock } from '../../log/clock.ts';
import { type Interval, shift, type Stamp } from '../../log/instant.ts';
import type { TimedPing } from '../../log/token.ts';
import type { GcVerdict } from '../../protocol/correlation.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The GC pauses of a server during one of its pings. */
export interface PingGc {
  readonly span: Interval;
  /** Undefined if no logs of that server are known. */
  readonly verdict: GcVerdict | undefined;
  /** True if an assumed time zone or an estimated start time was needed to align the logs. */
  readonly isApproximate: boolean;
}

/**
 * Finds the GC pauses of a server during a ping. `end` is the timestamp of the line in the log `uri` that
 * reports the ping's duration.
 */
export async function gcDuringPing(
  snapshot: Snapshot,
  { uri, clock }: { readonly uri: string; readonly clock: Clock },
  { durationMs, myid }: TimedPing,
  end: Stamp,
): Promise<PingGc> {
  await snapshot.ensemble();
  const ensembleSnapshot = (await snapshot.complete()).forLog(uri);
  const ensemble = await ensembleSnapshot.ensemble();
  const owner = ensemble.memberOf(uri);
  // Notes and excerpts may quote several servers, so the myid on the line takes precedence.
  const member =
    myid === undefined || (owner && (owner.node.myid ?? myid) === myid) ? owner : ensemble.memberWithId(myid);
  const uris = new Set(member?.node.logs.map((log) => log.uri));
  const logs = (await ensembleSnapshot.datedLogs()).filter(({ log }) => uris.has(log.uri));
  const to = clock.toInstant(end);
  const span = { from: shift(to, -durationMs), to };
  const [verdict] = await gcVerdicts(
    logs,
    { pivot: to, window: span, provisional: false },
    {},
    ensemble.servers,
  );
  const gcLogs = logs.filter(({ log }) => verdict?.logs.includes(log.uri));
  const clocks = [clock, ...gcLogs.map((dated) => dated.clock)];
  const isApproximate = clocks.some(({ zone }) => zone.assumed || zone.plusMinusMs !== undefined);
  return { span, verdict, isApproximate };
}
