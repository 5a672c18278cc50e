import { existsSync, statSync } from 'node:fs';
import { join, normalize, resolve, sep } from 'node:path';
import { type CorrelationStart, spanOfStart, type StartSpan } from '../correlation/correlateLogs.ts';
import { startAtLine } from '../correlation/startAtLine.ts';
import { startAtPacketRow } from '../features/correlate/startAtPacketRow.ts';
import { isArchiveName, isNote } from '../files/discover.ts';
import { isInFolder } from '../files/fileUris.ts';
import { isLog } from '../files/logFile.ts';
import { fileOf } from '../files/partAt.ts';
import { only } from '../log/lists.ts';
import { bundleUri, parseBundleUri } from '../protocol/documentUris.ts';
import { looksLikeTime } from '../protocol/enteredTime.ts';
import { filesByName, isNamedBy, shortNamesOf } from '../workspace/places.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { displayPath } from './display.ts';
import { uriOfPath } from './expandPaths.ts';
import type { OpenedPaths } from './openPaths.ts';
import { parseAtTime } from './timeOptions.ts';

/** Returns the paths to open: those named, and the file of `--at FILE:LINE`. */
export function pathsWithAtFile({ at = '', paths }: Arguments): readonly string[] {
  const fileAndLine = parseFileAndLine(at, paths);
  return typeof fileAndLine === 'object' && fileAndLine.isOutsidePaths ? [...paths, fileAndLine.path] : paths;
}

/** Keeps the file of `--at FILE:LINE` out of the warnings if it is no log: it only gives the time. */
export function withoutAtText(opened: OpenedPaths, { at = '', paths }: Arguments): OpenedPaths {
  const fileAndLine = parseFileAndLine(at, paths);
  const atUri = typeof fileAndLine === 'object' && uriOfPath(fileAndLine.path);
  if (!opened.snapshot.nonLogFiles.some(({ uri }) => uri === atUri)) return opened;
  const isOther = ({ uri }: { readonly uri: string }): boolean => uri !== atUri;
  return { ...opened, unusable: opened.unusable.filter(isOther), unread: opened.unread.filter(isOther) };
}

/** Resolves `--at` to a line or a time. Rejects with {@link UsageError} or `CannotAnswer`. */
export async function resolveAtOption(args: Arguments, opened: OpenedPaths): Promise<CorrelationStart> {
  const { at = '', paths } = args;
  const fileAndLine = parseFileAndLine(at, paths);
  if (typeof fileAndLine === 'string') throw new UsageError(fileAndLine);
  return fileAndLine
    ? resolveStartLine(fileAndLine, opened)
    : { time: await parseAtTime(at, args, opened.snapshot) };
}

/** Resolves `--at` for a command that also works without it. Rejects like {@link resolveAtOption}. */
export async function optionalAtSpan(args: Arguments, opened: OpenedPaths): Promise<StartSpan | undefined> {
  if (args.at === undefined) return undefined;
  // Identifying the servers corrects their clocks.
  await opened.snapshot.ensemble();
  return spanOfStart(await resolveAtOption(args, opened), opened.snapshot);
}

interface PathAndLine {
  /** As it was typed. */
  readonly name: string;
  /** Where the file is, unless `name` is only a part of its path. */
  readonly path: string;
  /**
   * Other candidate paths, if several archives were named. Only reading them shows which one has the file.
   */
  readonly others: readonly string[];
  /** 0-based. */
  readonly line: number;
  /** True if the file is not under any named path. */
  readonly isOutsidePaths: boolean;
}

/**
 * Parses `FILE:LINE`, with the file relative to the current folder or to one of the paths. Returns undefined
 * for a time, and a message for a mistake.
 */
