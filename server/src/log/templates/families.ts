import { hostActivity } from '../hostActivity.ts';
import { addTo } from '../lists.ts';
import { keyOf, Shape, type Words } from './shape.ts';

/** What is known of a template when its varying words are searched for. */
export interface Variant extends Words {
  readonly count: number;
  /** The positions of the words that are names, and of those that are masked already, as bits. */
  readonly names: number;
  readonly masked: number;
  /** Its first message. */
  readonly text: string;
}

/** Templates that differ only at the positions whose bits are set in `masked`. */
export interface Family<Member> {
  readonly masked: number;
  readonly members: readonly Member[];
}

/** A position is masked once it has taken this many values, such as user names. */
const MIN_VALUES = 12;
/** Jobs, files and settings have names, and a new one matters. So they need this many times more values. */
const NAME_FACTOR = 4;
/** A value that comes this often is no longer one of many. */
const MAX_COUNT = 30;
const MAX_MASKED_WORDS = 3;
/** Free text is grouped by its first words, which name the program or class. */
const SOURCE_WORDS = 2;
const MIN_FREE_TEXTS = 100;

const CHANGE =
  /[ '"][-=]>[ '"]|→|\b(?:set(?![([{])|setting|setACL|changed?|changing|updated?|appl(?:y|ying|ied)|(?:en|dis)abled|(?:re)?configured|reload(?:ed|ing)|deploy(?:ed|ing)?|(?:install|upgrad)(?:ed|ing))\b/i;

/** Whether a message seems to report that something was changed. */
export const reportsChange = (text: string): boolean => CHANGE.test(text);

/** Stands for a word that takes many values, in the text of a family. */
export const ANY_WORD = '<*>';
const ANY_SETTING = /<\*> ?=/;

/** Whether a message names a command, a unit or a package. Another one is another message, however many there are. */
export const isDistinctAction = (text: string): boolean =>
  ['command', 'job', 'action'].includes(hostActivity(text) ?? '');

const isRare = ({ count, masked }: Variant): boolean => count < MAX_COUNT && masked === 0;

/** Whether a template may become part of a family. */
export const isOneOfMany = (template: Variant): boolean =>
  isRare(template) && !isDistinctAction(template.text);

/**
 * Finds the templates that differ only in words which take many values. `lookalikes` has the others that differ
 * from some in one word, each with the number of such templates. `withFreeText` is for a full table. It also joins
 * commands, settings, and templates that merely begin alike.
 */
export function findFamilies<Member extends Variant>(
  templates: readonly Member[],
  withFreeText: boolean,
): { families: Family<Member>[]; lookalikes: Map<Member, number> } {
  const left = new Set(templates.filter(withFreeText ? isRare : isOneOfMany));
  const spread = new Map<number, number>();
  for (const { hashes, length } of left)
    for (let at = 0; at < length; at++) spread.set(hashes[at] ?? 0, (spread.get(hashes[at] ?? 0) ?? 0) + 1);
  const rarest = new Map([...left].map((template) => [template, rarestFirst(template, spread)]));
  const families: Family<Member>[] = [];
  const lookalikes = new Map<Member, number>();
  const join = (
    maskOf: (template: Member) => number,
    minSize: (first: Member, masked: number) => number,
  ): void => {
    const groups = new Map<number, Member[]>();
    for (const template of left)
      if (maskOf(template)) addTo(groups, keyOf(template, maskOf(template)), template);
    for (const members of groups.values()) {
      const first = members[0] as Member;
      const masked = maskOf(first);
      const isFamily =
        members.length >= minSize(first, masked) &&
        (withFreeText || !ANY_SETTING.test(withAnyWords(first.text, masked)));
      if (isFamily) families.push({ masked, members });
      for (const member of members)
        if (isFamily) left.delete(member);
        else if (!lookalikes.has(member)) lookalikes.set(member, members.length);
    }
  };
  for (let count = 1; count <= MAX_MASKED_WORDS; count++)
    join(
      // Most of a message must remain.
      (template) => (template.length > 2 * count ? bitsOf(rarest.get(template)?.slice(0, count) ?? []) : 0),
      ({ names, text }, masked) =>
        MIN_VALUES * (names & masked ? NAME_FACTOR : 1) * (reportsChange(text) ? NAME_FACTOR ** 2 : 1),
    );
  if (withFreeText) join(freeTextMask, () => MIN_FREE_TEXTS);
  return { families, lookalikes };
}

const freeTextMask = ({ length }: Words): number =>
  length > SOURCE_WORDS ? 2 ** length - 2 ** SOURCE_WORDS : 0;

/** Whether a family has no more in common than the program or class that wrote it. */
export const isFreeText = (family: Variant): boolean =>
  family.length > SOURCE_WORDS + MAX_MASKED_WORDS && family.masked === freeTextMask(family);

const shape = new Shape();
const NUMBER_KEY = keyOf(shape.readText('0'));

const WORD = /[a-z\d](?:[\w-]|\.(?=[\w.-]))*|[\u0080-\uffff]+/gi;

/** Whether a word is a number, an id, or the name of a day or month. */
export const isVariable = (word: string): boolean => keyOf(shape.readText(word)) === NUMBER_KEY;

const endsMasked = (text: string, masked: number): boolean =>
  masked !== 0 && ((masked >> (shape.readText(text).length - 1)) & 1) === 1;

/** Returns the first message of a template, with `…` for the words that vary. Those with a digit are kept. */
export const sharedText = ({ text, masked }: Pick<Variant, 'text' | 'masked'>): string =>
  text.replaceAll(WORD, (word, at: number) =>
    !/\d/.test(word) && (endsMasked(text.slice(0, at + word.length), masked) || isVariable(word))
      ? '…'
      : word,
  );

/** Puts {@link ANY_WORD} at the masked positions of a message. */
export const withAnyWords = (text: string, masked: number): string =>
  text.replaceAll(WORD, (word, at: number) =>
    endsMasked(text.slice(0, at + word.length), masked) ? ANY_WORD : word,
  );

export const sourceOf = ({ hashes }: Words): number => keyOf({ hashes, length: SOURCE_WORDS });

/** Returns the positions of a template's words, those first that the fewest templates have. */
function rarestFirst({ hashes, length }: Words, spread: ReadonlyMap<number, number>): number[] {
  const spreadAt = (at: number): number => spread.get(hashes[at] ?? 0) ?? 0;
  return Array.from({ length }, (_, index) => index)
    .sort((a, b) => spreadAt(a) - spreadAt(b) || b - a)
    .slice(0, MAX_MASKED_WORDS);
}

const bitsOf = (positions: readonly number[]): number => positions.reduce((bits, at) => bits | (1 << at), 0);

/** Finds the template of a message: the one with the same words, or else a family that it fits. */
export class TemplateIndex<Value> {
  readonly #values = new Map<number, Value>();
  /** The masks of the families, by their number of words. */
  readonly #masks = new Map<number, number[]>();

  get size(): number {
    return this.#values.size;
  }

  values(): Value[] {
    return [...this.#values.values()];
  }

  /** With `masked`, finds only the family that has this mask. */
  get(words: Words, masked = 0): Value | undefined {
    return this.#values.get(keyOf(words, masked));
  }

  find(words: Words): Value | undefined {
    return this.get(words) ?? this.familyOf(words);
  }

  familyOf(words: Words): Value | undefined {
    for (const masked of this.#masks.get(words.length) ?? []) {
      const value = this.get(words, masked);
      if (value) return value;
    }
    return undefined;
  }

  set(words: Words, masked: number, value: Value): void {
    this.#values.set(keyOf(words, masked), value);
    if (masked !== 0 && !this.#masks.get(words.length)?.includes(masked))
      addTo(this.#masks, words.length, masked);
  }

  delete(words: Words): void {
    this.#values.delete(keyOf(words));
  }
}
