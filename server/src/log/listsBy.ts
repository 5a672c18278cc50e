/** Puts things into a list for each key, in their order. */
export function listsBy<One, Key>(all: Iterable<One>, keyOf: (one: One) => Key): Map<Key, One[]> {
  const lists = new Map<Key, One[]>();
  for (const one of all) addTo(lists, keyOf(one), one);
  return lists;
}

/** Adds a thing to the list of its key. */
export function addTo<One, Key>(lists: Map<Key, One[]>, key: Key, one: One): void {
  const list = lists.get(key);
  if (list) list.push(one);
  else lists.set(key, [one]);
}

/** The one thing of a list; undefined where there are none or several. */
export const only = <One>(all: readonly One[] = []): One | undefined =>
  all.length === 1 ? all[0] : undefined;
