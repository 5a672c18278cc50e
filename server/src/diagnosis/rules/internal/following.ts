import { t } from '#translate';
import type { Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import type { Message } from '../../../facts/messages/messages.ts';
import { capitalised, formatServerList, serverName } from '../../../facts/names.ts';
import { persists } from '../../../facts/peers/joinLog.ts';
import { significantDefects, isDefect } from '../../../facts/state/outages/defects.ts';
import {
  errorsAtOnset,
  errorsDuring,
  type FatalError,
  withReason,
} from '../../../facts/state/outages/fatalErrors.ts';
import { describeError } from '../../errorRule.ts';
import { collectMessages, problemFields } from '../../repeats.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

const isLeaderLoss = ({ kind }: Message): boolean => kind === 'learner-lost-leader';

export const followingError: Rule = {
  id: 'internal-error/following',
  kind: 'crashed',
  doc: {
    title: 'An internal error ends the attempt to follow the leader',
    evidence:
      '`Exception when following the leader` with a `NullPointerException` or a similar error, and not with one of the connection. A brief retry during an outage with another cause is not reported.',
    fix: "See the [known bugs](#known-bugs), or search ZooKeeper's issue tracker for the first frames of the stack trace.",
  },
  async whyDown(outage) {
    const losses = (await errorsAtOnset(outage)).filter(isLeaderLoss);
    // Only the first loss began the outage. The others ended attempts to rejoin.
    return losses[0] && isDefect(losses[0]) ? findingOf(losses.filter(isDefect), outage.server) : undefined;
  },
  async whyNotJoined(outage) {
    const losses = (await errorsDuring(outage)).filter(isLeaderLoss);
    const errors = losses.filter(isDefect);
    // If the last attempt failed differently, these errors are not what kept the server from joining.
    return errors.at(-1) === losses.at(-1) && persists(errors, outage)
      ? findingOf(errors, outage.server)
      : undefined;
  },
  async problems(cluster) {
    const errors = await collectMessages(cluster, significantDefects);
    if (!errors) return [];
    return [
      {
        ...problemFields(errors, t('an attempt to follow the leader failed')),
        certainty: 'proven',
        label: t('Internal error'),
        sentences: [
          t('{0} {1}.', capitalised(formatServerList(errors.servers)), verbPhrase()),
          describeError(withReason(errors.first).reason),
        ],
        fix: searchIssueTracker,
      },
    ];
  },
};

const searchIssueTracker = (): string =>
  t("Search ZooKeeper's issue tracker for the first frames of that stack trace.");

const verbPhrase = (): string => t('failed to follow the leader because of an internal error');

function findingOf(errors: readonly FatalError[], server: Server): OutageFinding | undefined {
  const last = errors.at(-1);
  return (
    last && {
      certainty: 'proven',
      servers: [server],
      label: t('Internal error'),
      verbPhrase: verbPhrase(),
      detail: describeError(last.reason),
      fix: searchIssueTracker,
      evidence: [
        asEvidence(
          last,
          t('{server} {did}', { server: serverName(server), did: verbPhrase() }),
          errors.length,
        ),
      ],
    }
  );
}
