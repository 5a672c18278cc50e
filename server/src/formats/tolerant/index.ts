import { t } from '@vscode/l10n';
import { recogniseAttachment } from '../../cluster/attachments.ts';
import { cached } from '../../log/cached.ts';
import type { Dialect, FileHead, StandIn } from '../../log/format.ts';
import { UNDATED } from '../../log/instant.ts';
import type { Token } from '../../log/token.ts';
import { clientIdsOn, clientSessionReader } from '../clients/ids.ts';
import { clientReader } from '../clients/reader.ts';
import { clientTokens } from '../clients/tokens.ts';
import { FRAME } from '../layouts/ownStart.ts';
import type { LineRestater } from '../layouts/restate.ts';
import { restatedDialect } from '../layouts/restatedDialect.ts';
import { partsIn } from '../partsIn.ts';
import type { Recognised } from '../recognised.ts';
import { timed } from '../timed/index.ts';
import { serverDialect, zookeeper } from '../zookeeper/index.ts';
import { type Paste, readPaste } from './paste.ts';
import { repairedText, pasteRestater, stampsOf, standInStamps, standInText } from './restate.ts';

// The fallback for short texts that no layout fits: it finds known messages wherever they are on a line.

const NAME = 'pasted lines';
/** Longer texts are logs, and have a layout. */
const MAX_LINES = 1_000;
const MAX_LINE_LENGTH = 16 << 10;

const cachedPaste = cached((lines: readonly string[], name: string): Paste | undefined => {
  const paste = readPaste(lines);
  return paste && !isOtherEvidence(name, lines, paste) ? paste : undefined;
});

function pasteIn({ name, lines, isWhole }: FileHead): Paste | undefined {
  const isShort = lines.length <= MAX_LINES && lines.every(({ length }) => length <= MAX_LINE_LENGTH);
  if (!isWhole || !isShort || lines.some((line) => line.includes('\0'))) return undefined;
  return cachedPaste(lines, name);
}

/**
 * Whether a few lines of a server are only part of a system log or a thread dump, which are read in their own
 * way.
 */
function isOtherEvidence(name: string, lines: readonly string[], { records, writer }: Paste): boolean {
  const isMostlyOwn = records.filter(({ head }) => head.writer === writer).length * 2 > records.length;
  return !isMostlyOwn && (recogniseAttachment(name, lines)?.kind ?? 'output') !== 'output';
}

const hasDates = ({ records }: Paste): boolean => records.some(({ head }) => head.date && head.writer);

/**
 * Reads a short text as a server's log with dates, if that finds more in it than `found` does. Otherwise
 * returns `found`.
 */
export function asServerPaste(head: FileHead, found: Recognised | undefined): Recognised | undefined {
  if (found && (found.format !== zookeeper || found.parts || !found.dialect.catalogue)) return found;
  if (found && (found.dialect.clients || isIntact(head, found.dialect))) return found;
  const paste = pasteIn(head);
  if (paste?.writer !== 'server' || !hasDates(paste)) return found;
  if (found && partsIn(head, found).length > 0) return found;
  const dated = datedPaste(paste, head);
  const serverLines = new Set(
    paste.records.flatMap(({ head: { writer }, first }) => (writer === 'server' ? first.line : [])),
  );
  const count = ({ dialect, repaired }: Recognised): number =>
    recordsIn(repaired?.split('\n') ?? head.lines, dialect)
      .filter(({ line }) => serverLines.has(line))
      .reduce(
        (sum, { kind, fields }) => sum + 1 + Number(kind !== undefined) + Number('exception' in fields),
        0,
      );
  const isBetter = !found || count(dated) + Number(paste.joins > 2 || isSpaced(paste)) > count(found);
  return { ...(isBetter ? dated : found), ...standInOf(paste) };
}

/**
 * Reads a short text as a client's log, or as lines without dates, if that finds more in it than `found`
 * does. Otherwise returns `found`.
 */
export function asOtherPaste(head: FileHead, found: Recognised | undefined): Recognised | undefined {
  const paste = pasteIn(head);
  if (!paste || (found && paste.writer === 'server' && hasDates(paste))) return found;
  const isDated = paste.records.some(({ head: recordHead }) => recordHead.date);
  if (paste.writer === 'server' || !(found ?? isDated))
    return { ...undatedPaste(paste, head), ...standInOf(paste) };
  // Another program's log may have dates of a kind that only `found` reads.
  if (found && !isDated) return found;
  const isBetter =
    !found ||
    isRepaired(paste) ||
    paste.records.some((record) => isMissedHead(record.first.line, record.head.date, head, found));
  return { ...(isBetter ? datedPaste(paste, head) : found), ...standInOf(paste) };
}

const isMissedHead = (
  line: number,
  date: object | undefined,
  { lines }: FileHead,
  { dialect }: Recognised,
): boolean => date !== undefined && !isHead(lines[line] ?? '', dialect);

const recordsIn = (lines: readonly string[], dialect: Dialect): ReturnType<Dialect['read']> =>
  dialect.read({ firstLine: 0, lines, offsets: lines.map(() => 0) });

function isHead(line: string, dialect: Dialect): boolean {
  const bytes = Buffer.from(line);
  return !Number.isNaN(dialect.headerFinder().stampAt(bytes, 0, bytes.length));
}

