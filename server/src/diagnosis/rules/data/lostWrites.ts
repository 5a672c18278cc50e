import { t } from '@vscode/l10n';
import { recoverLostData } from '../../../advice/dataPlan.ts';
import { sentences } from '../../../advice/step.ts';
import { readZxid } from '../../../cluster/ids.ts';
import { type Cluster, isServing, type Server } from '../../../facts/cluster.ts';
import { type Evidence, asEvidence } from '../../../facts/evidence.ts';
import { capitalised, formatServerList, serverName } from '../../../facts/names.ts';
import { directoriesAt, isTemporary } from '../../../facts/setup/installation.ts';
import {
  type ZxidPosition,
  type Rollback,
  findOutvotedData,
  rollbacksOf,
  standaloneRunOf,
} from '../../../facts/storage/lostWrites.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';

export const lostWrites: Rule = {
  id: 'data-damaged/lost-writes',
  kind: 'crashed',
  doc: {
    title: 'Committed writes were lost',
    evidence:
      "A server leads, or runs standalone, from a lower zxid than it had committed before. Or it takes over a leader's data that ends before that zxid (`Truncating log to get in sync with the leader`, a DIFF or a snapshot). The resync of one emptied server and the truncation of uncommitted proposals lose nothing, and are not reported.",
    lookalike:
      'Proposals that were never committed. A server that gives up newer transactions is reported, as a possible loss, only if a server with replaced data helped to elect the leader.',
    fix: '[Recover the data](#recover-lost-data) from a server that has not joined since, from the former `dataDir`, or from a backup. Keep `dataDir` on a persistent volume, and out of `/tmp`.',
  },
  async problems(cluster) {
    const rollbacks = await rollbacksOf(cluster);
    const [first, last] = [rollbacks[0], rollbacks.at(-1)];
    if (!first || !last) return possibleLoss(cluster);
    const ownRollbacks = rollbacks.filter(({ source }) => source === 'own');
    const main = ownRollbacks[0] ?? first;
    const truncated = rollbacks.filter(({ resumed }) => resumed.line.kind === 'truncating-log');
    const servers = serversIn(rollbacks);
    const { text, formerDirectory } = await explainLoss(main);
    const isBeforeEnsemble = rollbacks.every(
      ({ committed: { line }, resumed }) =>
        standaloneRunOf(resumed.line) && line.server.periods.findLast(isServing)?.role !== 'standalone',
    );
    return [
      {
        certainty: 'proven',
        from: first.resumed.line.at,
        to: last.resumed.line.at,
        count: Math.max(1, ownRollbacks.length),
        servers,
        label: t('Data lost'),
        text: sentences(
          text,
          rollbackText(main),
          main.source === 'own' &&
            truncated.length > 0 &&
            t(
              '{0} then discarded the newer data to follow the leader.',
              capitalised(formatServerList(serversIn(truncated))),
            ),
        ),
        fix: (deployment) =>
          isBeforeEnsemble
            ? t(
                'That was while the server ran standalone. It has joined an ensemble since, so leave the data as it is.',
              )
            : recoverLostData(
                deployment,
                main.committed.zxid,
                rollbacks.length === servers.length ? formerDirectory : undefined,
              ),
        evidence: [...evidenceOf(main), evidenceOf(truncated[0] ?? main)[0]],
      },
    ];
  },
};

const serversIn = (rollbacks: readonly Rollback[]): Server[] =>
  [...new Set(rollbacks.map(({ resumed }) => resumed.line.server))].sort(
    (a, b) => (a.myid ?? 0) - (b.myid ?? 0),
  );

const zxidOf = ({ zxid }: ZxidPosition): string => readZxid(zxid).zxid;

function rollbackText({ committed, resumed, source }: Rollback): string {
  const name = capitalised(serverName(resumed.line.server));
  const [committedZxid, resumedZxid] = [zxidOf(committed), zxidOf(resumed)];
  if (source === 'leader')
    return t(
      "{0} had reached at least zxid {1}, but took over a leader's data that ends at {2}.",
      name,
      committedZxid,
      resumedZxid,
    );
  const isEmpty = resumed.zxid === 0n;
  if (resumed.line.kind === 'vote-proposed')
    return isEmpty
      ? t(
          '{0} had reached at least zxid {1}, but became the leader with an empty database.',
          name,
          committedZxid,
        )
      : t(
          '{0} had reached at least zxid {1}, but became the leader with data that ends at {2}.',
          name,
          committedZxid,
          resumedZxid,
        );
  return isEmpty
    ? t('{0} had reached at least zxid {1}, but restarted with an empty database.', name, committedZxid)
    : t(
        '{0} had reached at least zxid {1}, but restarted with data that ends at {2}.',
        name,
        committedZxid,
        resumedZxid,
      );
}

function evidenceOf({ committed, resumed }: Rollback): (Evidence | undefined)[] {
  const name = serverName(resumed.line.server);
  return [
    asEvidence(resumed.line, t('{0} went back to zxid {1}', name, zxidOf(resumed))),
    asEvidence(committed.line, t('{0} had reached zxid {1}', name, zxidOf(committed))),
  ];
}

/** Says why the data was missing, if the directories of the two runs show that. */
async function explainLoss({
  committed,
  resumed,
}: Rollback): Promise<{ text: string; formerDirectory?: string }> {
  const { server } = resumed.line;
  const before = await directoriesAt(server, committed.line.at);
  const after = await directoriesAt(server, resumed.line.at);
  const changed = (['dataDir', 'dataLogDir'] as const).filter(
    (key) => before[key] && after[key] && before[key] !== after[key],
  );
  const [key] = changed;
  if (key)
    return {
      text: t(
        'Committed data was lost when {0} changed from {1} to {2}.',
        key,
        quoteLog(before[key] ?? ''),
        quoteLog(after[key] ?? ''),
      ),
      formerDirectory: changed.map((name) => `${name}=${quoteLog(before[name] ?? '')}`).join(t(', ')),
    };
  return {
    text:
      resumed.zxid === 0n && isTemporary(after.dataDir)
        ? t('Committed data was lost, possibly because dataDir is in /tmp, which the system clears.')
        : t('Committed data was lost.'),
  };
}

async function possibleLoss(cluster: Cluster): Promise<ProblemFinding[]> {
  const outvoted = await findOutvotedData(cluster);
  if (!outvoted) return [];
  const { loser, winner, replaced } = outvoted;
  const { server, at } = loser.line;
  return [
    {
      certainty: 'possible',
      from: at,
      to: at,
      count: 1,
      servers: [server],
      label: t('Data lost'),
      text: t(
        '{0} discarded transactions that were possibly committed. It had reached zxid {1}, but the leader was elected with {2}, after {3} had lost or failed to load its data.',
        capitalised(serverName(server)),
        zxidOf(loser),
        zxidOf(winner),
        serverName(replaced),
      ),
      fix: () => [
        t(
          'Copy version-2 on {0} to another disk now. Its transaction logs may still have those writes.',
          serverName(server),
        ),
        t(
          'Open those transaction logs, and read what follows zxid {0}. Have the applications repeat the writes that are still missing. A restore would lose all writes since.',
          zxidOf(winner),
        ),
      ],
      evidence: [loser, winner].map((vote) =>
        asEvidence(vote.line, t('{0} had reached zxid {1}', serverName(vote.line.server), zxidOf(vote))),
      ),
    },
  ];
}
