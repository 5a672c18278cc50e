import type { Location, Range } from 'vscode-languageserver-types';
import { isLog, type LogFile, orGenericLog } from '../../files/logFile.ts';
import { cutAround, type SliceRange } from '../../files/slices/sliceCut.ts';
import { readSliceText } from '../../files/slices/sliceText.ts';
import { parseSliceUri, sliceUri } from '../../protocol/documentUris.ts';
import { MAX_DOCUMENT_BYTES } from '../../protocol/units.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { serverNameOf, sliceTitle } from './sliceTitle.ts';

/** The size of a slice that shows a match. */
const SLICE_BYTES = 256 * 1024;

/**
 * Moves the locations in logs that VS Code hides from extensions into slices. If the request came from a slice,
 * `fromUri`, that keeps its own lines. Rejects like {@link toSliceLocations}.
 */
export async function withLargeLogsSliced(
  locations: readonly Location[],
  fromUri: string,
  { catalogue, snapshots }: Workspace,
  control: TaskControl,
): Promise<Location[]> {
  const { source, fromLine = 0, toLine = 0 } = parseSliceUri(fromUri) ?? {};
  const isInOwnSlice = ({ uri, range: { start } }: Location): boolean =>
    uri === source && fromLine <= start.line && start.line < toLine;
  const lists: Location[][] = [];
  for (const [uri, inLog] of Map.groupBy(locations, (location) => location.uri)) {
    const log = parseSliceUri(uri) ? undefined : orGenericLog(await catalogue.find(uri));
    if (!log || !isLog(log) || log.size <= MAX_DOCUMENT_BYTES) {
      lists.push(inLog);
      continue;
    }
    const others = inLog
      .filter((location) => !isInOwnSlice(location))
      .sort((a, b) => a.range.start.line - b.range.start.line);
    lists.push(
      inLog.filter(isInOwnSlice).map(({ range }) => inSlice(fromUri, fromLine, range)),
      await toSliceLocations(log, others, control, snapshots.latest),
    );
  }
  return lists.flat();
}

const inSlice = (uri: string, fromLine: number, { start, end }: Range): Location => ({
  uri,
  range: { start: { ...start, line: start.line - fromLine }, end: { ...end, line: start.line - fromLine } },
});

/**
 * Maps locations in a large or decoded log to locations in slices, the read-only documents that show parts of
 * its text. An editor cannot show the file itself. `locations` must be in line order. Rejects with an I/O
 * error or the signal's reason.
 */
export async function toSliceLocations(
  log: LogFile,
  locations: readonly Location[],
  control: TaskControl = {},
  snapshot?: Snapshot,
): Promise<Location[]> {
  const timeIndex = await log.timeIndex(control);
  const sliceLocations: Location[] = [];
  let sliceRange: SliceRange = { fromByte: 0, toByte: 0, fromLine: 0, toLine: 0 };
  let uri = '';
  for (const { range } of locations) {
    const { line } = range.start;
    if (line >= sliceRange.toLine) {
      sliceRange = await log.read((source) =>
        cutAround(source, timeIndex, { line, bytes: SLICE_BYTES, lead: 0 }, control.signal),
      );
      const { sum } = await log.read((source) => readSliceText(source, sliceRange, control.signal));
      const slice = { source: log.uri, ...sliceRange, sum };
      uri = sliceUri(slice, sliceTitle(slice, log, timeIndex, serverNameOf(log, snapshot)));
    }
    sliceLocations.push(inSlice(uri, sliceRange.fromLine, range));
  }
  return sliceLocations;
}
