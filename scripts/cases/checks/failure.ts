export interface Failure {
  readonly verdict: 'false' | 'incomplete';
  readonly reason: string;
}

export type Failures = AsyncGenerator<Failure, void>;

/** The answer contradicts the truth. */
export const wrong = (reason: string): Failure => ({ verdict: 'false', reason });

/** The answer leaves out a part of the truth. */
export const incomplete = (reason: string): Failure => ({ verdict: 'incomplete', reason });

/** Regular expressions that a text must and must not match. */
export interface Patterns {
  readonly mustSay?: readonly string[] | undefined;
  readonly mustNotSay?: readonly string[] | undefined;
}

export function* matchPatterns(
  text: string,
  { mustSay = [], mustNotSay = [] }: Patterns,
  flags = 'i',
): Generator<Failure, void> {
  for (const pattern of mustNotSay) {
    const match = new RegExp(pattern, flags).exec(text);
    if (match) yield wrong(`says "${unwrapped(match[0]).slice(0, 200)}"`);
  }
  for (const pattern of mustSay)
    if (!new RegExp(pattern, flags).test(text)) yield incomplete(`does not say /${pattern}/`);
}

export const matchesAny = (patterns: readonly string[], text = ''): boolean =>
  patterns.some((pattern) => new RegExp(pattern).test(text));

export const unwrapped = (text: string): string => text.replace(/\s+/g, ' ');
