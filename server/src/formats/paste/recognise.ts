import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import type { Dialect, FileHead, UndatedRecords } from '../../log/format.ts';
import { UNDATED } from '../../log/instant.ts';
import { weightOf } from '../../log/record.ts';
import type { Token } from '../../log/token.ts';
import { recogniseAttachment } from '../../zookeeper/attachments.ts';
import { clientIdsOn, clientSessionReader } from '../clients/ids.ts';
import { clientReader } from '../clients/reader.ts';
import { clientTokens } from '../clients/tokens.ts';
import { FRAME } from '../layouts/loggerTextStart.ts';
import type { LineNormaliser } from '../layouts/normalise.ts';
import { normalisedDialect } from '../layouts/normalisedDialect.ts';
import { partsIn } from '../partsIn.ts';
import type { Recognised } from '../recognised.ts';
import { genericLog } from '../timed/index.ts';
import { serverDialect, zookeeper } from '../zookeeper/index.ts';
import { hasServerSign } from '../zookeeper/serverSigns.ts';
import { orderingStamps, pasteNormaliser, stampsOf, undatedLinesOf } from './normalise.ts';
import { readLine } from './readLine.ts';
import { splitByWriter } from './writers.ts';
import { isKnownClientLine, type Paste, type PastedRecord, readPaste } from './readPaste.ts';

// The fallback for short texts that no layout fits: it finds known messages wherever they are on a line.

const DIALECT_NAME = 'pasted lines';
/** A longer text is treated as a log file, which must have a layout. */
const MAX_LINES = 1_000;
const MAX_LINE_LENGTH = 16 << 10;

const cachedPaste = cached((lines: readonly string[], name: string): Paste | undefined => {
  const paste = readPaste(lines);
  return paste && !isPartOfAttachment(name, lines, paste) ? paste : undefined;
});

function pasteIn({ name, lines, isWhole }: FileHead): Paste | undefined {
  const isShort = lines.length <= MAX_LINES && lines.every(({ length }) => length <= MAX_LINE_LENGTH);
  if (!isWhole || !isShort || lines.some((line) => line.includes('\0'))) return undefined;
  return cachedPaste(lines, name);
}

/**
 * Whether the server's lines are a minority in a system log or a thread dump. Those files have their own
 * readers.
 */
function isPartOfAttachment(name: string, lines: readonly string[], { records, writer }: Paste): boolean {
  const isMostlyLog = records.filter(({ header }) => header.writer === writer).length * 2 > records.length;
  return !isMostlyLog && (recogniseAttachment(name, lines)?.kind ?? 'output') !== 'output';
}

/** A shorter text is always searched line by line. */
const MIN_SAMPLED_LINES = 30;
const SAMPLES = 6;
const SERVER_WORD = /zookeeper\.server|\.z\.s\.|myid|Quorum|Learner|ServerCnxn|ZooKeeperServer/;

const assumedOther = new WeakSet<readonly string[]>();

/** Makes {@link isOfOtherProgram} accept a text of any length, because the other files of its log show that. */
export const assumeOtherProgram = (lines: readonly string[]): void => void assumedOther.add(lines);

/**
 * Whether a long text names no class of a server, and a sample of its lines has no message of one.
 * A folder may have hundreds of such files, and searching each line for a server's message is slow.
 */
export const isOfOtherProgram = (lines: readonly string[]): boolean =>
  assumedOther.has(lines) || showsOtherProgram(lines);

const showsOtherProgram = cached((lines: readonly string[]): boolean => {
  if (lines.some((line) => SERVER_WORD.test(line))) return false;
  const timed = lines.filter((line) => line.length <= MAX_LINE_LENGTH && /\d:\d\d:\d\d/.test(line));
  if (timed.length < MIN_SAMPLED_LINES) return false;
  if (!hasServerSign(lines)) return true;
  return Array.from(
    { length: SAMPLES },
    (_, at) => timed[Math.floor((at * (timed.length - 1)) / (SAMPLES - 1))],
  )
    .map((text = '') => readLine(text))
    .every((line) => line.kind !== 'header' || (line.header.writer !== 'server' && !line.header.isKnown));
});

