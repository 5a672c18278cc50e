/** Looks up a text from a log in a table. Inherited properties such as `constructor` do not count. */
export const lookUp = <Value>(table: Readonly<Record<string, Value>>, key: string): Value | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined;
