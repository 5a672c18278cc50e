// Holds what we state about ZooKeeper against its releases.
import type { Version } from '../../server/src/zookeeper/version.ts';
import type { Literals } from './jar.ts';

export interface Release {
  readonly name: string;
  readonly version: Version;
  readonly literals: Literals;
}

export interface Wording {
  readonly text: string;
  /** Undefined if literals cannot show that. */
  readonly isIn: ((literals: Literals) => boolean) | undefined;
}

/** The claim that exactly the stated releases have a message or a name, in one of its wordings. */
export interface Claim {
  readonly name: string;
  readonly versions: string;
  readonly isStated: ((version: Version) => boolean) | undefined;
  readonly wordings: readonly Wording[];
  /** Why other releases may have the same literals. */
  readonly whyElsewhere?: string | undefined;
}

export interface Result {
  readonly verdict: 'passed' | 'failed' | 'not checked';
  readonly failures: readonly string[];
  /** What the verdict does not cover. */
  readonly notes: readonly string[];
}

/** Checks a claim against releases, which are in order of their versions. */
export function check(
  { name, versions, isStated, wordings, whyElsewhere }: Claim,
  releases: readonly Release[],
): Result {
  const skip = (reason: string): Result => ({
    verdict: 'not checked',
    failures: [],
    notes: [`${name}: ${reason}`],
  });
  if (!wordings.some(({ isIn }) => isIn)) return skip('no literal to search for');
  if (!isStated) return skip(`"${versions}" names no release`);
  const found = releases.map(({ literals }) => wordings.filter(({ isIn }) => isIn?.(literals)));
  const having = releases.filter((_, index) => found[index]?.length);
  const stated = releases.filter(({ version }) => isStated(version));
  if (having.length + stated.length === 0) return skip(`only in ${versions}`);

  const fail = (verb: string, wrong: readonly Release[]): string[] =>
    wrong.length > 0
      ? [`${name}: stated for "${versions}", but ${verb} ${wrong.map((release) => release.name).join(', ')}`]
      : [];
  const failures = [
    ...fail('missing from', without(stated, having)),
    ...fail('also in', whyElsewhere === undefined ? without(having, stated) : []),
  ];
  // A row with several messages still passes if one of them was reworded.
  const [before = [], newest = before] = found.slice(-2);
  const gone = without(newest, before).length === 0 ? without(before, newest) : [];
  const notes = [
    ...(whyElsewhere === undefined ? [] : [`its absence from other releases, because ${whyElsewhere}`]),
    ...without(wordings, found.flat()).map(({ text }) => `in no release as written: ${text}`),
    ...gone.map(({ text }) => `GONE from the newest release: ${text}`),
  ];
  return {
    verdict: failures.length > 0 ? 'failed' : 'passed',
    failures,
    notes: notes.map((note) => `${name}: ${note}`),
  };
}

const without = <Item>(items: readonly Item[], others: readonly Item[]): Item[] =>
  items.filter((item) => !others.includes(item));
