/** Appends an item to the list for its key. */
export function addTo<T, Key>(lists: Map<Key, T[]>, key: Key, item: T): void {
  const list = lists.get(key);
  if (list) list.push(item);
  else lists.set(key, [item]);
}

/** Returns the only item of a list. Undefined if there are none or several. */
export const only = <T>(all: readonly T[] = []): T | undefined => (all.length === 1 ? all[0] : undefined);
