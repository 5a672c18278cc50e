import { seeded } from '../../scripts/random.mjs';

// Damages log lines in the ways that pasting them into an issue or a chat does.

/** `choose(count)` returns a random integer from 0 to `count - 1`. */
type Damage = (lines: readonly string[], choose: (count: number) => number) => string[];

const DATE = /^\d{4}-\d\d-\d\d /;
const TIMESTAMP = /^\d{4}-\d\d-\d\d [\d:,]{12} /;

export const DAMAGES = {
  'no dates': (lines) => lines.map((line) => line.replace(DATE, '')),
  'no timestamps': (lines) => lines.map((line) => line.replace(TIMESTAMP, '')),
  'only messages': (lines) =>
    lines.map((line) => (TIMESTAMP.test(line) ? line.replace(/^.{0,300}?@\d+\] - /, '') : line)),
  'a cut first line': ([first = '', ...rest], choose) => [first.slice(1 + choose(60)), ...rest],
  'hard wrapping': (lines, choose) => {
    const pieces = new RegExp(`.{1,${80 + choose(60)}}`, 'g');
    return lines.flatMap((line) => line.match(pieces) ?? []);
  },
  'double spacing': (lines) => lines.flatMap((line) => [line, '']),
  'an uneven prefix': (lines) => lines.map((line, index) => (index === 0 ? line : `zk_1    | ${line}`)),
  'masked hosts': (lines) => lines.map((line) => line.replace(/\b10\.\d{1,3}\.\d{1,3}\./g, 'x.x.x.')),
  'a line out of order': (lines, choose) => {
    const singleLineRecords = lines.flatMap((line, index) =>
      TIMESTAMP.test(line) && TIMESTAMP.test(lines[index + 1] ?? '') ? index : [],
    );
    const moved = singleLineRecords[choose(singleLineRecords.length)];
    return moved === undefined ? [...lines] : [lines[moved] ?? '', ...lines.toSpliced(moved, 1)];
  },
  'errors in another language': (lines) =>
    lines.map((line) =>
      line.replace(
        /(?<=Exception: )(?:Connection (?:refused|timed out|reset)|Address already in use|No route to host)/,
        'Σφάλμα συστήματος',
      ),
    ),
} satisfies Record<string, Damage>;

export type DamageName = keyof typeof DAMAGES;

/** Damages a text in one way. The same seed gives the same result. */
export function applyDamage(text: string, name: DamageName, seed = 1): string {
  const random = seeded(seed)();
  return `${DAMAGES[name](text.trimEnd().split('\n'), (count) => Math.floor(random * count)).join('\n')}\n`;
}
