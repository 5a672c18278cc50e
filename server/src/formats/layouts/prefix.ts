import { COLOUR_CODE } from '../../protocol/visibleText.ts';
import { areLineIds, isSourceName } from './checkSources.ts';
import type { LogCollector } from './collector.ts';
import { ANY_DATE, type DateStyle, LETTERS, styleOf, SYSLOG_STYLE } from './dates.ts';
import { loggerTextStart } from './loggerTextStart.ts';

type PieceKind = 'colour' | 'date' | 'blank' | 'number' | 'word' | 'punctuation';

const PIECE = new RegExp(
  String.raw`(${COLOUR_CODE})|([ \t]+)|((?!\d{1,3}(?:\.\d{1,3}){3})\d+(?![${LETTERS}\d_./@+=~-]{0,80}[${LETTERS}_]))|([${LETTERS}\d_./@+=~-]*[${LETTERS}\d_/])|(.)`,
  'uy',
);

interface PrefixPiece {
  readonly kind: PieceKind;
  readonly text: string;
}

/** The kind of each group of {@link PIECE}. */
const KINDS = ['colour', 'blank', 'number', 'word', 'punctuation'] as const;

/** Splits a prefix into words, numbers, dates and separators. */
function splitPrefix(prefix: string): PrefixPiece[] {
  const pieces: PrefixPiece[] = [];
  let at = 0;
  const splitUpTo = (to: number): void => {
    while (at < to) {
      PIECE.lastIndex = at;
      const [whole = '', ...groups] = PIECE.exec(prefix) ?? [];
      const kind = KINDS[groups.findIndex((group?: string) => group !== undefined)] ?? 'punctuation';
      const text = whole.slice(0, to - at) || prefix.slice(at, to);
      pieces.push({ kind, text });
      at += text.length;
    }
  };
  for (const date of [...prefix.matchAll(ANY_DATE), ...prefix.matchAll(SYSLOG_DATE)].slice(0, 1)) {
    splitUpTo(date.index);
    pieces.push({ kind: 'date', text: date[0] });
    at = date.index + date[0].length;
  }
  splitUpTo(prefix.length);
  return pieces;
}

const SYSLOG_DATE = new RegExp(String.raw`(?<!\w)${SYSLOG_STYLE.source}`, 'g');

/** A matching line of `grep -Hn`: `FILE:LINE:`. */
const GREP_MATCH = /^([^\s:]{1,300}):\d{1,12}:/;
/** The whole prefix of a context line of `grep -Hn`: `FILE-LINE-`. */
const GREP_CONTEXT = /^([^\s:]{1,300})-(\d{1,12})-$/;

/**
 * Rewrites `FILE-LINE-` as `FILE:LINE:`. It applies only to files that also have a matching line, since a
 * file name may itself end in `-20231024`.
 */
function asGrepMatch(prefix: string, matchedFiles: ReadonlySet<string>): string {
  const [, file, line] = GREP_CONTEXT.exec(prefix) ?? [];
  return file !== undefined && matchedFiles.has(file) ? `${file}:${line}:` : prefix;
}

/**
 * Learns the prefix before the logger's own part of these lines, whose start `startOf` finds. Undefined if
 * there is no prefix. `allLines` is the text that the lines were sampled from.
 */
export function learnPrefix(
  lines: readonly string[],
  startOf = loggerTextStart,
  allLines = lines,
): Prefix | undefined {
  const matchedFiles = new Set(allLines.flatMap((line) => GREP_MATCH.exec(line)?.[1] ?? []));
  const shapes = new Map<string, PrefixPiece[][]>();
  let headerCount = 0;
  for (const line of lines) {
    const start = startOf(line);
    if (start === undefined) continue;
    headerCount++;
    const pieces = splitPrefix(asGrepMatch(line.slice(0, start), matchedFiles));
    const shape = pieces
      .filter(({ kind }) => kind !== 'colour')
      .map(({ kind }) => kind)
      .join(' ');
    if (!shapes.get(shape)?.push(pieces)) shapes.set(shape, [pieces]);
  }
  const [shape = '', examples = []] = [...shapes].sort((a, b) => b[1].length - a[1].length)[0] ?? [];
  if (shape === '' || examples.length * 2 < headerCount) return undefined;
  const withoutColours = examples.map((pieces) => pieces.filter(({ kind }) => kind !== 'colour'));
  return new Prefix(withoutColours, allLines);
}

