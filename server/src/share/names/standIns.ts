// The one table of stand-ins, for contents and paths. Words are replaced, and the numbers and punctuation between
// them stay. So a pod keeps its ordinal, a path its depth, and a host is still found in the name of its archive.
import { randomInt } from 'node:crypto';
import { Addresses } from './addresses.ts';
import { type NameKind, namesOn, withoutPublicSuffix } from './positions.ts';
import { classOf, isOfDefinedZnode, NO_NAME, shapeOf, stemOf, WORD, wordsOf } from './words.ts';

/** How the stand-ins of each kind begin. */
const PREFIXES: Readonly<Record<NameKind, string>> = {
  host: 'host',
  domain: 'site',
  user: 'user',
  namespace: 'space',
  subject: 'cert',
  znode: 'znode',
};
const VOWELS = 'aeiou';
const CONSONANTS = 'bdgklmnrtv';

/** The suffix of a Deployment's pod is random, and shows that it is one. */
const GENERATED_SUFFIX = /-[b-df4-9]{8,10}-[b-df-hj-np-tv-xz24-9]{5}$/;

/** Words that hyphens or underscores join. */
const TOKEN = new RegExp(`(${NO_NAME})|${WORD}(?:[-_]${WORD}){0,40}`, 'g');
const WORDS = new RegExp(WORD, 'g');

/** Is equal for the tokens that differ only in case, numbers and separators. It begins and ends with a hyphen. */
const outlineOf = (token: string): string => `-${shapeOf(token.toLowerCase()).replaceAll('_', '-')}-`;

export interface NameRow {
  readonly kind: NameKind;
  readonly original: string;
  readonly standIn: string;
}

export class StandIns {
  readonly addresses = new Addresses();
  /** The words to replace, by the shape of their stems. */
  readonly #words = new Map<string, { readonly kind: NameKind; readonly isPrivate: boolean }>();
  /** The outlines of the names that have an ordinary word and something else, such as `store-b2`. */
  readonly #compounds = new Set<string>();
  #hasOrdinaryWords = false;
  /** The names as they were found, by their lower case. */
  readonly #names = new Map<string, { readonly kind: NameKind; readonly name: string }>();
  readonly #standIns = new Map<string, string>();
  readonly #hosts = new Set<string>();
  readonly #taken = new Set<string>();

  /** Adds a name. All names must be added before the first is replaced. */
  add(kind: NameKind, name: string): void {
    const key = name.toLowerCase();
    if (this.#names.has(key)) return;
    if (kind === 'host') this.#hosts.add(key);
    const isHostName = kind === 'host' || kind === 'domain';
    const own = isHostName ? withoutPublicSuffix(key).replace(GENERATED_SUFFIX, '') : key;
    const stems = wordsOf(own)
      .map(stemOf)
      .filter((stem) => isReplaced(stem, kind));
    if (stems.length === 0) return;
    this.#names.set(key, { kind, name });
    const firstLabel = wordsOf(own.split('.', 1)[0] ?? '').map(stemOf);
    for (const stem of stems) {
      const isPrivate = classOf(stem) === 'private';
      const wordKind = kind === 'host' && !firstLabel.includes(stem) ? 'domain' : kind;
      this.#hasOrdinaryWords ||= !isPrivate;
      if (!this.#words.has(shapeOf(stem))) this.#words.set(shapeOf(stem), { kind: wordKind, isPrivate });
    }
    if (kind === 'znode') return;
    for (const token of own.match(TOKEN) ?? [])
      if (/[\d_-]/.test(token) && wordsOf(token).some((word) => classOf(stemOf(word)) === 'ordinary'))
        this.#compounds.add(outlineOf(token));
  }

  /** Adds the names that a line shows by their place or form. */
  addFrom(line: string): void {
    for (const { kind, name } of namesOn(line)) this.add(kind, name);
  }

  /** Replaces the names on a line, but not its addresses. */
  replaceNames(line: string): string {
    const names = this.#hasOrdinaryWords ? namesOn(line) : [];
    return line.replace(TOKEN, (token, noName: string | undefined, at: number) => {
      if (noName !== undefined) return token;
      const outline = outlineOf(token);
      const isKnownName = this.#compounds.values().some((compound) => outline.includes(compound));
      return token.replace(WORDS, (word, offset: number) => {
        const isInName = names.some(
          ({ kind, name, start }) =>
            at + offset >= start && at + offset < start + name.length && isReplaced(stemOf(word), kind),
        );
        return this.#replaceWord(word, isKnownName || isInName);
      });
    });
  }

  /** Replaces a text that is known to be a name, such as that of a host's folder. */
  replaceName(name: string): string {
    const isKnown = this.#names.has(name.toLowerCase());
    const replaced = isKnown
      ? name.replace(WORDS, (word) => this.#replaceWord(word, true))
      : this.replaceNames(name);
    return this.addresses.replace(replaced);
  }

  #replaceWord(word: string, isInName: boolean): string {
    const stem = stemOf(word);
    const entry = this.#words.get(shapeOf(stem));
    if (!entry || !(entry.isPrivate || isInName)) return word;
    const standIn = this.#standIns.get(stem) ?? this.#invent(entry.kind);
    this.#standIns.set(stem, standIn);
    const isUpperCase = word === word.toUpperCase() && word !== word.toLowerCase();
    return (isUpperCase ? standIn.toUpperCase() : standIn) + (/(?<!\d)\d+$/.exec(word)?.[0] ?? '');
  }

  #invent(kind: NameKind): string {
    let standIn = PREFIXES[kind];
    do standIn += VOWELS.charAt(randomInt(VOWELS.length)) + CONSONANTS.charAt(randomInt(CONSONANTS.length));
    while (this.#taken.has(standIn) || this.#words.has(standIn) || classOf(standIn) !== 'private');
    this.#taken.add(standIn);
    return standIn;
  }

  get rows(): NameRow[] {
    return [...this.#names.values()].map(({ kind, name }) => ({
      kind,
      original: name,
      standIn: this.replaceName(name),
    }));
  }

  /** Whether a name was added as a host's, even if it has no word to replace. */
  isHost(name: string): boolean {
    return this.#hosts.has(name.toLowerCase());
  }

  isStandIn(word: string): boolean {
    return this.#taken.has(stemOf(word));
  }

  /** Whether a word must not be anywhere in the result. */
  isPrivate(word: string): boolean {
    return this.#words.get(shapeOf(stemOf(word)))?.isPrivate === true;
  }
}

const isReplaced = (stem: string, kind: NameKind): boolean =>
  classOf(stem) !== 'generic' &&
  !(kind === 'znode' && (isOfDefinedZnode(stem) || classOf(stem) !== 'private'));
