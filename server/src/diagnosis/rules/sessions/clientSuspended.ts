import { t } from '@vscode/l10n';
import { clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { findCausingGcPauses } from '../../../facts/sessions/clientPauses.ts';
import {
  type ClientSilence,
  silenceEndingAt,
  silencesBeforeSuspensions,
} from '../../../facts/sessions/clientSilence.ts';
import { clientEvidence, expiryEvidence } from '../../../facts/sessions/disruption.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { Rule } from '../../rule.ts';
import { withReactions } from '../../withReactions.ts';
import { clientProblem } from '../clientLog/clientProblem.ts';

export const clientSuspended: Rule = {
  id: 'client-frozen/silent-log',
  kind: 'clients',
  harmsClients: true,
  stall: 'client-pause',
  doc: {
    title: "The client's whole log stops for longer than its session timeout",
    evidence:
      'A log that is written steadily has a gap, and the client loses its connection as the usual lines resume. If the timeout is unknown, the gap must exceed 2 min.',
    lookalike:
      'An idle or restarted application, whose usual lines do not resume with the failure. A gap in an excerpt never counts.',
    fix: "Check the client's host for a suspended VM, a clock step, swapping and CPU throttling.",
  },
  async whyDisrupted(disruption, cluster) {
    const {
      client,
      events: [loss],
      timeoutMs,
    } = disruption;
    // A client that reports how long it heard nothing is judged by that.
    if (!client || !loss?.wasConnected || loss.kind === 'closed' || loss.ms !== undefined) return undefined;
    if (disruption.outcome === 'survived') return undefined;
    const silence = await silenceEndingAt(loss, client, timeoutMs);
    if (!silence || (await findCausingGcPauses(disruption, cluster)).length > 0) return undefined;
    return {
      certainty: 'likely',
      servers: [],
      since: silence.from,
      label: t('Client paused or frozen'),
      text: causeText(silence),
      detail: gapText(silence),
      fix,
      evidence: [clientEvidence(loss, disruption, t('the client runs again')), expiryEvidence(disruption)],
    };
  },
  async problems(cluster) {
    const problems = clientsOf(cluster).map(async (client) => {
      const silences = await silencesBeforeSuspensions(client);
      const [first] = silences;
      if (!first) return [];
      return clientProblem(
        client,
        silences.map(({ loss }) => loss),
        t('the client runs again'),
        () => ({
          certainty: 'likely',
          label: t('Client paused or frozen'),
          sentences: [t('The client lost its connection: {0}.', causeText(first)), gapText(first)],
          fix,
        }),
      ).map((problem) => withReactions(problem, client, 'connection'));
    });
    return (await Promise.all(problems)).flat();
  },
};

const causeText = ({ from, to }: ClientSilence): string =>
  t('{0} for {1}', t('the client paused or froze'), formatDuration(to - from));

const gapText = ({ usualMs }: ClientSilence): string =>
  t('It logged nothing in that time, and before that at least every {0}.', formatDuration(usualMs));

const fix = (): string =>
  t(
    "Check the system log of the client's host for a suspend or a clock step at that time, then for swapping and CPU throttling.",
  );
