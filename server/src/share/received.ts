// Opens the new files as their recipient will: with no settings, and nothing beside them.
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { uriOfFile } from '../files/fileUris.ts';
import { parseBundleUri } from '../protocol/documentUris.ts';
import { bytesOfBlocks } from '../reading/records/block.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import { asHtml } from '../output/html.ts';
import type { ReportSubject } from '../protocol/report.ts';
import { CannotAnswer } from '../correlation/pivot.ts';
import { filesByName } from '../workspace/places.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { Workspace } from '../workspace/workspace.ts';
import { withChecksum } from '../features/report/checksum.ts';
import { reportPageOf } from '../features/report/page.ts';
import { buildReport } from '../features/report/report.ts';
import { LeftoverSearch } from './names/leftovers.ts';
import type { StandIns } from './names/standIns.ts';
import type { ZipContent } from './writeZip.ts';

/** Opens a zip, and not the folder that it was made from, because the two may be read differently. */
export function openReceived(zipPath: string, { signal }: TaskControl): Promise<Snapshot> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.catalogue.bundles.store.useFolder(dirname(zipPath));
  workspace.update({ openBundles: [uriOfFile(zipPath)], includesNeighbours: false });
  return workspace.snapshot(undefined, signal);
}

/** Returns the report for a recipient without Log Lens. Undefined if there is nothing to report. */
export async function reportOn(
  received: Snapshot,
  about: ReportSubject,
  control: TaskControl,
): Promise<string | undefined> {
  try {
    const report = await buildReport(received, about, control);
    const pathOf = (uri: string): string => parseBundleUri(uri)?.inside.join('/') ?? '';
    const files = [...filesByName(received).values()];
    return withChecksum(asHtml(reportPageOf(report, pathOf, files)), 'markup');
  } catch (error) {
    if (error instanceof CannotAnswer) return undefined;
    throw error;
  }
}

/** Searches the files, their paths and the packets of captures. Rejects with {@link CannotAnswer} at the first hit. */
export async function checkForLeftovers(
  { folder, paths }: ZipContent,
  received: Snapshot,
  standIns: StandIns,
  { signal }: TaskControl,
): Promise<void> {
  const search = new LeftoverSearch(standIns);
  const captures = new Map(
    received.logs
      .filter(({ decoded }) => decoded)
      .map((log) => [parseBundleUri(log.uri)?.inside.at(-1), log]),
  );
  for (const path of paths) {
    const file = join(folder, path);
    const log = captures.get(path);
    search.checkText(path, path);
    if (!log) {
      for await (const text of wholeLines(createReadStream(file, { encoding: 'utf8', signal })))
        search.checkText(text, path);
      continue;
    }
    search.checkBinary(await readFile(file, { signal }), path);
    const timeIndex = await log.timeIndex({ signal });
    for (let block = 0; block < timeIndex.count; block++) {
      const from = timeIndex.offsets[block] ?? 0;
      const packets = await log.read((source) => bytesAt(source, from, bytesOfBlocks(timeIndex, block)));
      search.checkAddresses(packets.toString(), path);
    }
  }
}

async function* wholeLines(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = '';
  for await (const chunk of chunks) {
    const end = chunk.lastIndexOf('\n') + 1;
    if (end > 0) yield rest + chunk.slice(0, end);
    rest = (end > 0 ? '' : rest) + chunk.slice(end);
  }
  yield rest;
}