function parseFileAndLine(at: string, paths: readonly string[]): PathAndLine | string | undefined {
  const match = /^(.+):(\d+)$/.exec(at);
  if (!match) return undefined;
  const name = match[1] ?? '';
  const line = Number(match[2]) - 1;
  const candidates = [
    resolve(name),
    ...paths.map((path) => join(resolve(path), name)),
    ...paths.map((path) => resolve(path)).filter((path) => endsWithPath(path, name)),
  ];
  const onDisk = candidates.find((candidate) => existsSync(candidate) && statSync(candidate).isFile());
  if (onDisk === undefined && looksLikeTime(at)) return undefined;
  const archivePaths = paths.filter((path) => isArchiveName(path)).map((path) => `${resolve(path)}!/${name}`);
  const inArchives = [...candidates, ...archivePaths].filter((candidate) =>
    parseBundleUri(uriOfPath(candidate)),
  );
  const [path = resolve(name), ...others] = onDisk === undefined ? inArchives : [onDisk];
  if (line < 0) return `--at ${at}: line numbers start at 1`;
  const uri = uriOfPath(path);
  const file = parseBundleUri(uri)?.file ?? uri;
  const isOutsidePaths =
    (onDisk ?? inArchives[0]) !== undefined &&
    !paths.map(uriOfPath).some((named) => named === uri || named === file || isInFolder(file, named));
  return { name, path, others, line, isOutsidePaths };
}

/** Whether the last names of an absolute path are `end`, in any letter case that the disk accepts. */
function endsWithPath(path: string, end: string): boolean {
  const start = path.slice(0, -normalize(end).length);
  return start.endsWith(sep) && uriOfPath(start + end) === uriOfPath(path);
}

async function resolveStartLine(
  { name, path, others, line }: PathAndLine,
  { snapshot, unusable }: OpenedPaths,
): Promise<CorrelationStart> {
  const uris = [path, ...others].map(uriOfPath);
  const log = uris.map((uri) => snapshot.findAny(uri)).find((file) => file && isLog(file));
  const isFile = statSync(path, { throwIfNoEntry: false })?.isFile() === true;
  const known = log?.uri ?? (isFile ? uriOfPath(path) : uris.find((uri) => snapshot.findAny(uri)));
  const named = known ?? findByName(name, line, snapshot) ?? uris.find((other) => parseBundleUri(other));
  if (named === undefined)
    throw new UsageError(
      `--at ${name}:${line + 1}: ${name} not found in the current folder or the specified paths`,
    );
  const uri = (!log && isArchiveName(path) && onlyFileIn(named, snapshot)) || named;
  const file = snapshot.findAny(uri);
  if (file && !isLog(file) && !isNote(uri)) {
    const at = await (
      await import('../features/correlate/quotedTime.ts')
    ).timeOfQuotedLine({ uri, line }, snapshot);
    if (at !== undefined) return { time: new Date(at).toISOString() };
  }
  const start =
    (await startAtPacketRow(snapshot, { uri, line })) ?? (await startAtLine(snapshot, { uri, line }));
  if (start) return start;
  if (isNote(path)) throw new UsageError(`${displayPath(uri)}:${line + 1} has no date and time`);
  const reason = [...unusable, ...snapshot.nonLogFiles].find((other) => other.uri === uri)?.reason;
  throw new UsageError(`${displayPath(uri)} is not in a supported log format${reason ? `: ${reason}` : ''}`);
}

/** Finds the file in a compressed one, which may itself be in an archive. A converted export lies deeper. */
function onlyFileIn(archive: string, snapshot: Snapshot): string | undefined {
  const { file, inside } = parseBundleUri(archive) ?? { file: archive, inside: [] };
  const entries = [...snapshot.logs, ...snapshot.otherLogs].flatMap(({ uri }) => {
    const location = parseBundleUri(fileOf(uri));
    const isInside = location?.file === file && inside.every((name, at) => name === location.inside[at]);
    return (isInside && location.inside[inside.length]) || [];
  });
  const entry = only([...new Set(entries)]);
  return entry && bundleUri({ file, inside: [...inside, entry] });
}

const MAX_CANDIDATES = 10;

/** Finds the file that a part of a path names. Throws a {@link UsageError} that lists them if several fit. */
function findByName(name: string, line: number, snapshot: Snapshot): string | undefined {
  const uris = [...filesByName(snapshot)].flatMap(([path, uri]) =>
    isNamedBy(path, name) ? fileOf(uri) : [],
  );
  if (uris.length < 2) return uris[0];
  const nameOf = shortNamesOf(snapshot);
  const places = uris.map((uri) => `${nameOf(uri)}:${line + 1}`).sort();
  const shown = places.length > MAX_CANDIDATES ? [...places.slice(0, MAX_CANDIDATES), '…'] : places;
  throw new UsageError(`--at ${name}:${line + 1} fits ${uris.length} files: ${shown.join(', ')}`);
}
