import { clientReader } from '../clients/reader.ts';
import { FENCE, isLogLine, isProse } from '../notes/cleanLine.ts';
import { promptOn } from '../notes/prompts.ts';
import { catalogue } from '../zookeeper/catalogue/index.ts';
import { concat, type PastedLine, slice } from './pastedLine.ts';
import { readLine } from './readLine.ts';

// A mail program wraps lines between words, and a terminal at a fixed column.

const MIN_WIDTH = 60;
const MAX_WIDTH = 240;
/** A line of a log that is no longer than this, and the longest of all, was probably wrapped. */
const MAX_USUAL_WIDTH = 132;
/** Not even a class path is longer. */
const MAX_JOINED_LENGTH = 16 << 10;
const TERMINAL_WIDTHS = [80, 120, 132];

/** A line of a log, and the lines below it that may be its rest. */
interface Run {
  readonly first: PastedLine;
  readonly below: PastedLine[];
}

/** Returns what stood between a line and the `rest` below it. Undefined if that is a line of its own. */
type GapFinder = (above: string, rest: string) => string | undefined;

/** Two lines of a document that are one. */
interface Wrap {
  readonly above: string;
  readonly rest: string;
}

/** The result of one way of unwrapping. */
interface Unwrapping {
  readonly lines: readonly PastedLine[];
  readonly wraps: readonly Wrap[];
  /** How many more lines are known messages than before. */
  readonly gain: number;
}

/** Joins wrapped lines. Each block between two fences has a width of its own. */
export function withoutWraps(lines: readonly PastedLine[]): PastedLine[] {
  const blocks: PastedLine[][] = [[]];
  for (const line of lines) {
    if (FENCE.test(line.text)) blocks.push([]);
    blocks.at(-1)?.push(line);
  }
  return blocks.flatMap(unwrapBlock);
}

function unwrapBlock(lines: readonly PastedLine[]): readonly PastedLine[] {
  const runs = runsIn(lines);
  if (runs.every(({ below }) => below.length === 0)) return lines;
  // The last line of a run may be a remark of any length.
  const texts = runs
    .flatMap(({ first, below }) => [first, ...below.slice(0, -1)])
    .map(({ text }) => text)
    .filter((text) => isLogLine(text) || !isProse(text));
  const width = longestOf(texts.filter(isBreakable));
  const column = longestOf(texts);
  const byWords = unwrap(runs, betweenWords(width));
  const atFixed = unwrap(runs, atColumn(column));
  const isFixed = atFixed.gain === byWords.gain ? seemsFixed(byWords, column) : atFixed.gain > byWords.gain;
  const best = isFixed ? atFixed : byWords;
  // Without a width, only lines that are clearly incomplete are joined.
  return isConvincing(best, width) ? best.lines : unwrap(runs, () => undefined).lines;
}

const longestOf = (texts: readonly string[]): number =>
  texts.reduce((max, { length }) => Math.max(max, length), 0);

/** A word that does not fit stays whole, so that its line does not show the width. */
const isBreakable = (text: string): boolean => text.slice(30, 72).includes(' ');

const isWidth = (width: number): boolean => width >= MIN_WIDTH && width <= MAX_WIDTH;

const betweenWords =
  (width: number): GapFinder =>
  (above, rest) =>
    isWidth(width) && above.length + 1 + rest.trimStart().search(/\s|$/) >= width ? ' ' : undefined;

/** Spaces at the end of a line are lost. */
const atColumn =
  (column: number): GapFinder =>
  (above) =>
    isWidth(column) && above.length >= column - 2
      ? ' '.repeat(Math.max(0, column - above.length))
      : undefined;

const countKinds = (texts: readonly string[]): number =>
  new Set(texts.map((text) => text.slice(-20).replace(/\d\w*/g, '0'))).size;

/** Lines that were wrapped between words differ in length. One kind of line shows nothing, but for a usual width. */
function seemsFixed({ wraps }: Unwrapping, column: number): boolean {
  const exact = wraps.filter(({ above, rest }) => above.length === column && !rest.startsWith('  '));
  if (exact.length * 2 <= wraps.length) return false;
  return (
    countKinds(exact.map(({ above }) => above)) > 1 ||
    TERMINAL_WIDTHS.includes(column) ||
    exact.some(cutsWord)
  );
}

