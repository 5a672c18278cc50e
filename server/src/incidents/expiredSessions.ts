import { t } from '@vscode/l10n';
import { diagnoseExpiries } from '../diagnosis/diagnose.ts';
import type { Diagnosed, Finding } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';

import { messagesOf } from '../facts/messages/messages.ts';
import { keepNewest } from '../facts/omissions.ts';
import { resetBefore } from '../facts/sessions/aftermath.ts';
import { type ExpiryBurst, expiryBursts } from '../facts/sessions/expiries.ts';
import type { Interval } from '../log/instant.ts';

/** Many sessions that expired at once although no server dropped out. */
export interface ExpiredSessions extends ExpiryBurst {
  readonly cause: Diagnosed<Finding>;
}

/** Only this many of the latest bursts are analysed. */
const MAX_BURSTS = 500;
/** The uncertainty of the time at which a client was last heard from. */
const LAST_HEARD_SLACK_MS = 2_000;

/** Finds the bursts of expired sessions that neither a start nor the `incidents` explain. */
export async function findExpiredSessions(
  cluster: Cluster,
  incidents: readonly Interval[],
): Promise<ExpiredSessions[]> {
  const unexplained = expiryBursts(cluster).filter(({ from, to, first }) => {
    // A session expires one timeout after its client was last heard from.
    const lastHeard = from - (first.ms ?? 0);
    return !incidents.some(
      (incident) => lastHeard <= incident.to + LAST_HEARD_SLACK_MS && to >= incident.from,
    );
  });
  const diagnosed: ExpiredSessions[] = [];
  const newest = keepNewest(unexplained, MAX_BURSTS, cluster, () =>
    t('Only the last {0} bursts of expired sessions are listed.', MAX_BURSTS),
  );
  for (const burst of newest)
    if (!(await wasRestored(burst, cluster)))
      diagnosed.push({
        ...burst,
        cause: await diagnoseExpiries(burst, cluster),
      });
  return diagnosed;
}

/** Whether the sessions of a burst were loaded at a start, and not used again. */
async function wasRestored({ from, to, first }: ExpiryBurst, cluster: Cluster): Promise<boolean> {
  const [reset, last] = [from, to].map((at) => resetBefore(at, first.ms ?? 0, cluster));
  if (!reset?.start || !last) return false;
  const opened = await messagesOf(reset.server, ['session-established', 'session-tracked'], {
    from: reset.at,
    to: from,
  });
  const id = /0x[\da-f]+/.exec(first.text)?.[0];
  return id !== undefined && !opened.some(({ text }) => text.includes(id));
}
