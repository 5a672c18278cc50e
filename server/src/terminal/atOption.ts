import { existsSync, statSync } from 'node:fs';
import { join, normalize, resolve, sep } from 'node:path';
import type { CorrelationStart } from '../correlation/correlateLogs.ts';
import { isArchiveName } from '../files/discover.ts';
import { isInFolder } from '../files/fileUris.ts';
import { isLog } from '../files/logFile.ts';
import { only } from '../log/listsBy.ts';
import { parseBundleUri } from '../protocol/documentUris.ts';
import { parseEnteredSpan } from '../protocol/enteredTime.ts';
import { resolveLine } from '../workspace/resolveLine.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { displayPath } from './display.ts';
import { uriOfPath } from './expandPaths.ts';
import type { OpenedPaths } from './openPaths.ts';
import { parseAtTime } from './timeOptions.ts';

/** Returns the paths to open: those named, and the file of `--at FILE:LINE`. */
export function pathsWithAtFile({ at = '', paths }: Arguments): readonly string[] {
  const fileAndLine = parseFileAndLine(at, paths);
  return fileAndLine?.isOutsidePaths ? [...paths, fileAndLine.path] : paths;
}

/** Resolves `--at` to a line or a time. Rejects with {@link UsageError} or `CannotAnswer`. */
export async function resolveAtOption(args: Arguments, opened: OpenedPaths): Promise<CorrelationStart> {
  const { at = '', paths } = args;
  const fileAndLine = parseFileAndLine(at, paths);
  return fileAndLine
    ? resolveStartLine(fileAndLine, opened)
    : { time: await parseAtTime(at, args, opened.snapshot) };
}

interface PathAndLine {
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
 * for a time.
 */
function parseFileAndLine(at: string, paths: readonly string[]): PathAndLine | undefined {
  const match = /^(.+):(\d+)$/.exec(at);
  if (!match) return undefined;
  const [name, line] = [match[1] ?? '', Number(match[2]) - 1];
  const candidates = [
    resolve(name),
    ...paths.map((path) => join(resolve(path), name)),
    ...paths.map((path) => resolve(path)).filter((path) => endsWithPath(path, name)),
  ];
  const onDisk = candidates.find((candidate) => existsSync(candidate) && statSync(candidate).isFile());
  if (onDisk === undefined && (parseEnteredSpan(at) || /^\d[\d:./T -]*$/.test(at))) return undefined;
  const archivePaths = paths.filter((path) => isArchiveName(path)).map((path) => `${resolve(path)}!/${name}`);
  const inArchives = [...candidates, ...archivePaths].filter((candidate) =>
    parseBundleUri(uriOfPath(candidate)),
  );
  const [path, ...others] = onDisk === undefined ? inArchives : [onDisk];
  if (path === undefined) {
    throw new UsageError(`--at ${at}: ${name} not found in the current folder or the specified paths`);
  }
  if (line < 0) throw new UsageError(`--at ${at}: line numbers start at 1`);
  const uri = uriOfPath(path);
  const file = parseBundleUri(uri)?.file ?? uri;
  const isOutsidePaths = !paths
    .map(uriOfPath)
    .some((named) => named === uri || named === file || isInFolder(file, named));
  return { path, others, line, isOutsidePaths };
}

/** Whether the last names of an absolute path are `end`, in any letter case that the disk accepts. */
function endsWithPath(path: string, end: string): boolean {
  const start = path.slice(0, -normalize(end).length);
  return start.endsWith(sep) && uriOfPath(start + end) === uriOfPath(path);
}

async function resolveStartLine(
  { path, others, line }: PathAndLine,
  { snapshot, unusable }: OpenedPaths,
): Promise<CorrelationStart> {
  const uris = [path, ...others].map(uriOfPath);
  const log = uris.map((uri) => snapshot.findAny(uri)).find((file) => file && isLog(file));
  if (log && isLog(log)) return resolveLine(snapshot, log, line);
  const uri = uriOfPath(path);
  const compressed = only(snapshot.logs.filter((candidate) => parseBundleUri(candidate.uri)?.file === uri));
  if (compressed && isArchiveName(path)) return resolveLine(snapshot, compressed, line);
  const reason = [...unusable, ...snapshot.nonLogFiles].find((file) => file.uri === uri)?.reason;
  throw new UsageError(`${displayPath(uri)} is not in a supported log format${reason ? `: ${reason}` : ''}`);
}
