import { correctedClock } from '../../log/clock.ts';
import { clientLogsByUri } from '../clients/clientLog.ts';
import type { Ensemble } from '../nodes/ensemble.ts';
import type { DatedLog } from './datedLogs.ts';
import { isZoneDifference, ZONE_TOLERANCE_MS } from './skew/findSteps.ts';

/**
 * Corrects the clocks of other programs' logs. A ZooKeeper client's log gets the clock measured from its
 * sessions. Any other log gets the clock error of the server in whose folder it is, unless that error looks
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
    const [server, ...sameNamed] = ensemble.members.filter(({ node }) => node.name === otherLog.node);
    const log = server?.node.logs.find(({ dialect }) => dialect.messages);
    const error = log && sameNamed.length === 0 ? ensemble.clocks.get(log.uri)?.error : undefined;
    return error && !isZoneDifference(error.aheadMs, ZONE_TOLERANCE_MS)
      ? { ...otherLog, clock: correctedClock(otherLog.clock, error) }
      : otherLog;
  });
}
