import { SPACE } from '../../log/ascii.ts';
import { cached } from '../../log/cached.ts';
import type { Level } from '../../log/record.ts';
import { catalogue } from './catalogue/index.ts';
import type { CatalogueRow } from './catalogue/row.ts';
import {
  type CompiledTemplate,
  compileTemplate,
  matchBeginning,
  matchTemplate,
} from './catalogue/template.ts';
import type { FieldList } from './fieldList.ts';
import { detachedCopy, NO_CLASS, simpleClass } from './header.ts';

/** The result of matching a message against the catalogue. */
export interface ClassifiedMessage {
  readonly row: CatalogueRow;
  readonly template: CompiledTemplate;
  /** The start and end of each placeholder, in one flat list. */
  readonly spans: readonly number[];
  /** Whether the message may show a server's identity, settings or role. */
  readonly isAboutServers: boolean;
}

/** The first character code beyond ASCII. */
const ASCII_LIMIT = 0x80;

interface RowCandidate {
  readonly row: CatalogueRow;
  readonly template: CompiledTemplate;
  readonly isAboutServers: boolean;
}

/**
 * Finds the catalogue row of a message, or undefined if it has none. `level` is omitted if unknown.
 *
 * Classes are compared by their simple outer name, because logback abbreviates packages and inner classes
 * change between versions. If the class is truncated or unknown, a distinctive message is recognised by its
 * text alone.
 */
export const classify = (className: string, message: string, level?: Level): ClassifiedMessage | undefined =>
  firstMatch(candidatesFor(className, message), message, level);

/**
 * Works like {@link classify}, but only for messages that may show a server's identity, settings or role. The
 * many others are rejected quickly.
 */
export function classifyServerMessage(
  className: string,
  message: string,
  level: Level,
): ClassifiedMessage | undefined {
  const candidates = candidatesFor(className, message);
  if (!candidates.some(({ isAboutServers }) => isAboutServers)) return undefined;
  const classified = firstMatch(candidates, message, level);
  return classified?.isAboutServers === true ? classified : undefined;
}

const candidatesFor = (className: string, message: string): readonly RowCandidate[] =>
  (templatesByName.get(className) ?? templatesOf(className)).candidates(message);

/** A shorter beginning does not identify a message. */
const MIN_BEGINNING_LENGTH = 20;
/** Matches the start of text that does not continue a word, a number or an address. */
const APPENDED_TEXT = /^(?:[^\w.:-]|[.:](?!\w))/;

/** Finds the first template for the whole message, or else the distinctive one for its longest beginning. */
function firstMatch(
  candidates: readonly RowCandidate[],
  message: string,
  level: Level | undefined,
): ClassifiedMessage | undefined {
  let longest: ClassifiedMessage | undefined;
  let longestEnd = MIN_BEGINNING_LENGTH - 1;
  for (const { row, template, isAboutServers } of candidates) {
    if (row.requiresLevel && level !== undefined && !row.levels.includes(level)) continue;
    const match = matchBeginning(template, message);
    if (!match) continue;
    const { spans, end } = match;
    if (end === message.length) return { row, template, spans, isAboutServers };
    if (row.distinctive && end > longestEnd && APPENDED_TEXT.test(message.slice(end, end + 2)))
      [longest, longestEnd] = [
        { row, template: { ...template, hasFreeText: true }, spans, isAboutServers },
        end,
      ];
  }
  return longest;
}

/**
 * Returns the outer class without its package: `QuorumCnxManager` for
 * `o.a.z.s.q.QuorumCnxManager$Listener$ListenerHandler`.
 */
export function outerClass(className: string): string {
  const simple = simpleClass(className);
  const inner = simple.indexOf('$');
  return inner < 0 ? simple : simple.slice(0, inner);
}

/** The templates of some rows. Each is compiled when the first message that may match it is seen. */
class Templates {
  readonly rows: CatalogueRow[];
  #all: readonly RowCandidate[] | undefined;
  /** Candidates by the message's first ASCII character, filled on demand. */
  readonly #byFirstChar = Array.from<readonly RowCandidate[] | undefined>({ length: ASCII_LIMIT });
  readonly #compiled = new Map<string, CompiledTemplate>();

  constructor(rows: CatalogueRow[]) {
    this.rows = rows;
  }

