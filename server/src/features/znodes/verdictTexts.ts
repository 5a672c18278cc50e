import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import { capitalised, formatServerList } from '../../facts/names.ts';
import type { DifferenceKind, ZnodeComparison, ZnodeCopy, Znodes } from '../../protocol/znodes.ts';

/** A sentence on how copies relate. */
export interface DataSummary {
  readonly text: string;
  /** True if copies are only behind, so that their differences matter little. */
  readonly isLag?: boolean;
  /** Each kind of difference that occurs. */
  readonly differences: readonly { label: string; count: number; examples: readonly string[] }[];
}

export const namesOf = (copies: readonly ZnodeCopy[]): string =>
  formatServerList(copies.map(({ name, myid }) => ({ node: name, myid })));

/** Groups the copies that have the same znodes, by the index of the first. */
export const sameCopies = ({ copies, comparisons }: Znodes): Map<number, ZnodeCopy[]> =>
  Map.groupBy(copies, (copy) =>
    firstLinked(
      copies.indexOf(copy),
      comparisons.filter(({ verdict }) => verdict === 'same'),
    ),
  );

/** The lowest index among a copy and those that it is paired with. */
const firstLinked = (index: number, pairs: readonly ZnodeComparison[]): number =>
  Math.min(index, ...pairs.flatMap(({ a, b }) => (a === index || b === index ? [a, b] : [])));

const countAll = ({ onlyInA, onlyInB, changed }: Record<DifferenceKind, number>): number =>
  onlyInA + onlyInB + changed;

/** The more a verdict proves, the earlier it comes. */
const ORDER: readonly ZnodeComparison['verdict'][] = ['diverged', 'behind', 'unknown'];

/** Words the comparisons, the worst first. Copies that are the same count as one. */
export function verdictsOf(answer: Znodes): DataSummary[] {
  const { copies, comparisons } = answer;
  const groups = sameCopies(answer);
  const copiesAt = (indexes: Iterable<number>): ZnodeCopy[] =>
    [...new Set(indexes)].flatMap((index) => groups.get(index) ?? []);
  const isCounted = (index: number): boolean => copies[index]?.znodes !== undefined;
  const same = comparisons.filter(({ verdict }) => verdict === 'same');
  const differing = comparisons
    .filter(({ a, b, verdict }) => verdict !== 'same' && isCounted(a) && isCounted(b))
    .map((pair) => ({ ...pair, a: firstLinked(pair.a, same), b: firstLinked(pair.b, same) }))
    .sort((first, second) => ORDER.indexOf(first.verdict) - ORDER.indexOf(second.verdict));
  const pairs = [...Map.groupBy(differing, ({ a, b }) => [a, b].sort().join()).values()].flatMap((alike) =>
    alike.slice(0, 1),
  );
  const behind = pairs.filter(({ verdict }) => verdict === 'behind');
  const unproven = pairs.filter((pair) => countAll(pair) === 0);
  const isBehind = (a: number, b: number): boolean => behind.some((pair) => pair.a === a && pair.b === b);
  const conflicts = pairs.filter(
    (pair) =>
      pair.verdict === 'diverged' ||
      (pair.verdict === 'unknown' &&
        countAll(pair) > 0 &&
        !copies.some((_, between) => isBehind(pair.a, between) && isBehind(between, pair.b))),
  );
  // Copies that are only behind each other are one side of a conflict.
  const sideOf = (index: number): number => firstLinked(index, behind);
  const wordConflict = (alike: readonly ZnodeComparison[]): DataSummary[] =>
    alike.slice(0, 1).flatMap((pair) => {
      const members = [...new Set(alike.flatMap(({ a, b }) => [a, b]))];
      const [a = [], b = []] = [pair.a, pair.b].map((end) =>
        members.filter((index) => sideOf(index) === sideOf(end)),
      );
      const holdsForAll = a.length * b.length === alike.length;
      return holdsForAll ? word(pair, a, b) : alike.map((each) => word(each, [each.a], [each.b]));
    });
  const word = (pair: ZnodeComparison, a: readonly number[], b: readonly number[]): DataSummary => ({
    text: capitalised(sentenceOf(pair, copiesAt(a), copiesAt(b))),
    isLag: pair.verdict === 'behind',
    differences: differencesOf(pair, copiesAt([pair.a]), copiesAt([pair.b])),
  });
  const behindNewest = behind.filter(
    ({ a, b }) => !copies.some((_, newer) => isBehind(a, newer) && isBehind(b, newer)),
  );
  const plain = (text: string): DataSummary => ({ text: capitalised(text), differences: [] });
  return [
    ...[
      ...Map.groupBy(
        conflicts,
        ({ a, b, verdict, uncommitted }) => `${verdict} ${uncommitted} ${[a, b].map(sideOf).sort().join()}`,
      ).values(),
    ].flatMap(wordConflict),
    ...[...Map.groupBy(unproven, ({ a }) => firstLinked(a, unproven)).values()].map((alike) =>
      plain(
        t(
          'It is unknown whether {0} agree. No difference was found, but the files are incomplete.',
          namesOf(copiesAt(alike.flatMap(({ a, b }) => [a, b]))),
        ),
      ),
    ),
    ...[...Map.groupBy(behindNewest, ({ b }) => b).values()].flatMap((alike) =>
      alike.slice(0, 1).map((pair) =>
        word(
          pair,
          alike.map(({ a }) => a),
          [pair.b],
        ),
      ),
    ),
    ...[...groups.values()]
      .filter((group) => group.length > 1)
      .map((group) => plain(t('{0} have the same znodes.', namesOf(group)))),
  ];
}

function differencesOf(
  pair: ZnodeComparison,
  a: readonly ZnodeCopy[],
  b: readonly ZnodeCopy[],
): DataSummary['differences'] {
  const labels = [
    ['onlyInA', t('only on {0}', namesOf(a))],
    ['onlyInB', t('only on {0}', namesOf(b))],
    ['changed', t('different data')],
  ] as const;
  const counts = pair.unexplained ?? pair;
  return [
    ...labels.map(([kind, label]) => ({
      label,
      count: counts[kind],
      examples: pair.examples[kind].slice(0, counts[kind]),
    })),
    { label: t('explained by later writes'), count: countAll(pair) - countAll(counts), examples: [] },
  ].filter(({ count }) => count > 0);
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
  const withGap = [...a, ...b].filter(({ hasGap }) => hasGap);
  if (verdict === 'unknown' && new Set([...a, ...b].map(({ zxid }) => zxid)).size === 1)
    return sentences(
      t('The znodes on {0} differ from those on {1}, at the same zxid.', namesOf(a), namesOf(b)),
      withGap.length === 1 && t('The copy of {0} lacks transactions.', namesOf(withGap)),
    );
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
