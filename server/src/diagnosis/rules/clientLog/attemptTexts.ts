import { t } from '@vscode/l10n';
import type { Evidence } from '../../../facts/evidence.ts';
import { addressesOf, type FailedAttempt } from '../../../facts/sessions/attempts.ts';
import { clientEvidence, type Disruption, lossEvidence } from '../../../facts/sessions/disruption.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';

const MAX_NAMED = 3;

/** Quotes a few addresses or names. */
export function quotedList(names: readonly string[]): string {
  const named = names.slice(0, MAX_NAMED).map(quoteLog).join(t(', '));
  return names.length > MAX_NAMED ? t('{0} and {1} more', named, names.length - MAX_NAMED) : named;
}

/** Names the addresses of some attempts. */
export function targetsOf(attempts: readonly FailedAttempt[]): string {
  const addresses = addressesOf(attempts);
  return addresses.length > 0 ? quotedList(addresses) : t("the server's address");
}

/** The first of some similar attempts with their number, and the line on which the disruption began. */
export function attemptEvidence(
  attempts: readonly FailedAttempt[],
  disruption: Disruption,
  title: string,
): (Evidence | undefined)[] {
  const first = clientEvidence(attempts[0], disruption, title);
  return [first && { ...first, count: attempts.length }, lossEvidence(disruption)];
}
