// The last check before a zip is written: no replaced name or address is anywhere in it.
import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import type { StandIns } from './standIns.ts';
import { NO_NAME, wordsOf } from './words.ts';

const NO_NAMES = new RegExp(NO_NAME, 'g');
/** Shorter words appear in binary data by chance. */
const LONG_WORD = /[a-z][a-z\d]{5,}/gi;
/** Most words of a log are numbers. */
const WORDS_WITH_LETTER = /(?<![a-z\d])\d*[a-z][a-z\d]*/gi;

export class LeftoverSearch {
  readonly #standIns: StandIns;
  readonly #findAddress: (text: string) => string | undefined;

  /** Create it after all addresses were replaced. */
  constructor(standIns: StandIns) {
    this.#standIns = standIns;
    this.#findAddress = standIns.addresses.finder();
  }

  /** Throws {@link CannotAnswer} if a piece of a file has a replaced name or address. */
  checkText(text: string, path: string): void {
    const plain = text.replace(NO_NAMES, ' ');
    const words = /\P{ASCII}/u.test(plain) ? wordsOf(plain) : plain.match(WORDS_WITH_LETTER);
    refuse(this.#findWord(words), path);
    this.checkAddresses(text, path);
  }

  checkAddresses(text: string, path: string): void {
    refuse(this.#findAddress(text), path);
  }

  checkBinary(bytes: Buffer, path: string): void {
    refuse(this.#findWord(bytes.toString('latin1').match(LONG_WORD)), path);
  }

  #findWord(words: readonly string[] | null): string | undefined {
    return new Set(words).values().find((word) => this.#standIns.isPrivate(word));
  }
}

function refuse(leftover: string | undefined, path: string): void {
  if (leftover !== undefined)
    throw new CannotAnswer(
      t('Nothing was written, because {0} would still be readable in {1}.', leftover, path),
    );
}
