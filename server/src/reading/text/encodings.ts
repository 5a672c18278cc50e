import { isUtf8 } from 'node:buffer';
import { analyse, detect } from 'chardet';
import { LF, SPACE } from '../../log/ascii.ts';
import { hasChineseError } from '../../zookeeper/exceptions/systemErrors.ts';

/** How many bytes decide a text's encoding. */
export const ENCODING_SAMPLE_BYTES = 1024;

/** chardet examines no more than this for UTF-16. */
const UTF16_SAMPLE_BYTES = 32;

/** The encodings that chardet knows and TextDecoder does not. */
const UNSUPPORTED = /^(?:UTF-32|ISO-2022-[KC])/;

/** Names the encoding of a sample. It is repeated, because chardet needs more than a few characters. */
export function encodingOf(sample: Uint8Array): string {
  if (isUtf8(sample)) return 'UTF-8';
  // It takes some of these short texts for Korean, even then.
  const ofError = ['GB18030', 'Big5'].find((name) => hasChineseError(new TextDecoder(name).decode(sample)));
  const name = ofError ?? detect(Buffer.alloc(ENCODING_SAMPLE_BYTES, sample));
  return name === null || UNSUPPORTED.test(name) ? 'UTF-8' : name;
}

/** Names an encoding only if chardet is certain. It guesses one for any bytes, also for those of a binary file. */
export function certainEncodingOf(bytes: Uint8Array): string | undefined {
  if (isUtf8(bytes) && !bytes.includes(0)) return 'UTF-8';
  return analyse(bytes).find(({ confidence, name }) => confidence === 100 && !UNSUPPORTED.test(name))?.name;
}

/** Returns the byte order of a text in UTF-16, which must be converted before it is split into lines. */
export function utf16In(head: Uint8Array): string | undefined {
  const start = head.subarray(0, UTF16_SAMPLE_BYTES);
  const encoding = certainEncodingOf(start);
  return encoding?.startsWith('UTF-16') ? encoding : undefined;
}

const utf8 = new TextDecoder();

/** Returns a decoder for the lines of a text. A log may mix UTF-8 with system errors in the host's code page. */
export function lineDecoder(text: Uint8Array): (line: Uint8Array) => string {
  const codePage = new TextDecoder(encodingOf(sampleOf(text)));
  return (line) => (isUtf8(line) ? utf8 : codePage).decode(line);
}

/** Decodes a whole text by its {@link lineDecoder}. */
export const decodeLines = (text: Uint8Array): string =>
  isUtf8(text) ? utf8.decode(text) : Array.from(linesOf(text), lineDecoder(text)).join('');

/** Collects the lines that are not UTF-8, each from its first word that is not ASCII. */
function sampleOf(text: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  let size = 0;
  for (const line of linesOf(text)) {
    if (size >= ENCODING_SAMPLE_BYTES) break;
    if (isUtf8(line)) continue;
    const first = line.findIndex((byte) => byte >= 0x80);
    const part = line.subarray(line.lastIndexOf(SPACE, first) + 1);
    parts.push(part);
    size += part.length;
  }
  return Buffer.concat(parts);
}

function* linesOf(text: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < text.length;) {
    const end = text.indexOf(LF, start) + 1 || text.length;
    yield text.subarray(start, end);
    start = end;
  }
}

/** Converts a stream to UTF-8, without its byte order mark. Rejects if reading the chunks fails. */
export async function* utf8Of(
  chunks: AsyncIterable<Uint8Array>,
  encoding: string,
): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder(encoding);
  const encoder = new TextEncoder();
  for await (const chunk of chunks) yield encoder.encode(decoder.decode(chunk, { stream: true }));
  yield encoder.encode(decoder.decode());
}
