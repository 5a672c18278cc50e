import { LRUCache } from 'lru-cache';

/**
 * Caches the result of `compute` for each subject, for as long as the subject exists. Only the first argument
 * is the key. Logs, snapshots and ensembles are replaced when a file changes, so a result for one of them is
 * never stale.
 */
export function cached<Subject extends object, Rest extends unknown[], Result>(
  compute: (subject: Subject, ...rest: Rest) => Result,
): (subject: Subject, ...rest: Rest) => Result {
  const results = new WeakMap<Subject, Result>();
  return (subject, ...rest) => {
    const existing = results.get(subject);
    if (existing !== undefined || results.has(subject)) return existing as Result;
    const result = compute(subject, ...rest);
    results.set(subject, result);
    return result;
  };
}

/** Like {@link cached}, but forgets a promise that rejects, so that the next call tries again. */
export function cachedAsync<Subject extends object, Rest extends unknown[], Result>(
  compute: (subject: Subject, ...rest: Rest) => Promise<Result>,
): (subject: Subject, ...rest: Rest) => Promise<Result> {
  const slotOf = cached((): { result?: Promise<Result> } => ({}));
  return (subject, ...rest) => {
    const slot = slotOf(subject);
    if (!slot.result) {
      slot.result = compute(subject, ...rest);
      slot.result.catch(() => delete slot.result);
    }
    return slot.result;
  };
}

/** How many keys {@link cachedByKey} keeps for each subject. Hovers repeat the last few lookups. */
const MAX_KEYS = 12;

/** Creates a cache like {@link cachedAsync} that keeps a result for each of a subject's most recent keys. */
export function cachedByKey<Result>(): (
  subject: object,
  key: string,
  compute: () => Promise<Result>,
) => Promise<Result> {
  const resultsOf = cached(() => new LRUCache<string, Promise<Result>>({ max: MAX_KEYS }));
  return (subject, key, compute) => {
    const results = resultsOf(subject);
    const existing = results.get(key);
    if (existing) return existing;
    const result = compute();
    results.set(key, result);
    result.catch(() => results.delete(key));
    return result;
  };
}

/** How many texts {@link cachedByText} keeps: more than there are files in a workspace. */
const MAX_TEXTS = 50_000;

/** Caches the result of `compute` for each text, such as a file name. */
export function cachedByText<Result>(compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    const existing = results.get(text);
    if (existing !== undefined) return existing;
    if (results.size >= MAX_TEXTS) results.clear();
    const result = compute(text);
    results.set(text, result);
    return result;
  };
}

/**
 * How many calls {@link cachedByArguments} keeps. Requests, such as correlations and hovers, alternate
 * between only a few sets of arguments.
 */
const MAX_CALLS = 4;

/**
 * Caches the last few results of `compute` by all of its arguments. Arrays are compared by their elements,
 * and everything else by identity. `compute` must depend on nothing else, and callers must not change a
 * result. Errors are not cached.
 */
export function cachedByArguments<Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  const calls: { readonly args: Args; readonly result: Result }[] = [];
  return (...args) => {
    const at = calls.findIndex((call) => areSame(call.args, args));
    const [hit] = at < 0 ? [] : calls.splice(at, 1);
    const current = hit ?? { args: args.map(copyIfArray) as unknown as Args, result: compute(...args) };
    calls.unshift(current);
    calls.length = Math.min(calls.length, MAX_CALLS);
    return current.result;
  };
}

/** Whether two lists have the same elements. Nested lists are compared recursively. */
export function areSame(list: readonly unknown[], other: readonly unknown[]): boolean {
  if (list.length !== other.length) return false;
  for (let at = 0; at < list.length; at++) {
    const a = list[at];
    const b = other[at];
    if (a === b) continue;
    if (!Array.isArray(a) || !Array.isArray(b) || !areSame(a, b)) return false;
  }
  return true;
}

/** Copies an array, since the caller may change it afterwards. */
const copyIfArray = (value: unknown): unknown => (Array.isArray(value) ? [...(value as unknown[])] : value);
