import { replacedIn } from './collector.ts';

/** A scalar value in a line of JSON. */
export interface JsonValue {
  /** The path from the outermost object, joined with dots: `error.stack_trace`. */
  readonly name: string;
  readonly text: string;
  /** Maps an index in {@link text}, up to its length, to a column of the line. */
  readonly columnOf: (index: number) => number;
}

const TOKEN = /\s*(?:"((?:[^"\\]|\\.)*)"|(-?\d[\d.eE+-]*|true|false|null)|([{}[\]:,]))/y;
const ESCAPE = /\\(?:u[0-9a-fA-F]{4}|.)/g;
const ESCAPED_CHARACTERS: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };

/** Limits on the number and nesting of values in a line. Loggers write a few dozen. */
const MAX_VALUES = 5_000;
const MAX_DEPTH = 64;

/**
 * Reads the values in a line that is one JSON object, or `name=value` pairs with a message; undefined for any
 * other line.
 */
export function jsonValuesIn(line: string): readonly JsonValue[] | undefined {
  // The same line is parsed repeatedly, for its source, its timestamp and its parts.
  if (line !== lastParsed.line) lastParsed = { line, values: parseValues(line) };
  return lastParsed.values;
}

let lastParsed: { readonly line: string; readonly values: readonly JsonValue[] | undefined } = {
  line: '',
  values: undefined,
};

function parseValues(line: string): JsonValue[] | undefined {
  if (!/^\s*\{\s*"/.test(line) || !/\}\s*$/.test(line)) return parseLogfmt(line);
  const values: JsonValue[] = [];
  const names: string[] = [];
  let name = '';
  let lastScalar: string | undefined;
  TOKEN.lastIndex = 0;
  for (let match; (match = TOKEN.exec(line));) {
    if (names.length > MAX_DEPTH) return undefined;
    if (values.length === MAX_VALUES) return values;
    const [whole, quoted, bare, punctuation] = match;
    const end = match.index + whole.length;
    if (punctuation === '{' || punctuation === '[') {
      names.push(name);
      name = '';
    } else if (punctuation === '}' || punctuation === ']') {
      names.pop();
    } else if (punctuation === ':') {
      name = lastScalar ?? '';
    } else if (punctuation === undefined) {
      lastScalar = quoted ?? bare;
      const isName = quoted !== undefined && /^\s*:/.test(line.slice(end, end + 4));
      if (isName) continue;
      const path = [...names, name].filter(Boolean).join('.');
      values.push(
        quoted === undefined ? plainValue(path, bare ?? '', end) : unescapedValue(path, quoted, end - 1),
      );
    }
  }
  return names.length === 0 && values.length > 0 ? values : undefined;
}

const PAIR = /([\w.@]+)=(?:"((?:[^"\\]|\\.)*)"|([^\s"]*))(?: |$)/y;

/** Reads a line in logfmt: `level=INFO msg="Shutting down"`. */
function parseLogfmt(line: string): JsonValue[] | undefined {
  const values: JsonValue[] = [];
  for (PAIR.lastIndex = 0; PAIR.lastIndex < line.length;) {
    const match = PAIR.exec(line);
    if (!match) return undefined;
    const [, name = '', quoted, bare = ''] = match;
    const start = match.index + name.length + 1;
    values.push(
      quoted === undefined
        ? plainValue(name, bare, start + bare.length)
        : unescapedValue(name, quoted, start + 1 + quoted.length),
    );
  }
  return values.some(({ name }) => name === 'msg' || name === 'message') ? values : undefined;
}

/** Creates a value that does not come from a line of JSON, such as a cell of a table. */
export const createField = (name: string, text: string, column = 0): JsonValue =>
  plainValue(name, text, column + text.length);

const plainValue = (name: string, text: string, end: number): JsonValue => ({
  name,
  text,
  columnOf: (index) => end - text.length + index,
});

/** Unescapes a string. `end` is the column of its closing quotation mark. */
function unescapedValue(name: string, quoted: string, end: number): JsonValue {
  if (!quoted.includes('\\')) return plainValue(name, quoted, end);
  const start = end - quoted.length;
  const { text, columnOf } = replacedIn(quoted, ESCAPE, unescaped);
  return { name, text, columnOf: (index) => start + columnOf(index) };
}

function unescaped(escape: string): string {
  const letter = escape.slice(1);
  if (letter.length > 1) return String.fromCharCode(parseInt(letter.slice(1), 16));
  return ESCAPED_CHARACTERS[letter] ?? letter;
}
