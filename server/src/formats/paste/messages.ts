import { catalogue } from '../zookeeper/catalogue/index.ts';
import type { CatalogueRow } from '../zookeeper/catalogue/row.ts';
import { type ClassifiedMessage, classify } from '../zookeeper/classify.ts';
import { NO_CLASS } from '../zookeeper/header.ts';
import { classIn, isPrefix, levelIn, MAX_PREFIX_LENGTH } from './prefix.ts';

/** A catalogue message that was found on a line, and the column at which it starts. */
export interface KnownMessage {
  readonly start: number;
  readonly classified: ClassifiedMessage;
}

const WORD_START = /(?<=^|[\s|\]]|\d:)[A-Za-z*]/g;

/** Matches the first word of any template. Built on first use. */
let firstWords: RegExp | undefined;

function mayBeginMessage(text: string): boolean {
  if (!firstWords) {
    const words = catalogue.flatMap(({ templates }) =>
      templates.flatMap((source) => /^\w{1,8}/.exec(source) ?? []),
    );
    firstWords = new RegExp(`^(?:\\*|${[...new Set(words)].join('|')})`);
  }
  return firstWords.test(text);
}

/** Finds a known message that runs to the end of `text`, after any prefix. `suffix` may name its class. */
export function knownMessageIn(text: string, suffix: string): KnownMessage | undefined {
  for (const { index: start } of text.slice(0, MAX_PREFIX_LENGTH).matchAll(WORD_START)) {
    const prefix = text.slice(0, start);
    const message = text.slice(start);
    if (!mayBeginMessage(message) || !isPrefix(prefix)) continue;
    const className = classIn(prefix + suffix) ?? NO_CLASS;
    const classified = classify(className, message, levelIn(prefix)?.level);
    // A template that begins with a placeholder would also match the rest of the prefix.
    if (classified && classified.template.beginning !== '') return { start, classified };
  }
  return undefined;
}

/** A message with this much fixed text is not logged by another program by chance. */
const MIN_FIXED_LENGTH = 24;

/** Whether a message identifies ZooKeeper without the name of its class. */
export const isUnmistakable = ({ row, template }: ClassifiedMessage): boolean =>
  row.distinctive ?? template.source.replace(/\{[^{}]*\}|…/g, '').length >= MIN_FIXED_LENGTH;

/** How many characters of a message's fixed text are needed to identify it. */
const MIN_FRAGMENT_LENGTH = 16;

/**
 * Restores the first words of a message that a selection cut off. Undefined unless the result is a known
 * message.
 */
export function missingBeginning(text: string): string | undefined {
  const fragment = text.slice(0, MIN_FRAGMENT_LENGTH);
  if (fragment.length < MIN_FRAGMENT_LENGTH) return undefined;
  for (const template of catalogue.flatMap(({ templates }) => templates)) {
    const missing = template.slice(0, Math.max(0, template.indexOf(fragment)));
    const classified = missing !== '' && !/[{…]/.test(missing) && classify(NO_CLASS, missing + text);
    if (classified && isUnmistakable(classified)) return missing;
  }
  return undefined;
}

/** The fixed start of each distinctive message, and its class. Built on first use. */
let beginnings: (readonly [text: string, className: string | undefined])[] | undefined;

/** Finds the class that logs a message with this start, for a message whose end is truncated or altered. */
export function classByBeginning(text: string): string | undefined {
  if (/^[A-Za-z]/.test(text) && !mayBeginMessage(text)) return undefined;
  beginnings ??= catalogue
    .filter((row: CatalogueRow) => row.distinctive)
    .flatMap(({ templates, classes }: CatalogueRow) =>
      templates.map((template) => [template.split(/[{…]/, 1)[0] ?? '', classes[0]] as const),
    )
    .filter(([fixed]) => fixed.length >= MIN_FRAGMENT_LENGTH);
  return beginnings.find((entry) => text.startsWith(entry[0]))?.[1];
}

/**
 * Maps a frame that is unique to a stack trace to the message logged above that trace. The first match wins.
 */
const MESSAGES_BY_FRAME: readonly (readonly [frame: RegExp, className: string, message: string])[] = [
  [/\.Follower\.followLeader\(/, 'Follower', 'Exception when following the leader'],
  [/\.Observer\.observeLeader\(/, 'Observer', 'Exception when observing the leader'],
  [/\.QuorumPeerConfig\.parse\(/, 'QuorumPeerMain', 'Invalid config, exiting abnormally'],
  [/\.ServerConfig\.parse\(/, 'ZooKeeperServerMain', 'Invalid arguments, exiting abnormally'],
  [/\.JettyAdminServer\.start\(/, 'ZooKeeperServerMain', 'Unable to start AdminServer, exiting abnormally'],
  [/\.QuorumPeer\.loadDataBase\(/, 'QuorumPeer', 'Unable to load database on disk'],
  [
    /\.(?:QuorumPeer|ZooKeeperServer)Main\.\w{1,30}\(/,
    'QuorumPeerMain',
    'Unexpected exception, exiting abnormally',
  ],
  [
    /\.LearnerHandler\.run\(/,
    'LearnerHandler',
    'Unexpected exception causing shutdown while sock still open',
  ],
  [
    /\.SyncRequestProcessor\.run\(/,
    'ZooKeeperCriticalThread',
    'Severe unrecoverable error, from thread : SyncThread:0',
  ],
  [/\.NIOServerCnxn\.doIO\(/, 'NIOServerCnxn', 'Unexpected exception'],
];

/**
 * Maps exceptions that only a ZooKeeper server throws to a frame that their stack trace always has. That
 * frame is the key into {@link MESSAGES_BY_FRAME} if the trace was not copied.
 */
const FRAMES_BY_EXCEPTION: readonly (readonly [text: RegExp, frame: string])[] = [
  [
    /No snapshot found, but there are log entries|The current epoch, \w+, is older than the last zxid|The accepted epoch, \w+ is less than the current epoch/,
    '.QuorumPeer.loadDataBase(',
  ],
  [/Leaders epoch, \w+ is less than accepted epoch/, '.Follower.followLeader('],
  [/myid file is missing|QuorumPeerConfig\$ConfigException/, '.QuorumPeerConfig.parse('],
  [/Problem starting AdminServer on address/, '.JettyAdminServer.start('],
  [/My id \d+ not in the peer list|FileTxnSnapLog\$\w+Exception/, '.QuorumPeerMain.main('],
  [
    /ZooKeeperServer not running|Unable to read additional data from client|IOException: Len error/,
    '.NIOServerCnxn.doIO(',
  ],
];

/** Infers the log message that was above a stack trace that was copied without it. */
export function messageAbove(
  trace: readonly string[],
): { readonly className: string; readonly message: string } | undefined {
  const frames = trace.filter((line) => line.includes('zookeeper.server.')).join('\n');
  const implied = FRAMES_BY_EXCEPTION.find(([text]) => trace.some((line) => text.test(line)))?.[1] ?? '';
  const [entry] = [frames, implied].flatMap((text) =>
    MESSAGES_BY_FRAME.filter(([frame]) => frame.test(text)),
  );
  return entry && { className: entry[1], message: entry[2] };
}
