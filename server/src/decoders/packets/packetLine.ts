import { SPACE, ZERO } from '../../log/ascii.ts';
import type { FrameReader } from './frames.ts';
import type { Flow } from './flows.ts';
import type { PacketMessage } from './message.ts';
import { ACK, FIN, PSH, RST, type Segment, SYN } from './segment.ts';

/**
 * The length of each line, including its line feed. All lines are equally long, so a packet's offset in the
 * text is known before anything is printed. IPv6 addresses need more room.
 */
export const LINE_BYTES = 176;
export const IPV6_LINE_BYTES = 232;

const TIME_BYTES = '2026-12-18T00:50:09.109123Z '.length;
const encoder = new TextEncoder();
const ascii = (text: string): Uint8Array => encoder.encode(text);

/** tcpdump's notation for each set of flags: `[S]`, `[P.]`. */
const FLAGS = Array.from({ length: 32 }, (_, flags) => {
  const letters = [
    [SYN, 'S'],
    [FIN, 'F'],
    [RST, 'R'],
    [PSH, 'P'],
    [ACK, '.'],
  ] as const;
  const set = letters.filter(([flag]) => (flags & flag) !== 0).map(([, letter]) => letter);
  return ascii(`[${set.join('') || 'none'}]`.padEnd(5));
});
const LENGTH = ascii(' length ');
const WINDOW = ascii(' win ');
const RETRANSMISSION = ascii(' retransmission');
const DUPLICATE = ascii(' duplicate');
const ZXID = ascii(' zxid 0x');
const SESSION = ascii(' session 0x');
const NOT_TCP = ascii('no TCP segment, ');
const BYTES = ascii(' bytes');
const NO_TIME = ascii('(no time)');

/**
 * Writes one line per packet: `2026-12-18T00:50:09.109123Z 10.77.0.105:2888 > 10.77.0.103:43002 [P.] length
 * 20 win 501 PING zxid 0x1000000a5`.
 */
export class LinePrinter {
  readonly #output: Uint8Array;
  readonly #lineBytes: number;
  #at = 0;
  #end = 0;
  #second = NaN;
  /** The formatted date and time, up to and including the decimal point. */
  #date: Uint8Array = new Uint8Array(0);

  constructor(output: Uint8Array, lineBytes: number) {
    this.#output = output.fill(SPACE);
    this.#lineBytes = lineBytes;
  }

  /** Prints a TCP segment, and the ZooKeeper message decoded from its payload, if any. */
  printSegment(
    frame: FrameReader,
    segment: Segment,
    flow: Flow,
    message: PacketMessage | undefined,
    packet: Uint8Array,
  ): void {
    this.#begin(frame);
    this.#add(flow.endpoints);
    this.#at++;
    this.#add(FLAGS[segment.flags & 31] ?? LENGTH);
    this.#add(LENGTH);
    this.#addNumber(segment.length, 5);
    this.#add(WINDOW);
    this.#addNumber(segment.window, 5);
    if (flow.isRetransmission) this.#add(RETRANSMISSION);
    if (flow.isDuplicate) this.#add(DUPLICATE);
    if (message) this.#addMessage(message, packet);
    this.#finish();
  }

  /**
   * Prints a packet that is not a TCP segment. Its line starts no record, and exists so that line numbers
   * match packet numbers.
   */
  printOther(frame: FrameReader): void {
    const start = this.#at;
    this.#begin(frame);
    this.#add(NOT_TCP);
    this.#addNumber(frame.size, 0);
    this.#add(BYTES);
    this.#finish();
    // An indented line continues the previous record.
    this.#output.copyWithin(start + 1, start, this.#at - 2);
    this.#output[start] = SPACE;
  }

  #begin({ seconds, micros }: FrameReader): void {
    this.#end = this.#at + this.#lineBytes - 1;
    const start = this.#at;
    if (Number.isNaN(seconds)) this.#add(NO_TIME);
    else {
      if (seconds !== this.#second) {
        this.#second = seconds;
        this.#date = ascii(formatDate(seconds));
      }
      this.#add(this.#date);
      let rest = micros;
      for (let digit = this.#at + 5; digit >= this.#at; digit--) {
        this.#output[digit] = ZERO + (rest % 10);
        rest = Math.floor(rest / 10);
      }
      this.#output[this.#at + 6] = 0x5a;
    }
    this.#at = start + TIME_BYTES;
  }

  #finish(): void {
    this.#output[this.#end] = 0x0a;
    this.#at = this.#end + 1;
  }

  /**
   * Adds the message's name, details and ids. If the line is full, whole words are omitted, so that none is
   * truncated.
   */
  #addMessage({ name, zxidAt, sessionAt, details }: PacketMessage, packet: Uint8Array): void {
    if (!this.#addWord(name)) return;
    if (details !== undefined && !this.#addWord(details)) return;
    if (zxidAt >= 0 && !this.#addId(ZXID, packet, zxidAt)) return;
    if (sessionAt >= 0) this.#addId(SESSION, packet, sessionAt);
  }

  #addWord(word: string): boolean {
    if (this.#at + 1 + word.length > this.#end) return false;
    this.#at++;
    for (let at = 0; at < word.length; at++) this.#output[this.#at++] = word.charCodeAt(at);
    return true;
  }

  #addId(label: Uint8Array, packet: Uint8Array, from: number): boolean {
    if (this.#at + label.length + 16 > this.#end) return false;
    this.#add(label);
    let isLeading = true;
    for (let nibble = 0; nibble < 16; nibble++) {
      const byte = packet[from + (nibble >> 1)] ?? 0;
      const digit = nibble % 2 === 0 ? byte >> 4 : byte & 15;
      if (isLeading && digit === 0 && nibble < 15) continue;
      isLeading = false;
      this.#output[this.#at++] = digit < 10 ? ZERO + digit : 0x57 + digit;
    }
    return true;
  }

  #add(bytes: Uint8Array): void {
    this.#output.set(bytes, this.#at);
    this.#at += bytes.length;
  }

  /** Adds an integer, padded with trailing spaces to `width`. */
  #addNumber(value: number, width: number): void {
    let digits = 1;
    for (let power = 10; power <= value; power *= 10) digits++;
    let rest = value;
    for (let at = this.#at + digits - 1; at >= this.#at; at--) {
      this.#output[at] = ZERO + (rest % 10);
      rest = Math.floor(rest / 10);
    }
    this.#at += Math.max(digits, width);
  }
}

const MAX_SECONDS = 253_402_300_799;

/** Formats `2026-12-18T00:50:09.`. The value is clamped, because a file may hold an invalid time. */
const formatDate = (seconds: number): string =>
  new Date(Math.min(Math.max(seconds, 0), MAX_SECONDS) * 1000).toISOString().slice(0, 20);
