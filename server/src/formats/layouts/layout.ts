import type { DateStyle, ParsedDate } from './dates.ts';

/** Columns of one part of a line, `end` excluded. */
export interface PartColumns {
  readonly start: number;
  readonly end: number;
}

/** The parts of a header line, as a logger wrote them. */
export interface LineParts {
  /** The wall-clock time and UTC offset of the line, as in {@link ParsedDate}. */
  readonly wall: number;
  readonly offset?: number | undefined;
  readonly date: PartColumns;
  readonly level: PartColumns | undefined;
  readonly thread: PartColumns | undefined;
  readonly className: PartColumns | undefined;
  readonly sourceLine: PartColumns | undefined;
  /** Includes the brackets: `[myid:2]`. */
  readonly myid: PartColumns | undefined;
  readonly message: PartColumns;
}

/** The order in which a logger writes date, level, class, thread and message. */
export interface Layout {
  /** The order of the parts, for display: `date, level, message, class`. */
  readonly description: string;
  /** Set if the whole line is needed to decide whether it starts a record, and to read its time. */
  readonly needsWholeLines: boolean;
  /** Splits a line into its parts. Undefined if it does not start a record. */
  partsOf(line: string): LineParts | undefined;
  /** Reads only the date of a line. Undefined if it does not start a record. */
  dateOn(line: string): ParsedDate | undefined;
  /** Reads only the level, as written. Undefined if the layout has none. */
  levelOn(line: string): string | undefined;
}

/** A layout as a regular expression. */
export interface LayoutExpression {
  /** Matches from the start of a line up to its message, or to its end if there is a `message` group. */
  readonly source: string;
  /** For each group, the member of {@link LineParts} that it captures. */
  readonly names: readonly string[];
  readonly date: Pick<DateStyle, 'read'>;
  /** Matches the class, source line and thread after the message, on lines that have them. */
  readonly tail?: RegExp | undefined;
  readonly needsWholeLines?: boolean;
}

/** The parts that a layout's description lists. */
const DESCRIBED_PARTS = ['date', 'level', 'thread', 'className', 'myid', 'message'];

/** A layout that parses lines with a regular expression. */
export class RegExpLayout implements Layout {
  readonly description: string;
  readonly needsWholeLines: boolean;
  readonly #pattern: RegExp;
  /** A copy of the pattern without match indices. Computing those takes most of the time of a match. */
  readonly #patternWithoutIndices: RegExp;
  readonly #names: readonly string[];
  readonly #date: LayoutExpression['date'];
  readonly #tail: RegExp | undefined;

  constructor({ source, names, date, tail, needsWholeLines = false }: LayoutExpression) {
    const trailing = tail ? ['message', 'className'] : ['message'];
    this.description = [...new Set([...names, ...trailing])]
      .filter((name) => DESCRIBED_PARTS.includes(name))
      .map((name) => (name === 'className' ? 'class' : name))
      .join(', ');
    this.needsWholeLines = needsWholeLines;
    this.#names = names;
    this.#date = date;
    this.#tail = tail;
    this.#pattern = new RegExp(`^${source}`, 'du');
    this.#patternWithoutIndices = new RegExp(`^${source}`, 'u');
  }

  dateOn(line: string): ParsedDate | undefined {
    const text = this.#patternWithoutIndices.exec(line)?.[this.#names.indexOf('date') + 1];
    if (text === undefined) return undefined;
    const date = this.#date.read(text);
    return Number.isNaN(date.wall) ? undefined : date;
  }

  levelOn(line: string): string | undefined {
    const group = this.#names.indexOf('level') + 1;
    return group === 0 ? undefined : this.#patternWithoutIndices.exec(line)?.[group];
  }

  partsOf(line: string): LineParts | undefined {
    const match = this.#pattern.exec(line);
    if (!match) return undefined;
    const spanOf = (name: keyof LineParts): PartColumns | undefined => {
      const group = this.#names.indexOf(name) + 1;
      return group === 0 ? undefined : spanIn(match, group);
    };
    const date = spanOf('date');
    if (!date) return undefined;
    const { wall, offset } = this.#date.read(line.slice(date.start, date.end));
    if (Number.isNaN(wall)) return undefined;
    const start = match[0].length;
    const tail = this.#tail?.exec(line.slice(start));
    return {
      wall,
      offset,
      date,
      level: spanOf('level'),
      myid: spanOf('myid'),
      className: spanIn(tail, 1, start) ?? spanOf('className'),
      sourceLine: spanIn(tail, 2, start) ?? spanOf('sourceLine'),
      thread: spanIn(tail, 3, start) ?? spanOf('thread'),
      message: spanOf('message') ?? { start, end: tail ? start + tail.index : line.length },
    };
  }
}

/** Returns the columns of a group, in a match that was searched from column `from`. */
function spanIn(match: RegExpExecArray | null | undefined, group: number, from = 0): PartColumns | undefined {
  const range = match?.indices?.[group];
  return range && { start: from + range[0], end: from + range[1] };
}
