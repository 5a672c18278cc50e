/** Converts the Markdown of our hovers to plain text, for editors without Markdown support. */
export function markdownAsText(markdown: string): string {
  return markdown
    .split('\n')
    .filter((line) => !DECORATION_LINE.test(line))
    .map((line) => (line.startsWith('| ') ? rowText(line) : stripMarkup(line.trimEnd())))
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim();
}

/** A horizontal rule, or a table line without content. */
const DECORATION_LINE = /^(?:---|[| ]+|[|:\- ]*:--[|:\- ]*)$/;

/** Converts the tables of our hovers to lists, for editors that do not render tables. */
export const tablesAsLists = (markdown: string): string =>
  markdown
    .split('\n')
    .filter((line) => line === '---' || !DECORATION_LINE.test(line))
    .map((line) => (line.startsWith('| ') ? `- ${rowText(line, toListCell)}` : line))
    .join('\n');

/**
 * Removes what only a table cell needs: non-breaking spaces, and the backslash before a leading sign such as
 * `+`.
 */
const toListCell = (cell: string): string => cell.replace(/^\\(?=[-+#>=])/, '').replaceAll('&nbsp;', ' ');

/**
 * Formats a table row. Two cells are a label and a value. Three are a label, a raw value and its meaning. A
 * row without a label continues the previous one.
 */
function rowText(line: string, convertCell = stripMarkup): string {
  const cells = line
    .slice(1, -1)
    .split(/(?<!\\)\|/)
    .map((cell) => convertCell(cell.trim()).trimEnd());
  const [label, value] = cells;
  if (cells.length === 3) return `${label}: ${value} = ${cells[2]}`;
  if (cells.length !== 2) return cells.join(' · ');
  return label ? `${label}: ${value}` : `  ${value}`;
}

/** Inline code, an escaped character, an entity, or bold markers. */
// eslint-disable-next-line regexp/no-super-linear-backtracking, regexp/no-super-linear-move -- in our own Markdown each fence is closed
const MARKUP = /(?<fence>`+)(?<code>.+?)\k<fence>(?!`)|\\(?<sign>[^\w\s])|&(?<entity>#?\w+);|\*\*/g;

const ENTITIES: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  nbsp: ' ',
  '#58': ':',
  '#46': '.',
};

const stripMarkup = (text: string): string =>
  text.replace(MARKUP, (whole: string, ...rest: unknown[]) => {
    const { code, sign, entity } = rest.at(-1) as Record<string, string | undefined>;
    // Code that begins or ends with a backtick is padded with spaces.
    if (code !== undefined) return /^ .*` $|^ `.* $/.test(code) ? code.slice(1, -1) : code;
    if (entity !== undefined) return ENTITIES[entity] ?? whole;
    return sign ?? '';
  });
