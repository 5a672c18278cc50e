import { correctedClock } from '../../log/clock.ts';
import { clientLogsByUri } from '../clients/clientLog.ts';
import type { Ensemble } from '../nodes/ensemble.ts';
import type { DatedLog } from './datedLogs.ts';
import { isZoneDifference, ZONE_TOLERANCE_MS } from './skew/findSteps.ts';

/**
 * Corrects the clocks of other programs' logs. A ZooKeeper client's log gets the clock measured from its
 * sessions. Any other log gets the clock error of the server on its host, unless that error looks
 * like a time zone difference.
 */
export function withHostErrors(
  otherLogs: readonly DatedLog[],
  ensemble: Ensemble | undefined,
): readonly DatedLog[] {
  if (!ensemble) return otherLogs;
  const clients = clientLogsByUri(ensemble.clients);
  return otherLogs.map((otherLog) => {
    const client = clients.get(otherLog.log.uri);
    if (client) return { ...otherLog, clock: client.clock };
    const server = ensemble.roster.owners.get(otherLog.log.uri)?.node;
    const log = server?.logs.find(({ dialect }) => dialect.messages);
    const error = log && ensemble.clocks.get(log.uri)?.error;
    return error && !isZoneDifference(error.aheadMs, ZONE_TOLERANCE_MS)
      ? { ...otherLog, clock: correctedClock(otherLog.clock, error) }
      : otherLog;
  });
}
