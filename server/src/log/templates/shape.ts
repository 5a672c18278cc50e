import { COLON, EQUALS, PLUS, SLASH } from '../ascii.ts';
import type { LogRecord } from '../record.ts';
import { MIN_PAYLOAD_LENGTH, payloadEnd } from './payload.ts';

/** Later words do not distinguish messages. A set of positions must fit the bits of an integer. */
const MAX_WORDS = 30;
const MAX_NUMBERS = 8;
const MAX_BYTES = 400;
/** A longer number is an id or a time. */
const MAX_DIGITS = 12;
const MAX_UNIT_LENGTH = 3;
/** A longer word is an id if it has only hexadecimal letters after its first, which may be a prefix. */
const MAX_HEX_IN_WORD = 7;

// The classes of bytes. The bundler inlines constants only at the top of a file, and these are read for each byte.
const SEPARATOR = 0;
const LETTER = 1;
const DIGIT = 2;
const DOT = 3;
const JOINER = 4;
const NON_ASCII = 5;
/** A separator after which a number is an id, such as that of a process. */
const BEFORE_ID = -1;
/** The hash of a word that varies. */
const VARIABLE = 0;

/** The words of a message, in which all numbers, ids and addresses are alike. */
export interface Words {
  /** A hash of each word and its position. */
  readonly hashes: ArrayLike<number>;
  readonly length: number;
}

/**
 * Identifies a template: the words, without those at the positions whose bits are set in `masked`. The key is
 * a small integer, which a `Map` finds fastest.
 */
export function keyOf({ hashes, length }: Words, masked = 0): number {
  let sum = mix(masked, length);
  for (let at = 0; at < length; at++) if (((masked >> at) & 1) === 0) sum = (sum + (hashes[at] ?? 0)) | 0;
  return sum & 0x3fff_ffff;
}

function mix(hash: number, position: number): number {
  const spread = Math.imul(hash ^ Math.imul(position + 1, 0x9e37_79b9), 0x85eb_ca6b);
  return Math.imul(spread ^ (spread >>> 15), 0xc2b2_ae35) ^ (spread >>> 13);
}

/** Matches a packet's line without the ZooKeeper message in it. */
const PACKET_HEADER = /^.*? win \d+(?: retransmission)?/;

/**
 * Returns the text that a record is grouped by. For a pause, that is its name, for a packet its TCP header, and for
 * a transaction its operation and parent path. The deletion of a znode without a number in its name keeps that name.
 */
export function textToGroup({ kind, title, message, fields }: LogRecord): string {
  if (title !== undefined) return title;
  if (kind === 'packet') return PACKET_HEADER.exec(message)?.[0] ?? message;
  const { exception, path, operation, bytes, collection } = fields;
  // An allocation stall names the thread that waited.
  if (kind === 'other' && typeof collection === 'string') return collection;
  if (kind === 'transaction' && typeof path === 'string') {
    const slash = path.lastIndexOf('/');
    const keepsName = slash <= 0 || (operation === 'delete' && !/\d/.test(path.slice(slash)));
    return `${operation} ${keepsName ? path : path.slice(0, slash)}, ${bytes} bytes`;
  }
  return exception ? `${message} | ${exception}` : message;
}

function classOf(code: number): number {
  if (code > 0x7f) return NON_ASCII;
  const character = String.fromCharCode(code);
  if ('[/#@'.includes(character)) return BEFORE_ID;
  return [/[a-z]/i, /\d/, /\./, /[_-]/].findIndex((pattern) => pattern.test(character)) + 1;
}
const CLASSES = Int8Array.from({ length: 256 }, (_, code) => classOf(code));

const codesOf = (characters: string): number[] => [...Buffer.from(characters)];
const hashOf = (word: string): number =>
  codesOf(word).reduce((hash, code) => (Math.imul(hash, 31) + code) | 0, 0);
/** A short hexadecimal id may have no digit. These are words instead. */
const HEX_WORDS = new Set(['added', 'dead', 'feed'].map(hashOf));
const DATE_NAMES = new Set(
  'Mon Tue Wed Thu Fri Sat Sun Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ').map(hashOf),
);

function isHexLetters(bytes: Uint8Array, start: number, end: number): boolean {
  for (let at = start; at < end; at++)
    if ((bytes[at] as number) < 0x61 || (bytes[at] as number) > 0x66) return false;
  return true;
}

const encoder = new TextEncoder();
const textBytes = new Uint8Array(MAX_BYTES + 4);

/** Splits one message at a time into words and numbers. It sees every record, so it must not allocate. */
export class Shape implements Words {
  readonly hashes = new Int32Array(MAX_WORDS);
  length = 0;
  /** The positions of the words that are names, such as `cache.size` or a part of a path, as bits. */
  names = 0;
  /** The quantities in the message, and the byte offset of each. Ports, process ids and the like are left out. */
  readonly numbers = new Float64Array(MAX_NUMBERS);
  readonly offsets = new Int32Array(MAX_NUMBERS);
  numberCount = 0;
  #isAfterVariable = false;
  /** No payload begins before this offset. */
  #plainUntil = 0;

