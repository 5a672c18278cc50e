import type { Dialect, HeadFinder } from '../log/format.ts';
import { NO_STAMP } from '../log/instant.ts';

/** Reads the logs that share a file as one: each line as the first of these dialects does that knows it. */
export function allOf(dialects: readonly Dialect[]): Dialect {
  const [first] = dialects;
  if (!first) throw new RangeError('allOf: there is no dialect');
  const same = { ...first };
  delete same.levelAt;
  return {
    ...same,
    heads: (firstLine) => firstOf(dialects.map((dialect) => dialect.heads(firstLine))),
    read: (section, memory, purpose) =>
      dialects.flatMap((dialect) => dialect.read(section, memory, purpose)).sort((a, b) => a.line - b.line),
    tokens: (lines, index, firstLine) =>
      found(dialects, (dialect) => dialect.tokens(lines, index, firstLine)),
    ids: (line) => found(dialects, (dialect) => dialect.ids?.(line) ?? []),
    colours: (lines) => {
      const all = dialects.map((dialect) => dialect.colours?.(lines) ?? []);
      return lines.map((_, index) => found(all, (colours) => colours[index] ?? []));
    },
  };
}

/** What the first of some readers finds that finds anything. */
function found<Reader, Found>(readers: readonly Reader[], find: (reader: Reader) => Found[]): Found[] {
  for (const reader of readers) {
    const all = find(reader);
    if (all.length > 0) return all;
  }
  return [];
}

const firstOf = (finders: readonly HeadFinder[]): HeadFinder => ({
  stampAt(bytes, start, end) {
    for (const finder of finders) {
      const stamp = finder.stampAt(bytes, start, end);
      if (!Number.isNaN(stamp)) return stamp;
    }
    return NO_STAMP;
  },
});
