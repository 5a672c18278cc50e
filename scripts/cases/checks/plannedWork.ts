import type { Incident, IncidentCause, Problem } from '../../../server/src/protocol/incidents.ts';
import type { Product } from '../product.ts';
import { type Failures, incomplete, matchPatterns, type Patterns, wrong } from './failure.ts';
import {
  causesOf,
  type Fault,
  isTrueOf,
  namesServerOf,
  overlaps,
  type RecordedFaults,
  SLACK_MS,
  widen,
} from './faults.ts';
import { findingsOf } from './wording.ts';

export interface PlannedWorkCheck extends RecordedFaults, Patterns {
  /** When each restarted server had stopped. */
  readonly restarts: readonly { readonly server: number; readonly at: number }[];
}

const HARMLESS_ID =
  /^(?:ended\/(?:stopped|unclear)|config-mismatch\/reconfiguration)$|planned|maintenance|retired|removed/;

function isAbout(
  faults: readonly Fault[],
  finding: Incident | Problem | undefined,
  cause: IncidentCause | undefined = finding?.cause,
): boolean {
  if (!finding || !cause) return false;
  return faults.some(
    (fault) =>
      overlaps(finding, widen(fault, SLACK_MS)) && isTrueOf(fault, cause) && namesServerOf(fault, cause),
  );
}

/** Checks that planned work is listed but is no fault, and that a real fault among it comes first. */
export async function* checkPlannedWork(check: PlannedWorkCheck, product: Product): Failures {
  const answer = await product.incidents();
  const { incidents = [], problems = [], recurrences = [], summary = [], changes = [], notes = [] } = answer;
  if (!answer.span) yield incomplete('gives no answer');
  const real = [...check.faults, ...check.sideEffects];
  for (const finding of findingsOf(answer)) {
    for (const cause of causesOf(finding))
      if (!HARMLESS_ID.test(cause.id) && !isAbout(real, finding, cause))
        yield wrong(`planned work is ${cause.id}`);
    if (!isAbout(real, finding) && finding.cause.steps?.some(({ risk }) => risk))
      yield wrong('planned work gets risky advice');
  }
  if (recurrences.some((group) => !group.incidents.some((index) => isAbout(real, incidents[index]))))
    yield wrong('planned work is a recurring fault');
  if (summary.some(({ harm }) => harm === 'down' || harm === 'data'))
    yield wrong('a healthy ensemble has a server down, or lost data');

  const outages = incidents.flatMap((incident) => incident.outages);
  for (const { server, at } of check.restarts)
    if (
      !outages.some(
        (outage) => outage.myid === server && overlaps(widen(outage, SLACK_MS), { from: at, to: at }),
      )
    )
      yield incomplete(`does not list a restart of server ${server}`);
  const first = [
    ...(summary[0]?.incidents ?? []).map((index) => incidents[index]),
    problems[summary[0]?.problem ?? -1],
  ];
  if (check.faults.length > 0 && !first.some((finding) => isAbout(check.faults, finding)))
    yield incomplete('the real fault is not first');

  const text = [...[...findingsOf(answer), ...summary, ...changes].map(({ words }) => words), ...notes].join(
    '\n',
  );
  if (/“[^“”\n]*$/m.test(text)) yield incomplete('a quotation mark is not closed');
  yield* matchPatterns(text, check);
}
