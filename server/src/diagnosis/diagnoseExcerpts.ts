import type { Cluster } from '../facts/cluster.ts';
import { shortExcerpts } from '../facts/excerpts/shortExcerpts.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import { isExcerptRule } from './excerptRule.ts';
import { hedged } from './hedge.ts';
import type { Diagnosed, ProblemFinding } from './rule.ts';
import { rules } from './rules/index.ts';

/**
 * Diagnoses short log excerpts by their individual lines, unless an existing finding already has a known
 * cause.
 */
export async function diagnoseExcerpts(
  cluster: Cluster,
  existingFindings: readonly { readonly id: string }[],
): Promise<Diagnosed<ProblemFinding>[]> {
  const problems: Diagnosed<ProblemFinding>[] = [];
  const hasCause = existingFindings.some((finding) => !isUnknownCause(finding));
  for (const server of hasCause ? [] : shortExcerpts(cluster))
    for (const rule of rules.filter(isExcerptRule)) {
      const problem = await rule.inExcerpt(server, cluster);
      if (problem) problems.push(hedged({ id: rule.id, kind: rule.kind, ...problem }));
    }
  // Problems without a cause are listed only if there is nothing else.
  const causes = problems.filter((problem) => !isUnknownCause(problem));
  return causes.length + existingFindings.length > 0 ? causes : problems;
}
