import type { Level } from '../../log/record.ts';
import { FIRST_DATE, styleOf, type ParsedDate } from '../layouts/dates.ts';
import type { PartColumns } from '../layouts/layout.ts';
import { levelOf } from '../zookeeper/header.ts';
import { isZooKeeperClass } from '../zookeeper/lineOwner.ts';

// Finds what a logger wrote around a message, in any order. Any part may be missing.

/** A message must start within this many columns. */
export const MAX_PREFIX_LENGTH = 400;

const spanOf = (match: RegExpExecArray): PartColumns => ({
  start: match.index,
  end: match.index + match[0].length,
});

const LEVEL =
  /(?<![\w-])(?:FATAL|ERROR|SEVERE|WARN(?:ING)?|INFO|DEBUG|TRACE)(?![\w-])|(?<=- |\[|level=)(?:[Ee]rror|[Ww]arn(?:ing)?|[Ii]nfo|[Dd]ebug)(?=\]| +\[| \w+=)/;

/** Finds the first level in a text, with its columns. */
export function levelIn(text: string): (PartColumns & { readonly level: Level }) | undefined {
  const match = LEVEL.exec(text.slice(0, MAX_PREFIX_LENGTH));
  const word = match?.[0].toUpperCase().replace('WARNING', 'WARN').replace('SEVERE', 'ERROR') ?? '';
  return match ? { ...spanOf(match), level: levelOf(word) } : undefined;
}

const DATES = new RegExp(FIRST_DATE.source, 'gu');

/** Finds the last full date in a prefix. A log collector, such as Docker, puts its own date first. */
export function dateIn(prefix: string): (PartColumns & ParsedDate) | undefined {
  const match = [...prefix.matchAll(DATES)].at(-1);
  const date = match && styleOf(match[0])?.read(match[0]);
  return date && !Number.isNaN(date.wall) ? { ...spanOf(match), ...date } : undefined;
}

const TIME = /(?<![\d:.])([01]?\d|2[0-3]):([0-5]\d):([0-5]\d)(?:[.,:](\d{1,9}))?(?![\d/])/;

/** The first time of day in a prefix, in ms since midnight. */
export function timeIn(prefix: string): (PartColumns & { readonly ms: number }) | undefined {
  const match = TIME.exec(prefix.slice(0, MAX_PREFIX_LENGTH));
  if (!match) return undefined;
  const [, hours, minutes, seconds, fraction = '0'] = match;
  const wholeSeconds = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
  return { ...spanOf(match), ms: wholeSeconds * 1_000 + Math.floor(Number(`0.${fraction}`) * 1_000) };
}

export const myidIn = (prefix: string): string | undefined => /\[myid:(\d*)\]/.exec(prefix)?.[1];

/**
 * Finds the thread's name by its position in ZooKeeper's default layout, or else as a known ZooKeeper thread.
 */
export const threadIn = (prefix: string): string =>
  /[A-Za-z]{4} {0,2}\[(?!myid:)(.{1,200}):[\w.$]{1,120}@\d{1,5}\]/.exec(prefix)?.[1] ??
  /QuorumPeer\[myid=\d{1,19}\][^\s\]|]{0,120}|LearnerHandler-\/[\w.:]{1,60}|SyncThread:\d{1,19}/.exec(
    prefix,
  )?.[0] ??
  '';

const CLASS_NAME = /(?<![\w.$])(?:[a-z]\w{0,40}\.){0,12}[A-Z][\w$]{2,120}(@\d)?/g;

/** The class that logged a message: a name before `@`, one with a package, or one of ZooKeeper's. */
export function classIn(text: string): string | undefined {
  const names = [...text.matchAll(CLASS_NAME)];
  const best =
    names.findLast(([, line]) => line !== undefined) ??
    names.findLast(([name]) => name.includes('.')) ??
    // Threads are named after classes.
    names.findLast(
      ({ 0: name, index }) => isZooKeeperClass(name) && !/^[[-]/.test(text.slice(index + name.length)),
    );
  return best?.[0].replace(/@\d$/, '');
}

/** Matches the class that Kafka's and other layouts put after the message. Strimzi's adds the thread. */
const SUFFIX =
  / (?:\((?:\w{1,40}\.){2,12}[A-Z][\w$]{1,120}\)(?: \[.{0,200})?|\(org\.apa[\w.$]{0,120}|\((?:o|org?|org\.a?p?)?|\| (?:\w{1,40}\.){2,12}[\w$.]{1,200}(?:\([\w.:]{1,120}\))?)$/;

/** Returns the column at which such a suffix starts, or the length of the text if it has none. */
export const suffixStart = (text: string): number => SUFFIX.exec(text)?.index ?? text.length;

/** Matches three words in a row, as in a sentence. */
const PROSE = /(?:^| )[A-Za-z][a-z']{0,20},? [a-z']{1,20}[,:]? [a-z']{1,20}[,:]?(?: |$)/;
const SOURCE_CODE = /^\s*(?:\/\/|\/?\*|#|[+"'`])|\w\("/;
const QUOTE_OR_SEPARATOR = /^[\s>*-]*$|[|│\]:>-]\s*$/;

/**
 * Whether the text before a message looks like the output of a logger or collector, not like prose or code.
 */
export const isPrefix = (prefix: string): boolean =>
  !PROSE.test(prefix) &&
  (timeIn(prefix) !== undefined ||
    (!SOURCE_CODE.test(prefix) &&
      (levelIn(prefix) !== undefined ||
        QUOTE_OR_SEPARATOR.test(prefix) ||
        (/^\S{1,80} $/.test(prefix) && /\W/.test(prefix.trim())))));
