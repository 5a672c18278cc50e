// Cuts JSON and YAML into the items of their lists by indentation, so that only one item is in memory at a time.
import { addObject } from './objects.ts';
import type { KubernetesOutput, OutputReader } from './output.ts';

/** The lines between which `cluster-info dump` prints a log. The second follows a last line that has no end. */
export const LOG_START =
  /^==== START logs for container ([\w.-]{1,63}) of pod ([\w.-]{1,63})\/([\w.-]{1,253}) /;
export const LOG_END = '==== END logs for container ';

/** Kubernetes stores no object of more than 1.5 MB. */
const MAX_ITEM_LENGTH = 4 << 20;

/** Recognises the objects of Kubernetes' API by the start of a file. */
export function objectSyntaxOf(head: string): 'json' | 'yaml' | undefined {
  if (/^\s*\{\s*(?:"(?:kind|action)": ?"\w+",\s*)?"apiVersion": ?"[\w./]*v\d\w*",/.test(head.slice(0, 200)))
    return /"(?:metadata|items)":/.test(head) ? 'json' : undefined;
  const isYaml = /^\s*(?:---\s+)?(?:(?:kind|action): \w+\s+)?apiVersion: \S/.test(head.slice(0, 200));
  return isYaml && /^(?:items|status|involvedObject):/m.test(head) ? 'yaml' : undefined;
}

/** Reads any number of documents, and skips the logs between them. */
export class ObjectListReader implements OutputReader {
  readonly #output: KubernetesOutput;
  readonly #parseYaml: ((text: string) => unknown) | undefined;
  #lines: string[] = [];
  #firstLine = 0;
  #length = 0;
  #place: 'document' | 'list' | 'after-list' | 'log' = 'document';
  /** What each item of the current list begins with. */
  #itemStart: string | undefined;
  #damagedLine: number | undefined;

  /** Without `parseYaml`, it reads JSON. */
  constructor(output: KubernetesOutput, parseYaml?: (text: string) => unknown) {
    this.#output = output;
    this.#parseYaml = parseYaml;
  }

  take(text: string, line: number): void {
    if (this.#place === 'log') {
      if (text.includes(LOG_END)) this.#place = 'document';
      return;
    }
    if (this.#place === 'list') {
      this.#itemStart ??= /^\s*[{-]/.exec(text)?.[0] ?? '-';
      const isItem = text.startsWith(this.#itemStart) && text !== '---';
      const indent = text.search(/\S/);
      const isEnd = !isItem && indent >= 0 && indent < Math.max(1, this.#itemStart.length - 1);
      if (isItem || isEnd) this.#parse();
      if (!isEnd) {
        this.#keep(isItem && this.#parseYaml ? text.replace('-', ' ') : text, line);
        return;
      }
      this.#place = 'after-list';
    }
    const isLog = LOG_START.test(text);
    if (isLog || /^(?:\{|---|apiVersion:)/.test(text)) {
      this.#parse();
      this.#place = isLog ? 'log' : 'document';
    }
    if (/^(?:items:|\s{1,4}"items": \[)$/.test(text))
      [this.#lines, this.#length, this.#place, this.#itemStart] = [[], 0, 'list', undefined];
    else if (this.#place === 'document' && text !== '---') this.#keep(text, line);
  }

  finish(): number | undefined {
    // A part of an item can be valid YAML, with half a name or time.
    if (this.#place === 'list' || this.#place === 'log') return this.#damagedLine ?? this.#firstLine;
    this.#parse();
    return this.#damagedLine;
  }

  #keep(text: string, line: number): void {
    if (this.#lines.length === 0) this.#firstLine = line;
    // JSON without line breaks is one line, which has a limit of its own.
    this.#length += this.#lines.length > 0 || this.#parseYaml ? text.length + 1 : 0;
    if (this.#length <= MAX_ITEM_LENGTH) this.#lines.push(text);
  }

  #parse(): void {
    const [lines, first, isTooLong] = [this.#lines, this.#firstLine, this.#length > MAX_ITEM_LENGTH];
    [this.#lines, this.#length] = [[], 0];
    const text = lines.join('\n').trimEnd();
    if (isTooLong) this.#damagedLine ??= first;
    if (isTooLong || text === '') return;
    const lineOf = (field: string, value = ''): number => {
      const wanted = this.#parseYaml ? `${field}: ${value}` : `"${field}": "${value}`;
      const index = lines.length > 1 ? lines.findIndex((line) => line.includes(wanted)) : 0;
      return first + Math.max(0, index);
    };
    try {
      addObject(this.#parseYaml?.(text) ?? JSON.parse(text.replace(/,$/, '')), lineOf, this.#output);
    } catch {
      // The parser's message quotes the text, which may have secrets.
      this.#damagedLine ??= first;
    }
  }
}
