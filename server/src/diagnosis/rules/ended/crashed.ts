import { t } from '#translate';
import { restartIfStillOut } from '../../../advice/restart.ts';
import { sentences } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { exitAfter } from '../../../facts/ends/exits.ts';
import { processEndOf } from '../../../facts/ends/processEnd.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import type { TroubleMessage } from '../../../facts/messages/troubleMessage.ts';
import { serverName } from '../../../facts/names.ts';
import { lastExplainedError } from '../../../facts/state/outages/explainedErrors.ts';
import { exceptionInText } from '../../../facts/state/outages/failedStarts.ts';
import { NEAR_MS, troublesAtStart } from '../../../facts/state/outages/failures.ts';
import { errorsAtOnset } from '../../../facts/state/outages/fatalErrors.ts';
import { failuresIn, type ServerOutage } from '../../../facts/state/outages/outages.ts';
import { shift } from '../../../log/instant.ts';
import { isSameLine } from '../../../protocol/lineLocation.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';
import { errorTexts } from '../exceptions/texts.ts';

export const crashed: Rule = {
  id: 'ended/crashed',
  kind: 'crashed',
  isOnlyProcessEnd: true,
  doc: {
    title: 'The server failed with an error',
    evidence:
      'The process exits with a code other than 0, or it or a critical thread ends with a severe error that no other rule knows. The cause is the last error before the exit.',
    fix: "Read that error, and search ZooKeeper's issue tracker for it and your version. [Restart](#restart) the server if it is still out.",
  },
  async whyDown(outage, cluster) {
    const end = await processEndOf(outage, cluster);
    const failure = end?.failure ?? (outage.nextRole.isFailure && troublesAtStart(outage, 'failed').at(0));
    return failure?.category === 'failed' ? describe(failure, outage, cluster, end !== undefined) : undefined;
  },
  // An excerpt or a log at level WARN shows the exit, but not the role that the server had.
  whyNotJoined(outage, cluster) {
    const failure = outage.lostRole.role === 'unknown' ? failuresIn(outage.server, outage).at(-1) : undefined;
    return failure && RUNTIME_EXIT.test(failure.text) ? describe(failure, outage, cluster, true) : undefined;
  },
};

/**
 * Matches the lines that a running server logs as it exits. Other fatal errors occur at startup, or have
 * their own rules.
 */
const RUNTIME_EXIT = /^Exiting JVM with code| but next pending txn /;

async function describe(
  failure: TroubleMessage,
  outage: ServerOutage,
  cluster: Cluster,
  hasEnded: boolean,
): Promise<OutageFinding> {
  const error = (await errorsAtOnset(outage)).find((other) => isSameLine(failure, other));
  const exit = await exitAfter(failure, outage.server);
  const cause = error ?? exit?.error;
  const reason = quoteLog(cause?.reason ?? exceptionInText(failure.text));
  const explained = await lastExplainedError(outage.server, {
    from: shift(failure.at, -NEAR_MS),
    to: failure.at,
  });
  const { meaning = explained?.meaning, check } = await errorTexts(cause);
  const detail = sentences(meaning, exit && t('The process exited with code {0}.', exit.code));
  return {
    certainty: 'proven',
    servers: [outage.server],
    label: hasEnded ? t('Crash') : t('Critical thread died'),
    verbPhrase: hasEnded ? t('crashed: {0}', reason) : t('lost a critical thread: {0}', reason),
    text: reason,
    ...(detail && { detail }),
    fix: (deployment, servers) => [
      check ??
        t(
          "Read that error and the lines before it in the log of {0}, and search ZooKeeper's issue tracker for it and your version.",
          serverName(outage.server),
        ),
      restartIfStillOut(deployment, servers),
    ],
    evidence: [
      asEvidence(error ? undefined : cause, t('the last error before the exit')),
      troubleEvidence(failure, cluster),
      asEvidence(exit, t('{0} exited', serverName(outage.server))),
    ],
  };
}