/** Whether a wrap is within a number or a known word, or before a mark that no word begins with. */
function cutsWord(wrap: Wrap): boolean {
  const { above, rest } = wrap;
  const cutsNumber = /\d[a-f]{0,15}$/.test(above) && /^[a-f]{0,15}\d/.test(rest);
  return /^[,;:)\]]/.test(rest) || cutsNumber || cutsKnownWord(wrap);
}

let knownWords: ReadonlySet<string> | undefined;

/** Whether the letters on both sides of a wrap are a word of ZooKeeper's messages only together. */
function cutsKnownWord({ above, rest }: Wrap): boolean {
  const [start] = /[A-Za-z]{1,40}$/.exec(above.slice(-40)) ?? [];
  const [end] = /^[A-Za-z]{1,40}/.exec(rest) ?? [];
  if (start === undefined || end === undefined) return false;
  knownWords ??= new Set(
    [...catalogue.flatMap(({ templates }) => templates), ...clientReader.texts].join(' ').split(/[^A-Za-z]+/),
  );
  return knownWords.has(start + end) && !(knownWords.has(start) && knownWords.has(end));
}

const continuesSentence = ({ above, rest }: Wrap): boolean =>
  !above.endsWith('.') && /^(?![a-z]+: ) ?[^A-Z]/.test(rest) && !isProse(rest);

const mayBeginSentence = ({ above, rest }: Wrap): boolean =>
  /^[A-Z][a-z]+[ :]/.test(rest) && /[\w.]$/.test(above);

/** The longest line of any text looks as if it were wrapped, so one kind of rest is weak evidence. */
function isConvincing({ wraps, gain }: Unwrapping, width: number): boolean {
  if (gain !== 0) return gain > 0;
  if (wraps.some(cutsKnownWord)) return true;
  // A program indents lines too.
  if (wraps.every(({ rest }) => rest.startsWith('  '))) return false;
  if (countKinds(wraps.map(({ rest }) => rest)) > 1) return !wraps.every(mayBeginSentence);
  return width <= MAX_USUAL_WIDTH && wraps.every(continuesSentence);
}

const QUOTE_MARKS = /^(?:> ?)*/;
const marginOf = (text: string): number => QUOTE_MARKS.exec(text)?.[0].length ?? 0;

const withoutMargin = ({ text }: PastedLine): string => text.slice(marginOf(text));
const firstWordOf = (text: string): string => text.slice(0, text.search(/\s|$/));

function runsIn(lines: readonly PastedLine[]): Run[] {
  const runs: Run[] = [];
  let isOpen = false;
  for (const [at, line] of lines.entries()) {
    const run = runs.at(-1);
    const above = lines[at - 1]?.text ?? '';
    const text = withoutMargin(line);
    // A collector begins every line with the same word.
    const hasPrefix = run !== undefined && firstWordOf(text) === firstWordOf(withoutMargin(run.first));
    const mayContinue = run !== undefined && !hasPrefix && mayBeRest(text, above);
    isOpen = mayContinue && (isOpen || CUT_FRAME.test(above) || (isLogLine(above) && !promptOn(above)));
    if (isOpen) run?.below.push(line);
    else runs.push({ first: line, below: [] });
  }
  return runs;
}

