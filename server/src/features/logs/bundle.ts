import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { findLogsInArchives } from '../../files/archives/bundleDiscovery.ts';
import type { Bundle } from '../../files/archives/bundles.ts';
import { isCollectedArchive } from '../../files/archives/collectedArchive.ts';
import { localPath } from '../../files/fileUris.ts';
import { type LogFile, readingProblem, withoutReplaced } from '../../files/logFile.ts';
import type {
  BundleBytes,
  BundleEntry,
  BundleParams,
  BundleReadParams,
  BundleStat,
  OpenedBundle,
} from '../../protocol/bundle.ts';
import {
  BUNDLE_EXTENSION,
  parseBundleUri,
  type BundleLocation,
  bundleUri,
} from '../../protocol/documentUris.ts';
import { bytesAt, type ByteSource, withFile } from '../../reading/source/byteSource.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { beginsAsShared, SHARED_START_BYTES } from '../../zookeeper/shareManifest.ts';

/** The maximum number of bytes in one response. */
const MAX_BYTES = 4 << 20;

/**
 * Opens an archive on disk and adds its logs to the workspace. Rejects with {@link CannotAnswer} or the
 * signal's reason.
 */
export async function openBundle(
  workspace: Workspace,
  params: BundleParams,
  control: TaskControl = {},
): Promise<OpenedBundle> {
  const location = locationOf(params);
  const { file } = location;
  return withReadableErrors(workspace, location, control, async () => {
    const { bundles } = workspace.catalogue;
    const { files } = await bundles.listSoFar({ file, inside: [] }, control);
    const inside = await findLogsInArchives(bundles, { named: [file] }, { ...control, depth: 'so far' });
    const { logs, unusable } = await workspace.catalogue.findAll(inside.uris);
    const serverLog = currentServerLog(logs);
    const isUnfinished = inside.unfinished.length > 0;
    if (isUnfinished && !serverLog) {
      for (const uri of inside.unfinished)
        await bundles.list(parseBundleUri(uri) ?? { file, inside: [] }, control);
      return openBundle(workspace, params, control);
    }
    const otherLogs = unusable.filter(({ genericLog }) => genericLog && workspace.setup.settings.otherLogs);
    control.signal?.throwIfAborted();
    workspace.update({ openBundles: [...workspace.setup.openBundles.filter((open) => open !== file), file] });
    const note = (uri: string, words: string): string => t('{0}: {1}.', workspace.shownPath(uri), words);
    return {
      uri: bundleUri({ file, inside: [''] }),
      name: workspace.shownPath(file),
      files: files.size,
      logs: withoutReplaced(logs).length + otherLogs.length,
      ...(serverLog && { serverLog: serverLog.uri }),
      ...(isUnfinished && { isUnfinished }),
      notes: [
        ...inside.notes.map(({ uri, reason }) => note(uri, reason)),
        ...inside.unusable.filter(({ manifest }) => !manifest).map(({ uri, reason }) => note(uri, reason)),
      ],
    };
  });
}

/** Chooses the server log to show first. A rotated file has a longer name, and `.out` may have only the start. */
function currentServerLog(logs: readonly LogFile[]): LogFile | undefined {
  const isConsoleOutput = (log: LogFile): number => Number(nameOf(log).includes('.out'));
  return withoutReplaced(logs)
    .filter(({ dialect }) => dialect.catalogue)
    .sort((a, b) => isConsoleOutput(a) - isConsoleOutput(b) || nameOf(a).length - nameOf(b).length)[0];
}

/** Whether `log-lens collect` or `share` wrote an archive on disk. False if it cannot be read. */
export async function isCollectedBundle({ uri }: BundleParams, signal?: AbortSignal): Promise<boolean> {
  const path = localPath(uri);
  if (path === undefined) return false;
  const isOurs = async (source: ByteSource): Promise<boolean> =>
    beginsAsShared(await bytesAt(source, 0, SHARED_START_BYTES)) || isCollectedArchive(source, signal);
  return withFile(path, isOurs).catch(() => false);
}

/** Returns a log of the workspace that is in an archive or a compressed file on disk, or null if there is none. */
export async function readLogIn(
  workspace: Workspace,
  params: BundleParams,
  signal?: AbortSignal,
): Promise<string | null> {
  const { file } = locationOf(params);
  const { logs, otherLogs } = await workspace.logsFirst('', signal);
  const locations = [...logs, ...otherLogs].map(({ uri }) => parseBundleUri(uri));
  const location = locations.find((other) => other?.file === file);
  return location ? bundleUri(location) : null;
}

