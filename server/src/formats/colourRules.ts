import type { Colour, ColourKind } from '../log/colour.ts';

/**
 * How a capture group is coloured: with one kind, or by nested rules with an optional kind for the remainder.
 */
type GroupColour = ColourKind | NestedRules | undefined;

interface NestedRules {
  readonly rest?: ColourKind;
  readonly rules: readonly ColourRule[];
}

/** A pattern to find in a line, and the colours of its groups. */
export interface ColourRule {
  readonly pattern: RegExp;
  readonly groupColours: readonly GroupColour[];
}

/**
 * Creates a rule. `groupColours` has one entry per capture group, or a single one for a pattern without
 * groups. The pattern needs the flags `d` and `g`, and must run in linear time: anchor it with `^` or start
 * it with a negative lookbehind, and bound every repetition that can fail.
 */
export const rule = (pattern: RegExp, ...groupColours: readonly GroupColour[]): ColourRule => ({
  pattern,
  groupColours,
});

/** The longest line that is coloured in full. VS Code’s grammars also give up on longer lines. */
const MAX_LINE_LENGTH = 20_000;
/** How many columns of a longer line are coloured. */
const LONG_LINE_COLUMNS = 2_000;

/** Truncates a very long line to the part that is coloured. */
export const colouredPart = (line: string): string =>
  line.length > MAX_LINE_LENGTH ? line.slice(0, LONG_LINE_COLUMNS) : line;

/**
 * Colours a line from column `from`, as a TextMate grammar does. The leftmost match wins, the earlier rule
 * breaks ties, and the search continues after the match.
 */
export function paint(line: string, rules: readonly ColourRule[], from = 0): Colour[] {
  const nextMatches: (RegExpExecArray | null | undefined)[] = rules.map(() => undefined);
  const colours: Colour[] = [];
  let at = from;
  for (;;) {
    let first: RegExpExecArray | undefined;
    let groupColours: readonly GroupColour[] = [];
    for (const [index, { pattern, groupColours: ruleColours }] of rules.entries()) {
      let match = nextMatches[index];
      if (match === undefined || (match !== null && match.index < at)) {
        pattern.lastIndex = at;
        match = nextMatches[index] = pattern.exec(line);
      }
      if (match && (!first || match.index < first.index)) [first, groupColours] = [match, ruleColours];
    }
    if (!first) return colours;
    addMatch(colours, line, first, groupColours);
    at = first.index + Math.max(1, first[0].length);
  }
}

function addMatch(
  colours: Colour[],
  line: string,
  match: RegExpExecArray,
  groupColours: readonly GroupColour[],
): void {
  const hasNoGroups = match.length === 1;
  for (const [index, kind] of groupColours.entries()) {
    const [start, end] = match.indices?.[hasNoGroups ? 0 : index + 1] ?? [0, 0];
    if (kind === undefined || start === end) continue;
    if (typeof kind === 'string') colours.push({ start, end, kind });
    else {
      const inside = paint(line.slice(0, end), kind.rules, start);
      const rest = kind.rest === undefined ? [] : [{ start, end, kind: kind.rest }];
      colours.push(...overlay(rest, inside));
    }
  }
}

/**
 * Returns the spans of `over`, plus the parts of `under` that they do not cover. All lists are sorted by
 * column.
 */
export function overlay(under: readonly Colour[], over: readonly Colour[]): Colour[] {
  const colours: Colour[] = [...over];
  let next = 0;
  for (const { start, end, kind } of under) {
    while (next < over.length && (over[next]?.end ?? 0) <= start) next++;
    let at = start;
    for (let index = next; index < over.length; index++) {
      const above = over[index];
      if (!above || above.start >= end) break;
      if (above.start > at) colours.push({ start: at, end: above.start, kind });
      at = Math.max(at, above.end);
    }
    if (at < end) colours.push({ start: at, end, kind });
  }
  return colours.sort((a, b) => a.start - b.start);
}
