import { t } from '@vscode/l10n';
import { widenToTrouble } from '../../facts/links/earlierTrouble.ts';
import type { PivotFacts } from '../../facts/links/pivotFacts.ts';
import type { Instant } from '../../log/instant.ts';
import type { CorrelationWindow } from '../../protocol/correlation.ts';
import { formatSpan } from '../../protocol/spans.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { needsServers, causeWindow } from './causeWindow.ts';

/** What the width of a window depends on. */
export interface WindowRequest {
  /** Half the width that the user asked for, in ms; undefined when the pivot decides. */
  readonly windowMs: number | undefined;
  /** Half the usual width, in ms. */
  readonly usualMs: number;
  readonly logs: readonly DatedLog[];
  readonly ensemble: GetEnsemble | undefined;
  readonly lookBack?: LookBack | undefined;
}

/** When the event that a line reports began, if the line itself does not show that. */
export interface LookBack {
  readonly from: Instant;
  readonly reason: string;
}

/** Identifies the servers. Resolves with `pending` when that takes too long for this answer, and with undefined when it fails. */
export type GetEnsemble = () => Promise<Ensemble | 'pending' | undefined>;

/**
 * Chooses the window around a pivot: the requested width, or back over its timeout and the trouble before it.
 * Rejects with the signal's reason.
 */
export async function pivotWindow(
  facts: PivotFacts,
  request: WindowRequest,
  control?: TaskControl,
): Promise<CorrelationWindow> {
  const isAsked = request.windowMs !== undefined;
  const halfMs = request.windowMs ?? request.usualMs;
  const { lookBack } = request;
  if (lookBack && !isAsked && lookBack.from < facts.instant - halfMs) {
    const reason = t('{0} before: {1}', formatSpan(facts.instant - lookBack.from), lookBack.reason);
    return { from: lookBack.from, to: facts.instant + halfMs, reason };
  }
  const isNeeded = !isAsked && needsServers(facts);
  const servers = isNeeded ? await request.ensemble?.() : undefined;
  const isPending = servers === 'pending';
  const ensemble = isPending ? undefined : servers;
  const window = causeWindow(facts, { halfMs, isAsked, ensemble, isPending });
  return isAsked ? window : widenToTrouble(window, facts, request.logs, ensemble, control);
}
