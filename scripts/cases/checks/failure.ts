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
  const forms = [text, withoutHosts(text)];
  const matchOf = (pattern: string): string | undefined =>
    forms.map((form) => new RegExp(pattern, flags).exec(form)?.[0]).find((match) => match !== undefined);
  for (const pattern of mustNotSay) {
    const match = matchOf(pattern);
    if (match !== undefined) yield wrong(`says "${unwrapped(match).slice(0, 200)}"`);
  }
  for (const pattern of mustSay)
    if (matchOf(pattern) === undefined) yield incomplete(`does not say /${pattern}/`);
}

const HOST_OF_SERVER =
  /(?<=\b(?:servers?|and) \d{1,9}) \((?!(?:leader|follower|observer|probably|possibly)\))[\w.-]{1,40}(?:, (\w{1,8}))?\)/gi;

/** A pattern names a server by its number, and holds whether or not the answer adds its host there. */
const withoutHosts = (text: string): string =>
  text.replace(HOST_OF_SERVER, (_, role?: string) => (role ? ` (${role})` : ''));

export const matchesAny = (patterns: readonly string[], text = ''): boolean =>
  patterns.some((pattern) => new RegExp(pattern).test(text));

export const unwrapped = (text: string): string => text.replace(/\s+/g, ' ');