/**
 * Whether a text has only records and their stack traces, as a logger writes them. This is a quick check that
 * most logs pass.
 */
function isIntact({ lines, isWhole }: FileHead, dialect: Dialect): boolean {
  if (!isWhole) return true;
  const isTrace = (line: string): boolean =>
    FRAME.test(line) || /^(?:Caused by: )?[\w.$]{1,200}(?:Exception|Error)\b/.test(line);
  return lines.every((line, index) =>
    isHead(line, dialect)
      ? !FRAME.test(lines[index + 1] ?? '')
      : index > 0 && (isTrace(line) || (line === '' && index === lines.length - 1)),
  );
}

/** Whether a blank line follows every line. */
const isSpaced = ({ lines }: Paste): boolean =>
  lines.length > 1 && lines.every(({ line }, index) => line > (lines[index - 1]?.line ?? -Infinity) + 1);

/** Whether lines were wrapped, or blank lines were put into a record. */
const isRepaired = ({ joins, records }: Paste): boolean =>
  joins > 0 || records.some(({ first, rest }) => (rest[0]?.line ?? 0) > first.line + 1);

function datedPaste(paste: Paste, { lines }: FileHead): Recognised {
  const { stamps, offset } = stampsOf(paste);
  const restating = pasteRestater(paste, lines, stamps, offset);
  const dialect = restatedDialect(serverDialect(NAME), NAME, restating);
  const hovers = hoversOf(paste, lines);
  const tokens: Dialect['tokens'] = (record, index, firstLine) => {
    const recordTokens = dialect.tokens(record, index, firstLine);
    const times = recordTokens.filter(({ kind }) => kind === 'timestamp');
    return paste.writer === 'server' && recordTokens.length > 0
      ? recordTokens
      : [...times, ...hovers.tokens(record, index)];
  };
  return {
    ...recognitionOf(
      paste.writer === 'server' ? { ...dialect, tokens } : { ...asClient(dialect, restating), tokens },
    ),
    ...(paste.writer === 'server' && { format: zookeeper, isInferred: true }),
    ...(isRepaired(paste) && { repaired: repairedText(paste) }),
  };
}

const recognitionOf = (dialect: Dialect): Recognised => ({
  format: timed,
  confidence: 0.5,
  reason: t('the lines have messages that ZooKeeper logs'),
  dialect,
});

/** Reduces a dialect to what any log needs, without the readers for server logs. */
const essentialsOf = (dialect: Dialect): Dialect => {
  const { name, timeBase, resolution, writtenOffset } = dialect;
  return {
    name,
    timeBase,
    resolution,
    ...(writtenOffset !== undefined && { writtenOffset }),
    headerFinder: (firstLine) => dialect.headerFinder(firstLine),
    read: (section) => dialect.read(section, undefined, 'row'),
    tokens: (lines, index) => dialect.tokens(lines, index),
  };
};

function asClient(dialect: Dialect, restating?: LineRestater): Dialect {
  const restateFollowing = (lines: string): string =>
    lines
      .split('\n')
      .map((line) => restating?.restate(line).text ?? line)
      .join('\n');
  return {
    ...essentialsOf(dialect),
    ids: clientIdsOn,
    sessions: clientSessionReader,
    clients: { ...clientReader, on: (line, next) => clientReader.on(line, restateFollowing(next)) },
  };
}

/** Explains all lines of a paste, without any time. */
function hoversOf(paste: Paste, lines: readonly string[]): Dialect {
  const dialect = restatedDialect(
    serverDialect(NAME),
    NAME,
    pasteRestater(paste, lines, standInStamps(paste)),
  );
  if (paste.writer === 'client') return { ...dialect, tokens: clientTokens, ids: clientIdsOn };
  const withoutTimes = (token: Token): Token[] => {
    if (token.kind !== 'fact') return token.kind === 'timestamp' ? [] : [token];
    const { eventPeriod: _eventPeriod, ping: _ping, ...explanation } = token.explanation;
    return [{ ...token, explanation }];
  };
  return { ...dialect, tokens: (record, index) => dialect.tokens(record, index).flatMap(withoutTimes) };
}

function undatedPaste(paste: Paste, { lines }: FileHead): Recognised {
  const hovers = hoversOf(paste, lines);
  const finder = hovers.headerFinder();
  return recognitionOf({
    ...essentialsOf(hovers),
    timeBase: 'none',
    headerFinder: () => ({
      stampAt: (...line) => (Number.isNaN(finder.stampAt(...line)) ? finder.stampAt(...line) : UNDATED),
    }),
    read: (section) =>
      hovers.read(section).map(({ eventPeriod: _eventPeriod, ...record }) => ({ ...record, stamp: UNDATED })),
    ids: (line) => hovers.ids?.(line) ?? [],
  });
}

/** The stand-in for a paste in which a record has no date. */
function standInOf(paste: Paste): { readonly standIn?: StandIn } {
  const isWanted = ({ head, rest }: Paste['records'][number]): boolean =>
    !head.date && (head.writer !== undefined || rest.length > 0 || paste.writer === 'client');
  if (!paste.records.some(isWanted)) return {};
  const dialect = serverDialect(NAME);
  const recognition =
    paste.writer === 'server'
      ? { ...recognitionOf(dialect), format: zookeeper }
      : recognitionOf(asClient(dialect));
  return { standIn: { ...standInText(paste), recognition } };
}
