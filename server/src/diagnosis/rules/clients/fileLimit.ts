import { t } from '#translate';
import { formatTargets } from '../../../advice/deployment.ts';
import { listConnections } from '../../../advice/inspect.ts';
import { restart } from '../../../advice/restart.ts';
import type { Advice } from '../../../advice/step.ts';
import type { Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { type Message, messagesWith } from '../../../facts/messages/messages.ts';
import { capitalised, formatServerList, serverName } from '../../../facts/names.ts';
import { isOnlySuspected } from '../../../facts/peers/joinLog.ts';
import { NEAR_MS } from '../../../facts/state/outages/failures.ts';
import { type Interval, shift } from '../../../log/instant.ts';
import { collectMessages, problemFields } from '../../repeats.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

const ERROR_TEXT = 'Too many open files';

export const fileLimit: Rule = {
  id: 'file-limit/open-files',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'The process reached its limit of open files',
    evidence: '`Too many open files`, when it accepts a connection or opens a file.',
    fix: 'Raise `ulimit -n` (`LimitNOFILE` in systemd), and [restart](#restart) the server. `ss -tn` shows whether a client leaks connections.',
  },
  whyDown: ({ server, from }) =>
    findFileLimitIn(server, { from: shift(from, -server.timeoutMs), to: shift(from, NEAR_MS) }),
  async whyNotJoined(outage) {
    const finding = await findFileLimitIn(outage.server, outage);
    // Refused clients alone do not show that the server was unavailable.
    return isOnlySuspected(outage) && finding?.certainty !== 'proven' ? undefined : finding;
  },
  async problems(cluster) {
    const errors = await collectMessages(cluster, (server) => messagesWith(server, ERROR_TEXT));
    if (!errors) return [];
    const names = formatServerList(errors.servers);
    return [
      {
        ...problemFields(errors, t('{0} reached its limit of open files', serverName(errors.first.server))),
        certainty: 'proven',
        label: t('Too many open files'),
        sentences: [
          errors.all.some((error) => isRefusedClient(error) || /accept/i.test(error.text))
            ? t(
                '{0} reached the limit of open files, and could not accept new connections.',
                capitalised(names),
              )
            : t('{0} reached the limit of open files.', capitalised(names)),
        ],
        fix: fileLimitFix,
      },
    ];
  },
};

/**
 * Whether an error occurred while accepting a client: in 3.5 and later, in the NIO loop of 3.4, or in Netty.
 */
const isRefusedClient = ({ kind, text }: Message): boolean =>
  kind === 'too-many-open-files' ||
  /^(?:Ignoring exception$|Failed to accept a connection|An exceptionCaught\(\) event was fired)/.test(text);

async function findFileLimitIn(server: Server, span: Interval): Promise<OutageFinding | undefined> {
  const errors = await messagesWith(server, ERROR_TEXT, span);
  if (errors.length === 0) return undefined;
  // Refused clients do not take a server out of the quorum, but any other failure may.
  const fatal = errors.find((error) => !isRefusedClient(error));
  const name = serverName(server);
  return {
    certainty: fatal ? 'proven' : 'possible',
    // The limit needs a repair even if it did not take the server out.
    guess: { verbPhrase: t('was out while it was at its limit of open files') },
    servers: [server],
    label: t('Too many open files'),
    verbPhrase: t('failed because it reached its limit of open files'),
    fix: fileLimitFix,
    evidence: [asEvidence(fatal ?? errors[0], t('{0} reached its limit of open files', name), errors.length)],
  };
}

/** Advice to raise the limit. The connections are listed first, because the restart closes them. */
export const fileLimitFix: Advice = (deployment, servers) => [
  listConnections(deployment, servers),
  {
    text: t(
      'Raise the limit of open files on {0} (ulimit -n, or LimitNOFILE in systemd).',
      formatTargets(deployment, servers),
    ),
    servers,
  },
  restart(deployment, servers),
];
