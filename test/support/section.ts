import type { Dialect, FileHead, LogFormat, Section } from '../../server/src/log/format.ts';

/** Returns the lines of `text` as a section at byte 0, numbered from `firstLine`. */
export function sectionOf(text: string, firstLine = 0): Section {
  const lines = text.replace(/\n$/, '').split('\n');
  const offsets: number[] = [];
  let at = 0;
  for (const line of lines) {
    offsets.push(at);
    at += Buffer.byteLength(line) + 1;
  }
  return { firstLine, lines, offsets };
}

/** Returns the input for format detection: the name of a file, and `text` as its first lines. */
export const headOf = (text: string, name = ''): FileHead => ({ name, lines: text.split('\n') });

/** Returns the dialect in which `format` reads `text`. Throws if the format does not recognise it. */
export function dialectOf(format: LogFormat, text: string, name = ''): Dialect {
  const { dialect, reason } = format.recognise(headOf(text, name));
  if (!dialect) throw new Error(`${format.id} does not recognise the text: ${reason}`);
  return dialect;
}

/** Returns the timestamp that the header finder reads on each line, or NaN for a continuation line. */
export function stampsOf(dialect: Dialect, text: string): number[] {
  const finder = dialect.headerFinder();
  return text
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => {
      const bytes = Buffer.from(line);
      return finder.stampAt(bytes, 0, bytes.length);
    });
}
