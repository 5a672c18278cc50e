import { t } from '#translate';
import { formatSessionId, parseSessionId } from '../../../zookeeper/ids.ts';
import type { FaultContext, ProgramFault } from '../../../zookeeper/programs/program.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { type ClientLog, type ClientNotice, clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { lastEmptiedBefore } from '../../../facts/storage/emptied.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';
import { withReactions } from '../../withReactions.ts';
import { findDataLoss } from '../data/lostWrites.ts';
import { requestProblem } from './requestProblem.ts';

export const clientZnodeOwned: Rule = {
  id: 'client-request/znode-owned',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: "Another session owns an application's znode",
    evidence: '`NodeExists` for the znode with which a [known program](programs.md) registers.',
    lookalike: 'A lost election, which also gives `NodeExists`. The path decides.',
    fix: 'Unless the logs show whose session it is, look for a running process with the same id. If there is none, start it again after one session timeout.',
  },
  problems: (cluster) => findFaults(cluster, ({ code }) => code === 'NodeExists'),
};

export const clientProgramFault: Rule = {
  id: 'client-request/program',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'A failure with a meaning of its own in the application',
    evidence: 'An error that is listed for a [known program](programs.md), such as a fenced state store.',
    lookalike: 'The same error code in another request. The path and the lines around it decide.',
    fix: 'Follow the steps for that program, and not the general ones for the error code.',
  },
  problems: (cluster) => findFaults(cluster, ({ code }) => code !== 'NodeExists'),
};

async function findFaults(
  cluster: Cluster,
  isWanted: (fault: ProgramFault) => boolean,
): Promise<ProblemFinding[]> {
  const problems: ProblemFinding[] = [];
  for (const client of clientsOf(cluster))
    for (const [fault, lines] of Map.groupBy(client.notices, (line) => line.fault)) {
      if (!fault || !isWanted(fault)) continue;
      const emptiedAt = fault.followsDataLoss && (await lastEmptiedBefore(lines[0]?.at ?? 0, cluster));
      const loss = emptiedAt === undefined ? undefined : await findDataLoss(cluster);
      const [problem] = await requestProblem(
        { client, lines, title: t('a request failed') },
        cluster,
        (line, change) => {
          const { path, text, at } = line;
          const context = {
            ...ownerOf(line, change?.session, client, cluster),
            isDataLost: loss !== undefined,
          };
          return {
            label: fault.label(),
            sentences: [
              ...fault.explain(quoteLog(path ?? text), context),
              change?.text,
              loss && lossText(loss, at - (emptiedAt ?? at)),
            ],
            fix: (deployment) => [fault.fix(context), loss?.fix(deployment, loss.servers)],
          };
        },
      );
      const certainty = fault.isInferred ? 'likely' : 'proven';
      if (problem)
        problems.push(
          withReactions({ ...problem, certainty, hedgedTexts: ['sentences'] }, client, 'connection'),
        );
    }
  return problems;
}

function lossText({ certainty }: ProblemFinding, ageMs: number): string {
  const age = formatDuration(ageMs);
  return certainty === 'proven'
    ? t('ZooKeeper had lost its data {0} earlier.', age)
    : t('ZooKeeper had probably lost its data {0} earlier.', age);
}

/** Returns the session that a failed request names as the owner of its znode. */
export const ownerSessionOf = ({ fault, text }: ClientNotice): bigint | undefined =>
  parseSessionId(fault?.ownerId?.exec(text)?.[1] ?? '');

/** Finds whose session owns the znode of a failed request. `creator` is from a transaction log. */
function ownerOf(
  line: ClientNotice,
  creator: string | undefined,
  client: ClientLog,
  cluster: Cluster,
): FaultContext {
  const id = ownerSessionOf(line) || parseSessionId(creator ?? '');
  if (!id) return {};
  const owner = cluster.ensemble.addresses.clientOf(formatSessionId(id));
  if (client.sessions.some((own) => own.id === id)) return { isOwnZnode: true };
  if (owner === client.name) return {};
  const isOwnerRunning = clientsOf(cluster).some(
    ({ name, host, span }) => name === owner && host !== client.host && span.to > line.at,
  );
  return { client: client.name, path: line.path, owner, isOwnerRunning };
}
