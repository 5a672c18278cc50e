import { type Cluster, type Server, USUAL_TIMING } from '../facts/cluster.ts';
import { excerptsOf } from '../facts/excerpts/excerptRecords.ts';
import { shortExcerpts } from '../facts/excerpts/shortExcerpts.ts';
import { ALL_TIME } from '../facts/messages/messages.ts';
import type { WarningGroup } from '../facts/messages/repeatedWarnings.ts';
import type { Span } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import { askRule } from './askRule.ts';
import { fittingBugsText } from './bugs/fittingBugs.ts';
import { withKnownBug } from './bugs/withKnownBug.ts';
import { isExcerptRule } from './excerptRule.ts';
import { hedged } from './hedge.ts';
import type { Diagnosed, ProblemFinding } from './rule.ts';
import {
  exceptionProblems,
  faultProblems,
  findingsAbout,
  type ReportedFinding,
} from './rules/exceptions/excerptProblems.ts';
import { rules } from './rules/index.ts';
import { stallProblems } from './rules/unknown/singleStall.ts';
import { isOnlyProcessEnd } from './traits.ts';

/**
 * Diagnoses short log excerpts by their individual lines, unless an existing finding already has a known
 * cause.
 */
export async function diagnoseExcerpts(
  cluster: Cluster,
  existingFindings: readonly ReportedFinding[],
): Promise<Diagnosed<ProblemFinding>[]> {
  const problems: Diagnosed<ProblemFinding>[] = [];
  const hasCause = (at: number): boolean =>
    !findingsAbout(at, existingFindings, cluster).every(isUnknownCause);
  for (const server of shortExcerpts(cluster))
    for (const rule of rules.filter(isExcerptRule)) {
      const problem = await askRule(rule, cluster, () => rule.inExcerpt(server, cluster));
      if (problem && !hasCause(problem.from))
        problems.push(
          await withFittingBugs(hedged({ id: rule.id, kind: rule.kind, ...problem }), server, cluster),
        );
    }
  problems.push(...(await exceptionProblems(cluster, [...existingFindings, ...problems])));
  // Problems without a cause are listed only if there is nothing else.
  const causes = problems.filter((problem) => !isUnknownCause(problem));
  return problems.filter(
    (problem) =>
      causes.includes(problem) ||
      findingsAbout(problem.from, [...causes, ...existingFindings], cluster).length === 0,
  );
}

/** The time and the servers that a finding accounts for. */
export interface ExplainedSpan extends ReportedFinding {
  readonly servers: readonly Server[];
  /** Servers that an incident mentions with the same fault. That explains one occurrence on each. */
  readonly mentioned?: readonly Server[];
}

const findingsAround = (at: number, findings: readonly ExplainedSpan[]): ExplainedSpan[] =>
  findings.filter(({ from, to }) => from - USUAL_TIMING.timeoutMs <= at && at <= to + USUAL_TIMING.timeoutMs);

const hasServerExcerpt = async (cluster: Cluster): Promise<boolean> =>
  (await excerptsOf(cluster)).some(({ server }) => server);

/** Reports the exceptions of longer logs that are serious by themselves, and that no finding explains. */
export async function diagnoseWarnings(
  cluster: Cluster,
  findings: readonly ExplainedSpan[],
  warnings: readonly WarningGroup[],
): Promise<Diagnosed<ProblemFinding>[]> {
  if (await hasServerExcerpt(cluster)) return [];
  // A restart explains an outage, but no exception.
  const isExplained = (at: number): boolean =>
    findingsAround(at, findings).some((finding) => !isUnknownCause(finding) && !isOnlyProcessEnd(finding));
  return faultProblems(warnings.filter(({ from, to }) => !isExplained(from) || !isExplained(to)));
}

/** Reports the long stalls in a span of longer logs that no finding about their server covers. */
export async function diagnoseStalls(
  cluster: Cluster,
  findings: readonly ExplainedSpan[],
  { from, to }: Span,
): Promise<Diagnosed<ProblemFinding>[]> {
  if (await hasServerExcerpt(cluster)) return [];
  const stalls = cluster.servers.map((server) =>
    stallProblems(
      server,
      (at) =>
        from <= at &&
        at <= to &&
        !findingsAround(at, findings).some(({ servers }) => servers.includes(server)),
    ),
  );
  return (await Promise.all(stalls)).flat();
}

/** Adds the known bug that explains a problem. If its cause is only possible, any bug may be an alternative. */
async function withFittingBugs(
  problem: Diagnosed<ProblemFinding>,
  server: Server,
  cluster: Cluster,
): Promise<Diagnosed<ProblemFinding>> {
  const scope = { cluster, servers: [server], clients: [], span: ALL_TIME };
  const explained = await withKnownBug(problem, scope);
  if (explained.knownBug || problem.certainty !== 'possible') return explained;
  return { ...problem, sentences: [...problem.sentences, await fittingBugsText(server, cluster)] };
}
