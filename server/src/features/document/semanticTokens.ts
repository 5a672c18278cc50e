import type { Range, SemanticTokens, SemanticTokensLegend } from 'vscode-languageserver-types';
import type { LogFile } from '../../files/logFile.ts';
import { type Colour, COLOUR_KINDS, type ColourKind } from '../../log/colour.ts';
import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import { notesColours } from '../notes/notesColours.ts';

/** The standard LSP token type of each kind, for editors that have no custom types. */
const STANDARD_TYPE_BY_KIND: Readonly<Record<ColourKind, string>> = {
  timestamp: 'comment',
  quiet: 'comment',
  error: 'keyword',
  warning: 'keyword',
  info: 'keyword',
  keyword: 'keyword',
  function: 'function',
  thread: 'function',
  package: 'namespace',
  class: 'class',
  tag: 'type',
  key: 'parameter',
  field: 'property',
  operator: 'operator',
  number: 'number',
  unit: 'keyword',
  duration: 'number',
  session: 'number',
  zxid: 'number',
  server: 'number',
  address: 'variable',
  exception: 'regexp',
  string: 'string',
  constant: 'enumMember',
  notable: 'macro',
  severe: 'macro',
};

/**
 * Returns the custom type, such as `logSession`. package.json maps these types to scopes that every theme
 * colours.
 */
const customType = (kind: ColourKind): string => `log${kind.charAt(0).toUpperCase()}${kind.slice(1)}`;

const STANDARD_TYPES = [...new Set(Object.values(STANDARD_TYPE_BY_KIND))];

/**
 * Returns the server's semantic token capabilities.
 *
 * `isOwnClient` is true for our own extension, which declares a type for each kind and requests the visible
 * range. Some other editors request only whole documents.
 */
export const semanticTokenCapabilities = (
  isOwnClient: boolean,
): { legend: SemanticTokensLegend; range: boolean; full: boolean } => ({
  legend: { tokenTypes: isOwnClient ? COLOUR_KINDS.map(customType) : STANDARD_TYPES, tokenModifiers: [] },
  range: true,
  full: !isOwnClient,
});

/**
 * Beyond these limits, VS Code's TextModel uses no grammar (LARGE_FILE_SIZE_THRESHOLD,
 * LARGE_FILE_LINE_COUNT_THRESHOLD).
 */
const MAX_CHARACTERS = 20 * 1024 * 1024;
const MAX_TOKENISED_LINES = 300_000;

/**
 * Log levels are left to the grammar, if there is one. Only a grammar can use VS Code's log colours
 * (`token.warn-token`), while semantic tokens get the theme's colours.
 */
const LEVELS: ReadonlySet<ColourKind> = new Set(['error', 'warning', 'info']);

const hasGrammar = ({ length = 0, lineCount }: LineSource): boolean =>
  length <= MAX_CHARACTERS && lineCount <= MAX_TOKENISED_LINES;

interface TokenOptions {
  readonly isOwnClient: boolean;
  readonly signal?: AbortSignal;
  /** Set if the document is these notes, whose lines are from several logs. */
  readonly notes?: LogFile;
}

/** A batch takes a few milliseconds, after which other requests can run. */
const BATCH_LINES = 100;

/**
 * Colours the lines of a range in an open log, without reading any others. Rejects with the signal's reason.
 */
export async function semanticTokens(
  source: LineSource,
  dialect: Dialect,
  { range, isOwnClient, signal, notes }: TokenOptions & { readonly range: Range },
): Promise<SemanticTokens> {
  const tokens = new TokenList(isOwnClient);
  const withGrammar = isOwnClient && hasGrammar(source) && !dialect.coloursLevels && !notes;
  const end = Math.min(source.lineCount, range.end.line + 1);
  for (let from = Math.max(0, range.start.line); from < end; from += BATCH_LINES) {
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
    const texts = source.lines(from, Math.min(end, from + BATCH_LINES));
    const lines = notes ? notesColours(notes, texts, from) : (dialect.colours?.(texts) ?? []);
    for (const [index, colours] of lines.entries()) {
      for (const colour of colours) {
        if (!withGrammar || !LEVELS.has(colour.kind)) tokens.add(from + index, colour);
      }
    }
  }
  return { data: tokens.data };
}

/** Encodes tokens as LSP requires: each relative to the previous one. */
class TokenList {
  readonly data: number[] = [];
  readonly #isOwnClient: boolean;
  #line = 0;
  #start = 0;

  /** `isOwnClient` is true for our own extension, which has a type for each kind. */
  constructor(isOwnClient: boolean) {
    this.#isOwnClient = isOwnClient;
  }

  add(line: number, { start, end, kind }: Colour): void {
    const type = this.#isOwnClient
      ? COLOUR_KINDS.indexOf(kind)
      : STANDARD_TYPES.indexOf(STANDARD_TYPE_BY_KIND[kind]);
    const isOnNewLine = line > this.#line;
    this.data.push(line - this.#line, isOnNewLine ? start : start - this.#start, end - start, type, 0);
    this.#line = line;
    this.#start = start;
  }
}

/** The maximum length of a document that is coloured as a whole. */
const MAX_LINES = 20_000;

/** Colours a whole log, for editors that cannot request a range. Returns no tokens if the log is too long. */
export const allSemanticTokens = (
  source: LineSource,
  dialect: Dialect,
  options: TokenOptions,
): Promise<SemanticTokens> => {
  const range = { start: { line: 0, character: 0 }, end: { line: source.lineCount, character: 0 } };
  return source.lineCount > MAX_LINES
    ? Promise.resolve({ data: [] })
    : semanticTokens(source, dialect, { ...options, range });
};