/**
 * The prefix that a collector added to every line of a log: a container, a host, a line number, or its own
 * date.
 */
export class Prefix {
  readonly #pattern: RegExp;
  /** What each group of the pattern holds: a date in some style, a part of the source, or an id of the line. */
  readonly #groups: readonly (DateStyle | 'source' | 'id')[];

  /** Whether the prefix ends with the opening quotation mark of a CSV cell. */
  readonly opensCell: boolean;

  constructor(examples: readonly (readonly PrefixPiece[])[], lines: readonly string[]) {
    const [first = []] = examples;
    const groups: (DateStyle | 'source')[] = [];
    const sources = first.map(({ kind, text }, index) => {
      const texts = new Set(examples.map((pieces) => pieces[index]?.text ?? ''));
      switch (kind) {
        case 'blank': {
          // Any further whitespace is the log's own indentation.
          const minLength = Math.min(...[...texts].map(({ length }) => length));
          return index === first.length - 1 ? `[ \\t]{${minLength}}` : '[ \\t]+';
        }
        case 'punctuation':
          // grep uses different separators for context lines.
          return [...texts].every((character) => ':-'.includes(character))
            ? '[:-]'
            : `[${[...texts].map(escapeInClass).join('')}]`;
        case 'number':
          return '\\d+(?!\\d)';
        case 'date':
          groups.push(styleOf(text) ?? SYSLOG_STYLE);
          return `(${styleOf(text)?.source ?? SYSLOG_DATE.source})`;
        default:
          groups.push('source');
          return first[index + 1]?.kind === 'blank' ? '(\\S+)' : `(${sourceNamePattern(texts)})`;
      }
    });
    this.opensCell = first.at(-1)?.text === '"';
    const steps = sources.map((source) => `${source}${COLOUR_CODE}*`);
    // In a system log, some programs have no process id.
    const pid = first.findIndex(
      ({ text }, at) => text === '[' && first[at + 1]?.kind === 'number' && first[at + 2]?.text === ']',
    );
    if (pid > 0) steps.splice(pid, 3, `(?:${steps.slice(pid, pid + 3).join('')})?`);
    this.#pattern = new RegExp(`^${COLOUR_CODE}*${steps.join('')}`, 'u');
    const matches = lines.map((line) => this.#pattern.exec(line));
    const wordsIn = (group: number): string[] => matches.flatMap((match) => match?.[group + 1] ?? []);
    this.#groups = groups.map((kind, group) =>
      kind === 'source' && areLineIds(wordsIn(group)) ? 'id' : kind,
    );
  }

  isOn(line: string): boolean {
    return this.#pattern.test(line);
  }

  /** Removes the prefix from a line. A line without it is unchanged. */
  readonly strip: LogCollector = (line) => {
    const match = this.#pattern.exec(line);
    if (!match) return { text: line, columnOf: (index) => index, source: '' };
    const words: string[] = [];
    let collectedAt: number | undefined;
    let localDate: string | undefined;
    this.#groups.forEach((kind, index) => {
      const text = match[index + 1] ?? '';
      if (kind === 'source' && isSourceName(text)) words.push(text);
      if (typeof kind === 'string') return;
      const { wall, offset } = kind.read(text);
      if (offset === undefined) localDate = text;
      else collectedAt = wall - offset * 60_000;
    });
    const { length } = match[0];
    return {
      text: line.slice(length),
      columnOf: (index) => length + index,
      source: words.join(' '),
      collectedAt,
      localDate,
    };
  };
}

/**
 * Builds the pattern for a source name directly before punctuation. It matches the names seen, paths with the
 * same last part, and any word up to a colon.
 */
function sourceNamePattern(texts: ReadonlySet<string>): string {
  const names = [...texts].slice(0, MAX_SOURCES).map((text) => RegExp.escape(text));
  const baseNames = new Set(
    [...texts].slice(0, MAX_SOURCES).map((text) => RegExp.escape(text.replace(/^.*[/]/, ''))),
  );
  return [
    ...names,
    ...[...baseNames].map((end) => String.raw`[^\s:]*?/${end}`),
    String.raw`[^\s:|[]+(?=[:|\]])`,
    String.raw`[^\s:]+?`,
  ].join('|');
}

const MAX_SOURCES = 50;

const escapeInClass = (text: string): string => text.replace(/[\\\]^-]/g, '\\$&');
