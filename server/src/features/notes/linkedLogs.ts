// Decides in which logs the line of a note may be. Several hosts can have equal lines under equal paths.
import { withoutArchiveExtension } from '../../files/archives/bundleName.ts';
import { fileOf } from '../../files/partAt.ts';
import { only } from '../../log/lists.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { rotationStem } from '../../workspace/nodes/nodeNames.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { serverOf } from '../allLogs/sources.ts';
import type { FoundEntry } from './entries.ts';

/** A log that may have the line of a note. */
export interface LinkedLog {
  readonly dated: DatedLog;
  readonly folder: string;
  /** How well its path fits the link. The linked file itself has `Infinity`. */
  readonly score: number;
  /** Whether it is in the folder of the link, wherever that is now. */
  readonly isLinked: boolean;
}

/** The start of a label that names a server, in either language. */
const LABELLED_MYID = /^(?:server|服务器) ?(\d{1,19}) ·/;

/** Orders logs by how well they fit the link of an entry, and leaves out those of other hosts. */
export function linkedLogs(
  { target, label }: FoundEntry,
  notesUri: string,
  logs: readonly DatedLog[],
  snapshot: Snapshot,
): LinkedLog[] {
  const link = partsOf(URL.parse(target, notesUri)?.href ?? target);
  const ranked = logs
    .map((dated) => {
      const parts = partsOf(fileOf(dated.log.uri));
      return {
        dated,
        parts,
        folder: parts.slice(0, -1).join('/'),
        score: scoreOf(parts, link),
        isLinked: isNear(parts, link),
        myid: serverOf(dated, snapshot)?.myid,
      };
    })
    .sort((a, b) => Number(b.score > a.score) - Number(a.score > b.score));
  const best = ranked.filter(({ score }) => score === ranked[0]?.score);
  const linkedFolder = only([...new Set(best.map(({ folder }) => folder))]);
  const labelled = LABELLED_MYID.exec(label)?.[1];
  const ownMyids = new Set([
    ...(labelled === undefined ? [] : [Number(labelled)]),
    ...best.flatMap(({ score, myid }) => (score === Infinity ? (myid ?? []) : [])),
  ]);
  // Rotation changes the name of a file. So a second folder with the linked name is that of another host.
  const namesakes = ranked.filter(({ parts }) => parts.at(-1) === link.at(-1)).map(({ folder }) => folder);
  const hasLinkedFile = linkedFolder !== undefined && namesakes.includes(linkedFolder);
  const otherFolders = new Set(hasLinkedFile ? namesakes.filter((folder) => folder !== linkedFolder) : []);
  const linkedHost = best[0]?.score === Infinity ? best[0].dated.node : undefined;
  return ranked.filter(({ dated: { node }, score, myid, folder }) => {
    if (score === Infinity) return true;
    if (myid !== undefined && ownMyids.size > 0) return ownMyids.has(myid);
    // In one folder, the names of the files tell the hosts apart.
    if (folder === linkedFolder) return linkedHost === undefined || node === undefined || node === linkedHost;
    return !otherFolders.has(folder);
  });
}

/** Splits the path of a URI. A file in an archive has the path that its link has. */
const partsOf = (uri: string): string[] =>
  uri
    .replace(/^[\w+-]{2,40}:/, '')
    .split('/')
    .filter(Boolean)
    .map((part) => part.replaceAll(/(?:%[\da-f]{2})+/gi, decoded));

const decoded = (escapes: string): string => Buffer.from(escapes.replaceAll('%', ''), 'hex').toString();

/** Returns a part of a path without what rotation and archiving add to it. */
const stemOf = (part: string): string => rotationStem(withoutArchiveExtension(part.replace(/!$/, '')));

/** Counts the parts of a link that a path has. A folder weighs more than the name, which rotation changes. */
function scoreOf(parts: readonly string[], link: readonly string[]): number {
  const path = parts.join('/');
  const linkedPath = link.join('/');
  // The lines of an export are in its converted copy.
  if (path === linkedPath || path.startsWith(`${linkedPath}!/`)) return Infinity;
  const folders = parts.slice(0, -1).map(folderName);
  let score = 0;
  for (const folder of link.slice(0, -1).map(folderName)) {
    const at = folders.indexOf(folder);
    if (at < 0) continue;
    folders.splice(at, 1);
    score += 3;
  }
  const name = parts.at(-1) ?? '';
  const linkedName = link.at(-1) ?? '';
  return score + Number(stemOf(name) === stemOf(linkedName)) + Number(name === linkedName);
}

const folderName = (part: string): string => withoutArchiveExtension(part.replace(/!$/, ''));

/** Rotation may move a log into an archive or a subfolder, and unpacking out of one. */
const isNear = (parts: readonly string[], link: readonly string[]): boolean =>
  parts.at(-2) === link.at(-2) || parts.at(-3) === link.at(-2) || parts.at(-2) === link.at(-3);
