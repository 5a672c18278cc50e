import { t } from '#translate';
import { commonValue } from '../../../advice/deployment.ts';
import { verifyLogsAreClean } from '../../../advice/inspect.ts';
import { hostArg, pathArg, shell } from '../../../advice/shell.ts';
import { messagesOf } from '../../../facts/messages/messages.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import { collectMessages, problemFields, type MessageGroup, messageGroupOf } from '../../repeats.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';

const HARD_QUOTA = /Quota exceeded: (.+) \[current \w+=\d+, hard(Count|Byte)Limit=(\d+)\]/;

export const quotaExceeded: Rule = {
  id: 'client-request/quota',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'A hard quota refuses writes',
    evidence: '`Quota exceeded` with a `hardCountLimit` or `hardByteLimit`. A soft quota only warns.',
    fix: 'Have the application delete what it no longer needs under that path, or raise the quota with `setquota -N` or `-B`. No restart is needed.',
  },
  async problems(cluster) {
    const refusals = await collectMessages(
      cluster,
      (server) => messagesOf(server, ['quota-exceeded']),
      ({ text }) => HARD_QUOTA.test(text),
    );
    if (!refusals) return [];
    return [...Map.groupBy(refusals.all, ({ text }) => HARD_QUOTA.exec(text)?.[1]).values()].flatMap(
      (lines) => {
        const pathRepeats = messageGroupOf(lines, refusals.isSample);
        return pathRepeats ? describeQuota(pathRepeats) : [];
      },
    );
  },
};

function describeQuota(refusals: MessageGroup): ProblemFinding {
  const [, path = '', unit, limit = ''] = HARD_QUOTA.exec(refusals.last.text) ?? [];
  const isCount = unit === 'Count';
  return {
    ...problemFields(refusals, t('a write was refused')),
    certainty: 'proven',
    subject: path,
    label: t('Quota exceeded'),
    sentences: [
      isCount
        ? t('Writes under {0} were refused at its hard quota of {1} znodes.', quoteLog(path), limit)
        : t('Writes under {0} were refused at its hard quota of {1} bytes.', quoteLog(path), limit),
    ],
    fix: (deployment, servers) => [
      {
        text: t('Compare the quota of {0} with its usage.', quoteLog(path)),
        command: commonValue(
          deployment,
          servers,
          ({ client }) =>
            shell`zkCli.sh -server ${hostArg(client?.host)}:${client?.port} listquota ${pathArg(path)}`,
        ),
      },
      t(
        'Have the application delete what it no longer needs there, or raise the quota with {0}. No restart is needed.',
        isCount ? 'setquota -N' : 'setquota -B',
      ),
      verifyLogsAreClean(),
    ],
  };
}
