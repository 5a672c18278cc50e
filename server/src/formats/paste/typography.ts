import { lookUp } from '../lookUp.ts';
import { type PastedLine, placeIn, replace } from './pastedLine.ts';
import { mayBeAltered, restoreLine } from './restoreLine.ts';

// Blogs, word processors and input methods replace the characters that a logger wrote.

const ENTITY = /&(?:lt|gt|amp|quot|apos|nbsp|#0?3[49]|#x27);/g;
const TYPOGRAPHIC = /[“”„‘’…\u3000\u200b]/g;
const PLAIN: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&#34;': '"',
  '&#034;': '"',
  '&nbsp;': ' ',
  '“': '"',
  '”': '"',
  '„': '"',
  '…': '...',
  '\u3000': ' ',
  '\u200b': '',
};

const FULL_WIDTH = /[（），：；［］＝＠／．【】]/g;
const BRACKETS: Readonly<Record<string, string>> = { '【': '[', '】': ']' };
const HAN = /\p{Script=Han}/u;

/** Whether a full-width mark stands for a plain one and the space after it. */
function includesSpace(mark: string, before: string, after: string): boolean {
  if (after === '' || after.startsWith(' ')) return false;
  if (mark === '：') return /(?:\wException|[a-z]Error|Caused by|State change)$/.test(before);
  return (mark === '，' || mark === '；') && !(/\d$/.test(before) && /^\d/.test(after));
}

function halfWidth({ 0: mark, index, input }: RegExpExecArray): string {
  const before = input.slice(Math.max(0, index - 16), index);
  const after = input.slice(index + 1, index + 2);
  // Beside Chinese text, the mark is the writer's own.
  if (HAN.test(before.slice(-1)) || (mark !== '：' && HAN.test(after))) return mark;
  const plain = lookUp(BRACKETS, mark) ?? mark.normalize('NFKC');
  return includesSpace(mark, before, after) ? `${plain} ` : plain;
}

/** Matches the date of a log viewer, if the copy has lost the gap between its column and the line. */
const GLUED_DATE = /^\d\d?[./]\d\d?[./]\d{4},? \d\d?:\d\d:\d\d(?: [AP]M)?(?=[\dA-Za-z[])/g;

/** Restores dashes, quotation marks, entities and full-width punctuation, and removes colours and trailing spaces. */
export function withPlainCharacters(pasted: PastedLine): PastedLine {
  const line = replace(pasted, GLUED_DATE, ([date]) => `${date} `);
  if (!mayBeAltered(line.text) && !line.text.includes('&')) return line;
  const restored = restoreLine(line.text);
  const placeOf: PastedLine['placeOf'] = (index) => placeIn(line, restored.columnOf(index));
  let plain = restored.text === line.text ? line : { ...line, text: restored.text, placeOf };
  for (const pattern of [ENTITY, TYPOGRAPHIC])
    plain = replace(plain, pattern, ([text]) => lookUp(PLAIN, text) ?? "'");
  return replace(plain, FULL_WIDTH, halfWidth);
}
