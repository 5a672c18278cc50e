// Finds the descriptions of pods and containers in a text, so that their readers can take the states from them.

/** Some consecutive lines of a text. */
export interface LineRange {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}

/** The indentation of a line, with the marks of a quotation. */
const MARGIN = /^[\s>]*/;
/** How a line of JSON, YAML or `kubectl describe` begins. The name of an exception has dots, and is no key. */
const STRUCTURE = /^(?:[[\]{}]+,?$|-(?: |$)|---$|"|(?!Caused by)[a-z][\w -]{0,60}:(?:\s|$))/i;
/** JSON without line breaks, which may also be a log's record. */
const WHOLE_JSON = /^\[? ?\{ ?"/;

/** What has the states and events, in any syntax. */
const STATES =
  /^(?:(?:- )?(?:apiVersion|containerStatuses)|Containers|Events):(?:\s|$)|"(?:apiVersion|containerStatuses|OOMKilled)":/;
/** The heading of a table of events. */
const EVENTS_HEADING = /^(?:NAMESPACE +)?LAST SEEN +TYPE +REASON/;

/** Lists the lines of each description. */
export function findDescriptions(lines: readonly string[]): LineRange[] {
  const texts = lines.map((line) => line.replace(MARGIN, '').trimEnd());
  const found: LineRange[] = [];
  for (let from = 0; from < lines.length;) {
    const to = endOfStructure(lines, texts, from);
    if (texts.slice(from, to).some((text) => STATES.test(text) || EVENTS_HEADING.test(text)))
      found.push({ from, to });
    from = Math.max(to, from + 1);
  }
  return found;
}

/** Finds the end of the structured text that begins on a line. A value may have any text, but is indented. */
function endOfStructure(lines: readonly string[], texts: readonly string[], from: number): number {
  if (WHOLE_JSON.test(texts[from] ?? '') && /[}\]]$/.test(texts[from] ?? '')) return from + 1;
  if (EVENTS_HEADING.test(texts[from] ?? '')) return endOfTable(texts, from);
  let depth = Infinity;
  let to = from;
  for (; to < lines.length; to++) {
    const text = texts[to] ?? '';
    if (text === '' && to > from) continue;
    const indent = marginOf(lines[to] ?? '').length;
    const begins = STRUCTURE.test(text) || (to === from && WHOLE_JSON.test(text));
    if (indent <= depth && !begins) break;
    depth = Math.min(depth, indent);
  }
  return to;
}

function endOfTable(texts: readonly string[], heading: number): number {
  let to = heading + 1;
  while (/ (?:Normal|Warning) /.test(texts[to] ?? '')) to++;
  return to;
}

export const marginOf = (line: string): string => MARGIN.exec(line)?.[0] ?? '';
