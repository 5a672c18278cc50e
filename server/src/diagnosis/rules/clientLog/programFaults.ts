import { t } from '@vscode/l10n';
import { formatSessionId, parseSessionId } from '../../../zookeeper/ids.ts';
import type { ProgramFault } from '../../../zookeeper/programs/program.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { type ClientLog, clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { listsBy } from '../../../log/listsBy.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';
import { withReactions } from '../../withReactions.ts';
import { requestProblem } from './requestProblem.ts';

export const clientZnodeOwned: Rule = {
  id: 'client-request/znode-owned',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: "Another session owns an application's znode",
    evidence: '`NodeExists` for the znode with which a [known program](programs.md) registers.',
    lookalike: 'A lost election, which also gives `NodeExists`. The path decides.',
    fix: 'Look for a running process with the same id. If there is none, start it again after one session timeout.',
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
    for (const [fault, lines] of listsBy(client.notices, (line) => line.fault)) {
      if (!fault || !isWanted(fault)) continue;
      const [problem] = await requestProblem(
        { client, lines, title: t('a request failed') },
        cluster,
        ({ path, text }, change) => {
          const owner = otherOwner(fault.ownerId?.exec(text)?.[1] ?? change?.session, client, cluster);
          return {
            label: fault.label(),
            sentences: [...fault.explain(quoteLog(path ?? text), owner), change?.text],
            fix: () => fault.fix(owner),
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

/** Names the client of a session, unless that is `client` itself. */
function otherOwner(
  session: string | undefined,
  client: ClientLog,
  { ensemble }: Cluster,
): string | undefined {
  const id = parseSessionId(session ?? '');
  if (!id || client.sessions.some((own) => own.id === id)) return undefined;
  const name = ensemble.addresses.clientOf(formatSessionId(id));
  return name === client.name ? undefined : name;
}
