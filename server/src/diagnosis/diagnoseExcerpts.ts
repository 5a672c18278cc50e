import { type Cluster, type Server, USUAL_TIMING } from '../facts/cluster.ts';
import { excerptsOf } from '../facts/excerpts/excerptRecords.ts';
import { reachMsOf, shortExcerpts } from '../facts/excerpts/shortExcerpts.ts';
import { ALL_TIME } from '../facts/messages/messages.ts';
import type { WarningGroup } from '../facts/messages/repeatedWarnings.ts';
import { clientsOf } from '../facts/sessions/clientLogs.ts';
import type { Span } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { IncidentCause } from '../protocol/incidents.ts';
import { askRule } from './askRule.ts';
import { fittingBugsText } from './bugs/fittingBugs.ts';
import { withKnownBug } from './bugs/withKnownBug.ts';
import { chooseFindings, type Claim } from './chooseFindings.ts';
import { isExcerptRule } from './excerptRule.ts';
import { hedged } from './hedge.ts';
import type { Diagnosed, ProblemFinding } from './rule.ts';
import { exceptionProblems, faultProblems } from './rules/exceptions/excerptProblems.ts';
import { rules } from './rules/index.ts';
import { stallProblems } from './rules/unknown/singleStall.ts';
import { isOnlyProcessEnd } from './traits.ts';

/** Diagnoses short logs by their individual lines, and returns what that adds to the `reported` findings. */
export async function diagnoseExcerpts(
  cluster: Cluster,
  reported: readonly (ExplainedSpan | Diagnosed<ProblemFinding>)[],
): Promise<Diagnosed<ProblemFinding>[]> {
  const readings: Diagnosed<ProblemFinding>[][] = [];
  for (const rule of rules.filter(isExcerptRule)) {
    const problems: Diagnosed<ProblemFinding>[] = [];
    for (const server of shortExcerpts(cluster)) {
      const problem = await askRule(rule, cluster, () => rule.inExcerpt(server, cluster));
      if (problem)
        problems.push(
          await withFittingBugs(hedged({ id: rule.id, kind: rule.kind, ...problem }), server, cluster),
        );
    }
    readings.push(problems);
  }
  readings.push(await exceptionProblems(cluster));
  const chosen = chooseFindings(
    reported,
    readings,
    (finding) => claimOf(finding, cluster),
    reachMsOf(cluster),
  );
  return readings.flat().filter((problem) => chosen.includes(problem));
}

function claimOf(finding: ExplainedSpan | Diagnosed<ProblemFinding>, cluster: Cluster): Claim {
  const { id, kind, from, to } = finding;
  const isProblem = 'sentences' in finding;
  const lines = finding.evidence.flatMap((line) => line ?? []);
  return {
    id,
    kind,
    certainty: isProblem ? finding.certainty : 'proven',
    isIncident: !isProblem,
    span: { from, to: to === Infinity ? from : to },
    servers: finding.servers.map(({ myid, node }) => myid ?? node),
    client:
      finding.servers.length === 0
        ? clientsOf(cluster).find(({ parts }) => parts.some(({ log }) => log.uri === lines[0]?.uri))?.name
        : undefined,
    lines,
  };
}

/** The time and the servers that a finding accounts for. */
export interface ExplainedSpan extends Pick<IncidentCause, 'id' | 'kind'>, Span {
  readonly servers: readonly Server[];
  readonly evidence: ProblemFinding['evidence'];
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
