import { findIncidents } from '../../incidents/incidents.ts';
import { describedBy } from '../../incidents/statements.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type { Problem } from '../../protocol/incidents.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { occurrencesAt } from '../list/occurrences.ts';
import { prepareProblems } from '../list/problems.ts';
import { withVerdicts } from './verdict.ts';

/**
 * Makes a problem of the list describe its occurrence that began `at`, with the texts and lines that Correlate has for
 * it. Rejects with the signal's reason.
 */
export async function occurrenceOf(
  problem: Problem,
  at: number | undefined,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<Problem> {
  if (at === undefined || at === startOf(problem)) return problem;
  for (const ofEnsemble of await snapshot.ensembles(control.signal)) {
    const incidents = await findIncidents(ofEnsemble, control);
    if (incidents.cluster.ensemble.name !== problem.ensemble) continue;
    const listed = await prepareProblems(incidents, ofEnsemble);
    const problems = listed.problems.filter(
      ({ from, cause, subject }) =>
        from === problem.from && cause.id === problem.cause.id && subject === problem.subject,
    );
    const found = await occurrencesAt({ instant: at }, { ...listed, problems }, incidents.cluster, control);
    const [occurrence] = await withVerdicts(
      found.slice(0, 1).map(({ incident }) => incident),
      incidents,
      ofEnsemble,
      control,
    );
    if (!occurrence) break;
    const { from, to, cause, statements, lines, verdict, precededBy = [] } = occurrence;
    const { clientImpact: _, beganBy: _beganBy, ...ofAll } = problem;
    const described = {
      to,
      cause,
      impact: [],
      ...describedBy(statements),
      lines,
      precededBy,
      ...(verdict && { verdict }),
    };
    return { ...ofAll, ...described, occurrenceFrom: from };
  }
  return problem;
}
