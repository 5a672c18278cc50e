import { basename, dirname, sep } from 'node:path';
import { folderOwnerOf } from '../../files/genericFolder.ts';
import type { LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { isNumbered } from '../../grouping/hostFolders.ts';
import { CERTAIN_HOST, hostWords, withoutCopyMark } from '../../grouping/hostWords.ts';
import { cachedByText } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { DAY_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { assignmentOf, type Settings } from '../settings.ts';
import { PROCESS_ID, type Sample, sampleOf } from './samples.ts';

/** A log that may repeat another. */
export interface Candidate extends Sample {
  /** The host that its path seems to name, or ''. */
  readonly place: string;
  readonly assignedTo: string | undefined;
  /** The logs of the same time that one process may have written too. */
  readonly neighbours: Set<Candidate>;
}

/** How many earlier logs of its host, or of unknown hosts, a log is compared with. */
const MAX_COMPARED = 24;
/** Among fewer logs, one of an unknown host is compared with all others. */
const FEW_LOGS = 200;
/** Numbered folders that are not hosts. */
const COLLECTION =
  /^(?:download|day|week|copy|backup|part|run|case|ticket|bundle|collection|logs?|version)(?![a-z])/i;

/** Returns the myid that a part of a file of several servers is named after. Such a name is not a host's. */
const myidOfPart = ({ log }: Sample): string | undefined => /#server-(\d+)$/.exec(log.uri)?.[1];

/** Samples the logs, and pairs those that are worth comparing. The number of pairs is linear. Never rejects. */
export async function findCandidates(logs: readonly LogFile[], settings: Settings): Promise<Candidate[]> {
  const paths = logs.flatMap(({ path }) => path ?? []);
  let root = dirname(paths[0] ?? '');
  for (const path of paths)
    while (!path.startsWith(root + sep) && dirname(root) !== root) root = dirname(root);
  const candidates = (await mapConcurrently(logs, 2, sampleOf)).flatMap((sample): Candidate[] => {
    if (!sample) return [];
    const path = sample.log.path?.slice(root.length) ?? '';
    const inName = hostWords(basename(path)).find((word) => CERTAIN_HOST.test(word));
    const named = inName ?? hostFolderIn(dirname(path));
    const place = myidOfPart(sample) ? '' : named;
    return [
      { ...sample, place, assignedTo: assignmentOf(sample.log, named, settings), neighbours: new Set() },
    ];
  });
  const open = new Map<string, Candidate[]>();
  for (const log of candidates.toSorted((a, b) => reachOf(a).from - reachOf(b).from || 0)) {
    const lists = [
      `place ${log.place}`,
      `start ${log.probes[0]?.key}`,
      ...(log.myid ? [`myid ${log.myid}`] : []),
      ...(log.host ? [`host ${log.host}`] : []),
    ];
    const { from } = reachOf(log);
    const openIn = (list: string): Candidate[] =>
      (open.get(list) ?? []).filter((other) => reachOf(other).to >= from);
    for (const other of [...lists, log.place === '' ? 'all' : 'place '].flatMap(openIn)) {
      if (areApart(log, other)) continue;
      log.neighbours.add(other);
      other.neighbours.add(log);
    }
    for (const list of [...lists, 'all']) {
      const others = openIn(list);
      // The oldest stay, because a log that lasts long may span many rotated files.
      if (others.length >= MAX_COMPARED * (list === 'all' && candidates.length < FEW_LOGS ? FEW_LOGS : 1))
        others.splice(others.length >> 1, 1);
      open.set(list, [...others, log]);
    }
  }
  return candidates;
}

const hostFolderIn = cachedByText((folder) => {
  const names = folder.split(sep).filter((name) => isNumbered(name) && !COLLECTION.test(name));
  const hosts = names.map(
    (name) => hostWords(name.replace(/\.[a-z].*/i, '')).join() && name.replace(/\.[a-z].*/i, ''),
  );
  const host = hosts.findLast(Boolean) ?? '';
  return hostWords(host).find((word) => CERTAIN_HOST.test(word)) ?? host;
});

/** Returns the written times that a log may have. A syslog's programs may use other time zones than it does. */
export function reachOf({ log, span, isSyslog }: Sample): Span {
  if (log.dialect.isYearless) return { from: -Infinity, to: Infinity };
  return isSyslog && !log.isOwn ? { from: span.from - DAY_MS, to: span.to + DAY_MS } : span;
}

const differ = (a: string | undefined, b: string | undefined): boolean => Boolean(a && b) && a !== b;

/** Whether two logs are not one process's. Those filed under two hosts both stay, whatever their lines. */
const areApart = (a: Candidate, b: Candidate): boolean =>
  (a.place !== b.place && CERTAIN_HOST.test(a.place) && CERTAIN_HOST.test(b.place)) ||
  differ(a.assignedTo, b.assignedTo) ||
  differ(a.host, b.host) ||
  differ(myidOfPart(a), myidOfPart(b)) ||
  // A myid may change, and saved output may have several.
  (differ(a.myid, b.myid) && Math.min(a.bytes.to, b.bytes.to) > 256 << 10) ||
  (fileOf(a.log.uri) === fileOf(b.log.uri) && !a.log.hasBlankedLines) ||
  !(mayRepeat(a, b) || mayRepeat(b, a)) ||
  (isAnonymous(a) && isAnonymous(b) && mayBePeers(a, b) && !haveOneName(a, b));

/** Whether many hosts may log the same lines, as after one run of a playbook. Their times have whole seconds. */
const isAnonymous = ({ log, myid, isSyslog, probes }: Sample): boolean =>
  log.dialect.resolution >= 1000 && !myid && !isSyslog && !probes.some(({ key }) => PROCESS_ID.test(key));

/** Whether two files have the same name in folders of the same name, as in two downloads from one host. */
const haveOneName = ({ log: { path: a = '' } }: Sample, { log: { path: b = '' } }: Sample): boolean =>
  basename(a) === basename(b) && withoutCopyMark(folderOwnerOf(a)) === withoutCopyMark(folderOwnerOf(b));

/** Whether two paths are like those of two servers or clients: they differ in their folder, or in a number. */
export function mayBePeers(a: Candidate, b: Candidate): boolean {
  const [first, second] = [a, b].map(({ log }) => withoutCopyMark(log.path ?? log.uri));
  const pattern = (path = ''): string => basename(path).replace(/\d+|-[a-z]\b/g, '');
  return (
    first !== second &&
    pattern(first) === pattern(second) &&
    (a.place === '' || a.place !== b.place || dirname(first ?? '') === dirname(second ?? ''))
  );
}

/** Whether a log may give way to another. A few saved lines may be too few to recognise their format. */
export const mayRepeat = ({ log, isSyslog }: Sample, { log: other }: Sample): boolean =>
  log.recognition.format === other.recognition.format ||
  (log.recognition.format.isGeneric === true && !isSyslog && !log.isOwn);
