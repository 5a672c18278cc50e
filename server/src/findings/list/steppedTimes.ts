// A host has one clock. After a step that is not corrected, the lines of its clients have no known time.
import { t } from '#translate';
import { isAfterHostStep } from '../../facts/clocks/doubtfulLines.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { asStatements, describedBy } from '../../incidents/statements.ts';
import type { IncidentLine, Problem } from '../../protocol/incidents.ts';
import { clientIn } from '../verdict/faults.ts';

/** Removes what a problem's times led to, and the times themselves. Its lines keep theirs. */
export function asUndated(problem: Problem): Problem {
  const {
    verdict: _verdict,
    precededBy: _before,
    beganBy: _by,
    occurrenceFrom: _from,
    occurrenceStarts: _starts,
    ...rest
  } = problem;
  const statements = problem.statements.filter(({ role }) => !['state', 'loss', 'before'].includes(role));
  return { ...rest, statements, from: 0, to: 0, undated: true };
}

/** Takes the time from a client's lines after such a step, and from a problem that begins with one of them. */
export function withoutSteppedTimes(problem: Problem, cluster: Cluster): Problem {
  const client = clientIn(problem, cluster);
  if (!client) return problem;
  const doubtful = problem.lines.filter((line) => isAfterHostStep(line, client, cluster));
  if (doubtful.length === 0) return problem;
  const others = problem.lines.filter((line) => !doubtful.includes(line));
  const isOwn = ({ uri }: IncidentLine): boolean => client.parts.some(({ log }) => log.uri === uri);
  const elsewhere = others.filter(
    ({ node, undated }) => !undated && node !== undefined && node !== client.host,
  );
  if (others.some(isOwn) || elsewhere.length > 0) {
    // They come after the other lines.
    const instant = Math.max(...others.map((line) => line.instant));
    const lines = [...others, ...doubtful.map((line) => ({ ...line, instant, undated: true as const }))];
    if (others.some(isOwn)) return { ...problem, to: Math.max(problem.to, instant), lines };
    // The clock of another host dates it.
    return { ...problem, from: Math.min(...elsewhere.map((line) => line.instant)), to: instant, lines };
  }
  const undated = asUndated(problem);
  const reason = asStatements('detail', t("Its time is unknown, because the host's clock had stepped."));
  return {
    ...undated,
    ...describedBy([...undated.statements, ...reason]),
    lines: problem.lines.map((line) => ({ ...line, instant: 0, undated: true })),
  };
}
