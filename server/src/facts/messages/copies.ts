interface LoggedLine {
  readonly at: number;
  readonly text: string;
  readonly uri: string;
}

/**
 * Removes the records that a second log of a server repeats, such as zookeeper.out or its journal. `records`
 * must be in time order.
 */
export function withoutCopies<Item extends LoggedLine>(records: readonly Item[]): Item[] {
  /** The first log with each text, among the records of one millisecond. */
  const firstLogs = new Map<string, string>();
  return records.filter(({ at, text, uri }, index) => {
    if (at !== records[index - 1]?.at) {
      if (at !== records[index + 1]?.at) return true;
      firstLogs.clear();
    }
    if (!firstLogs.has(text)) firstLogs.set(text, uri);
    return firstLogs.get(text) === uri;
  });
}