  /** Returns the templates that fit the first character of a message, in the order of the catalogue. */
  candidates(message: string): readonly RowCandidate[] {
    const firstChar = message.charCodeAt(0);
    return (
      (firstChar < ASCII_LIMIT ? this.#byFirstChar[firstChar] : undefined) ?? this.#candidatesOf(firstChar)
    );
  }

  #candidatesOf(firstChar: number): readonly RowCandidate[] {
    if (!(firstChar < ASCII_LIMIT)) return (this.#all ??= this.#candidatesWhere(() => true));
    const candidates = this.#candidatesWhere((source) => mayStartWith(source, firstChar)).filter(
      ({ template: { beginning } }) => beginning === '' || beginning.charCodeAt(0) === firstChar,
    );
    this.#byFirstChar[firstChar] = candidates;
    return candidates;
  }

  #candidatesWhere(isCandidate: (source: string) => boolean): RowCandidate[] {
    return this.rows.flatMap((row) =>
      row.templates.filter(isCandidate).map((source) => ({
        row,
        template: this.#template(source),
        isAboutServers:
          row.scan !== undefined || row.describesServer !== undefined || source.includes('{myid}'),
      })),
    );
  }

  #template(source: string): CompiledTemplate {
    let template = this.#compiled.get(source);
    if (!template) this.#compiled.set(source, (template = compileTemplate(source)));
    return template;
  }
}

/** Whether a template that is not compiled yet may fit a message with this first character. */
function mayStartWith(source: string, firstChar: number): boolean {
  const code = source.charCodeAt(0);
  return code === firstChar || code === BRACE || code === SPACE || !(code < ASCII_LIMIT);
}

const BRACE = 0x7b;

/** The templates of rows that are recognised by their text alone. */
const distinctiveTemplates = new Templates(catalogue.filter((row) => row.distinctive));
// The rows that are tried if a log's layout has no class name. A row's `distinctive` flag decides. Without
// the flag, it must need no level, and all its templates must start with literal text.
const classlessRows = catalogue.filter(
  (row) =>
    row.distinctive ?? (!row.requiresLevel && row.templates.every((template) => !/^[{…]/.test(template))),
);
/** Classes that write through the logger of their superclass, whose name a layout with `%c` prints. */
const LOGGER_CLASSES: ReadonlyMap<string, string> = new Map([
  ['Follower', 'Learner'],
  ['Observer', 'Learner'],
  ['QuorumZooKeeperServer', 'ZooKeeperServer'],
  ['ReadOnlyZooKeeperServer', 'ZooKeeperServer'],
  ['StatCommand', 'AbstractFourLetterCommand'],
]);
const byClass = new Map([[NO_CLASS, new Templates(classlessRows)]]);
for (const row of catalogue) {
  for (const className of new Set(row.classes.flatMap((name) => [name, LOGGER_CLASSES.get(name) ?? name]))) {
    const templates = byClass.get(className);
    if (templates) templates.rows.push(row);
    else byClass.set(className, new Templates([row]));
  }
}

/** Whether the catalogue has messages of a class. */
export const isKnownClass = (className: string): boolean => byClass.has(outerClass(className));

/** A cache by class name as printed. A log repeats a few names very often. */
const templatesByName = new Map<string, Templates>();
/** The size limit of that cache. Another program's log may print any number of names. */
const MAX_CACHED_NAMES = 4_000;

function templatesOf(className: string): Templates {
  const templates = byClass.get(outerClass(className)) ?? distinctiveTemplates;
  if (templatesByName.size >= MAX_CACHED_NAMES) templatesByName.clear();
  templatesByName.set(detachedCopy(className), templates);
  return templates;
}

/** Adds the placeholder values of a message to `fields`. Existing fields are kept. */
export function addFields(
  { template, spans }: Pick<ClassifiedMessage, 'template' | 'spans'>,
  message: string,
  fields: FieldList,
): void {
  const { placeholders } = template;
  for (let index = 0; index < placeholders.length; index++) {
    const { name, type } = placeholders[index] ?? {};
    if (name === undefined || type === undefined) continue;
    const text = message.slice(spans[2 * index], spans[2 * index + 1]);
    const value = type.read(text);
    if (value === undefined) continue;
    fields.add(name, value);
    if (type.firstField !== undefined && type.firstField !== name) fields.add(type.firstField, value);
    if (type.derived) {
      const extraValue = type.derived.read(text);
      if (extraValue !== undefined) fields.add(type.derived.field, extraValue);
    }
  }
}

const compiledNextLine = cached(({ nextLineTemplates = [] }: CatalogueRow) =>
  nextLineTemplates.map(compileTemplate),
);

/** Recognises the line after a message, if its row has templates for one. */
export function classifyNextLine(
  row: CatalogueRow,
  line: string | undefined,
): Pick<ClassifiedMessage, 'template' | 'spans'> | undefined {
  if (!row.nextLineTemplates || line === undefined) return undefined;
  for (const template of compiledNextLine(row)) {
    const spans = matchTemplate(template, line);
    if (spans) return { template, spans };
  }
  return undefined;
}