/** Whether the tolerant reading could find lines of a client that `dialect` does not. */
function mayHideClient(head: FileHead, dialect: Dialect): boolean {
  const text = head.lines.join('\n');
  const isInText = (known: string): boolean => text.includes(known);
  return LIBRARY_PACKAGES.some(isInText)
    ? !head.lines.some(isKnownClientLine) || !isIntact(head, dialect)
    : clientReader.texts.some(isInText) && !isIntact(head, dialect);
}

const hasDates = ({ records }: Paste): boolean => records.some(({ header }) => header.date && header.writer);

/**
 * Reads a short pasted text as a server log with dates. `detected` is the result of normal format detection,
 * and is kept unless the tolerant reading finds more in the text.
 */
export function asServerPaste(head: FileHead, detected: Recognised | undefined): Recognised | undefined {
  if (detected && (detected.format !== zookeeper || detected.parts || !detected.dialect.catalogue))
    return detected;
  if (detected && (detected.dialect.clients || isIntact(head, detected.dialect))) return detected;
  if (!detected && head.isWhole && isOfOtherProgram(head.lines)) return undefined;
  const paste = pasteIn(head);
  if (paste?.writer !== 'server' || !hasDates(paste)) return detected;
  if (detected && partsIn(head, detected).length > 0) return detected;
  const dated = datedPaste(paste, head);
  const serverLines = new Set(
    paste.records.flatMap(({ header: { writer }, first }) => (writer === 'server' ? first.line : [])),
  );
  // Each server record that is read scores one point, plus one for a known kind and one for an exception.
  const score = ({ dialect }: Recognised): number =>
    recordsIn(head.lines, dialect)
      .filter(({ line }) => serverLines.has(line))
      .reduce(
        (sum, { kind, fields }) => sum + 1 + Number(kind !== undefined) + Number('exception' in fields),
        0,
      );
  const isBetter = !detected || score(dated) > score(detected);
  return { ...(isBetter ? dated : detected), ...undatedIn(paste) };
}

/**
 * Reads a short pasted text as a client's log, or as lines without dates. Keeps `detected` unless the
 * tolerant reading finds more in the text.
 */
export function asOtherPaste(head: FileHead, detected: Recognised | undefined): Recognised | undefined {
  // The tolerant reading would take a collector's time for the start of a record.
  if (detected?.dialect.unwrap && detected.dialect.timeBase === 'utc' && head.lines.some(isKnownClientLine))
    return detected;
  if (detected && head.isWhole && isOfOtherProgram(head.lines) && !mayHideClient(head, detected.dialect))
    return detected;
  const paste = pasteIn(head);
  if (!paste || (detected && paste.writer === 'server' && hasDates(paste))) return detected;
  const isDated = paste.records.some(({ header }) => header.date);
  if (paste.writer === 'server' || !(detected ?? isDated))
    return { ...undatedPaste(paste, head), ...undatedIn(paste) };
  // Another program's log may have dates of a kind that only `detected` reads.
  if (detected && !isDated) return detected;
  const isBetter =
    !detected ||
    hasOnlyUnknownErrors(paste) ||
    paste.records.some((record) => isMissedHeader(record.first.line, record.header.date, head, detected));
  return { ...(isBetter ? datedPaste(paste, head) : detected), ...undatedIn(paste) };
}

const hasOnlyUnknownErrors = ({ records, lines }: Paste): boolean =>
  records.some(({ header }) => weightOf(header.level) >= weightOf('WARN')) &&
  !lines.some(({ fullText }) => isKnownClientLine(fullText));

const isMissedHeader = (
  line: number,
  date: object | undefined,
  { lines }: FileHead,
  { dialect }: Recognised,
): boolean => date !== undefined && !isHeader(lines[line] ?? '', dialect);

const recordsIn = (lines: readonly string[], dialect: Dialect): ReturnType<Dialect['read']> =>
  dialect.read({ firstLine: 0, lines, offsets: lines.map(() => 0) });

function isHeader(line: string, dialect: Dialect): boolean {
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
    isHeader(line, dialect)
      ? !FRAME.test(lines[index + 1] ?? '')
      : index > 0 && (isTrace(line) || (line === '' && index === lines.length - 1)),
  );
}

