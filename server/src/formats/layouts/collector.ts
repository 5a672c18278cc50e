/** A line with the log collector's wrapping removed. */
export interface UnwrappedLine {
  /** The text as the logger wrote it. It has several lines if the collector joined them. */
  readonly text: string;
  /** Maps an index in {@link text}, up to its length, to a column of the line in the file. */
  readonly columnOf: (index: number) => number;
  /** The source of the line, such as its container: `zoo2_1`. Empty if unknown. */
  readonly source: string;
  /** The true time at which the collector received the line, in ms, if it wrote one. */
  readonly collectedAt?: number | undefined;
}

/**
 * Represents a log collector, such as Docker, syslog or `grep -H`: the function removes what it added to a
 * line.
 */
export type LogCollector = (line: string) => UnwrappedLine;

/** Names a source by its host or pod, and its file, container or service: `mq-1//var/log/kafka/server.log`. */
export const sourceOfProgram = (host: string, program: string): string =>
  program === '' ? host : `${host}//${program}`;

/** Undoes {@link sourceOfProgram}. */
export function splitSource(source: string): { host: string; program: string } {
  const at = source.indexOf('//');
  return at < 0
    ? { host: source, program: '' }
    : { host: source.slice(0, at), program: source.slice(at + 2) };
}

/** Removes leading NULs and a byte order mark. */
export const plainLine: LogCollector = (line) => {
  let skipped = 0;
  for (let code = line.charCodeAt(0); code === 0 || code === 0xfeff; code = line.charCodeAt(skipped))
    skipped++;
  return { text: skipped > 0 ? line.slice(skipped) : line, columnOf: (index) => skipped + index, source: '' };
};

/** Applies `outer`, then `inner` to its result. */
export const chainCollectors =
  (outer: LogCollector, inner: LogCollector): LogCollector =>
  (line) => {
    const outerLine = outer(line);
    const unwrapped = inner(outerLine.text);
    return {
      text: unwrapped.text,
      columnOf: (index) => outerLine.columnOf(unwrapped.columnOf(index)),
      source:
        outerLine.source && unwrapped.source
          ? `${outerLine.source} ${unwrapped.source}`
          : outerLine.source || unwrapped.source,
      collectedAt: unwrapped.collectedAt ?? outerLine.collectedAt,
    };
  };

/** Makes a function that names the source of a line. */
export const sourceReader =
  (collector: LogCollector) =>
  (line: string): string =>
    collector(line).source;

/** Creates a predicate for the lines of one source. */
export function sourceFilter(sourceOf: (line: string) => string, source: string): (line: string) => boolean {
  // Most lines of other sources lack one of these words, which is cheaper to check than parsing them.
  const words = source.match(/[\w.-]+/g) ?? [];
  return (line) => words.every((word) => line.includes(word)) && sourceOf(line) === source;
}

/** False for a blank line, and for the `--` that grep prints between groups of context lines. */
export const hasContent = (line: string): boolean => !['', '--'].includes(line.trim());
