// Cuts JSON and YAML into the items of their lists by indentation, so that only one item is in memory at a time.
import type { LineOf } from './objects.ts';
import type { OutputReader } from './output.ts';

/** The lines between which `cluster-info dump` prints a log. The second follows a last line that has no end. */
export const LOG_START =
  /^==== START logs for container ([\w.-]{1,63}) of pod ([\w.-]{1,63})\/([\w.-]{1,253}) /;
export const LOG_END = '==== END logs for container ';

/** Kubernetes stores no object of more than 1.5 MB. */
export const MAX_ITEM_LENGTH = 4 << 20;

/** What surrounds a saved output: a comment, a code fence, a warning of kubectl, or a prompt with its command. */
const SURROUNDING_LINE =
  /^(?:#|\/\/|```|~~~|Warning: |[WE]\d{4} |PS .{0,200}>|\[[\w.-]{1,64}@|[^\s{[]{0,200}[$%>❯](?: |$)|(?:[^\s\d{[-][^"]{0,200}?\W)?kubectl )/;
const MAX_LEADING_LINES = 50;
const JSON_START = /^\s*(?:\[\s*)?\{\s*(?:"(?:kind|action)": ?"\w+",\s*)?"apiVersion": ?"[\w./]*v\d\w*",/;
const YAML_START = /^\s*(?:---\s+)?(?:- )?(?:(?:kind|action): \w+\s+)?apiVersion: \S/;
/** The first key of a list, a pod or an event whose keys another program has sorted. */
const REORDERED_JSON_START =
  /^\s*(?:\[\s*)?\{\s*"(?:items|kind|metadata|spec|status|count|eventTime|firstTimestamp|involvedObject|type)":/;
const REORDERED_YAML_START = /^\s*(?:---\s+)?(?:items|kind|metadata):/;
const POD_OR_EVENT_FIELD = /[ "](?:containers|containerStatuses|involvedObject|regarding)(?:": ?[[{]|:\r?$)/m;

export interface ObjectSyntax {
  readonly language: 'json' | 'yaml';
  /** Whether other text comes first, such as a prompt. */
  readonly followsText: boolean;
}

/** Recognises the objects of Kubernetes' API, or an array of them, by the start of a file. */
export function objectSyntaxOf(head: string): ObjectSyntax | undefined {
  const leading = head.replace(/^\uFEFF/, '').split('\n', MAX_LEADING_LINES);
  const first = leading.findIndex((line) => line.trim() !== '' && !isSurrounding(line));
  if (first < 0) return undefined;
  const followsText = leading.slice(0, first).some(isSurrounding);
  const start = leading
    .slice(first, first + 5)
    .join('\n')
    .slice(0, 200);
  if (JSON_START.test(start))
    return /"(?:metadata|items)":/.test(head) ? { language: 'json', followsText } : undefined;
  // A log may have an object on each line.
  if (REORDERED_JSON_START.test(start) && !leading[first + 1]?.startsWith('{'))
    return POD_OR_EVENT_FIELD.test(head) ? { language: 'json', followsText } : undefined;
  if (REORDERED_YAML_START.test(start) && /^items:/m.test(head) && POD_OR_EVENT_FIELD.test(head))
    return { language: 'yaml', followsText };
  const fields = /^(?:---\s+)?- /.test(start)
    ? /^ {2}(?:status|involvedObject):/m
    : /^(?:items|status|involvedObject):/m;
  return YAML_START.test(start) && fields.test(head) ? { language: 'yaml', followsText } : undefined;
}

const isSurrounding = (line: string): boolean => SURROUNDING_LINE.test(line.trimEnd());

/** Reads any number of documents, and skips the logs and the surrounding text between them. */
export class ObjectListReader implements OutputReader {
  readonly #visit: (object: unknown, lineOf: LineOf) => void;
  readonly #parseYaml: ((text: string) => unknown) | undefined;
  #lines: string[] = [];
  #firstLine = 0;
  #length = 0;
  #place: 'document' | 'list' | 'array' | 'after-list' | 'log' = 'document';
  /** What each item of the current list begins with. */
  #itemStart: string | undefined;
  #damagedLine: number | undefined;
  /** The first line of the first object that was skipped for its size. */
  oversizedLine: number | undefined;

  /** Without `parseYaml`, it reads JSON. */
  constructor(visit: (object: unknown, lineOf: LineOf) => void, parseYaml?: (text: string) => unknown) {
    this.#visit = visit;
    this.#parseYaml = parseYaml;
  }

  take(text: string, line: number): void {
    if (this.#place === 'log') {
      if (text.includes(LOG_END)) this.#place = 'document';
      return;
    }
    const isYamlArray =
      this.#parseYaml && this.#place === 'document' && this.#lines.length === 0 && text.startsWith('- ');
    if (isYamlArray) this.#beginList('array');
    if (this.#isInList) this.#takeInList(text, line);
    if (!this.#isInList) this.#takeOutsideList(text, line);
  }

  get #isInList(): boolean {
    return this.#place === 'list' || this.#place === 'array';
  }

  /** Adds a line to an item, or else ends the list before it. */
  #takeInList(text: string, line: number): void {
    if (text === '' && this.#itemStart === undefined) return;
    this.#itemStart ??= /^\s*[{-]/.exec(text)?.[0] ?? '-';
    const isItem = text.startsWith(this.#itemStart) && text !== '---';
    const indent = text.search(/\S/);
    const isEnd = !isItem && indent >= 0 && indent < Math.max(1, this.#itemStart.length - 1);
    if (isItem || isEnd) this.#parse();
    if (isEnd) this.#place = 'after-list';
    else this.#keep(isItem && this.#parseYaml ? text.replace('-', ' ') : text, line);
  }

  #takeOutsideList(text: string, line: number): void {
    const isLog = LOG_START.test(text);
    // A comment may stand inside a YAML document.
    const isComment = text.startsWith('#') && this.#parseYaml !== undefined;
    const isText = !isLog && isSurrounding(text);
    if (isLog || (isText && !isComment) || /^(?:\{|\[|---|apiVersion:)/.test(text)) {
      this.#parse();
      this.#place = isLog ? 'log' : 'document';
    }
    if (/^(?:items:|\s{1,4}"items": \[|\[)$/.test(text)) this.#beginList('list');
    else if (this.#place === 'document' && !isText && text !== '---') this.#keep(text, line);
  }

  finish(): number | undefined {
    // A part of an item can be valid YAML, with half a name or time. Only an array in YAML has no end.
    if (this.#place === 'list' || this.#place === 'log') return this.#damagedLine ?? this.#firstLine;
    this.#parse();
    return this.#damagedLine;
  }

  #beginList(place: 'list' | 'array'): void {
    this.#lines = [];
    this.#length = 0;
    this.#place = place;
    this.#itemStart = undefined;
  }

  #keep(text: string, line: number): void {
    if (this.#lines.length === 0 && text === '') return;
    if (this.#lines.length === 0) this.#firstLine = line;
    // JSON without line breaks is one line, which has a limit of its own.
    this.#length += this.#lines.length > 0 || this.#parseYaml ? text.length + 1 : 0;
    if (this.#length <= MAX_ITEM_LENGTH) this.#lines.push(text);
  }

  #parse(): void {
    const lines = this.#lines;
    const first = this.#firstLine;
    const isTooLong = this.#length > MAX_ITEM_LENGTH;
    [this.#lines, this.#length] = [[], 0];
    const text = lines.join('\n').trimEnd();
    if (isTooLong) this.oversizedLine ??= first;
    if (isTooLong || text === '') return;
    const lineOf = (field: string, value = ''): number => {
      const wanted = this.#parseYaml ? `${field}: ${value}` : `"${field}": "${value}`;
      const index = lines.length > 1 ? lines.findIndex((line) => line.includes(wanted)) : 0;
      return first + Math.max(0, index);
    };
    try {
      this.#visit(this.#parseYaml?.(text) ?? JSON.parse(text.replace(/,$/, '')), lineOf);
    } catch {
      // The parser's message quotes the text, which may have secrets.
      this.#damagedLine ??= first;
    }
  }
}
