import { hasNoCause, isOnlySymptom } from '../../diagnosis/traits.ts';
import { isStopOrKill } from '../../protocol/causeTraits.ts';
import type { ListedFinding, Problem } from '../../protocol/incidents.ts';
import { suspectsOf } from '../failedLinks.ts';
import { hasServer } from './repeats.ts';

/** A stall may have effects this long before or after its line, in ms. */
const MARGIN_MS = 60_000;

/** Whether most of some findings lack a cause, and came while a server that they depend on kept stalling. */
export function mayExplain(condition: Problem, findings: readonly ListedFinding[]): boolean {
  if (!condition.chronic) return false;
  const explained = findings.filter((finding) => {
    const { cause, ensemble, from, to } = finding;
    const servers = finding.findingType === 'incident' ? suspectsOf(finding) : cause.servers;
    return (
      (hasNoCause(cause) || isOnlySymptom(cause) || cause.certainty === 'possible') &&
      !isStopOrKill(cause) &&
      ensemble === condition.ensemble &&
      from <= condition.to + MARGIN_MS &&
      to >= condition.from - MARGIN_MS &&
      (servers.length === 0 || servers.some((server) => hasServer(condition.cause.servers, server)))
    );
  });
  return explained.length > findings.length / 2;
}
