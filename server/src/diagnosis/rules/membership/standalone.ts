import { t } from '#translate';
import { dataFolders } from '../../../advice/data.ts';
import { dataProcedure, keepDataAdvice, resync } from '../../../advice/dataPlan.ts';
import type { Deployment } from '../../../advice/deployment.ts';
import { editServerLines } from '../../../advice/members.ts';
import { stop } from '../../../advice/restart.ts';
import type { Advice, Steps } from '../../../advice/step.ts';
import { type Cluster, isServing, type Server } from '../../../facts/cluster.ts';
import { lineOfRole, asEvidence } from '../../../facts/evidence.ts';
import { messagesOf } from '../../../facts/messages/messages.ts';
import { formatServerList, serverName } from '../../../facts/names.ts';
import { type StandaloneRun, standaloneRuns } from '../../../facts/state/roles/standalone.ts';
import { instant, shift } from '../../../log/instant.ts';
import type { OutageFinding, ProblemFinding, Rule } from '../../rule.ts';

export const standalone: Rule = {
  id: 'config-mismatch/standalone',
  kind: 'unknown',
  blocksJoining: true,
  needsRestart: true,
  doc: {
    title: 'A member of an ensemble runs standalone (split brain)',
    evidence:
      '`running in standalone mode` in the log of a server that was a member before, or that the logs or `zoo.cfg` of other servers list. Servers that are numbered alike and all run standalone are a problem too.',
    lookalike:
      'A server that was made standalone on purpose. The other servers then no longer run, or no longer list it.',
    fix: 'Writes that the server took meanwhile exist only there. Restore its `server.N` lines, and [resync](#resync) it, but only if the other servers have a quorum and the data. If all ran standalone, their data cannot be merged: keep copies, start the server with the data first and then one empty server, check the data, and only then start the rest.',
  },
  async whyNotJoined(outage, cluster) {
    const run = standaloneRuns(outage.server, cluster, outage).at(-1);
    return run && findingOf(outage.server, run, cluster);
  },
  async problems(cluster) {
    const problems: ProblemFinding[] = [];
    for (const server of cluster.servers) {
      const runs = standaloneRuns(server, cluster);
      const first = runs[0];
      const last = runs.at(-1);
      if (!first || !last) continue;
      const finding = await findingOf(server, first, cluster);
      const text = t(
        'Split brain: {0} ran in standalone mode although it belongs to an ensemble.',
        serverName(server),
      );
      problems.push({
        ...finding,
        sentences: [text],
        from: first.period.from,
        to: last.period.to,
        count: runs.length,
      });
    }
    return problems.length > 0 ? problems : allStandalone(cluster);
  },
};

/**
 * Reports servers that all ran standalone at the same time. With names that differ only by a number, they
 * were probably meant to be one ensemble.
 */
async function allStandalone(cluster: Cluster): Promise<ProblemFinding[]> {
  const { servers } = cluster;
  const runs = servers.flatMap((server) => {
    const period = server.periods.findLast(isServing);
    return period?.role === 'standalone' ? { server, period } : [];
  });
  const from = instant(Math.max(...runs.map(({ period }) => period.from)));
  const to = instant(Math.min(...runs.map(({ period }) => period.to)));
  if (runs.length < 2 || runs.length < servers.length || from >= to) return [];
  const lines = runs.map(async ({ server, period }) =>
    asEvidence(await lineOfRole(period, cluster), t('{0} started in standalone mode', serverName(server))),
  );
  return [
    {
      from,
      to,
      count: 1,
      certainty: 'possible',
      // If they are meant to be one ensemble, what was observed is the fault, whatever its cause.
      guess: {
        suspects: t('a zoo.cfg without the server.N lines, or servers that are meant to be separate'),
      },
      servers,
      label: t('All servers standalone'),
      sentences: [t('Each of {0} ran standalone with its own data.', formatServerList(servers))],
      fix: formEnsemble,
      evidence: await Promise.all(lines),
    },
  ];
}

/** A process logs why it runs standalone at most this long before it starts serving. */
const STARTING_MS = 30_000;

async function findingOf(
  server: Server,
  { period, lastMemberRole, availableOthers }: StandaloneRun,
  cluster: Cluster,
): Promise<OutageFinding> {
  const name = serverName(server);
  const starting = { from: shift(period.from, -STARTING_MS), to: period.from };
  const warning = (await messagesOf(server, ['standalone-for-want-of-quorum'], starting)).at(-1);
  return {
    // Without the other servers' logs, the ensemble may have been dissolved on purpose.
    certainty: availableOthers.length > 0 ? 'proven' : 'possible',
    guess: {
      label: t('Standalone mode'),
      verbPhrase: t('started in standalone mode instead of joining the ensemble'),
      suspects: t('lost server.N lines (split brain), or an intended change'),
    },
    servers: [server],
    label: t('Split brain (standalone)'),
    verbPhrase: t('started in standalone mode instead of joining the ensemble (split brain)'),
    ...(availableOthers.length > 0 && {
      detail: t('Its writes do not reach {0}.', formatServerList(availableOthers)),
    }),
    fix: (deployment) => [
      availableOthers.length === 0 &&
        t('Check whether the other servers still run and list {0}. If they do not, nothing is wrong.', name),
      rejoinSteps(deployment, server),
    ],
    evidence: [
      asEvidence(warning ?? (await lineOfRole(period, cluster)), t('{0} started in standalone mode', name)),
      lastMemberRole &&
        asEvidence(await lineOfRole(lastMemberRole, cluster), t('{0} was a member of the ensemble', name)),
    ],
  };
}

/**
 * Advises how to bring a standalone server back into its ensemble. Its data may be the only copy, so it is
 * emptied only if there is a quorum to sync from.
 */
function rejoinSteps(deployment: Deployment, server: Server): Steps {
  const name = serverName(server);
  const servers = [server];
  const last = server.periods.findLast((period) => period.role === 'standalone' || isServing(period));
  if (last?.role !== 'standalone') return keepDataAdvice(deployment, servers);
  return resync(
    deployment,
    servers,
    {
      note: t(
        'Writes that {0} took in standalone mode exist only there. Read out what you need first.',
        name,
      ),
    },
    editServerLines(
      deployment,
      servers,
      t('Restore the server.N lines of {0}, as the other servers have them.', name),
    ),
  );
}

/**
 * Advises how to turn standalone servers into an ensemble. The order matters: two empty servers would elect a
 * leader, which would wipe the data of the third.
 */
const formEnsemble: Advice = (deployment, servers) => [
  t('Go on only if they should be one ensemble.'),
  dataProcedure(
    deployment,
    [
      stop(deployment, 'all'),
      {
        text: t(
          'Give all the same server.N lines, and each its myid file. On all but the chosen server, move {0} aside.',
          dataFolders(deployment),
        ),
        risk: 'data',
        servers,
      },
      t(
        'Start the server with the data first, and then only as many empty ones as a majority needs. Check the data before you start the rest.',
      ),
    ],
    { note: t('Choose the server that has the data to keep. Their data cannot be merged.') },
  ),
];
