import { t } from '@vscode/l10n';
import { clientsOf } from '../../facts/sessions/clientLogs.ts';
import { type DiagnosedDisruption, disruptionsOf, withCauses } from '../../incidents/disruptions.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { PivotHit } from '../../protocol/correlation.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { parseSessionId } from '../../zookeeper/ids.ts';
import { distanceTo } from '../incidents/occurrences.ts';
import { isSmallEnoughToAnalyse, sessionRecordsOf } from '../sessions/disruptions.ts';
import { hasOrdinarySize } from './folderSize.ts';

const SESSION = /session(?: ?id)?[ :=(]{1,3}(0x[\da-f]{1,16})\b/i;

const maySearch = async (snapshot: Snapshot): Promise<boolean> =>
  isSmallEnoughToAnalyse(snapshot) || hasOrdinarySize(snapshot);

/** Diagnoses what was wrong at a line with the session that it names. Rejects with the signal's reason. */
export async function disruptionOfNamedSession(
  pivot: PivotHit,
  incidents: ClusterIncidents,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<DiagnosedDisruption | undefined> {
  const id = parseSessionId(SESSION.exec(pivot.text)?.[1] ?? '');
  if (!id || !(await maySearch(snapshot))) return undefined;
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

/** Says where to find the reason for an expiry, if the logs were too large to look it up. */
export async function unsearchedSessionNote({ text }: PivotHit, snapshot: Snapshot): Promise<string | false> {
  const id = /expir/i.test(text) && SESSION.exec(text)?.[1];
  return (
    !!id &&
    !(await maySearch(snapshot)) &&
    t('Large logs are not searched for this session. Hover over its id, or run log-lens session {0}.', id)
  );
}
