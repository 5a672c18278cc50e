import { cached } from '../../log/cached.ts';
import { catalogue } from './catalogue/index.ts';
import type { CatalogueRow } from './catalogue/row.ts';
import { isServerClass } from './lineOwner.ts';

/** The id, packages, threads and roles of a server. */
const SERVER_NAME =
  /myid|\bz(?:ookeeper)?\.s(?:erver)?\.|Quorum|Learner|ServerCnxn|(?:Sync|Process|NIOWorker)Thread|Worker(?:Receiver|Sender)|SessionTracker|LOOKING|LEADING|FOLLOWING|OBSERVING/;
const CLASS_NAME = /\b[A-Z]\w[a-z\d]{0,20}[A-Z][a-z]\w{1,60}/g;
/** A shorter phrase is in any log, and a longer one is slower to compile. */
const PHRASE_LENGTH = { min: 14, max: 24 };

/** Matches the longest phrase of each of a server's messages. Built on first use. */
let phrases: RegExp | undefined;

function longestPhraseOf(template: string): string | [] {
  const runs = template.split(/\{[^{}]*\}|[^\w ]/).map((run) => run.trim());
  const longest = runs.reduce((a, b) => (b.length > a.length ? b : a));
  // A client's banner shares its rows with the server's.
  const isShared = longest.startsWith('Client environment');
  return isShared || longest.length < PHRASE_LENGTH.min ? [] : longest.slice(0, PHRASE_LENGTH.max);
}

/** Whether lines in any layout have a class, a thread or a phrase of a server. */
export const hasServerSign = cached((lines: readonly string[]): boolean => {
  const text = lines.join('\n');
  if (SERVER_NAME.test(text) || [...new Set(text.match(CLASS_NAME))].some(isServerClass)) return true;
  phrases ??= new RegExp(
    `\\b(?:${catalogue
      .filter(({ classes }: CatalogueRow) => classes.some(isServerClass))
      .flatMap(({ templates }) => templates.flatMap(longestPhraseOf))
      .join('|')})`,
  );
  return phrases.test(text);
});
