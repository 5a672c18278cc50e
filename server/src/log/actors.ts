// Finds who or what a message is about, in the words of any program.
import { parseHost } from './endpoint.ts';

/** In the order in which they answer "who?". */
export const ACTOR_KINDS = ['address', 'user', 'session', 'path'] as const;
export type ActorKind = (typeof ACTOR_KINDS)[number];

/** An address without its port, a user, a session or a path. */
export interface Actor {
  readonly kind: ActorKind;
  readonly value: string;
  /** Its column in the message. */
  readonly start: number;
}

const MAX_SEARCHED_LENGTH = 400;

/** Java writes a port after all eight groups, without brackets. */
const IP_ADDRESS =
  /(?<![\w.])(?:(?:::ffff:)?(?:\d{1,3}\.){3}\d{1,3}(?!\w|\.\d)|(?<!:)(?:(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|(?:[\da-f]{1,4}:){1,6}(?::[\da-f]{1,4}){1,6}|::1)(?![\w.]))/;
/** Only the word before it tells a host's name from other names. */
const HOST_NAME =
  /(?<=\b(?:from |client[ =]|r?host=|peer=))(?=[a-z-]{1,40}(?:\d|\.[a-z]))[a-z][\w-]{0,62}(?:\.[\w-]{1,63}){0,6}(?![\w/=(-])/;
const USER =
  /(?<=\b(?:user(?:_?name|_?id)?|login|principal|account|authenticationID)(?:"?[=:] ?["']?| ["']?(?!unknown\b))|\b(?:password|publickey) for (?!invalid ))(?!user\b)\w[\w@$-]{0,62}(?:[./][\w@-]{1,63}){0,6}/;
const SESSION = /\b0x[\da-f]{15,16}\b/;
const PATH = /(?<=^|[\s"'=([,]|[a-z]:)\/(?![\da-f]{1,4}:)[a-z_][\w./%@~+-]{0,200}/;

const PATTERNS: readonly (readonly [ActorKind, RegExp])[] = [
  ['address', IP_ADDRESS],
  ['address', HOST_NAME],
  ['user', USER],
  ['session', SESSION],
  ['path', PATH],
];
const ACTOR = new RegExp(PATTERNS.map(([, { source }]) => `(${source})`).join('|'), 'gi');

/** Lists the actors of a message from left to right. */
export function actorsIn(message: string): Actor[] {
  const text = message.slice(0, MAX_SEARCHED_LENGTH);
  const actors: Actor[] = [];
  ACTOR.lastIndex = 0;
  for (let match = ACTOR.exec(text); match; match = ACTOR.exec(text)) {
    const value = match[0];
    const group = match.indexOf(value, 1) - 1;
    const kind = PATTERNS[group]?.[0];
    if (kind && (group > 0 || parseHost(value) !== undefined))
      actors.push({ kind, value, start: match.index });
  }
  return actors;
}

/** Replaces the actors of a message, or only those of one kind. */
export function withoutActors(message: string, replacement: string, onlyKind?: ActorKind): string {
  return actorsIn(message)
    .filter(({ kind }) => kind === (onlyKind ?? kind))
    .reduceRight(
      (text, { start, value }) => text.slice(0, start) + replacement + text.slice(start + value.length),
      message,
    );
}
