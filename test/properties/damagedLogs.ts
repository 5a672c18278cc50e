import * as fc from 'fast-check';
import { SAMPLE_LINES } from './sampleLines.ts';

/** Odd fragments that machines, terminals and people leave in logs. */
const ODD_FRAGMENTS = [
  ...[
    '',
    ' ',
    '\t',
    '\r',
    '\0',
    '\0\0\0\0',
    '\ufeff',
    '\ufffd',
    '\ud83d',
    '漢字',
    'é',
    '\u2028',
    '\x1b[31m',
    '\x1b',
  ],
  ...['"', "'", '\\', '/', '{', '}', '[', ']', '(', ')', '<', ':', ';', ',', '=', '|', '->', '- ', '#', '%s'],
  ...[
    '0',
    '-1',
    '1e309',
    '1e-400',
    'NaN',
    'Infinity',
    '99999999999999999999',
    '9'.repeat(310),
    '0x',
    '0xffffffffffffffff',
    '.',
    '+',
  ],
  ...[
    '__proto__',
    'constructor',
    'toString',
    'null',
    'undefined',
    '2023-02-30',
    '24:00:01',
    '0000-00-00',
    '9999-12-31',
  ],
];

/** Replaces `drop` characters at offset `at` with the text `put`. */
interface Edit {
  readonly at: number;
  readonly drop: number;
  readonly put: string;
}

const edits = fc.array(
  fc.record<Edit>({ at: fc.nat(260), drop: fc.nat(12), put: fc.constantFrom(...ODD_FRAGMENTS) }),
  { maxLength: 2 },
);

const applyEdit = (line: string, all: readonly Edit[]): string =>
  all.reduce((text, { at, drop, put }) => text.slice(0, at) + put + text.slice(at + drop), line);

const lineAt = (lines: readonly string[], position: number): string => lines[position % lines.length] ?? '';

/** A text of these lines, some of them damaged, in any order. */
export const damagedText = (lines: readonly string[]): fc.Arbitrary<string> =>
  fc
    .array(fc.tuple(fc.nat(lines.length - 1), edits), { maxLength: 12 })
    .map((all) => all.map(([position, changes]) => applyEdit(lineAt(lines, position), changes)).join('\n'));

const kinds = Object.keys(SAMPLE_LINES);
const samplesOf = (kind: string): readonly string[] => SAMPLE_LINES[kind] ?? [];
const all = kinds.flatMap(samplesOf);

/** A sample line of any log format, intact or damaged. */
export const damagedLines: fc.Arbitrary<string> = fc
  .tuple(fc.nat(all.length - 1), edits)
  .map(([position, changes]) => applyEdit(lineAt(all, position), changes));

/** A line in which one fragment repeats, up to a million characters. */
export const endlessLines: fc.Arbitrary<string> = fc
  .record({
    place: fc.nat(all.length - 1),
    at: fc.nat(200),
    piece: fc.oneof(fc.constantFrom(...ODD_FRAGMENTS.filter(Boolean)), fc.constantFrom(...all)),
    length: fc.integer({ min: 1_000, max: 1_000_000 }),
  })
  .map(({ place: position, at, piece, length }) => {
    const line = lineAt(all, position);
    return line.slice(0, at) + piece.repeat(Math.ceil(length / piece.length)) + line.slice(at);
  });

/** A log in one format. Lines may be damaged or come from another format, and the end may be truncated. */
export const damagedLogs: fc.Arbitrary<string> = fc
  .record({
    kind: fc.constantFrom(...kinds),
    // Intact lines at the beginning, so that the format is recognised.
    intact: fc.nat(3),
    lines: fc.array(fc.record({ place: fc.nat(999), isForeign: fc.nat(9), edits }), { maxLength: 14 }),
    end: fc.constantFrom('\n', '\n', '\r\n'),
    cut: fc.nat(40),
  })
  .map(({ kind, intact, lines, end, cut }) => {
    const samples = samplesOf(kind);
    const text = [
      ...samples.slice(0, intact),
      ...lines.map(({ place: position, isForeign, edits }) =>
        applyEdit(lineAt(isForeign === 0 ? all : samples, position), edits),
      ),
      '',
    ].join(end);
    return cut > 30 ? text.slice(0, -cut) : text;
  });
