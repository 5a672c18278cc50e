import type { LogFile, Unusable } from '../files/logFile.ts';
import { findZones } from './clocks/datedLogs.ts';
import { dateLogs } from './dating/dating.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * Attaches to each selected log the time zone and myid that were inferred from all logs. It can then be
 * analysed alone. A GC log without dates also keeps the dates derived from its server's log.
 */
export async function withNeighbourFacts(
  selectedLogs: readonly LogFile[],
  all: Snapshot,
): Promise<LogFile[]> {
  const ensemble = await all.ensemble();
  const clocks = await findZones(all.logs, all.settings, {
    servers: ensemble.servers,
    otherLogs: all.otherLogs,
  });
  const datedLogs = await dateLogs(all.logs, all.settings, undefined, ensemble.servers, all.otherLogs);
  const withFacts = (log: LogFile): LogFile => {
    const node = ensemble.memberOf(log.uri)?.node;
    const myid = node?.facts.find(
      ({ trait, serverId, value }) =>
        trait === 'myid' && serverId === undefined && Number(value) === node.myid,
    );
    return {
      ...(datedLogs.find(({ uri }) => uri === log.uri) ?? log),
      fromNeighbours: { zone: clocks.get(log.uri)?.zone, myid },
      ...(log.parts && { parts: log.parts.map(withFacts) }),
    };
  };
  return selectedLogs.map(withFacts);
}

/**
 * Marks a file as context only. It may identify a server, as `myid` and `zoo.cfg` do, but is not evidence and
 * is not reported as unread.
 */
export const asContextOnly = ({ uri, problem, reason, fingerprint }: Unusable): Unusable => ({
  uri,
  problem,
  reason,
  fingerprint,
  isKnown: true,
  looksLikeLog: false,
});
