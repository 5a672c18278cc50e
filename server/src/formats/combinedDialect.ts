import type { Dialect, HeaderFinder } from '../log/format.ts';
import { NO_STAMP } from '../log/instant.ts';

/**
 * Combines the dialects of logs that share a file. Each line is read by the first dialect that recognises it.
 */
export function combinedDialect(dialects: readonly Dialect[]): Dialect {
  const [first] = dialects;
  if (!first) throw new RangeError('There is no dialect to combine.');
  const base = { ...first };
  delete base.levelAt;
  delete base.prefix;
  return {
    ...base,
    headerFinder: (firstLine) => combinedFinder(dialects.map((dialect) => dialect.headerFinder(firstLine))),
    read: (section, memory, purpose) =>
      dialects.flatMap((dialect) => dialect.read(section, memory, purpose)).sort((a, b) => a.line - b.line),
    tokens: (lines, index, firstLine) =>
      firstNonEmpty(dialects, (dialect) => dialect.tokens(lines, index, firstLine)),
    ids: (line) => firstNonEmpty(dialects, (dialect) => dialect.ids?.(line) ?? []),
    compact: (lines, context) => {
      const spansByDialect = dialects.map((dialect) => dialect.compact?.(lines, context) ?? []);
      return lines.map((_, index) => firstNonEmpty(spansByDialect, (spans) => spans[index] ?? []));
    },
    colours: (lines) => {
      const coloursByDialect = dialects.map((dialect) => dialect.colours?.(lines) ?? []);
      return lines.map((_, index) => firstNonEmpty(coloursByDialect, (colours) => colours[index] ?? []));
    },
  };
}

/** Returns the first non-empty result among the readers. */
function firstNonEmpty<Reader, Item>(readers: readonly Reader[], find: (reader: Reader) => Item[]): Item[] {
  for (const reader of readers) {
    const items = find(reader);
    if (items.length > 0) return items;
  }
  return [];
}

const combinedFinder = (finders: readonly HeaderFinder[]): HeaderFinder => ({
  stampAt(bytes, start, end) {
    for (const finder of finders) {
      const stamp = finder.stampAt(bytes, start, end);
      if (!Number.isNaN(stamp)) return stamp;
    }
    return NO_STAMP;
  },
});
