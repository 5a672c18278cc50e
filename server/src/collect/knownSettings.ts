// Keeps the known parts of zoo.cfg and of a JVM's arguments. The lists are those of the collecting script.
import { readFileSync } from 'node:fs';
import { cachedByText } from '../log/cached.ts';
import { MASK } from '../log/secretNames.ts';

/** Returns a list of the script as the source of a regular expression. */
const anyOf = cachedByText((list) => {
  const script = readFileSync(new URL('collect.sh', import.meta.url), 'utf8');
  const [, words = ''] = new RegExp(`^${list}='([^']+)'`, 'm').exec(script) ?? [];
  return `(?:${words.split(/\s+/).join('|')})`;
});

const patternOf = cachedByText((source) => new RegExp(`^${source}$`));

export const isKnownKey = (key: string): boolean => patternOf(anyOf('KNOWN_KEYS')).test(key);

/** Returns an argument of a JVM if it is known to be harmless. Of any other, at most the name stays. */
export function knownArgument(argument: string): string {
  const known = [anyOf('KNOWN_ARGUMENTS'), anyOf('SERVER_CLASS'), `-Dzookeeper[.]${anyOf('KNOWN_KEYS')}=.*`];
  if (known.some((source) => patternOf(source).test(argument))) return argument;
  return (/^(?:-XX:|-)[\w.-]{1,200}[=:]/.exec(argument)?.[0] ?? '') + MASK;
}
