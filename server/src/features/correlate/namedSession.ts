import { clientsOf } from '../../facts/sessions/clientLogs.ts';
import { isSmallEnoughToAnalyse, sessionRecordsOf } from '../../findings/clients/disruptions.ts';
import { distanceTo } from '../../findings/list/occurrences.ts';
import { type DiagnosedDisruption, disruptionsOf, withCauses } from '../../incidents/disruptions.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { PivotHit } from '../../protocol/correlation.ts';
import { isError } from '../../protocol/rankLogs.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { parseSessionId } from '../../zookeeper/ids.ts';
import { hasOrdinarySize } from './folderSize.ts';

const SESSION = /session(?: ?id)?[ :=(]{1,3}(0x[\da-f]{1,16})\b/i;

/** Returns the session id in a line. */
export const namedSession = ({ text }: PivotHit): bigint | undefined =>
  parseSessionId(SESSION.exec(text)?.[1] ?? '');

const isQuickToSearch = async (snapshot: Snapshot): Promise<boolean> =>
  isSmallEnoughToAnalyse(snapshot) || hasOrdinarySize(snapshot);

/** Nearly every line of a busy server names a session, so large logs are searched only for one in trouble. */
const reportsTrouble = ({ level, text }: PivotHit): boolean =>
  level === 'WARN' || isError(level) || /expir/i.test(text);

/** Whether the finding of a line takes a search of large logs for its session. */
export const needsSessionSearch = async (pivot: PivotHit, snapshot: Snapshot): Promise<boolean> =>
  !!namedSession(pivot) && reportsTrouble(pivot) && !(await isQuickToSearch(snapshot));

/** Diagnoses what was wrong at a line with the session that it names. Rejects with the signal's reason. */
export async function disruptionOfNamedSession(
  pivot: PivotHit,
  incidents: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<DiagnosedDisruption | undefined> {
  const id = namedSession(pivot);
  if (!id || !(reportsTrouble(pivot) || (await isQuickToSearch(snapshot)))) return undefined;
  const { cluster } = incidents;
  const [owner] = clientsOf(cluster).flatMap((client) =>
    client.sessions.filter((session) => session.id === id).map((session) => ({ client, session })),
  );
  const records = sessionRecordsOf(id, await snapshot.sessions.about(id, control), owner);
  // A session stays expired. Its timeout began up to a tick earlier, and the leader hears of pings late.
  const found = (await disruptionsOf(records, incidents)).find((disruption) =>
    disruption.outcome === 'expired'
      ? disruption.from - 2 * disruption.tickMs <= pivot.instant + (pivot.resolutionMs ?? 0)
      : disruption.outcome !== 'closed' && distanceTo(pivot, disruption) <= SAME_EVENT_MS,
  );
  return found && (await withCauses([found], cluster))[0];
}
