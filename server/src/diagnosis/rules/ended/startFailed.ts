import { t } from '#translate';
import { restartIfStillOut } from '../../../advice/restart.ts';
import { sentences } from '../../../advice/step.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import { lastExplainedError, lastRunIn } from '../../../facts/state/outages/explainedErrors.ts';
import {
  exceptionInText,
  failedStarts,
  startFailuresText,
} from '../../../facts/state/outages/failedStarts.ts';
import { errorsDuring } from '../../../facts/state/outages/fatalErrors.ts';
import type { Rule } from '../../rule.ts';
import { errorTexts } from '../exceptions/texts.ts';

export const startFailed: Rule = {
  id: 'ended/start-failed',
  kind: 'crashed',
  blocksJoining: true,
  isOnlyProcessEnd: true,
  doc: {
    title: 'The server does not start',
    evidence: 'A start ends with an error that no other rule knows.',
    fix: 'Correct what the last `Caused by` of that error names, and [restart](#restart) the server.',
  },
  async whyNotJoined(outage) {
    const errors = (await errorsDuring(outage)).filter(({ kind }) => kind === 'start-failed');
    const starts = failedStarts(outage);
    // A log excerpt has no role changes, so there only the error itself shows that the server was started.
    const failures = starts.length > 0 || outage.lostRole.role !== 'unknown' ? starts : errors;
    const last = failures.at(-1);
    if (!last) return undefined;
    const error = errors.findLast(({ at }) => at >= last.at);
    const run = lastRunIn(outage.server, { from: outage.from, to: last.at });
    const explained = await lastExplainedError(outage.server, run);
    const { meaning = explained?.meaning, check } = await errorTexts(error);
    const reason = error?.reason ?? exceptionInText(last.text);
    const name = serverName(outage.server);
    return {
      certainty: 'proven',
      isSymptom: true,
      servers: [outage.server],
      label: t('Failed to start'),
      verbPhrase: t('could not start'),
      detail: sentences(startFailuresText(failures.length, reason), meaning),
      fix: (deployment, servers) => [
        check ??
          t(
            "Correct what that error names on {0}. If it is unclear, search ZooKeeper's issue tracker for it.",
            name,
          ),
        restartIfStillOut(deployment, servers),
      ],
      evidence: [asEvidence(last, t('{0} failed to start', name), failures.length)],
    };
  },
};
