import { basename, dirname } from 'node:path';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import type { LogFile } from '../../files/logFile.ts';
import { areDisjoint } from '../../grouping/activity.ts';
import type { GroupingResult } from '../../grouping/groupByServer.ts';
import { type Group, idOf } from '../../grouping/groups.ts';
import { hasNumber, hostWords, withoutCopyMark } from '../../grouping/hostWords.ts';
import { cached, cachedByKey, cachedByText } from '../../log/cached.ts';
import { addTo, listsBy } from '../../log/listsBy.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import type { LogFacts } from './logFacts.ts';

/** Lines with the same timestamps at this many byte offsets are no coincidence. */
const WINDOWS = 8;
const WINDOW_BYTES = 4 << 10;
/** A larger compressed log is not extracted just to compare it. */
const MAX_EXTRACTED_BYTES = 32 << 20;
/** How many logs with the same first timestamp a log is compared with. */
const MAX_COMPARED = 16;
const HOST_WORD = /^(?:zk|zoo|node|server|host)-\d/;

/**
 * Finds the logs that another one begins with, as a second or an earlier download does. Returns the URI of that
 * other log for each. Binary files are not read. Never rejects.
 */
export async function findCopies(
  logs: readonly LogFile[],
  { groups, owners }: GroupingResult,
  factsByLog: ReadonlyMap<string, LogFacts>,
): Promise<Map<string, string>> {
  const comparable = logs.filter(
    ({ decoded, quoted, compressed, size }) =>
      !decoded && !quoted && (size <= MAX_EXTRACTED_BYTES || compressed?.isUnpacked() !== false),
  );
  const byStart = new Map<string, LogFile[]>();
  for (const [kind, ofKind] of listsBy(
    comparable,
    ({ recognition, uri }) => `${recognition.format.id} ${uri.split('#')[1]}`,
  ))
    for (const log of ofKind.length > 1 ? ofKind : []) {
      const first = factsByLog.get(log.uri)?.first ?? (await firstStampOf(log).catch(() => undefined));
      if (first !== undefined) addTo(byStart, `${kind} ${first}`, log);
    }
  const serverOf = ({ uri }: LogFile): Group | undefined => {
    const { group, reason } = owners.get(uri) ?? {};
    return group && (reason?.by === 'user' || isIdentified(group)) ? group : undefined;
  };
  const hostsIn = cachedByText((name) => hostWords(name).filter((word) => HOST_WORD.test(word)));
  const hosts = new Map(
    groups.flatMap(({ names, logs: files }) =>
      files.map(({ uri, name = '' }) => [uri, names.includes(name) ? hostsIn(name) : []]),
    ),
  );
  /** Logs that the user filed under two hosts both stay, so that neither host seems to have none. */
  const mayBeCopy = (log: LogFile, other: LogFile): boolean =>
    (!serverOf(log) || serverOf(log) === serverOf(other)) &&
    !areDisjoint(hosts.get(log.uri) ?? [], hosts.get(other.uri) ?? []);
  const byFolder = listsBy(logs, ({ uri }) => dirname(uri));
  /** Among equal files, the original is the one whose place says most about it. */
  const meritsOf = (log: LogFile): number[] => [
    log.size,
    Number(serverOf(log) !== undefined),
    Number(!log.compressed),
    Number(withoutCopyMark(log.path ?? '') === log.path),
    byFolder.get(dirname(log.uri))?.length ?? 0,
    -basename(log.uri).length,
  ];
  const byMerit = (a: LogFile, b: LogFile): number => {
    const merits = meritsOf(a);
    return (
      meritsOf(b)
        .map((merit, at) => merit - (merits[at] ?? 0))
        .find(Boolean) ?? 0
    );
  };
  const copies = new Map<string, string>();
  for (const candidates of byStart.values()) {
    // Servers that rotate by the hour begin many files at the same time.
    if (candidates.every(serverOf) && new Set(candidates.map(serverOf)).size === candidates.length) continue;
    const originals: LogFile[] = [];
    for (const log of candidates.sort(byMerit)) {
      for (const other of originals.slice(-MAX_COMPARED))
        if (!copies.has(log.uri) && mayBeCopy(log, other) && (await beginsWith(other, log)))
          copies.set(log.uri, other.uri);
      if (!copies.has(log.uri)) originals.push(log);
    }
  }
  return copies;
}

/** Whether a group is a particular server, and not just a folder such as `backup`. */
const isIdentified = cached(
  (group: Group): boolean =>
    idOf(group) !== undefined || group.names.some((name) => hostWords(name).some(hasNumber)),
);

const comparisons = cachedByKey<boolean>();

const beginsWith = (log: LogFile, start: LogFile): Promise<boolean> =>
  comparisons(start, `${log.uri} ${log.fingerprint}`, async () => {
    const { size, bytes } = await sampleOf(start);
    // Two processes may log a single line alike.
    return bytes.subarray(0, -1).includes('\n') && bytes.equals((await sampleOf(log, size)).bytes);
  }).catch(() => false);

/** Reads windows that are spread over the first bytes of a log, or over all of it. */
const sampleOf = (log: LogFile, limit?: number): Promise<{ size: number; bytes: Buffer }> =>
  log.read(async (source) => {
    const size = Math.min(limit ?? Infinity, source.size);
    if (size <= WINDOWS * WINDOW_BYTES) return { size, bytes: await bytesAt(source, 0, size) };
    const windows: Buffer[] = [];
    for (let at = 0; at < WINDOWS; at++)
      windows.push(
        await bytesAt(source, Math.floor((at * (size - WINDOW_BYTES)) / (WINDOWS - 1)), WINDOW_BYTES),
      );
    return { size, bytes: Buffer.concat(windows) };
  });

/** Drops the copies whose original is in the list. */
export function originalsAmong<Item>(
  items: readonly Item[],
  uriOf: (item: Item) => string,
  copies: ReadonlyMap<string, string> | undefined,
): readonly Item[] {
  if (!copies?.size) return items;
  const uris = new Set<string | undefined>(items.map(uriOf));
  return items.filter((item) => !uris.has(copies.get(uriOf(item))));
}

/** Gives each copy the value of its original, such as its server or its clock error. */
export function alsoForCopies<Value>(
  values: Iterable<readonly [string, Value]>,
  copies: ReadonlyMap<string, string>,
): Map<string, Value> {
  const all = new Map(values);
  for (const [copy, original] of copies) {
    const value = all.get(original);
    if (value !== undefined) all.set(copy, value);
  }
  return all;
}
