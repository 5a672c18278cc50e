import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import oniguruma, { type IOptions } from 'vscode-oniguruma';
import textmate, { type IGrammar, type Registry as GrammarRegistry } from 'vscode-textmate';

// Node cannot tell the exports of these bundles.
const { INITIAL, parseRawGrammar, Registry } = textmate;
const { createOnigScanner, createOnigString, loadWASM } = oniguruma;

/** The formats that have a grammar. Each is also the name of its fixture folder. */
export const formats = [
  'zookeeper-log',
  'gc-log',
  'tcpmon-export',
  'tcpmon-log',
  'packet-capture',
  'transaction-log',
] as const;
export type Format = (typeof formats)[number];

export const root = join(import.meta.dirname, '..', '..');
const grammarFile = (format: string) => join(root, 'syntaxes', `${format}.tmLanguage.json`);

let registry: Promise<GrammarRegistry> | undefined;

/** Returns the WebAssembly code of the regular expression engine. */
export function engineCode(): Uint8Array<ArrayBuffer> {
  const main = createRequire(join(root, 'package.json')).resolve('vscode-oniguruma');
  return new Uint8Array(readFileSync(join(dirname(main), 'onig.wasm')));
}

async function openRegistry(engine: IOptions): Promise<GrammarRegistry> {
  await loadWASM(engine);
  return new Registry({
    onigLib: Promise.resolve({ createOnigScanner, createOnigString }),
    loadGrammar: async (scopeName) => {
      const format = scopeName.replace(/^source\./, '');
      if (!formats.includes(format as Format)) return null;
      return parseRawGrammar(await readFile(grammarFile(format), 'utf8'), grammarFile(format));
    },
  });
}

/**
 * Loads the grammar of `format` with the same libraries as VS Code. Only the first call's `engine` is used.
 */
export async function grammarOf(format: Format, engine?: IOptions): Promise<IGrammar> {
  registry ??= openRegistry(engine ?? { data: engineCode() });
  const grammar = await (await registry).loadGrammar(`source.${format}`);
  if (!grammar) throw new Error(`no grammar for ${format}`);
  return grammar;
}

export interface Token {
  text: string;
  /** The TextMate scopes, outermost first, without `source.*` and without suffixes such as `.gc-log`. */
  scopes: string[];
}

/** Tokenises each line of `text`, passing the state from line to line as an editor does. */
export function tokenise(grammar: IGrammar, text: string): { line: string; tokens: Token[] }[] {
  const lines = text.replace(/\r?\n$/, '').split(/\r?\n/);
  let state = INITIAL;
  return lines.map((line) => {
    const result = grammar.tokenizeLine(line, state);
    state = result.ruleStack;
    // The library counts a line break as part of the line, so an empty line has one empty token.
    const tokens = result.tokens.map(({ startIndex, endIndex, scopes }) => ({
      text: line.slice(startIndex, endIndex),
      scopes: scopes
        .filter((scope) => !scope.startsWith('source.'))
        .map((scope) => formats.reduce((name, format) => name.replace(`.${format}`, ''), scope)),
    }));
    return { line, tokens: tokens.filter(({ text: part }) => part !== '') };
  });
}

/**
 * Whether a line leaves the grammar in its initial state, so that it cannot affect the colours of other
 * lines.
 */
export function endsInInitialState(grammar: IGrammar, line: string): boolean {
  const { ruleStack } = grammar.tokenizeLine(line, INITIAL);
  return ruleStack.depth === grammar.tokenizeLine('', INITIAL).ruleStack.depth;
}
