import type { Token } from '../../log/token.ts';
import { type ClassifiedMessage, classify } from './classify.ts';
import { type Header, countLeadingNuls, parseHeaderLeniently } from './header.ts';
import { valuesIn } from './values.ts';

/** Finds the session ids and zxids on a line. Implements `Dialect.ids`. */
export function idsOn(rawLine: string): Token[] {
  const nuls = countLeadingNuls(rawLine);
  const line = rawLine.slice(nuls);
  const header = parseHeaderLeniently(line);
  if (!header) return valuesIn(rawLine);
  const { messageStart } = header;
  return shiftTokens(idsInMessage(line.slice(messageStart), classifyLine(line, header)), nuls + messageStart);
}

/** Looks up the message of a header line in the catalogue. */
export const classifyLine = (
  line: string,
  { className, messageStart, level }: Header,
): ClassifiedMessage | undefined => classify(className, line.slice(messageStart).trimEnd(), level);

/** Finds the ids in a message: those in the catalogue's placeholders, and those recognisable in any text. */
export function idsInMessage(text: string, classified: ClassifiedMessage | undefined): Token[] {
  const ids = classified ? placeholderIds(classified, text) : [];
  const others = !classified || classified.template.hasFreeText ? valuesIn(text) : [];
  return [
    ...ids,
    ...others.filter((value) => !ids.some(({ start, end }) => value.start < end && value.end > start)),
  ].sort((a, b) => a.start - b.start);
}

/** Reads the ids in the placeholders of a message. */
export function placeholderIds({ template, spans }: ClassifiedMessage, text: string): Token[] {
  return template.placeholders.flatMap(({ type }, index): Token[] => {
    const [start = 0, end = 0] = [spans[2 * index], spans[2 * index + 1]];
    const id = type.session?.(text.slice(start, end));
    if (id !== undefined) return [{ kind: 'session', id, start, end }];
    const zxid = type.zxid?.(text.slice(start, end));
    return zxid === undefined ? [] : [{ kind: 'zxid', zxid, start, end }];
  });
}

/** Shifts tokens to the right by a number of columns. */
export const shiftTokens = (tokens: readonly Token[], columns: number): Token[] =>
  tokens.map((token) => ({ ...token, start: token.start + columns, end: token.end + columns }));
