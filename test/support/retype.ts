// Changes log lines as web pages, mail programs and ticket systems do. None of that may change an answer.

/** `pick` chooses one of several ways. */
type Form = (lines: readonly string[], pick: <Choice>(choices: readonly Choice[]) => Choice) => string[];

const OPENINGS = ['昨晚又断了,这是日志', '请看下面的报错：', 'Hello, this happens daily', 'Here is our log:'];
const REMARKS = ['接着反复出现', '过了一会,又报错', 'and then, this:'];

/** Wraps a line between words. A word that is too long stays whole. */
export function wrapAtWords(line: string, width: number): string[] {
  const lines = [''];
  for (const word of line.split(/(?<=\S)(?= +\S)/)) {
    const last = lines.pop() ?? '';
    lines.push(...(last !== '' && last.length + word.length > width ? [last, word.trim()] : [last + word]));
  }
  return lines;
}

export const FORMS = {
  'an opening sentence': (lines, pick) => [pick(OPENINGS), ...lines],
  'remarks between records': (lines, pick) =>
    lines.flatMap((line, at) => (at > 0 && /^\[?\d{4}-/.test(line) ? ['', pick(REMARKS), '', line] : line)),
  'typographic dashes and quotes': (lines) =>
    lines.map((line) => line.replaceAll(' - ', ' – ').replaceAll('...', '…').replaceAll("'", '’')),
  'full-width punctuation': (lines) =>
    lines.map((line) =>
      line
        .replaceAll(', ', '，')
        .replaceAll('Exception: ', 'Exception：')
        .replace(/[(),:]/g, (mark) => String.fromCharCode(mark.charCodeAt(0) + 0xfee0)),
    ),
  'no-break spaces': (lines) =>
    lines.map((line) => line.replace(/^\t/, '\u00a0 ').replaceAll('  ', ' \u00a0')),
  entities: (lines) =>
    lines.map((line) => line.replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll("'", '&#39;')),
  'wrapping between words': (lines, pick) => {
    const width = pick([70, 72, 76, 78, 90, 100, 110]);
    return lines.flatMap((line) => wrapAtWords(line, width));
  },
  'wrapping at a column': (lines, pick) => {
    const pieces = new RegExp(`.{1,${pick([80, 120, 132])}}`, 'g');
    return lines.flatMap((line) => line.match(pieces) ?? []);
  },
  'the quotation of a wrapped mail': (lines, pick) => {
    const mark = pick(['> ', '>> ', '> > ']);
    return lines.flatMap((line) => wrapAtWords(line, 72)).map((line) => mark + line);
  },
  'line numbers': (lines, pick) => {
    const separator = pick([' ', '. ']);
    return lines.map((line, at) => String(at + 1).padStart(2) + separator + line);
  },
  'blank lines': (lines) => lines.flatMap((line) => [line.trim(), '']),
  'a fence': (lines, pick) => {
    const [opening, closing] = pick([
      ['```', '```'],
      ['{code:java}', '{code}'],
    ] as const);
    return [pick(OPENINGS), opening, ...lines, closing];
  },
  'lost line breaks': (lines, pick) => [lines.map((line) => line.trim()).join(pick([' ', '  ']))],
} satisfies Record<string, Form>;

/** Retypes a text in one form. The same seed gives the same result. */
export const retype = (text: string, form: keyof typeof FORMS, seed: number): string =>
  FORMS[form](text.trimEnd().split('\n'), (choices) => choices[seed % choices.length] as never).join('\n');
