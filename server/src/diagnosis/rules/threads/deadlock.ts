import { t } from '#translate';
import { restart } from '../../../advice/restart.ts';
import { quotedLine } from '../../../facts/attachments/attachments.ts';
import { dumpsDuring, type ThreadDump, threadDumps } from '../../../facts/attachments/threadDumps.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { capitalised, serverName } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { instant } from '../../../log/instant.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

export const deadlock: Rule = {
  id: 'frozen/deadlock',
  kind: 'stood-still',
  lacksRootCause: true,
  stall: 'freeze',
  doc: {
    title: 'Threads of the server are deadlocked',
    evidence: 'A thread dump of the server says `Found one Java-level deadlock`.',
    fix: "Keep the thread dump, and [restart](#restart) the server. Search ZooKeeper's issue tracker for the methods in the dump: most known deadlocks are fixed in later releases.",
  },
  whyDown: findInOutage,
  whyNotJoined: findInOutage,
  async problems(cluster) {
    const deadlocked = (await threadDumps(cluster)).filter((dump) => dump.deadlock);
    return [...Map.groupBy(deadlocked, ({ server }) => server).values()].flatMap(([dump]) => {
      if (!dump) return [];
      const { verbPhrase, ...finding } = describe(dump);
      const at = dump.at ?? cluster.span?.to ?? instant(0);
      return {
        ...finding,
        from: at,
        to: at,
        count: 1,
        sentences: [t('{0} {1}.', capitalised(serverName(dump.server)), verbPhrase)],
      };
    });
  },
};

async function findInOutage(outage: ServerOutage, cluster: Cluster): Promise<OutageFinding | undefined> {
  const dump = (await dumpsDuring(outage, cluster)).find((other) => other.deadlock);
  return dump && describe(dump);
}

const describe = ({ server, at, deadlock: report }: ThreadDump): OutageFinding => ({
  certainty: 'proven',
  servers: [server],
  label: t('Deadlock'),
  verbPhrase: t('had a deadlock between the threads {0}', quoteLog(report?.threads.join(', ') ?? '')),
  fix: (deployment, servers) => [
    t(
      "Keep the thread dump, and search ZooKeeper's issue tracker for its methods. Most known deadlocks are fixed in later releases.",
    ),
    restart(deployment, servers),
  ],
  evidence: [quotedLine(report?.line, t('the thread dump reports a deadlock'), { server, at })],
});
