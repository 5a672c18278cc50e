// Changes the entries of an object in a settings file, and keeps its comments.
import {
  applyEdits,
  createScanner,
  type Edit,
  findNodeAtLocation,
  type Node,
  parseTree,
} from 'jsonc-parser/lib/esm/main.js';

/** Whether a settings file has an object at a path, and a comment inside it. */
export function hasCommentsIn(text: string, path: readonly string[]): boolean {
  const object = objectAt(text, path);
  if (!object) return false;
  const scanner = createScanner(text.slice(object.offset, endOf(object)));
  while (scanner.getPosition() < object.length) {
    scanner.scan();
    if (text[object.offset + scanner.getTokenOffset()] === '/') return true;
  }
  return false;
}

/**
 * Sets an entry of the object at a path, or removes it if `value` is undefined. The library's own `modify` deletes
 * the comments around a removed entry.
 */
export function withEntry(text: string, path: readonly string[], key: string, value: unknown): string {
  const object = objectAt(text, path);
  const entry = object?.children?.findLast(({ children }) => children?.[0]?.value === key);
  if (!object || (!entry && value === undefined)) return text;
  if (!entry)
    return applyEdits(text, addition(text, object, `${JSON.stringify(key)}: ${JSON.stringify(value)}`));
  if (value === undefined) return applyEdits(text, removal(text, object, entry));
  const { offset, length } = entry.children?.[1] ?? entry;
  return applyEdits(text, [{ offset, length, content: JSON.stringify(value) }]);
}

function objectAt(text: string, path: readonly string[]): Node | undefined {
  const root = parseTree(text, [], { allowTrailingComma: true });
  const node = root && findNodeAtLocation(root, [...path]);
  return node?.type === 'object' ? node : undefined;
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
  const closingBreak = breakBefore(text, closing);
  const hasTrailingComma = last !== undefined && commaAfter(text, last) !== undefined;
  const lineBreak = closingBreak && ((last && breakBefore(text, last.offset)) ?? `${closingBreak}  `);
  const offset = closing - (closingBreak?.length ?? 0);
  const content = `${lineBreak ?? ''}${entry}${hasTrailingComma ? ',' : ''}`;
  if (!last || hasTrailingComma) return [insertion(offset, content)];
  if (endOf(last) === offset) return [insertion(offset, `,${content}`)];
  return [insertion(endOf(last), ','), insertion(offset, content)];
}

/** Removes an entry with one comma, and its line if that has nothing else. */
function removal(text: string, { children = [] }: Node, entry: Node): Edit[] {
  const previous = children[children.indexOf(entry) - 1];
  const comma = commaAfter(text, entry) ?? (previous && commaAfter(text, previous));
  const endsLine = /^,?\r?\n/.test(text.slice(endOf(entry), endOf(entry) + 3));
  const start = entry.offset - ((endsLine ? breakBefore(text, entry.offset)?.length : 0) ?? 0);
  const edits = [{ offset: start, length: endOf(entry) - start, content: '' }];
  return comma === undefined ? edits : [...edits, { offset: comma, length: 1, content: '' }];
}
