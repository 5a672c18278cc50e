import type { FileHead, Recognition } from '../log/format.ts';
import { assumeOtherProgram, isOfOtherProgram } from './paste/recognise.ts';
import type { FormatVerdict } from './recognised.ts';
import { identifyingTexts } from './sourceSampler.ts';
import { hasServerSign } from './zookeeper/serverSigns.ts';

// Another program may leave thousands of rotated files. Asking every format about each of them takes longer than
// reading them, so a file is refused at once if it has nothing that the refused files of its series did not have.

/** Every format is asked about this many files of a series. */
const MIN_FILES = 4;
const MAX_SERIES = 200;
const MAX_SHAPES = 500;
/** `server.log.2026-05-04-13`, `app-20260504.log` and `messages.3`. */
const ROTATED_NAME = /\d\D{0,40}\.(?:log|out)\b|\.(?:log|out)[._-]\d|[._-]\d{1,14}$/;
/** The start of a line: up to its time and what follows that, or else its first word. */
const SHAPE = /^.{0,60}?\d:\d\d:\d\d(?:[.,]\d{1,9})?.{0,2}|^\S{0,16}/;
/** A quoted block, or a byte that no text has. */
const NO_LOG = /^\s{0,40}(?:```|~~~|\{(?:noformat|code)\b)|\0/m;

interface Series {
  files: number;
  /** How the lines of its refused files begin. */
  readonly shapes: Set<string>;
  readonly refusals: readonly Recognition[];
}

/** By the name of their files without its digits. */
const knownSeries = new Map<string, Series>();

/** Returns the verdict on a file: that of its series, or else the one of `examine`. */
export function verdictInSeries(head: FileHead, examine: (head: FileHead) => FormatVerdict): FormatVerdict {
  if (!ROTATED_NAME.test(head.name)) return examine(head);
  const key = head.name.replace(/\d+/g, '');
  const series = knownSeries.get(key);
  if (series && series.files >= MIN_FILES && isLike(series, head)) {
    assumeOtherProgram(head.lines);
    return { refusals: series.refusals };
  }
  const verdict = examine(head);
  if ('refusals' in verdict && isOfNoFormat(verdict.refusals)) {
    if (!series && knownSeries.size >= MAX_SERIES) knownSeries.clear();
    const learnt = series ?? { files: 0, shapes: new Set(), refusals: verdict.refusals };
    learnt.files++;
    for (const line of head.lines) if (learnt.shapes.size < MAX_SHAPES) learnt.shapes.add(shapeOf(line));
    knownSeries.set(key, learnt);
  }
  return verdict;
}

const isOfNoFormat = (refusals: readonly Recognition[]): boolean =>
  refusals.length > 0 &&
  refusals.every(({ confidence, isPartialMatch }) => confidence === 0 && !isPartialMatch);

const shapeOf = (line: string): string => (SHAPE.exec(line)?.[0] ?? '').replace(/\d+/g, '0');

/** Whether all lines begin in a known way, and none has a sign of a supported format. */
function isLike({ shapes }: Series, { lines }: FileHead): boolean {
  if (!lines.every((line) => line.startsWith('\t') || shapes.has(shapeOf(line)))) return false;
  const text = lines.join('\n');
  return (
    !NO_LOG.test(text) &&
    !identifyingTexts().some((mark) => text.includes(mark)) &&
    (!hasServerSign(lines) || isOfOtherProgram(lines))
  );
}
