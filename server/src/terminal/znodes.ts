import { t } from '#translate';
import { existsSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { ARCHIVE_NAME, missingCopyNotes } from '../features/znodes/missingCopies.ts';
import { detailSections, znodeBlocks } from '../features/znodes/znodeBlocks.ts';
import { noDataText, parseZnodePath, znodes as findZnodes } from '../features/znodes/znodes.ts';
import { Listings, MAX_FILES } from '../files/discover.ts';
import { isGeneric } from '../files/genericFolder.ts';
import { scanCopy, type Znode } from '../files/znodes/scanCopy.ts';
import { mostCommonZone } from '../findings/clusterHistory.ts';
import type { OutputBlock } from '../output/blocks.ts';
import { asText } from '../output/text.ts';
import { visibleJson, visibleText } from '../protocol/visibleText.ts';
import { dataCopiesOf } from '../workspace/dataCopies.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type Arguments, generalZone, UsageError } from './arguments.ts';
import { displayPath, warn } from './display.ts';
import { uriOfPath } from './expandPaths.ts';
import { asJson } from './json.ts';
import { openForDiagnosis } from './openPaths.ts';
import type { Print } from './outputBuffer.ts';
import { reportReadProgress, withProgress } from './progress.ts';

async function openData({ paths, settings }: Arguments): Promise<Snapshot> {
  if (paths.length === 0) throw new UsageError('znodes: specify a folder or an archive with version-2 in it');
  const { snapshot } = await openForDiagnosis(paths, settings, {});
  return snapshot;
}

/** Lists the folders and archives that should have a copy. An empty one leaves no trace in a snapshot. */
async function placesUnder(paths: readonly string[]): Promise<string[]> {
  const queue = paths.filter((path) => existsSync(path) && statSync(path).isDirectory());
  const places = [...queue, ...paths.filter((path) => ARCHIVE_NAME.test(path))];
  const listings = new Listings();
  const namedCount = queue.length;
  for (const [index, folder] of queue.entries()) {
    if (index > MAX_FILES) break;
    const { folders, archives } = await listings.get(folder);
    const isServerFolder = (path: string): boolean => index < namedCount && !isGeneric(path);
    for (const path of archives) if (ARCHIVE_NAME.test(path)) places.push(path);
    for (const path of folders) {
      queue.push(path);
      if (basename(path) === 'version-2' || isServerFolder(path)) places.push(path);
    }
  }
  return places.map(uriOfPath);
}

const exitCodeOf = ({ unreadable }: Snapshot, hasZnodes: boolean): number =>
  unreadable.length > 0 ? 2 : Number(!hasZnodes);

/**
 * `log-lens znodes PATH…`: summarises and compares the copies of the data. Returns the exit code: 2 for
 * unreadable input, 1 if no znode was found, and otherwise 0.
 */
export async function znodes(args: Arguments, print: (text: string) => void): Promise<number> {
  const path = parseZnodePath(args.znode);
  const snapshot = await openData(args);
  const answer = await findZnodes(
    snapshot,
    path,
    { progress: reportReadProgress },
    await placesUnder(args.paths),
  );
  const zone = generalZone(args.settings) ?? mostCommonZone(await snapshot.ensemble());
  const style = { zone, nameOf: displayPath, masksSecrets: args.settings.masksSecrets };
  const details = args.all ? detailSections(answer, style) : [];
  const blocks = [
    ...znodeBlocks(answer, style),
    ...details.flatMap(({ title, table }) => [{ heading: title }, table]),
  ];
  print(args.format === 'json' ? asJson(answer) : asText(blocks.map(withHeaderRow)));
  return exitCodeOf(
    snapshot,
    answer.copies.some((copy) => copy.znodes),
  );
}

const withHeaderRow = (block: OutputBlock): OutputBlock =>
  'rows' in block ? { ...block, rows: [block.columns, ...block.rows] } : block;

/** `log-lens znodes PATH… --list`: prints every znode of one copy. Its exit codes are those of {@link znodes}. */
export async function listZnodes(args: Arguments, print: Print): Promise<number> {
  const path = parseZnodePath(args.znode);
  const snapshot = await openData(args);
  const [copy, ...others] = dataCopiesOf(snapshot);
  for (const note of [...missingCopyNotes(snapshot), ...(copy ? [] : [noDataText()])]) warn(note);
  if (!copy) return exitCodeOf(snapshot, false);
  if (others.length > 0) {
    const folders = [copy, ...others]
      .map(({ uri, logsUri }) => displayPath(uri) + (logsUri ? ` with ${displayPath(logsUri)}` : ''))
      .join(', ');
    throw new UsageError(`--list needs one copy, but there are ${others.length + 1}: ${folders}`);
  }
  // A checksum comes last, so the valid snapshot is found before anything is printed.
  const { state } = await withProgress(() =>
    scanCopy(copy, () => ({ add: () => undefined }), { progress: reportReadProgress }),
  );
  for (const doubt of state.doubts) warn(doubt);
  const closed = new AbortController();
  const lines: string[] = [];
  let hasZnodes = false;
  const add = (znode: Znode): void => void lines.push(lineOf(znode, args.format));
  const drain = async (): Promise<void> => {
    hasZnodes ||= lines.length > 0;
    if (lines.length > 0 && !(await print(`${lines.splice(0).join('\n')}\n`))) closed.abort();
  };
  try {
    const listed = await scanCopy(copy, () => ({ add }), { path, drain, signal: closed.signal });
    if (listed.state.snapshot !== state.snapshot)
      throw new UsageError(t('The files changed while they were being read.'));
    await drain();
  } catch (error) {
    if (!closed.signal.aborted) throw error;
  }
  return exitCodeOf(snapshot, hasZnodes);
}

function lineOf({ path, dataBytes, owner: session }: Znode, format: Arguments['format']): string {
  const owner = session === undefined ? undefined : `0x${session.toString(16)}`;
  return format === 'json'
    ? visibleJson({ path, dataBytes, owner })
    : `${visibleText(path)}\t${dataBytes}${owner === undefined ? '' : `\t${owner}`}`;
}
