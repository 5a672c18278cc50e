// Finds the descriptions of pods and containers in any text, also parts of one. They hold passwords in many places.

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

/** Keys that open a part with variables, arguments or annotations. */
const PRIVATE_PARTS =
  /^(?:- )?(?:(?:env|environment|args|command|annotations|containers|initContainers):(?:$| ?[[{])|(?:Environment|Args|Command|Annotations|Containers):(?:\s|$))/;
const PRIVATE_JSON_PARTS = /"(?:env|Env|Args|Cmd|Entrypoint|containers|initContainers)": ?\[/;
/** What every object of Kubernetes has, and a variable as Docker lists it. */
const OTHER_SIGNS = /^(?:- )?"?(?:apiVersion|resourceVersion)"?: |^"[A-Z][A-Z\d_]{0,100}=/;
/** A variable as Kubernetes lists it. */
const VARIABLE = /(?:^|[{ ])"?name"?: ?"?[\w.-]{1,200}"?[,\s]\s{0,80}"?value"?:/m;

/** Lists the lines that are, or may be, a part of a description. */
export function findDescriptions(lines: readonly string[]): LineRange[] {
  const texts = lines.map((line) => line.replace(MARGIN, '').trimEnd());
  const found: LineRange[] = [];
  for (let from = 0; from < lines.length;) {
    const to = endOfStructure(lines, texts, from);
    if (isDescription(texts.slice(from, to))) found.push({ from, to });
    from = Math.max(to, from + 1);
  }
  return found;
}

/** Finds the end of the structured text that begins on a line. A value may have any text, but is indented. */
function endOfStructure(lines: readonly string[], texts: readonly string[], from: number): number {
  if (WHOLE_JSON.test(texts[from] ?? '') && /[}\]]$/.test(texts[from] ?? '')) return from + 1;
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

export const marginOf = (line: string): string => MARGIN.exec(line)?.[0] ?? '';

const isDescription = (texts: readonly string[]): boolean =>
  texts.some((text) => PRIVATE_PARTS.test(text) || PRIVATE_JSON_PARTS.test(text) || OTHER_SIGNS.test(text)) ||
  VARIABLE.test(texts.join('\n'));
