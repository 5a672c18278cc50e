import { t } from '@vscode/l10n';
import { enablePauseMonitor, recordNextTime } from '../../../advice/collect.ts';
import { askForFiles } from '../../../facts/attachments/missingFiles.ts';
import type { Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import { serverName } from '../../../facts/names.ts';
import { allServers } from '../../../facts/roles/leaders.ts';
import type { Finding, Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

export const lostConnection: Rule = {
  id: 'unknown/lost-connection',
  kind: 'unknown',
  doc: {
    title: 'A server lost its leader or its followers',
    evidence: 'The connection ended, and no other rule applies.',
    fix: 'Add the complete server logs and the GC logs of both ends. [Collect evidence](#collect-evidence) for the next time: the pause monitor logs freezes, and a script records packets and kernel messages.',
  },
  whyDown(outage, cluster) {
    const { server, lostRole, dropout } = outage;
    const { lost, leader } = leaderLinkOf(outage, cluster);
    const { leader: leaderId, keptLeading } = cluster.followedLeaders.get(lostRole) ?? {};
    const isLeader = lostRole.role === 'leading';
    const reason = isLeader ? undefined : /java\.lang\.\w{0,60}Exception: (.+)/.exec(lost?.text ?? '')?.[1];
    const peers = allServers(cluster).filter((other) => other !== server);
    const isOtherEnd = (peer: Server): boolean =>
      isLeader || peer === leader || (leaderId !== undefined && peer.myid === leaderId);
    const involved = [server, ...(peers.some(isOtherEnd) ? peers.filter(isOtherEnd) : peers)];
    const verbPhrase = isLeader
      ? t('lost its followers')
      : dropout?.isConnectFailed
        ? t('could not connect to the leader')
        : reason === undefined
          ? t('lost the connection to the leader')
          : t('disconnected from the leader ({0})', reason);
    const finding: Finding = {
      certainty: 'possible',
      isSymptom: true,
      servers: [],
      label: isLeader ? t('Leader lost') : t('Dropped out'),
      verbPhrase,
      fix: (deployment) => [
        askForFiles(involved, 'gc', {
          outage,
          cluster,
          hasUnknownPeers: involved.length === 1 && cluster.servers.length < 2,
        }),
        enablePauseMonitor(deployment, involved),
        recordNextTime(deployment, involved),
      ],
      evidence: [
        troubleEvidence(lost, cluster) ??
          asEvidence(dropout?.line, t('{server} {did}', { server: serverName(server), did: verbPhrase })),
      ],
    };
    if (leaderId === undefined || !keptLeading)
      return { ...finding, isEffect: true, ...(reason !== undefined && { label: t('Disconnected') }) };
    return {
      ...finding,
      servers: [server],
      verbPhrase: t('lost the connection to server {0}, which remained the leader', leaderId),
    };
  },
};