  readText(text: string): this {
    return this.readBytes(textBytes, 0, encoder.encodeInto(text, textBytes).written);
  }

  /** Reads the UTF-8 text `bytes[start, end)`. */
  readBytes(bytes: Uint8Array, start: number, end: number): this {
    this.length = this.names = this.numberCount = this.#plainUntil = 0;
    this.#isAfterVariable = false;
    const limit = Math.min(end, start + MAX_BYTES);
    const classes = CLASSES;
    for (let at = start; at < limit && this.length < MAX_WORDS;) {
      const type = classes[bytes[at] as number];
      if (type === LETTER || type === DIGIT)
        at = this.#readWord(bytes, at, limit, at > start ? bytes[at - 1] : 0);
      else if (type === NON_ASCII) at = this.#readNonAscii(bytes, at, limit);
      else at++;
    }
    return this;
  }

  /** Of a dotted name, only the parts with a digit vary, so that `net.ipv4.a` and `net.ipv4.b` stay apart. */
  #readWord(bytes: Uint8Array, start: number, end: number, before = 0): number {
    let at = start;
    let hash = VARIABLE;
    let part = 0;
    let hasDigit = false;
    let isName = before === SLASH;
    const classes = CLASSES;
    for (; at < end; at++) {
      const code = bytes[at] as number;
      const type = classes[code];
      if (type === LETTER) part = (Math.imul(part, 31) + code) | 0;
      else if (type === DIGIT) hasDigit = true;
      else if (type === JOINER) isName = true;
      else if (type === DOT && at + 1 < end && (CLASSES[bytes[at + 1] as number] as number) > SEPARATOR) {
        if (!hasDigit) hash = (Math.imul(hash, 131) + part) | 0;
        part = 0;
        hasDigit = false;
        isName = true;
      } else break;
    }
    if (!hasDigit) hash = (Math.imul(hash, 131) + part) | 0;
    const mayBePayload = at - start >= MIN_PAYLOAD_LENGTH || bytes[at] === SLASH || bytes[at] === PLUS;
    if (mayBePayload && start >= this.#plainUntil) {
      const after = payloadEnd(bytes, start, end);
      if (after >= at) {
        this.#add(VARIABLE);
        return after;
      }
      this.#plainUntil = Math.abs(after);
    }
    if (hash === VARIABLE) this.#readNumber(bytes, start, at, before);
    else if (
      at - start === 3
        ? DATE_NAMES.has(hash)
        : at - start > 3 &&
          isHexLetters(bytes, at - start > MAX_HEX_IN_WORD ? start + 1 : start, at) &&
          !HEX_WORDS.has(hash)
    )
      hash = VARIABLE;
    else if (isName || (at < end && bytes[at] === EQUALS)) this.names |= 1 << this.length;
    // `../conf` is another path than `conf`.
    this.#add(before === SLASH ? -hash | 0 : hash);
    return at;
  }

  /** Scripts without spaces have numbers in the middle of a sentence, so their letters are a word of their own. */
  #readNonAscii(bytes: Uint8Array, start: number, end: number): number {
    let at = start;
    let hash = 1;
    for (; at < end && CLASSES[bytes[at] as number] === NON_ASCII; at++)
      hash = (Math.imul(hash, 31) + (bytes[at] as number)) | 0;
    this.#add(hash);
    return at;
  }

  /** Keeps the word if it is a quantity, such as `14`, `0.5` or `89ms`. */
  #readNumber(bytes: Uint8Array, start: number, end: number, before: number): void {
    const isPort = before === COLON && this.#isAfterVariable;
    if (isPort || this.numberCount === MAX_NUMBERS || CLASSES[before] === BEFORE_ID) return;
    let at = start;
    let value = 0;
    for (; at < end && CLASSES[bytes[at] as number] === DIGIT; at++)
      value = 10 * value + (bytes[at] as number) - 0x30;
    if (at === start || at - start > MAX_DIGITS) return;
    if (at < end && CLASSES[bytes[at] as number] === DOT)
      for (let scale = 10; ++at < end && CLASSES[bytes[at] as number] === DIGIT; scale *= 10)
        value += ((bytes[at] as number) - 0x30) / scale;
    if (end - at > MAX_UNIT_LENGTH || (at < end && isHexLetters(bytes, at, end))) return;
    for (; at < end; at++) if (CLASSES[bytes[at] as number] !== LETTER) return;
    this.offsets[this.numberCount] = start;
    this.numbers[this.numberCount++] = value;
  }

  /** A list of any length is one word. */
  #add(hash: number): void {
    const isVariable = hash === VARIABLE;
    if (!(isVariable && this.#isAfterVariable)) this.hashes[this.length] = mix(hash, this.length++);
    this.#isAfterVariable = isVariable;
  }
}
