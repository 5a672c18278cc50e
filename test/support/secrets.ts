// Generates secrets for property tests.

const LOWER = 'abcdefghijklmnopqrstuvwxyz';
export const ALPHANUMERIC = `${LOWER}${LOWER.toUpperCase()}0123456789`;
const ALPHABETS = [LOWER, '0123456789abcdef', ALPHANUMERIC, `${ALPHANUMERIC}+/`, `${ALPHANUMERIC}!#$%&*-_.@`];
const PLACES = [
  '§',
  "'§'",
  '--seed=§',
  '-k§',
  'app:§',
  'SEED=§',
  'https://chat.example/send/§',
  '{"a":"§"}',
  '/srv/§',
];

type Random = (bound: number) => number;

export function randomSecret(random: Random, alphabet = ALPHABETS[random(ALPHABETS.length)] ?? ''): string {
  return Array.from({ length: 14 + random(27) }, () => alphabet[random(alphabet.length)]).join('');
}

/** Puts a generated secret anywhere after the program of a command. */
export function withSecret(command: string, random: Random): [command: string, secret: string] {
  const secret = randomSecret(random);
  const words = command.split(' ');
  const argument = PLACES[random(PLACES.length)]?.replace('§', () => secret) ?? '';
  return [words.toSpliced(1 + random(words.length), 0, argument).join(' '), secret];
}
