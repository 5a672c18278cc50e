import { t } from '#translate';
import type { FileHead } from '../../log/format.ts';
import { truncated } from '../../protocol/truncated.ts';
import { layoutText } from '../layoutNames.ts';
import { type Header, NO_CLASS, countLeadingNuls, parseHeader } from './header.ts';
import { type LineOwner, ownerOfLine } from './lineOwner.ts';

/** The result of examining the first lines of a file for ZooKeeper's default layout. */
export interface ZooKeeperDetection {
  readonly confidence: number;
  readonly reason: string;
  /** Set if only some of the lines are those of a ZooKeeper log. */
  readonly isPartialMatch?: true;
  /** A description such as `log4j 2 layout`. Undefined if the file is not a ZooKeeper log. */
  readonly name?: string;
}

/**
 * The minimum share of header lines from ZooKeeper classes. It is lower if any line is certainly a server's.
 */
const MIN_SHARE_WITH_SERVER = 0.3;
const MIN_SHARE_WITHOUT_SERVER = 0.9;

const DATED = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/;

/** Parses the header lines among these lines, and determines who wrote each. */
const headersAmong = (lines: readonly string[]): { readonly header: Header; readonly owner: LineOwner }[] =>
  lines.flatMap((line) => {
    const header = parseHeader(line);
    return header ? { header, owner: ownerOfLine(line, header) } : [];
  });

/** What a server's classes log in any program that loads them: the banner, and every uncaught exception. */
export const CLASS_LOADED = /Server environment:|Thread Thread\[.{0,200}\] died/;

/** Drops the lines of a server's classes that do not show a running server, if `file` is a client's log. */
export const withoutLoadedClasses = (lines: readonly string[], file = lines): readonly string[] =>
  file.some((line) => line.includes('Client environment:'))
    ? lines.filter((line) => !CLASS_LOADED.test(line))
    : lines;

/**
 * Whether most of these header lines are from a server. Other programs, including ZooKeeper clients, may
 * share its layout.
 */
export function isMostlyServer(lines: readonly string[]): boolean {
  const ownedHeaders = headersAmong(withoutLoadedClasses(lines));
  const count = (wanted: LineOwner): number => ownedHeaders.filter(({ owner }) => owner === wanted).length;
  // A server's startup banner is logged by classes that clients use too, so many lines may be ambiguous.
  return count('server') > count('other') && count('server') * 4 > count('ambiguous');
}

/** Whether these lines come from a client that logs in the servers' layout, such as zkCli. */
export function isClientLog(lines: readonly string[]): boolean {
  if (!lines.some((line) => line.includes('ClientCnxn') || line.includes('-SendThread('))) return false;
  return !headersAmong(lines).some(({ owner }) => owner === 'server');
}

/** Examines the first lines of a file. The file name alone never identifies a ZooKeeper log. */
export function recogniseLayout(head: FileHead): ZooKeeperDetection {
  const lines = head.lines.map((line) => line.slice(countLeadingNuls(line)));
  const dated = lines.filter((line) => DATED.test(line));
  const ownedHeaders = headersAmong(dated);
  const headers = ownedHeaders.map(({ header }) => header);
  if (headers.length === 0) return { confidence: 0, reason: noHeaderReason(dated[0] ?? firstText(head)) };
  const share = headers.length / dated.length;
  if (share < 0.5) {
    return partialMatch(
      t('only {0} of {1} timestamped lines have the layout of a ZooKeeper log', headers.length, dated.length),
    );
  }
  const owners = ownedHeaders.map(({ owner }) => owner);
  const zooKeeperCount = owners.filter((owner) => owner !== 'other').length;
  if (
    zooKeeperCount === 0 ||
    (!owners.includes('server') && headers.every(({ className }) => className === NO_CLASS))
  ) {
    return partialMatch(t('the layout matches, but no line comes from a ZooKeeper class'));
  }
  if (
    zooKeeperCount <
    headers.length * (owners.includes('server') ? MIN_SHARE_WITH_SERVER : MIN_SHARE_WITHOUT_SERVER)
  ) {
    return partialMatch(
      t(
        "this is another program's log (only {0} of {1} lines come from ZooKeeper)",
        zooKeeperCount,
        headers.length,
      ),
    );
  }
  const foreignCount = lines.filter((line) => !DATED.test(line) && isForeign(line)).length;
  // A script may print any amount of text before it starts the server.
  const firstDated = lines.findIndex((line) => DATED.test(line));
  const foreignAfterStart = foreignCount - lines.slice(0, firstDated).filter(isForeign).length;
  if (foreignAfterStart > 10 && foreignAfterStart > 3 * headers.length) {
    return partialMatch(
      t(
        'this text only quotes a ZooKeeper log ({0} log lines, {1} other lines)',
        headers.length,
        foreignCount,
      ),
    );
  }
  const name = layoutName(headers, dated[0] ?? '');
  const confidence = Math.min(1, 0.6 + 0.4 * share);
  return {
    confidence,
    name,
    reason: t('{0} of {1} timestamped lines: {2}', headers.length, dated.length, layoutText(name)),
  };
}

const partialMatch = (reason: string): ZooKeeperDetection => ({
  confidence: 0,
  reason,
  isPartialMatch: true,
});

/** Matches continuation lines: stack traces, thread dumps, messages of several lines, grep's separators. */
const CONTINUATION =
  /^\s*(?:at |- |\.\.\. \d+ |Caused by:|Suppressed:|java\.lang\.Thread\.State|GC pool |No GCs detected|--$|"[^"]+" |(?:[\w$]+\.)*[\w$]*(?:Exception|Error|Throwable)\b)/;

/**
 * Whether an undated line looks unlike any part of a log. Many such lines indicate a document that quotes a
 * log.
 */
const isForeign = (line: string): boolean =>
  line.trim() !== '' && !/^\d{4}-\d\d-\d\d[T ]/.test(line) && !CONTINUATION.test(line);

function layoutName(headers: readonly Header[], firstLine: string): string {
  const myid = headers.some((header) => header.myid !== undefined) ? '[myid:]' : 'no [myid:]';
  if (headers.some(({ className }) => /^o\.a\./.test(className))) return `logback layout, ${myid}`;
  return firstLine[10] === 'T' ? `log4j 2 layout, ${myid}` : `log4j 1.2 layout, ${myid}`;
}

const firstText = (head: FileHead): string | undefined => head.lines.find((line) => line.trim() !== '');

function noHeaderReason(line: string | undefined): string {
  if (line === undefined) return t('the file is empty');
  const shown = truncated(line, 60);
  return t('no line has the layout of a ZooKeeper log; the first line is "{0}"', shown);
}
