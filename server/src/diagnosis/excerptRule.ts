import type { Cluster, Server } from '../facts/cluster.ts';
import type { ProblemFinding, Rule } from './rule.ts';

/** A rule that can also find its cause in a few pasted lines, without their context. */
export interface ExcerptRule extends Rule {
  /** Diagnoses a short excerpt of a server's log. Called only if no rule has found a cause in another way. */
  inExcerpt(server: Server, cluster: Cluster): Promise<ProblemFinding | undefined>;
}

export const isExcerptRule = (rule: Rule): rule is ExcerptRule => 'inExcerpt' in rule;
