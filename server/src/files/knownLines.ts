// What leaves the machine is made of known parts: records, stack traces, and what one of our readers understood.
import { t } from '#translate';
import { isSourcePrefix, knownPart, outerWrapperOf } from '../formats/detect.ts';
import { withoutDescriptions } from './describedStates.ts';
import type { LogFile } from './logFile.ts';

export { knownPart };

/** Some lines with only their known parts. Every line keeps its number. */
export interface KnownLines {
  readonly lines: readonly string[];
  /** The indices of the lines that now have the state of a pod or a container. */
  readonly states: readonly number[];
  /** How many lines had text, and are now empty. */
  readonly omitted: number;
}

/** Keeps the known parts of any text. With `log`, a line that its reader dates is known too. */
export async function knownLines(original: readonly string[], log?: LogFile): Promise<KnownLines> {
  const described = await withoutDescriptions(original);
  const wrapper = outerWrapperOf(original);
  const isKnownInside = (line: string): boolean => {
    const text = isSourcePrefix(wrapper) ? wrapper(line).text : line;
    return text !== line && knownPart(text) === text;
  };
  const lines = described.map((line, at) => {
    if (line !== original[at] || isKnownInside(line)) return line;
    return log ? knownPartIn(log, line) : (knownPart(line) ?? '');
  });
  return {
    lines,
    states: lines.flatMap((line, at) => (line !== '' && described[at] !== original[at] ? at : [])),
    omitted: lines.filter((line, at) => line === '' && original[at]?.trim()).length,
  };
}

/** Returns the known part of a line in a log, or '' if it has none. */
export function knownPartIn(
  { decoded, dialect, quoted, recognition }: LogFile,
  line: string,
  number = 0,
): string {
  if (decoded) return line;
  const bytes = Buffer.from(line);
  // The stamps of a paste may be made up.
  const hasOwnStamps = !quoted && !recognition.undated;
  if (hasOwnStamps && Number.isFinite(dialect.headerFinder(number).stampAt(bytes, 0, bytes.length)))
    return line;
  return knownPart(line) ?? '';
}

/** Says how many lines were not quoted. Empty if all were. */
export function omittedLinesNotes({ omitted }: Pick<KnownLines, 'omitted'>): string[] {
  return omitted === 0 ? [] : [t('Lines left out, because they are not log records: {0}.', omitted)];
}
