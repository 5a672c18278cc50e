import { t } from '@vscode/l10n';
import { findCausingGcPauses } from '../../../facts/sessions/clientPauses.ts';
import { expiryEvidence, lossEvidence } from '../../../facts/sessions/disruption.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { Rule } from '../../rule.ts';

const MAX_QUOTED = 3;

export const clientGc: Rule = {
  id: 'client-gc/pause',
  kind: 'clients',
  harmsClients: true,
  stall: 'client-pause',
  doc: {
    title: 'The client paused for GC',
    evidence:
      "The client's GC log, or its JvmPauseMonitor, has a pause that ends as the client loses its connection. Consecutive pauses add up. A pause longer than the session timeout also explains an expiry up to 2 min later.",
    lookalike: "A freeze of the client's host. Its GC log then has no pause at that time.",
    fix: "Shorten the client's GC pauses: look for a memory leak, resize the heap, or use a low-pause collector. A longer session timeout only hides them.",
  },
  async whyDisrupted(disruption, cluster) {
    const { client, timeoutMs, outcome, end, events } = disruption;
    const pauses =
      events[0]?.kind === 'closed' || (end && outcome === 'closed')
        ? []
        : await findCausingGcPauses(disruption, cluster);
    const ms = pauses.reduce((sum, { from, to }) => sum + to - from, 0);
    // The client pings after a third of the session timeout and times out after two thirds, so a shorter
    // pause is harmless.
    if (!client || !pauses[0] || ms < (timeoutMs ?? 6_000) / 3) return undefined;
    // GC lines in notes may be those of another JVM.
    const isProven =
      !client.log.quoted && timeoutMs !== undefined && (outcome !== 'expired' || ms >= timeoutMs / 2);
    const longest = pauses.toSorted((a, b) => b.to - b.from - (a.to - a.from)).slice(0, MAX_QUOTED);
    return {
      certainty: isProven ? 'proven' : 'likely',
      servers: [],
      since: pauses[0].from,
      label: t('Client GC {0}', formatDuration(ms)),
      text:
        pauses.length === 1
          ? t('the client paused {0} for GC', formatDuration(ms))
          : t('the client paused {0} for GC, in {1} consecutive pauses', formatDuration(ms), pauses.length),
      fix: () => [
        t(
          "Check whether the client's host swapped or was short of CPU then. If so, a larger heap does not help.",
        ),
        t(
          "Shorten the client's GC pauses: look for a memory leak, resize its heap, or use a low-pause collector. A longer session timeout only hides them.",
        ),
      ],
      evidence: [
        ...longest.map(({ uri, line, from, to, at, text }) => ({
          uri,
          line,
          role: 'cause' as const,
          title: t('the client paused {0} for GC', formatDuration(to - from)),
          quote: { text, instant: at, node: client.name },
        })),
        lossEvidence(disruption),
        expiryEvidence(disruption),
      ],
    };
  },
};
