/** The kinds of -Xlog decorators that can be distinguished by their form. */
export type DecoratorKind =
  | 'date'
  | 'epochMillis'
  | 'uptime'
  | 'uptimeMillis'
  | 'nanos'
  | 'number'
  | 'level'
  | 'tags'
  | 'word';

/** One `[value]` before the message. Its columns exclude the brackets. */
export interface Decorator {
  readonly kind: DecoratorKind;
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** A line of the unified log, split into decorators and message. */
export interface DecoratedLine {
  readonly decorators: readonly Decorator[];
  /** Column where the message begins. */
  readonly messageStart: number;
}

/** The number of decorators that -Xlog supports. */
const MAX_DECORATORS = 12;

/** Splits the decorators from `line`. Without decorators, the message starts at column 0. */
export function decoratorsOf(line: string): DecoratedLine {
  const decorators: Decorator[] = [];
  let at = 0;
  while (decorators.length < MAX_DECORATORS && line.charCodeAt(at) === 0x5b) {
    const close = line.indexOf(']', at);
    if (close < 0) break;
    const text = line.slice(at + 1, close);
    decorators.push({ kind: kindOf(text), text, start: at + 1, end: close });
    at = close + 1;
  }
  return { decorators, messageStart: line[at] === ' ' ? at + 1 : at };
}

const FORMS: readonly (readonly [DecoratorKind, RegExp])[] = [
  ['date', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[.,]\d{3}(?:[+-]\d{4}|Z)$/],
  ['uptime', /^\d{1,10}[.,]\d{3}s$/],
  // Milliseconds since 1970 have at least 12 digits. An uptime never has that many.
  ['epochMillis', /^\d{12,14}ms$/],
  ['uptimeMillis', /^\d{1,14}ms$/],
  ['nanos', /^\d{1,20}ns$/],
  ['level', /^(?:trace|debug|info|warning|error) *$/],
  ['number', /^\d{1,20}$/],
  ['tags', /^(?:gc|safepoint)(?:,[a-z0-9_]+)* *$/],
];

const ANY_FORM = new RegExp(FORMS.map(([, { source }]) => `(${source})`).join('|'));

const kindOf = (text: string): DecoratorKind =>
  FORMS[(ANY_FORM.exec(text)?.indexOf(text, 1) ?? 0) - 1]?.[0] ?? 'word';

/** The decorators whose value is a time, the most useful first. */
const TIME_DECORATORS = ['date', 'epochMillis', 'uptime', 'uptimeMillis', 'nanos'] as const;

/** How a timestamp is written. */
export type StampForm = (typeof TIME_DECORATORS)[number];

/**
 * Which decorator holds a file's timestamps. It is inferred from the lines, because the log does not declare
 * the order.
 */
export interface DecoratorLayout {
  readonly timestamp: { readonly index: number; readonly form: StampForm } | undefined;
  /** The names of the decorators: `[time][uptime][level][tags]`. */
  readonly description: string;
}

/**
 * Returns the layout of a line. Of two nanosecond values, the second is the uptime and the first has an
 * unknown origin.
 */
export function layoutOf({ decorators }: DecoratedLine): DecoratorLayout {
  const description = decorators.map(({ kind }) => `[${DECORATOR_NAMES[kind]}]`).join('');
  for (const form of TIME_DECORATORS) {
    const indices = decorators.flatMap(({ kind }, index) => (kind === form ? [index] : []));
    const index = form === 'nanos' ? indices.at(-1) : indices[0];
    if (index !== undefined) return { timestamp: { index, form }, description };
  }
  return { timestamp: undefined, description };
}

const DECORATOR_NAMES: Record<DecoratorKind, string> = {
  date: 'time',
  epochMillis: 'timemillis',
  uptime: 'uptime',
  uptimeMillis: 'uptimemillis',
  nanos: 'nanos',
  number: 'pid',
  level: 'level',
  tags: 'tags',
  word: 'name',
};
