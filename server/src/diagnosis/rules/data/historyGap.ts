import { t } from '#translate';
import { reconcile } from '../../../advice/dataPlan.ts';
import type { Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { messagesOf } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import { lastExplainedError, lastRunIn } from '../../../facts/state/outages/explainedErrors.ts';
import { onsetOf } from '../../../facts/state/outages/failures.ts';
import type { Interval } from '../../../log/instant.ts';
import { serverSentence } from '../../errorRule.ts';
import { collectMessages, problemFields } from '../../repeats.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

const KINDS = ['sync-proposal-gap', 'proposal-cache-out-of-order'] as const;

export const historyGap: Rule = {
  id: 'data-damaged/history-gap',
  kind: 'unknown',
  losesData: true,
  doc: {
    title: 'The history of transactions has a gap',
    evidence:
      '`DIFF sync got proposal …, last queued …` or `Committed proposal cached out of order` (3.9.4 and later).',
    fix: 'The server that logs this may have the better data. [Reconcile](#reconcile) the servers.',
  },
  // A sync comes after an outage has begun, so it is not its cause.
  whyDown: (outage) => findGap(outage.server, onsetOf(outage), ['proposal-cache-out-of-order']),
  whyNotJoined: (outage) => findGap(outage.server, lastRunIn(outage.server, outage)),
  async problems(cluster) {
    const gaps = await collectMessages(cluster, (server) => messagesOf(server, KINDS));
    const finding = gaps && (await findGap(gaps.first.server, { from: gaps.first.at, to: gaps.first.at }));
    if (!gaps || !finding) return [];
    const sentences = [serverSentence(serverName(gaps.first.server), finding.verbPhrase), finding.detail];
    return [{ ...finding, ...problemFields(gaps, finding.label), sentences }];
  },
};

async function findGap(
  server: Server,
  span: Interval,
  kinds: readonly (typeof KINDS)[number][] = KINDS,
): Promise<OutageFinding | undefined> {
  const error = await lastExplainedError(server, span, kinds);
  if (!error) return undefined;
  const verbPhrase = t('found a gap in the history of transactions');
  return {
    certainty: 'proven',
    servers: [server],
    label: t('Gap in the transactions'),
    verbPhrase,
    detail: error.meaning,
    fix: (deployment) => reconcile(deployment),
    evidence: [asEvidence(error, t('{server} {did}', { server: serverName(server), did: verbPhrase }))],
  };
}
