// The last check before a zip is written: no replaced name or address is anywhere in it.
import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { MAX_SHAPES } from './shapes.ts';
import type { StandIns } from './standIns.ts';
import { NO_NAME, shapeOf, wordsOf } from './words.ts';

const NO_NAMES = new RegExp(NO_NAME, 'g');
/** Shorter words appear in binary data by chance. */
const LONG_WORD = /[a-z][a-z\d]{5,}/gi;

export class LeftoverSearch {
  readonly #standIns: StandIns;
  /** A word is private whatever its numbers are, so one line of each shape is enough. */
  readonly #checkedShapes = new Set<string>();
  readonly #findAddress: (text: string) => string | undefined;

  /** Create it after all addresses were replaced. */
  constructor(standIns: StandIns) {
    this.#standIns = standIns;
    this.#findAddress = standIns.addresses.finder();
  }

  /** Throws {@link CannotAnswer} if a piece of a file has a replaced name or address. */
  checkText(text: string, path: string): void {
    const shapes = new Set(shapeOf(text).split('\n')).difference(this.#checkedShapes);
    if (this.#checkedShapes.size > MAX_SHAPES) this.#checkedShapes.clear();
    for (const shape of shapes) this.#checkedShapes.add(structuredClone(shape));
    const lines = shapes.size === 0 ? [] : text.split('\n').filter((line) => shapes.delete(shapeOf(line)));
    refuse(this.#findWord(wordsOf(lines.join('\n').replace(NO_NAMES, ' '))), path);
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
