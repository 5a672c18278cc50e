import { withMembers } from '../../correlation/members.ts';
import type { Correlation } from '../../protocol/correlation.ts';
import type { FindingAtLine } from '../../protocol/incidents.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { areIncidentsKnown, withWhatHappenedAround } from './correlateInEnsemble.ts';
import { withMarks } from './marks.ts';
import { needsSessionSearch } from './namedSession.ts';
import { withOpenLogs } from './openLogs.ts';
import { rowsBefore } from './rowsBefore.ts';

export interface FinishOptions extends TaskControl {
  /**
   * What the answer waits for: `everything`, which is the default, only the search for the pivot's `session`, or
   * `nothing`. Without `everything`, it has its finding only if the incidents are known already.
   */
  readonly waitsFor?: 'everything' | 'session' | 'nothing';
  /** Whether to add {@link Correlation.before} together with the finding. */
  readonly before?: boolean;
  /** Replaces the finding of that moment. */
  readonly finding?: FindingAtLine | undefined;
  /** The files in the editor's tabs. */
  readonly openUris?: readonly string[];
}

/**
 * Takes the records around a pivot to the answer that every front end shows: with what happened, each log's marked
 * line, and what came before. Rejects with the signal's reason.
 */
export async function finishCorrelation(
  correlation: Correlation,
  snapshot: Snapshot,
  { waitsFor = 'everything', before = false, finding, openUris = [], ...control }: FinishOptions = {},
): Promise<Correlation> {
  const isFinal = waitsFor === 'everything';
  const marked = async (answer: Correlation): Promise<Correlation> =>
    withMarks(
      await withOpenLogs(answer, snapshot, openUris, { ...control, provisional: !isFinal }),
      snapshot,
    );
  if (!isFinal && !areIncidentsKnown(correlation, snapshot)) return marked(correlation);
  if (waitsFor === 'nothing' && (await needsSessionSearch(correlation.pivot, snapshot)))
    return marked({ ...correlation, findingPending: true });

  // The servers are known by now, because incidents are derived from them.
  const withServers = correlation.membersPending
    ? await withMembers(correlation, snapshot.ensembleIfBuilt)
    : correlation;
  const explained = await withWhatHappenedAround(withServers, snapshot, { ...control, isKnown: !isFinal });
  const answer = await marked({ ...explained, ...(finding && { incident: finding }) });
  // The traffic could overturn every statement. The lines to jump to stay.
  if (correlation.pending.length + snapshot.pending.length > 0)
    return {
      ...withServers,
      pivot: answer.pivot,
      logs: answer.logs,
      ...(answer.openLogs && { openLogs: answer.openLogs }),
    };
  return before ? { ...answer, before: await rowsBefore(answer, snapshot, control) } : answer;
}