function datedPaste(paste: Paste, { lines }: FileHead): Recognised {
  const { stamps, offset } = stampsOf(paste);
  const normaliser = pasteNormaliser(paste, lines, stamps, offset);
  const dialect = normalisedDialect(serverDialect(DIALECT_NAME), DIALECT_NAME, normaliser);
  const hoverDialect = hoverDialectOf(paste, lines);
  const tokens: Dialect['tokens'] = (record, index, firstLine) => {
    const recordTokens = dialect.tokens(record, index, firstLine);
    const times = recordTokens.filter(({ kind }) => kind === 'timestamp');
    return paste.writer === 'server' && recordTokens.length > 0
      ? recordTokens
      : [...times, ...hoverDialect.tokens(record, index)];
  };
  return {
    ...recognitionOf(
      paste.writer === 'server'
        ? { ...dialect, tokens }
        : { ...asClientDialect(dialect, normaliser), tokens },
    ),
    ...(paste.writer === 'server' && { format: zookeeper, isInferred: true }),
  };
}

const recognitionOf = (dialect: Dialect): Recognised => ({
  format: genericLog,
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

const LIBRARY_PACKAGES = ['org.apache.zookeeper.', 'org.apache.curator.', '.zkclient.'];

function asClientDialect(dialect: Dialect, normaliser?: LineNormaliser): Dialect {
  const normaliseFollowing = (lines: string): string =>
    lines
      .split('\n')
      .map((line) => normaliser?.normalise(line).text ?? line)
      .join('\n');
  return {
    ...essentialsOf(dialect),
    ids: clientIdsOn,
    sessions: clientSessionReader,
    clients: {
      ...clientReader,
      texts: [...clientReader.texts, ...LIBRARY_PACKAGES],
      parseLine: (line, next) =>
        clientReader.parseLine(line, normaliseFollowing(next)) ??
        (LIBRARY_PACKAGES.some((name) => line.includes(name))
          ? { kind: 'library-code', text: '' }
          : undefined),
    },
  };
}

/** Creates a dialect whose hovers explain every line of a paste, but show no times. */
function hoverDialectOf(paste: Paste, lines: readonly string[]): Dialect {
  const dialect = normalisedDialect(
    serverDialect(DIALECT_NAME),
    DIALECT_NAME,
    pasteNormaliser(paste, lines, orderingStamps(paste.records.map(({ header }) => header))),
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
  const hoverDialect = hoverDialectOf(paste, lines);
  const finder = hoverDialect.headerFinder();
  return recognitionOf({
    ...essentialsOf(hoverDialect),
    timeBase: 'none',
    headerFinder: () => ({
      stampAt: (...line) => (Number.isNaN(finder.stampAt(...line)) ? finder.stampAt(...line) : UNDATED),
    }),
    read: (section) =>
      hoverDialect
        .read(section)
        .map(({ eventPeriod: _eventPeriod, ...record }) => ({ ...record, stamp: UNDATED })),
    ids: (line) => hoverDialect.ids?.(line) ?? [],
  });
}

/** Gives each record without a date to its writer. Empty if there is none. */
function undatedIn(paste: Paste): { readonly undated?: readonly UndatedRecords[] } {
  const isOfProgram = paste.writer === 'client';
  const isLogged = ({ header, rest }: PastedRecord): boolean =>
    isOfProgram || header.writer !== undefined || rest.some(({ kind }) => kind !== 'text');
  const all = paste.records.filter(({ header }) => !header.date);
  if (!all.some(isLogged)) return {};
  // Among dated records, an unknown line without a date is the output of something else.
  const undated = (all.length < paste.records.length ? all.filter(isLogged) : all).map((record) => ({
    ...record,
    text: record.first.fullText,
    stamp: record.header.timeOfDay ?? NaN,
  }));
  const dialect = serverDialect(DIALECT_NAME);
  const recognitions = {
    server: { ...recognitionOf(dialect), format: zookeeper },
    client: recognitionOf(asClientDialect(dialect)),
  };
  return {
    undated: splitByWriter(undated, { isOfProgram, hasHost: false }).map(({ kind, server, records }) => ({
      myid: /^\d+$/.exec(server ?? '')?.[0],
      recognition: recognitions[kind],
      lines: records.flatMap((record) => undatedLinesOf(record, kind)),
    })),
  };
}
