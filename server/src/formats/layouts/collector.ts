import { countBelow } from '../../log/bisect.ts';
import type { LogCollector, Stated, UnwrappedLine } from '../../log/wrapping.ts';

export type { LogCollector, UnwrappedLine };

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

/** Reads what such a source states. */
export function statedBySource(source: string): Stated {
  const { host, program } = splitSource(source);
  const kind = /\/|\.(?:log|out)\b/.test(program) ? 'file' : 'program';
  // An export writes `_` for a missing host.
  return { ...(/[^_]/.test(host) && { host }), ...(program && { [kind]: program }) };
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
      stated: unwrapped.stated ?? outerLine.stated,
      isRecord: unwrapped.isRecord ?? outerLine.isRecord,
      collectedAt: unwrapped.collectedAt ?? outerLine.collectedAt,
      localDate: unwrapped.localDate ?? outerLine.localDate,
    };
  };

type MappedText = Pick<UnwrappedLine, 'text' | 'columnOf'>;

/** Replaces escapes by the characters that they stand for. `pattern` is global, and has no groups. */
export function replacedIn(
  escaped: string,
  pattern: RegExp,
  characterOf: (escape: string) => string,
): MappedText {
  /** The index after each character, and the extra columns that the escapes up to there take. */
  const ends: number[] = [];
  const shifts = [0];
  let extra = 0;
  const text = escaped.replace(pattern, (escape: string, at: number) => {
    ends.push(at - extra + 1);
    extra += escape.length - 1;
    shifts.push(extra);
    return characterOf(escape);
  });
  return { text, columnOf: (index) => index + (shifts[countBelow(ends, index + 1)] ?? 0) };
}

const JOINED_FRAME = /(?:\\n|#012)(?:#011|\t)/;

/** Restores the tabs that rsyslog writes as `#011`, and the line breaks of a stack trace that it joined. */
export function withLineBreaks(text: string): MappedText {
  const characterOf = (escape: string): string => (escape === '#011' ? '\t' : '\n');
  if (JOINED_FRAME.test(text)) return replacedIn(text, /\\n|#01[12]/g, characterOf);
  return text.startsWith('#011')
    ? replacedIn(text, /#011/gy, characterOf)
    : { text, columnOf: (index) => index };
}

/** False for a blank line, and for the `--` that grep prints between groups of context lines. */
export const hasContent = (line: string): boolean => !['', '--'].includes(line.trim());
