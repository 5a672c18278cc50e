import { t } from '@vscode/l10n';
import { capitalised, formatServerList } from '../../facts/names.ts';
import { listsBy } from '../../log/listsBy.ts';
import type { ZnodeComparison, ZnodeCopy, Znodes } from '../../protocol/znodes.ts';

/** A sentence on how copies relate. */
export interface Verdict {
  readonly text: string;
  /** Each kind of difference that occurs. */
  readonly differences: readonly { label: string; count: number; examples: readonly string[] }[];
}

export const namesOf = (copies: readonly ZnodeCopy[]): string =>
  formatServerList(copies.map(({ name, myid }) => ({ node: name, myid })));

/** Groups the copies that have the same znodes, by the index of the first. */
export const sameCopies = ({ copies, comparisons }: Znodes): Map<number, ZnodeCopy[]> =>
  listsBy(copies, (copy) => firstSame(copies.indexOf(copy), comparisons));

const firstSame = (index: number, comparisons: readonly ZnodeComparison[]): number =>
  Math.min(
    index,
    ...comparisons.flatMap(({ a, b, verdict }) =>
      verdict === 'same' && (a === index || b === index) ? [a, b] : [],
    ),
  );

/** The more a verdict proves, the earlier it comes. */
const ORDER: readonly ZnodeComparison['verdict'][] = ['diverged', 'behind', 'unknown'];

/** Words the comparisons, the worst first. Copies that are the same count as one. */
export function verdictsOf(answer: Znodes): Verdict[] {
  const { copies, comparisons } = answer;
  const groups = sameCopies(answer);
  const isCounted = (index: number): boolean => copies[index]?.znodes !== undefined;
  const differing = comparisons
    .filter(({ a, b, verdict }) => verdict !== 'same' && isCounted(a) && isCounted(b))
    .map((pair) => ({ ...pair, a: firstSame(pair.a, comparisons), b: firstSame(pair.b, comparisons) }))
    .sort((first, second) => ORDER.indexOf(first.verdict) - ORDER.indexOf(second.verdict));
  const pairs = [...listsBy(differing, ({ a, b }) => `${Math.min(a, b)} ${Math.max(a, b)}`).values()].flatMap(
    (alike) => alike.slice(0, 1),
  );
  const behind = pairs.filter(({ verdict }) => verdict === 'behind');
  const isBehind = (a: number, b: number): boolean => behind.some((pair) => pair.a === a && pair.b === b);
  // Of a chain of copies that are behind each other, only the links are worded.
  const isImplied = ({ a, b, verdict }: ZnodeComparison): boolean =>
    verdict !== 'diverged' && copies.some((_, between) => isBehind(a, between) && isBehind(between, b));
  return [
    ...[...pairs.filter(({ verdict }) => verdict !== 'behind'), ...behind]
      .filter((pair) => !isImplied(pair))
      .map((pair) => describe(pair, groups.get(pair.a) ?? [], groups.get(pair.b) ?? [])),
    ...[...groups.values()]
      .filter((group) => group.length > 1)
      .map((group) => ({
        text: capitalised(t('{0} have the same znodes.', namesOf(group))),
        differences: [],
      })),
  ];
}

function describe(pair: ZnodeComparison, a: readonly ZnodeCopy[], b: readonly ZnodeCopy[]): Verdict {
  const labels = [
    ['onlyInA', t('only on {0}', namesOf(a))],
    ['onlyInB', t('only on {0}', namesOf(b))],
    ['changed', t('different data')],
  ] as const;
  return {
    text: capitalised(sentenceOf(pair, a, b)),
    differences: labels
      .map(([kind, label]) => ({ label, count: pair[kind], examples: pair.examples[kind] }))
      .filter(({ count }) => count > 0),
  };
}

function sentenceOf(
  { verdict, uncommitted }: ZnodeComparison,
  a: readonly ZnodeCopy[],
  b: readonly ZnodeCopy[],
): string {
  if (uncommitted)
    return t(
      'The last writes on {0} were probably never committed: {1} went on without them.',
      namesOf(a),
      namesOf(b),
    );
  if (verdict === 'behind')
    return a.length === 1
      ? t('{0} is behind {1}, whose later transactions explain every difference.', namesOf(a), namesOf(b))
      : t('{0} are behind {1}, whose later transactions explain every difference.', namesOf(a), namesOf(b));
  if (verdict === 'unknown')
    return t(
      'The znodes on {0} differ from those on {1}. The transaction logs do not show whether one copy is only older.',
      namesOf(a),
      namesOf(b),
    );
  const [fewer, more] = a.length <= b.length ? [a, b] : [b, a];
  if (more.length === 1) return t('{0} have diverged.', namesOf([...a, ...b]));
  return fewer.length === 1
    ? t('{0} has diverged from {1}.', namesOf(fewer), namesOf(more))
    : t('{0} have diverged from {1}.', namesOf(fewer), namesOf(more));
}
