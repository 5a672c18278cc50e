import { t } from '#translate';
import { asEvidence } from '../../../facts/evidence.ts';
import { ALL_TIME } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import {
  type ExplainedError,
  lastExplainedError,
  lastRejectionOf,
  lastRunIn,
} from '../../../facts/state/outages/explainedErrors.ts';
import { onsetOf } from '../../../facts/state/outages/failures.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import { serverSentence } from '../../errorRule.ts';
import type { ExcerptRule } from '../../excerptRule.ts';
import type { OutageFinding } from '../../rule.ts';

export const loggedError: ExcerptRule = {
  id: 'unknown/logged-error',
  kind: 'unknown',
  doc: {
    title: 'A known error stops a server',
    evidence:
      'A [known message](zookeeper-messages.md) with which a server gives up its start, a sync or its role, such as `Missing signature`, and no other rule applies.',
    fix: "The answer says what the message means. Read the lines before it, and search ZooKeeper's issue tracker for it and your version.",
  },
  async whyDown(outage) {
    // An error after the role was lost belongs to an attempt to rejoin.
    const error = await lastExplainedError(outage.server, {
      from: onsetOf(outage).from,
      to: outage.stall ? outage.to : outage.lostRole.to,
    });
    return error && describe(error);
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const run = lastRunIn(server, outage);
    const error = await lastExplainedError(server, run);
    if (error) return describe(error);
    const rejection = await lastRejectionOf(server, run, cluster);
    return (
      rejection && {
        ...describe(rejection),
        servers: [server],
        verbPhrase: t('could not sync with the leader'),
      }
    );
  },
  async inExcerpt(server) {
    const error = await lastExplainedError(server, ALL_TIME);
    if (!error) return undefined;
    const { verbPhrase, ...finding } = describe(error);
    const sentences = [serverSentence(serverName(server), verbPhrase), error.meaning];
    return { ...finding, sentences, from: error.at, to: error.at, count: 1 };
  },
};

const MAX_QUOTE_LENGTH = 160;

function describe(error: ExplainedError): OutageFinding {
  const name = serverName(error.server);
  return {
    certainty: 'proven',
    isSymptom: true,
    servers: [error.server],
    label: t('Server error'),
    verbPhrase: t('logged {0}', quoteLog(error.text.trim().slice(0, MAX_QUOTE_LENGTH))),
    detail: error.meaning,
    fix: () =>
      t(
        "Read that error and the lines before it in the log of {0}, and search ZooKeeper's issue tracker for it and your version.",
        name,
      ),
    evidence: [asEvidence(error, t('Server error'))],
  };
}
