import type { ClientLog } from '../facts/sessions/clientLogs.ts';
import { reactionsIn } from '../facts/sessions/reactions.ts';
import type { Span } from '../log/instant.ts';
import type { ProblemFinding } from './rule.ts';

/** Adds to a client's problem what the application logged that it did just after one of `lines`. */
export function withReactions(
  problem: ProblemFinding,
  client: ClientLog,
  lost?: 'session' | 'connection',
  lines: readonly { readonly at: number }[] = problem.occurrences ?? [],
): ProblemFinding {
  const { occurrences, describeOccurrence } = problem;
  const spansOf = (some: typeof lines): Span[] => some.map(({ at }) => ({ from: at, to: at }));
  const extend = <Texts extends Pick<ProblemFinding, 'effects' | 'evidence'>>(
    texts: Texts,
    during: readonly Span[],
  ): Texts => {
    const reactions = reactionsIn(client, during, lost);
    return {
      ...texts,
      effects: reactions.map(({ sentence }) => sentence),
      evidence: [...texts.evidence, ...reactions.map(({ evidence }) => evidence)],
    };
  };
  return {
    ...extend(problem, spansOf(lines)),
    ...(client.reactions.length > 0 &&
      occurrences && {
        describeOccurrence: async (index) => {
          const { sentences, fix, evidence } = (await describeOccurrence?.(index)) ?? problem;
          return extend({ sentences, fix, evidence }, spansOf(occurrences.slice(index, index + 1)));
        },
      }),
  };
}
