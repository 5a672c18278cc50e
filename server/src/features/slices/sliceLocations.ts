import type { Location } from 'vscode-languageserver-types';
import type { LogFile } from '../../files/logFile.ts';
import { cutAround, type SliceRange } from '../../files/slices/sliceCut.ts';
import { readSliceText } from '../../files/slices/sliceText.ts';
import { sliceUri } from '../../protocol/documentUris.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { serverNameOf, sliceTitle } from './sliceTitle.ts';

/** The size of a slice that shows a match. */
const SLICE_BYTES = 256 * 1024;

/**
 * Maps locations in a decoded binary log to locations in slices, the read-only documents that show parts of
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
    const toSlicePosition = ({ character }: { character: number }): { line: number; character: number } => ({
      line: line - sliceRange.fromLine,
      character,
    });
    sliceLocations.push({
      uri,
      range: { start: toSlicePosition(range.start), end: toSlicePosition(range.end) },
    });
  }
  return sliceLocations;
}
