/**
 * Describes one type of detail line in a GC log. `pattern` matches its start, and `note` is a sentence or ''.
 */
export type DetailPattern = readonly [pattern: RegExp, title: string, note: string];
