import { t } from '@vscode/l10n';
import { instant, type Interval } from '../log/instant.ts';
import { formatMoment } from '../log/zone.ts';
import { byProcess } from '../correlation/pauses/otherProcesses.ts';
import { timingsOf } from '../correlation/window/timings.ts';
import type { Pace } from '../reading/lines.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { readingProblem } from '../workspace/logFile.ts';
import { type Ensemble, isObserver, type Member } from '../workspace/nodes/ensemble.ts';
import { isAtLevelWarn } from '../workspace/nodes/logFacts.ts';
import { type Cluster, type DatedTrouble, isVoter, type Server } from './cluster.ts';
import { toldByOthers } from './toldByOthers.ts';
import { MOST_REREAD, troublesOfLog } from './troublesOfLog.ts';

/** What ZooKeeper takes where no configuration says otherwise. */
const USUAL = { tickTime: 2_000, syncLimit: 5 };
const AT_ONCE = 2;

/** Reads what all servers say of trouble. Rejects with the signal's reason. */
export async function readCluster(
  ensemble: Ensemble,
  dated: readonly DatedLog[],
  nameOf: (uri: string) => string,
  pace: Pace = {},
): Promise<Cluster> {
  const notes: string[] = [];
  const byUri = new Map(dated.map((one) => [one.log.uri, one]));
  const members = ensemble.members.filter(({ periods }) => periods.length > 0);
  const servers = await mapConcurrently(members, AT_ONCE, async (member): Promise<Server> => {
    const { node, periods } = member;
    const logs = node.logs.flatMap(({ uri }) => byUri.get(uri) ?? []);
    const own = logs.filter(({ log }) => log.dialect.troubles !== undefined);
    const read: DatedTrouble[] = [];
    for (const one of own) {
      try {
        const { troubles, wholeUntil } = await troublesOfLog(one, ensemble, pace);
        for (const trouble of troubles) read.push(trouble);
        if (wholeUntil !== undefined)
          notes.push(cutWords(nameOf(one.log.uri), formatMoment(wholeUntil, one.clock.zone.name)));
      } catch (error) {
        pace.signal?.throwIfAborted();
        notes.push(t('{0}: cannot be read: {1}.', nameOf(one.log.uri), readingProblem(error)));
      }
    }
    read.sort((a, b) => a.at - b.at);
    const troubles = own.length > 1 ? withoutCopies(read) : read;
    const { tickTime, syncLimit } = timingsOf(member, ensemble);
    const facts = own.flatMap(({ log }) => ensemble.roster.factsByLog.get(log.uri) ?? []);
    const tick = tickTime?.value ?? USUAL.tickTime;
    return {
      node: node.name,
      // A server by itself calls itself 0.
      myid: node.myid === 0 && periods.some(({ role }) => role === 'standalone') ? undefined : node.myid,
      periods,
      logs: own,
      isObserver: isObserver(member),
      isAtLevelWarn: facts.some(isAtLevelWarn) && facts.every(({ hasOnlyWarnings }) => hasOnlyWarnings),
      gcLogs: byProcess(logs).own,
      troubles,
      pauses: troubles.filter(({ is }) => is === 'paused'),
      timeoutMs: tick * (syncLimit?.value ?? USUAL.syncLimit),
      pingMs: tick / 2,
    };
  });
  const told = await toldByOthers(ensemble.members, servers, pace);
  const size = Math.max(
    ensemble.members.filter((member) => servers.length === 0 || isServer(member)).length,
    servers.length + told.withoutLogs.length,
  );
  return {
    ...told,
    size,
    voters: size - [...servers, ...told.withoutLogs].filter((server) => !isVoter(server)).length,
    span: spanOf(servers),
    notes,
    ensemble,
    logs: dated,
  };
}

const cutWords = (name: string, moment: string): string =>
  t(
    '{0} tells of the same trouble thousands of times: after {1}, that is counted only around the last {2} outages.',
    name,
    moment,
    MOST_REREAD,
  );

/** Leaves out what a second log of the server tells again: a zookeeper.out beside the zookeeper.log, or its journal. */
function withoutCopies(troubles: readonly DatedTrouble[]): DatedTrouble[] {
  const firstToTell = new Map<string, string>();
  return troubles.filter(({ is, at, text, uri }) => {
    const key = `${at} ${is} ${text}`;
    const first = firstToTell.get(key) ?? uri;
    firstToTell.set(key, first);
    return first === uri;
  });
}

function spanOf(servers: readonly Server[]): Interval | undefined {
  const starts = servers.flatMap(({ periods: [first] }) => (first ? [first.from] : []));
  const ends = servers.flatMap(({ periods }) => periods.at(-1)?.to ?? []);
  if (starts.length === 0) return undefined;
  return { from: instant(Math.min(...starts)), to: instant(Math.max(...ends)) };
}

/** Whether a member is a server: a folder of captures or of GC logs alone may be of any host. */
const isServer = ({ node }: Member): boolean =>
  node.myid !== undefined ||
  node.logs.length === 0 ||
  node.logs.some(({ printed, dialect }) => !printed && !dialect.hasPauses);