/** Matches what only begins a line. */
const LINE_STARTS = [
  // A date, a blank line or a tab
  /^(?:\W{0,9}\d{2,4}[-/.]\d\d[-/.]\d{2,4}[ T]\d\d:|\s*$|\t)/,
  // A stack trace
  /^\s*(?:at(?: [\w$@/]{1,80}\.[\w$]|$)|Caused by:|Suppressed:|\.{3}(?: \d|$)|Traceback \(|File "|- (?:locked|waiting|parking))/,
  // Markdown, JSON, grep and Docker Compose
  /^(?:`|\*\*|~~~|\{(?:noformat|code|")|#{1,6} |\||--$|\S{1,80} +\| )/,
  // ZooKeeper's own messages of several lines, and the output of mntr
  /^(?:No GCs detected|GC pool '|server\.\d+=|zk_\w+\s)/,
  // ClickHouse and systemd
  /^(?:<[A-Z][a-z]{3,10}> |Code: \d|[\w@.-]{1,100}\.service: )/,
  // A GC log
  /^(?:\[?\d+[.,]\d{3}(?::|s\])|\{?Heap|Desired survivor|- age )/,
];

function mayBeRest(text: string, above: string): boolean {
  if (LINE_STARTS.some((start) => start.test(text)) || promptOn(text)) return false;
  if (!/\d:\d\d:\d\d/.test(text) || CUT_DATE.test(above)) return true;
  const line = readLine(text);
  return line.kind !== 'header' || line.header.timeOfDay === undefined;
}

/** The name of a logger before an exception shows that the line began above. */
const LOGGER = /^(?:\w{1,40}\.){1,12}[A-Z][\w$]{1,120}:? (?:- )?$/;
const CUT_FRAME = /^[>\s]*at$/;
const CUT_DATE = /\d{4}-\d\d-\d\d$/;
/** Matches the end of a line that cannot be complete. */
const CUT_OFF = /(?:\w(?:Exception|Error):|Caused by:| due to)$/;

function isKnown(text: string): boolean {
  const line = readLine(text);
  return line.kind === 'header' && (line.header.isKnown || line.header.writer === 'client');
}

function unwrap(runs: readonly Run[], findGap: GapFinder): Unwrapping {
  const lines: PastedLine[] = [];
  const wraps: Wrap[] = [];
  let gain = 0;
  for (const { first, below } of runs) {
    let joined = first;
    let above = first;
    let wasKnown = below.length > 0 && isKnown(first.text);
    const finish = (): void => {
      if (joined !== above) gain += Number(isKnown(joined.text)) - Number(wasKnown);
      lines.push(joined);
    };
    for (const line of below) {
      const rest = slice(line, marginOf(first.text) > 0 ? marginOf(line.text) : 0);
      const gap = gapBefore(rest.text, joined.text, findGap(above.text, rest.text));
      if (gap === undefined) {
        finish();
        joined = line;
        wasKnown = isKnown(line.text);
      } else {
        const indent = gap === ' ' ? rest.text.search(/\S/) : 0;
        joined = concat({ ...joined, text: joined.text + gap }, [slice(rest, indent)]);
        wraps.push({ above: above.text, rest: rest.text });
      }
      above = line;
    }
    finish();
  }
  return { lines, wraps, gain };
}

/** Decides by their content whether two lines are one. `gap` is what their lengths suggest. */
function gapBefore(rest: string, start: string, gap: string | undefined): string | undefined {
  if (start.length > MAX_JOINED_LENGTH) return undefined;
  if (CUT_OFF.test(start) || CUT_FRAME.test(start)) return gap ?? ' ';
  const line = readLine(rest);
  const whole = `${start}${gap ?? ' '}${rest.trimStart()}`;
  if (line.kind === 'exception' && !LOGGER.test(rest.slice(0, line.start)))
    return gap !== undefined && completesMessage(start, whole) ? gap : undefined;
  if (line.kind === 'header' && (line.header.hasLevel || line.header.writer)) {
    // Only a prefix is left above: `2025-03-13 02:10:45,973 [main-SendThread(zk1:2181)]`.
    return /\d:\d\d:\d\d/.test(start) && !isKnown(start) ? gap : undefined;
  }
  if (/\p{Script=Han}/u.test(rest) || !isLogLine(start)) return undefined;
  return gap ?? (completesMessage(start, whole) ? ' ' : undefined);
}

/** Whether a line is a message of a server only together with its rest. */
function completesMessage(start: string, whole: string): boolean {
  const [before, after] = [start, whole].map(readLine);
  return (
    before?.kind === 'header' && after?.kind === 'header' && after.header.isKnown && !before.header.isKnown
  );
}
