// Changes the entries of a setting in the text of a settings file, and keeps its comments and its layout.
import { applyEdits, createScanner, type Edit, type Node, type ParseError, parseTree } from 'jsonc-parser';

/** New values by key. A value of undefined removes its key. */
export type EntryValues = Readonly<Record<string, unknown>>;

const INDENT = '  ';

/**
 * Changes some entries of a setting such as `logLens.zones`. `section` leads to the settings within the file.
 * Undefined if the text is not valid JSON with comments, or the setting is no object.
 */
export function withEntries(
  text: string,
  section: readonly string[],
  setting: string,
  values: EntryValues,
): string | undefined {
  const withRoot = hasValue(text) ? text : `${text}${/[^\n\ufeff]$/.test(text) ? '\n' : ''}{\n}\n`;
  // VS Code also reads the form `"logLens": { "zones": … }`.
  const nested = [...section, ...setting.split('.')];
  const flat = [...section, setting];
  const path = objectAt(withRoot, nested) && !objectAt(withRoot, flat) ? nested : flat;
  let edited = withObjectAt(withRoot, path);
  for (const [key, value] of Object.entries(values)) edited &&= withEntry(edited, path, key, value);
  return edited;
}

/** Parses a text at its own offsets. The library does not know the byte order mark. */
const parse = (text: string, errors: ParseError[] = []): Node | undefined =>
  parseTree(text.replace(/^\ufeff/, ' '), errors, { allowTrailingComma: true });

const hasValue = (text: string): boolean => parse(text) !== undefined;

/** Of two equal keys, the last one counts. */
const entryOf = (object: Node | undefined, key: string): Node | undefined =>
  object?.children?.findLast(({ children }) => children?.[0]?.value === key);

function objectAt(text: string, path: readonly string[]): Node | undefined {
  const errors: ParseError[] = [];
  let node = parse(text, errors);
  for (const key of path) node = entryOf(node, key)?.children?.[1];
  return errors.length === 0 && node?.type === 'object' ? node : undefined;
}

/** Adds the objects on a path that are missing. */
function withObjectAt(text: string, path: readonly string[]): string | undefined {
  if (objectAt(text, path)) return text;
  const key = path.at(-1);
  if (key === undefined) return undefined;
  const withParent = withObjectAt(text, path.slice(0, -1));
  const parent = withParent && objectAt(withParent, path.slice(0, -1));
  if (!parent || entryOf(parent, key)) return undefined;
  return applyEdits(withParent, addition(withParent, parent, `${JSON.stringify(key)}: {}`));
}

/** Sets or removes one entry. The library's own `modify` deletes the comments around a removed entry. */
function withEntry(text: string, path: readonly string[], key: string, value: unknown): string {
  const object = objectAt(text, path);
  const entry = entryOf(object, key);
  if (!object || (!entry && value === undefined)) return text;
  if (!entry)
    return applyEdits(text, addition(text, object, `${JSON.stringify(key)}: ${JSON.stringify(value)}`));
  // An earlier entry with the same key would take its place.
  if (value === undefined) return withEntry(applyEdits(text, removal(text, object, entry)), path, key, value);
  const { offset, length } = entry.children?.[1] ?? entry;
  return applyEdits(text, [{ offset, length, content: JSON.stringify(value) }]);
}

const endOf = ({ offset, length }: Node): number => offset + length;

const insertion = (offset: number, content: string): Edit => ({ offset, length: 0, content });

/** Finds the comma that follows an entry, after any comments. */
function commaAfter(text: string, entry: Node): number | undefined {
  const scanner = createScanner(text, true);
  scanner.setPosition(endOf(entry));
  scanner.scan();
  return text[scanner.getTokenOffset()] === ',' ? scanner.getTokenOffset() : undefined;
}

/** Returns the line break and indentation before an offset, if nothing else is before it on its line. */
const breakBefore = (text: string, offset: number): string | undefined =>
  /\r?\n[ \t]*$/.exec(text.slice(Math.max(0, text.lastIndexOf('\n', offset) - 1), offset))?.[0];

/** Adds a last entry, because the last of two equal patterns wins. */
function addition(text: string, object: Node, entry: string): Edit[] {
  const last = object.children?.at(-1);
  const closing = endOf(object) - 1;
  if (object.length === '{}'.length) return [insertion(closing, onOwnLine(text, object, entry))];
  const closingBreak = breakBefore(text, closing);
  const hasTrailingComma = last !== undefined && commaAfter(text, last) !== undefined;
  const lineBreak = closingBreak && ((last && breakBefore(text, last.offset)) ?? closingBreak + INDENT);
  const offset = closing - (closingBreak?.length ?? 0);
  const content = `${lineBreak ?? ''}${entry}${hasTrailingComma ? ',' : ''}`;
  if (!last || hasTrailingComma) return [insertion(offset, content)];
  if (endOf(last) === offset) return [insertion(offset, `,${content}`)];
  return [insertion(endOf(last), ','), insertion(offset, content)];
}

/** Lays out the first entry of an object that is written `{}`. */
function onOwnLine(text: string, { parent }: Node, entry: string): string {
  const outerBreak = parent ? breakBefore(text, parent.offset) : '\n';
  return outerBreak === undefined ? entry : outerBreak + INDENT + entry + outerBreak;
}

/** Removes an entry with one comma, and its line if that has nothing else. */
function removal(text: string, { children = [] }: Node, entry: Node): Edit[] {
  const previous = children[children.indexOf(entry) - 1];
  const comma = commaAfter(text, entry) ?? (previous && commaAfter(text, previous));
  const endsLine = /^,?\r?\n/.test(text.slice(endOf(entry), endOf(entry) + 3));
  const start = entry.offset - ((endsLine ? breakBefore(text, entry.offset)?.length : 0) ?? 0);
  const [key = entry, value = entry] = entry.children ?? [];
  const colon = entry.colonOffset ?? endOf(key);
  const inside = text.slice(endOf(key), colon) + text.slice(colon + 1, value.offset);
  const comments = inside.trim() === '' ? '' : text.slice(start, entry.offset) + inside;
  const edits = [{ offset: start, length: endOf(entry) - start, content: comments }];
  return comma === undefined ? edits : [...edits, { offset: comma, length: 1, content: '' }];
}
