import { t } from '@vscode/l10n';
import { sentences } from '../advice/step.ts';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { isOrderlyStop } from '../diagnosis/traits.ts';
import type { Cluster } from '../facts/cluster.ts';
import { absenceOf } from '../facts/history/absence.ts';
import { formatNameList, serverName } from '../facts/names.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { FindingVerdict } from '../protocol/findingVerdict.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { DiagnosedIncident } from './classify.ts';
import { similarOutagesOf } from './incidentTexts.ts';
import { mainCauseOf } from './mainCause.ts';
import { isDownAt, otherServerSentences, stillOutText } from './outageTexts.ts';

/** Adds the other missing servers to the `first` sentence about a lost quorum. Undefined if there are none. */
export function lostQuorumHeadline(
  first: string,
  incident: DiagnosedIncident,
  cluster: Cluster,
): Pick<FindingVerdict, 'headline' | 'covers'> | undefined {
  const { kind, restarts, primary, stillOut, from } = incident;
  if (kind !== 'quorum-lost' || restarts) return undefined;
  const { causes } = otherServerSentences(incident, similarOutagesOf(incident), cluster);
  const alreadyOut = stillOutText(incident);
  const covers = [...causes, ...(alreadyOut ? [alreadyOut] : [])];
  if (covers.length === 0) return undefined;
  // A failure to rejoin came later, when the others may have been back.
  if (!alreadyOut || mainCauseOf(incident).cause !== primary.cause)
    return { headline: sentences(first, ...covers), covers };
  const states = [...new Map(stillOut.map((outage) => [outage.server, outage])).values()].map((outage) =>
    stateText(outage, from, cluster),
  );
  // Without a comma, "while" would belong to the last clause alone.
  const opening = first.replace(/[.。]$/, /, [a-z]/.test(first) ? ',' : '');
  const both = t('{0} while {1}.', opening, formatNameList(states, Infinity));
  return { headline: sentences(both, ...causes), covers };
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
