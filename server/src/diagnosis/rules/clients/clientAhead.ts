import { t } from '#translate';
import { restoreBeforeClients } from '../../../advice/clients.ts';
import { verifyLogsAreClean } from '../../../advice/inspect.ts';
import { type Message, messagesOf } from '../../../facts/messages/messages.ts';
import { capitalised, formatServerList } from '../../../facts/names.ts';
import { type ClientLog, clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { isDataBack, reasonBesideLosses } from '../../../facts/storage/emptied.ts';
import {
  isOfStandalone,
  isUsualLag,
  outlastsLag,
  reasonForRefusals,
  type RefusalReason,
} from '../../../facts/storage/refusals.ts';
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
import { explainHarmlessRefusal } from './refusalTexts.ts';

const GRAVEST_FIRST: readonly RefusalReason[] = ['missing-data', 'lag', 'new-epoch'];

export const clientAhead: ExcerptRule = {
  id: 'newer-zxid/client-ahead',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'A client is ahead of the servers',
    evidence:
      '`Refusing session … as it has seen zxid`, again and again for the same client, or on a server that is standalone or has no data. A single refusal by a lagging follower is normal.',
    lookalike:
      'A zxid that ends in `00000000` is the start of an epoch, and no write. Healthy followers refuse it until the first write after an election. A single follower that is behind in the same epoch may only lag. In both cases, the answer says so and advises no restore.',
    fix: 'Restart no client until the data is [restored](#restore), or known not to be needed. Then restart those that are still refused.',
  },
  async problems(cluster) {
    const allRefusals = await collectMessages(cluster, (server) =>
      messagesOf(server, ['client-ahead-of-server']),
    );
    const stuck = byClient(allRefusals?.all ?? []).filter(isStuck);
    if (stuck.length === 0) return [];
    const loss = await findDataLoss(cluster);
    const reasons = new Map<readonly Message[], RefusalReason>();
    for (const series of stuck) reasons.set(series, await reasonBesideLosses(series, cluster));
    const problems: ProblemFinding[] = [];
    for (const [reason, group] of Map.groupBy(stuck, (series) => reasons.get(series))) {
      const all = group.flat().sort((a, b) => a.at - b.at);
      const refusals = messageGroupOf(all, allRefusals?.isSample === true);
      if (refusals && reason)
        problems.push(describe(refusals, reason, loss, await isDataBack(all), clientsOf(cluster)));
    }
    return problems;
  },
  async inExcerpt(server) {
    const all = await messagesOf(server, ['client-ahead-of-server']);
    const byReason = Map.groupBy(byClient(all.filter((refusal) => !isUsualLag(refusal))), reasonForRefusals);
    const reason = GRAVEST_FIRST.find((candidate) => byReason.has(candidate));
    const refusals =
      reason && messageGroupOf((byReason.get(reason) ?? []).flat().sort((a, b) => a.at - b.at));
    return refusals && describe(refusals, reason);
  },
};

const byClient = (refusals: readonly Message[]): Message[][] => [
  ...Map.groupBy(
    refusals,
    (refusal) => `${clientAddressOf(refusal)} ${refusal.fields['clientZxid']}`,
  ).values(),
];

function describe(
  refusals: MessageGroup,
  reason: RefusalReason,
  loss?: ProblemFinding,
  isBack = false,
  clients: readonly ClientLog[] = [],
): ProblemFinding {
  const { names, ...subject } = describeClients(refusals.all, clients);
  const addressCount = valuesByFrequency(refusals.all, clientAddressOf).length;
  const { clientZxid = '', lastZxid = '' } = refusals.first.fields;
  const harmless = explainHarmlessRefusal(reason, refusals.first);
  const fateOfData = isBack
    ? t('A later start loaded that data again.')
    : t('The server probably lost its data, or the client comes from another ensemble.');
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
      harmless?.text ?? fateOfData,
    ],
    fix(deployment) {
      if (harmless) return harmless.steps;
      return isBack
        ? t('Find out why the server started without its data.')
        : [restoreBeforeClients(loss?.fix(deployment, loss.servers)), verifyLogsAreClean()];
    },
  };
}

/** Whether a client may never get in: it keeps being refused, or the server is standalone or has no data. */
function isStuck(refusals: readonly Message[]): boolean {
  if (outlastsLag(refusals) || refusals.some(isOfStandalone)) return true;
  const isEmpty = refusals.some(({ fields }) => fields['lastZxid'] === '0x0');
  return isEmpty && reasonForRefusals(refusals) === 'missing-data';
}
