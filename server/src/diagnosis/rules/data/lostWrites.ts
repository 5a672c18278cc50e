import { t } from '@vscode/l10n';
import { backUp } from '../../../advice/data.ts';
import { isStandalone, serversOf } from '../../../advice/deployment.ts';
import { checkServing } from '../../../advice/restart.ts';
import { type Advice, sentences } from '../../../advice/step.ts';
import { readZxid } from '../../../cluster/ids.ts';
import type { Server } from '../../../facts/cluster.ts';
import { type Evidence, asEvidence } from '../../../facts/evidence.ts';
import { capitalised, formatServerList, serverName } from '../../../facts/names.ts';
import { nextServing } from '../../../facts/roles/periods.ts';
import { type ZxidPosition, type Rollback, rollbacksOf } from '../../../facts/storage/lostWrites.ts';
import type { Rule } from '../../rule.ts';

export const lostWrites: Rule = {
  id: 'data-damaged/lost-writes',
  kind: 'crashed',
  doc: {
    title: 'Committed writes were lost',
    evidence:
      "A server leads, or runs standalone, from a lower zxid than it had committed before. Or it takes over a leader's data that ends before that zxid (`Truncating log to get in sync with the leader`, a DIFF or a snapshot). The resync of one emptied server and the truncation of uncommitted proposals lose nothing, and are not reported.",
    fix: 'Keep stopped servers stopped, and copy `version-2` on every server. Check that `dataDir` is unchanged and on a persistent volume. To get the data back, stop all servers and give each the same backup. Then restart the clients.',
  },
  async problems(cluster) {
    const rollbacks = await rollbacksOf(cluster);
    const [first, last] = [rollbacks[0], rollbacks.at(-1)];
    if (!first || !last) return [];
    const ownRollbacks = rollbacks.filter(({ source }) => source === 'own');
    const main = ownRollbacks[0] ?? first;
    const truncated = rollbacks.filter(({ resumed }) => resumed.line.kind === 'truncating-log');
    const servers = serversIn(rollbacks);
    const notRejoined = cluster.servers.filter(
      (server) => !servers.includes(server) && !nextServing(server, first.resumed.line.at),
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
          t('Committed data was lost.'),
          rollbackText(main),
          main.source === 'own' &&
            truncated.length > 0 &&
            t(
              '{0} then discarded the newer data to follow the leader.',
              capitalised(formatServerList(serversIn(truncated))),
            ),
        ),
        fix: recoveryFix(notRejoined),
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

/**
 * Advice to get lost data back. `notRejoined` are the servers that have not joined since the loss, and so may
 * still have the data.
 */
const recoveryFix =
  (notRejoined: readonly Server[]): Advice =>
  (deployment) => {
    const all = serversOf(deployment.members);
    const backupStep = backUp(deployment, all);
    return [
      notRejoined.map((server) =>
        t(
          'If {0} has not joined since, keep it stopped. It may have the only copy of the data, and discards that when it joins.',
          serverName(server),
        ),
      ),
      {
        ...backupStep,
        text: sentences(
          backupStep.text,
          t('Older snapshots in it may still have the data, until they are purged.'),
        ),
      },
      t(
        'Unless this was an intended reset or restore, find out why the data was missing: a volume that is not persistent or not mounted, a changed dataDir or dataLogDir, or deleted files.',
      ),
      {
        text: isStandalone(deployment)
          ? t(
              'To get the data back, stop the server, replace version-2 with the newest copy from before the loss, and start it. Writes since that copy are lost.',
            )
          : t(
              'To get the data back, stop all servers, replace version-2 on each with the same newest copy from before the loss, and only then start them. This is an outage, and writes since that copy are lost.',
            ),
        risk: 'data',
        servers: all,
      },
      t('Restart the clients. One that has seen a newer zxid than the servers have is refused.'),
      checkServing(deployment, 'all'),
    ];
  };
