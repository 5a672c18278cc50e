import { MalformedError, type ProtobufReader } from './protobufReader.ts';
import { TextBuffer } from './textBuffer.ts';

/** The maximum size of the tags. They are repeated on 53 lines, one for each value of a socket. */
const MAX_TAG_BYTES = 64 << 10;

const encoder = new TextEncoder();
export const bytesOf = (text: string): Uint8Array => encoder.encode(text);

/**
 * Builds the start of a line in InfluxDB's line protocol, which tcpmon exports: the measurement (`tcp`, `nic`
 * or `net`) and its tags, such as `LocalAddr=…`.
 */
export class Tags {
  readonly text = new TextBuffer();

  /** Starts a new line with `opening`, such as `tcp,LocalAddr=`. */
  begin(opening: Uint8Array): void {
    this.text.length = 0;
    this.text.putFewBytes(opening);
  }

  add(bytes: Uint8Array): void {
    this.text.reserve(bytes.length);
    this.text.putFewBytes(bytes);
  }

  addNumber(value: number): void {
    this.text.reserve(16);
    this.text.putInteger(value);
  }

  /**
   * Adds text from the frame, up to `end`. Control characters are escaped as `\x0a`, because they could end
   * the line or affect a terminal. Throws {@link MalformedError} if the text is too long for any socket.
   */
  addEscaped(reader: ProtobufReader, end: number): void {
    const { text } = this;
    if (end - reader.pos + text.length > MAX_TAG_BYTES) throw new MalformedError('a name in it has no end');
    text.reserve(4 * (end - reader.pos));
    const { body } = reader;
    const { bytes } = text;
    let { length } = text;
    for (let at = reader.pos; at < end; at++) {
      const byte = body[at] ?? 0;
      if (byte >= 0x20 && byte !== 0x7f) bytes[length++] = byte;
      else for (const letter of escapeOf(byte)) bytes[length++] = letter.charCodeAt(0);
    }
    text.length = length;
  }

  get bytes(): Uint8Array {
    return this.text.bytes.subarray(0, this.text.length);
  }

  get length(): number {
    return this.text.length;
  }
}

const escapeOf = (code: number): string => `\\x${code.toString(16).padStart(2, '0')}`;

/** Escapes control characters as {@link Tags.addEscaped} does. */
export const escapeControls = (text: string): string =>
  text.replace(
    // eslint-disable-next-line no-control-regex
    /[\x00-\x1f\x7f]/g,
    (character) => escapeOf(character.charCodeAt(0)),
  );
