import type { Cluster, Server } from '../facts/cluster.ts';
import type { ProblemFinding, Rule } from './rule.ts';

/** A rule that can also find its cause in a few pasted lines, without their context. */
export interface ExcerptRule extends Rule {
  /** Diagnoses a short excerpt of a server's log. `chooseFindings` decides whether that is reported. */
  inExcerpt(server: Server, cluster: Cluster): Promise<ProblemFinding | undefined>;
}

export const isExcerptRule = (rule: Rule): rule is ExcerptRule => 'inExcerpt' in rule;
