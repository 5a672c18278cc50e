import { isUtf8 } from 'node:buffer';
import { analyse } from 'chardet';
import { LF, SPACE } from '../../log/ascii.ts';

/** How many bytes are examined. A few hundred characters are more than enough. */
const MAX_BYTES = 4096;
/** The minimum confidence of the best guess, and its minimum lead over the next one, out of 100. */
const MIN_CONFIDENCE = 70;
const MIN_LEAD = 15;

/** Maps code pages to their TextDecoder names. Others are too similar to identify from a few words. */
const CODE_PAGES: Readonly<Record<string, string>> = {
  GB18030: 'gb18030',
  Big5: 'big5',
  Shift_JIS: 'shift_jis',
  'EUC-KR': 'euc-kr',
  'EUC-JP': 'euc-jp',
  'ISO-8859-1': 'windows-1252',
  'windows-1252': 'windows-1252',
  'ISO-8859-2': 'windows-1250',
  'windows-1250': 'windows-1250',
  'windows-1251': 'windows-1251',
};

type Decoder = InstanceType<typeof TextDecoder>;
const utf8 = new TextDecoder('utf-8', { ignoreBOM: false });
const decoders = new Map<string, Decoder>();

/**
 * Chooses how to decode the lines of a text. Valid UTF-8 is decoded as such. Other lines, such as Windows
 * messages, use the code page that their characters identify. If none is identified, they are decoded as
 * UTF-8 too, as an editor does.
 */
export function lineDecoder(text: Uint8Array): (line: Uint8Array) => string {
  const page = codePageOf(text);
  return (line) => (page === undefined || isUtf8(line) ? utf8 : decoderOf(page)).decode(line);
}

export const encodingOfLines = (text: Uint8Array): string | undefined =>
  isUtf8(text) ? 'utf-8' : codePageOf(text);

/** Decodes a whole text by its {@link lineDecoder}. */
export function decodeLines(text: Uint8Array): string {
  if (isUtf8(text)) return utf8.decode(text);
  const decode = lineDecoder(text);
  const lines: string[] = [];
  for (let start = 0; start < text.length;) {
    const end = text.indexOf(LF, start) + 1 || text.length;
    lines.push(decode(text.subarray(start, end)));
    start = end;
  }
  return lines.join('');
}

/**
 * Decodes a file name from an archive whose encoding is unknown. Undefined if the name is neither valid UTF-8 nor
 * in an identifiable code page.
 */
export function decodeName(bytes: Uint8Array): string | undefined {
  return isUtf8(bytes) ? utf8.decode(bytes) : nameDecoder(bytes)(bytes);
}

/** Works like {@link decodeName}, and detects the code page once for many names. */
export function nameDecoder(names: Uint8Array): (bytes: Uint8Array) => string | undefined {
  const page = codePageOf(names);
  return (bytes) => (isUtf8(bytes) ? utf8.decode(bytes) : page && decoderOf(page).decode(bytes));
}

function decoderOf(page: string): Decoder {
  const decoder = decoders.get(page) ?? new TextDecoder(page);
  decoders.set(page, decoder);
  return decoder;
}

/** Identifies the code page of the lines that are not UTF-8. */
function codePageOf(text: Uint8Array): string | undefined {
  const sample = nonUtf8Text(text);
  if (sample.length === 0) return undefined;
  const [best, next] = analyse(sample);
  if (best && best.confidence >= MIN_CONFIDENCE && best.confidence - (next?.confidence ?? 0) >= MIN_LEAD)
    return CODE_PAGES[best.name];
  return isSimplifiedChinese(sample) ? 'gb18030' : undefined;
}

/** Collects each line that is not UTF-8, from its first non-ASCII word on. */
function nonUtf8Text(text: Uint8Array): Uint8Array {
  const sample: Uint8Array[] = [];
  let size = 0;
  for (let start = 0; start < text.length && size < MAX_BYTES;) {
    const lineFeed = text.indexOf(LF, start);
    const line = text.subarray(start, lineFeed < 0 ? text.length : lineFeed + 1);
    start += line.length;
    if (isUtf8(line)) continue;
    const first = line.findIndex(isNonAscii);
    const part = line.subarray(line.lastIndexOf(SPACE, first) + 1);
    sample.push(part);
    size += part.length;
  }
  return Buffer.concat(sample).subarray(0, MAX_BYTES);
}

const isNonAscii = (byte: number): boolean => byte >= 0x80;

/**
 * Whether a text looks like Simplified Chinese, even if it has only two such characters. All non-ASCII
 * characters must be punctuation or frequent characters of GB 2312 (rows 1 to 3 and 16 to 55). At least one
 * must be outside the rows that EUC-KR uses for Korean syllables.
 */
function isSimplifiedChinese(text: Uint8Array): boolean {
  let count = 0;
  let isBeyondKorean = false;
  for (let at = 0; at < text.length; at++) {
    const lead = text[at] ?? 0;
    if (!isNonAscii(lead)) continue;
    const isCommon = (lead >= 0xa1 && lead <= 0xa3) || (lead >= 0xb0 && lead <= 0xd7);
    if (!isCommon || (text[++at] ?? 0) < 0xa1) return false;
    count++;
    if (lead > 0xc8) isBeyondKorean = true;
  }
  return count >= 2 && isBeyondKorean;
}
