import { t } from '@vscode/l10n';
import { backUp, compareData } from '../../../advice/data.ts';
import { stop } from '../../../advice/restart.ts';
import { formatVersion } from '../../../cluster/version.ts';
import { type Message, messagesOf } from '../../../facts/messages/messages.ts';
import { capitalised, formatServerList, serverName } from '../../../facts/names.ts';
import { versionOf } from '../../../facts/setup/versions.ts';
import { collectMessages, problemFields, messageGroupOf } from '../../repeats.ts';
import type { Rule } from '../../rule.ts';

export const logsIgnored: Rule = {
  id: 'data-damaged/logs-ignored',
  kind: 'crashed',
  doc: {
    title: 'Version 3.5.6 started empty, although it has transaction logs',
    evidence:
      '`This should only be allowed during upgrading` on 3.5.6, on a standalone server or on most servers of an ensemble. A single member syncs from its leader instead.',
    lookalike:
      'The same warning on a single member or on 3.5.7 and later, where no data is lost. The version and the number of servers decide.',
    fix: 'Stop the server at once, and copy `version-2`. Start 3.5.7 or later on a backup from before that start.',
  },
  async problems(cluster) {
    const warnings = await collectMessages(cluster, (server) => messagesOf(server, ['snapshot-missing']));
    const affected: Message[] = [];
    for (const warning of warnings?.all ?? []) {
      const version = await versionOf(warning.server, cluster, warning.at);
      if (version && formatVersion(version) === '3.5.6') affected.push(warning);
    }
    const starts = messageGroupOf(affected);
    if (!starts) return [];
    const { first, servers } = starts;
    const isStandalone = first.server.periods.some(({ role }) => role === 'standalone');
    if (!isStandalone && servers.length <= Math.max(cluster.voters, 3) / 2) return [];
    return [
      {
        ...problemFields(starts, t('{0} found no snapshot', serverName(first.server))),
        certainty: 'likely',
        label: t('Started without data'),
        text: t(
          '{0} started without the data in the transaction logs.',
          capitalised(formatServerList(servers)),
        ),
        fix: (deployment) => [
          t(
            'Check whether the znodes from before that start are missing. If they are, go on at once: new writes can overwrite the old transaction log.',
          ),
          stop(deployment, servers),
          backUp(deployment, servers),
          {
            text: t(
              'Install 3.5.7 or later, put back version-2 from a backup made before that start, and start with snapshot.trust.empty=true. Writes since that backup are lost.',
            ),
            risk: 'data',
          },
          compareData(deployment, servers),
        ],
      },
    ];
  },
};
