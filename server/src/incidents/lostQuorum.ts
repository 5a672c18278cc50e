import { t } from '#translate';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { isOrderlyStop } from '../diagnosis/traits.ts';
import type { Cluster } from '../facts/cluster.ts';
import { formatNameList, serverName } from '../facts/names.ts';
import { absenceOf } from '../facts/state/history/absence.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { DiagnosedIncident } from './classify.ts';
import { mainCauseOf } from './mainCause.ts';
import { isDownAt } from './outageTexts.ts';

/** Adds the servers that were already out to the `first` sentence about a lost quorum. Undefined if that does not fit. */
export function lostQuorumHeadline(
  first: string,
  incident: DiagnosedIncident,
  cluster: Cluster,
): string | undefined {
  const { primary, stillOut, from } = incident;
  // A failure to rejoin came later, when the others may have been back.
  if (stillOut.length === 0 || mainCauseOf(incident).cause !== primary.cause) return undefined;
  const states = [...new Map(stillOut.map((outage) => [outage.server, outage])).values()].map((outage) =>
    stateText(outage, from, cluster),
  );
  // Without a comma, "while" would belong to the last clause alone.
  const opening = first.replace(/[.。]$/, /, [a-z]/.test(first) ? ',' : '');
  return t('{0} while {1}.', opening, formatNameList(states, Infinity));
}

/** `server 1 was down (stopped 26 s earlier)`, with as much of the reason and the time as is certain. */
function stateText(outage: DiagnosedOutage, at: number, cluster: Cluster): string {
  const { server, cause, from } = outage;
  const name = serverName(server);
  const state = isDownAt(server, at) ? t('{0} was down', name) : t('{0} was outside the quorum', name);
  if (absenceOf(outage, cluster).start !== 'exact') return state;
  const lead = formatDuration(at - from);
  if (cause.certainty !== 'proven' || isUnknownCause(cause)) return t('{0} (for the last {1})', state, lead);
  return isOrderlyStop(cause)
    ? t('{0} (stopped {1} earlier)', state, lead)
    : t('{0} ({1}, {2} earlier)', state, cause.label, lead);
}