/** Closes an archive and removes its logs from the workspace. */
export function closeBundle(workspace: Workspace, params: BundleParams): null {
  const { file } = locationOf(params);
  workspace.update({ openBundles: workspace.setup.openBundles.filter((open) => open !== file) });
  return null;
}

/** Lists a folder of an archive as far as it has been read, folders first. Rejects like {@link openBundle}. */
export async function listBundle(
  workspace: Workspace,
  params: BundleParams,
  control: TaskControl = {},
): Promise<BundleEntry[]> {
  const location = locationOf(params);
  return withReadableErrors(workspace, location, control, async () => {
    const { outer, path } = splitLocation(location);
    const { files } = await workspace.catalogue.bundles.listSoFar(outer, control);
    const prefix = path === '' ? '' : `${path}/`;
    const entries = new Map<string, BundleEntry>();
    for (const name of files.keys()) {
      if (!name.startsWith(prefix)) continue;
      const rest = name.slice(prefix.length);
      const slash = rest.indexOf('/');
      const child = slash < 0 ? rest : rest.slice(0, slash);
      if (slash < 0 && entries.has(child)) continue;
      const kindOfFile = BUNDLE_EXTENSION.test(child) ? 'bundle' : 'file';
      const kind = slash >= 0 ? 'folder' : kindOfFile;
      const inside = [...outer.inside, `${prefix}${child}`, ...(kind === 'bundle' ? [''] : [])];
      const bytes = kind === 'file' ? (files.get(name)?.size ?? 0) : 0;
      entries.set(child, { uri: bundleUri({ file: location.file, inside }), name: child, kind, bytes });
    }
    const rank = ({ kind }: BundleEntry): number => (kind === 'folder' ? 0 : 1);
    return [...entries.values()].sort((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
  });
}

/** Returns the kind and size of an archive entry. Rejects like {@link openBundle}. */
export async function statBundle(
  workspace: Workspace,
  params: BundleParams,
  control: TaskControl = {},
): Promise<BundleStat> {
  const location = locationOf(params);
  return withReadableErrors(workspace, location, control, async () => {
    const { outer, path } = splitLocation(location);
    const { bundles } = workspace.catalogue;
    const stat =
      statIn(await bundles.listSoFar(outer, control), path) ??
      statIn(await bundles.list(outer, control), path);
    if (!stat) throw Object.assign(new Error(t('no such file')), { code: 'ENOENT' });
    return stat;
  });
}

function statIn({ files, changedMs }: Bundle, path: string): BundleStat | undefined {
  const file = files.get(path);
  if (file) return { kind: 'file', bytes: file.size, changedMs };
  const isFolder = path === '' || [...files.keys()].some((name) => name.startsWith(`${path}/`));
  return isFolder ? { kind: 'folder', bytes: 0, changedMs } : undefined;
}

/**
 * Reads bytes from a file in an archive, fewer than requested at its end. Rejects like {@link openBundle}.
 */
export async function readBundle(
  workspace: Workspace,
  params: BundleReadParams,
  control: TaskControl = {},
): Promise<BundleBytes> {
  const location = locationOf(params);
  return withReadableErrors(workspace, location, control, async () => {
    const volume = await workspace.catalogue.bundles.contentOf(location, control);
    return volume.withSource(async ({ source }) => {
      const bytes = new Uint8Array(Math.max(0, Math.min(params.bytes, MAX_BYTES, source.size - params.from)));
      const read = await source.read(bytes, params.from);
      return { base64: Buffer.from(bytes.buffer, 0, read).toString('base64') };
    }, control);
  });
}

function locationOf({ uri }: BundleParams): BundleLocation {
  const location = parseBundleUri(uri);
  if (location) return location;
  if (uri.startsWith('file:')) return { file: uri, inside: [''] };
  throw new CannotAnswer(t("{0}: only archives on this machine's disk can be opened.", uri));
}

/** Splits a location into the innermost archive and the path within it. */
const splitLocation = ({ file, inside }: BundleLocation): { outer: BundleLocation; path: string } => ({
  outer: { file, inside: inside.slice(0, -1) },
  path: (inside.at(-1) ?? '').replace(/\/$/, ''),
});

/** Runs `answer`, and turns its errors into {@link CannotAnswer} with the name of the file. */
async function withReadableErrors<Result>(
  workspace: Workspace,
  location: BundleLocation,
  { signal }: TaskControl,
  answer: () => Promise<Result>,
): Promise<Result> {
  try {
    return await answer();
  } catch (error) {
    signal?.throwIfAborted();
    throw new CannotAnswer(t('{0}: {1}.', workspace.shownPath(bundleUri(location)), readingProblem(error)), {
      cause: error,
    });
  }
}
