// A server that is restarted with another logging configuration goes on in the same file, in a new layout.
import type { FileHead } from '../../log/format.ts';
import { interpretationsOf } from '../layouts/index.ts';
import type { LineNormaliser } from '../layouts/normalise.ts';
import { normalisedDialect } from '../layouts/normalisedDialect.ts';
import type { Recognised } from '../recognised.ts';
import { writerOfHeader } from '../unparsedLines.ts';
import { isHeaderLine, parseHeader, stampOf } from './header.ts';
import { serverDialect, usualLevel } from './index.ts';
import { isMostlyServer, recogniseLayout } from './recognise.ts';

/** A layout is learned from at least this many lines. */
const MIN_LINES = 5;

/**
 * Returns a recognition that also reads the layout with which a server log ends. Undefined if the log ends as it
 * began, or if the two layouts cannot be read on one clock. `lastLines` are those after its last record.
 */
export function withSecondLayout(
  head: FileHead,
  first: Recognised,
  lastLines: readonly string[],
): Recognised | undefined {
  const later = lastLines.filter((line) => writerOfHeader(line) !== undefined);
  if (later.length < MIN_LINES) return undefined;
  const finder = first.dialect.headerFinder();
  const isEarlier = (line: string): boolean =>
    Number.isFinite(finder.stampAt(Buffer.from(line), 0, Buffer.byteLength(line)));
  const layouts = [head.lines.filter(isEarlier), later].map((lines) => normaliserOf({ ...head, lines }));
  const [before, after] = layouts;
  if (!before || !after || before.writtenOffset !== after.writtenOffset) return undefined;
  const layoutOf = (line: string): LineNormaliser => (Number.isNaN(before.stampOn(line)) ? after : before);
  const description = `${before.description}, then ${after.description}`;
  const both: LineNormaliser = {
    description,
    normalise: (line) => layoutOf(line).normalise(line),
    stampOn: (line) => layoutOf(line).stampOn(line),
    levelOn: (line) => layoutOf(line).levelOn(line),
    writtenOffset: before.writtenOffset,
    needsWholeLines: before.needsWholeLines || after.needsWholeLines,
  };
  const name = `custom layout with ${description}`;
  return { ...first, dialect: normalisedDialect(serverDialect(name), name, both) };
}

/** Finds the layout of some header lines, if one server wrote them without a collector. */
function normaliserOf(head: FileHead): LineNormaliser | undefined {
  if (recogniseLayout(head).name !== undefined) return DEFAULT_LAYOUT;
  for (const { sources, collector } of interpretationsOf(head, usualLevel)) {
    const [source, ...others] = sources;
    if (source && others.length === 0 && !collector && isMostlyServer(source.texts)) return source.normaliser;
  }
  return undefined;
}

const defaultStampOn = (line: string): number => (isHeaderLine(line) ? stampOf(line) : NaN);

const DEFAULT_LAYOUT: LineNormaliser = {
  description: 'date, myid, level, thread and class',
  normalise: (text) => ({
    text,
    stamp: defaultStampOn(text),
    pieces: [{ start: 0, end: text.length, originalColumns: (start, end) => ({ start, end }) }],
    source: '',
  }),
  stampOn: defaultStampOn,
  levelOn: (line) => parseHeader(line)?.level ?? 'INFO',
  writtenOffset: undefined,
  needsWholeLines: false,
};
