import { t } from '@vscode/l10n';
import { restoreBeforeClients } from '../../../advice/clients.ts';
import { verifyLogsAreClean } from '../../../advice/inspect.ts';
import { type Message, messagesOf } from '../../../facts/messages/messages.ts';
import { capitalised, formatServerList } from '../../../facts/names.ts';
import { type ClientLog, clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { isDataBack, outlastsLag } from '../../../facts/storage/emptied.ts';
import { listsBy } from '../../../log/listsBy.ts';
import type { ExcerptRule } from '../../excerptRule.ts';
import { findDataLoss } from '../data/lostWrites.ts';
import {
  collectMessages,
  problemFields,
  type MessageGroup,
  messageGroupOf,
  valuesByFrequency,
} from '../../repeats.ts';
import type { ProblemFinding } from '../../rule.ts';
import { clientAddressOf, describeClients } from './clientNames.ts';

/** The number of transactions by which a follower may lag. */
const MAX_LAG_TRANSACTIONS = 1_000n;

export const clientAhead: ExcerptRule = {
  id: 'newer-zxid/client-ahead',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'A client is ahead of the servers',
    evidence:
      '`Refusing session … as it has seen zxid`, again and again for the same client, or on a server without data. A single refusal by a lagging follower is normal.',
    fix: 'Restart no client until the data is [restored](#restore), or known not to be needed. Then restart those that are still refused.',
  },
  async problems(cluster) {
    const allRefusals = await collectMessages(cluster, (server) =>
      messagesOf(server, ['client-ahead-of-server']),
    );
    const byClient = listsBy(
      allRefusals?.all ?? [],
      (refusal) => `${clientAddressOf(refusal)} ${refusal.fields['clientZxid']}`,
    );
    const stuck = [...byClient.values()].filter(isStuck).flat();
    const refusals = messageGroupOf(
      stuck.sort((a, b) => a.at - b.at),
      allRefusals?.isSample === true,
    );
    return refusals
      ? [describe(refusals, await findDataLoss(cluster), await isDataBack(stuck), clientsOf(cluster))]
      : [];
  },
  async inExcerpt(server) {
    const all = await messagesOf(server, ['client-ahead-of-server']);
    const refusals = messageGroupOf(all.filter(isFarAhead));
    return refusals && describe(refusals);
  },
};

function describe(
  refusals: MessageGroup,
  loss?: ProblemFinding,
  isBack = false,
  clients: readonly ClientLog[] = [],
): ProblemFinding {
  const { names, ...subject } = describeClients(refusals.all, clients);
  const addressCount = valuesByFrequency(refusals.all, clientAddressOf).length;
  const { clientZxid = '', lastZxid = '' } = refusals.first.fields;
  return {
    ...problemFields(refusals, t('a client that is ahead of the server was refused')),
    ...subject,
    ...(addressCount > 1 && { subject: t('{0} addresses', addressCount) }),
    certainty: 'proven',
    label: t('Client ahead of the server'),
    sentences: [
      t(
        '{0} refused {1}, because the client has seen a newer zxid ({2}) than the server has ({3}).',
        capitalised(formatServerList(refusals.servers)),
        names,
        clientZxid,
        lastZxid,
      ),
      isBack
        ? t('A later start loaded that data again.')
        : t('The server probably lost its data, or the client comes from another ensemble.'),
    ],
    fix: (deployment) =>
      isBack
        ? t('Find out why the server started without its data.')
        : [restoreBeforeClients(loss?.fix(deployment, loss.servers)), verifyLogsAreClean()],
  };
}

/** Whether a client will never get in: the server has no data, or keeps refusing it. */
const isStuck = (refusals: readonly Message[]): boolean =>
  refusals.some(({ fields }) => fields['lastZxid'] === '0x0') || outlastsLag(refusals);

/**
 * Whether a client is further ahead than lag explains. A serving follower lags by a few transactions, never
 * by an epoch.
 */
const isFarAhead = ({ fields: { clientZxid = 0, lastZxid = 0 } }: Message): boolean =>
  BigInt(clientZxid) >> 32n > BigInt(lastZxid) >> 32n ||
  BigInt(clientZxid) - BigInt(lastZxid) > MAX_LAG_TRANSACTIONS;
