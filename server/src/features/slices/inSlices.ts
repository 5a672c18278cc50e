import type { Location } from 'vscode-languageserver-types';
import type { LogFile } from '../../files/logFile.ts';
import { cutAround, type SliceRange } from '../../files/slices/sliceCut.ts';
import { readSliceText } from '../../files/slices/sliceText.ts';
import { sliceUri } from '../../protocol/documentUris.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { serverNameOf, titleOf } from './sliceTitle.ts';

/** The size of a slice that shows a match. */
const SLICE_BYTES = 256 * 1024;

/**
 * Maps places in a decoded binary log to slices of its text, because an editor can show only those. `places`
 * must be in line order. Rejects with an I/O error or the signal's reason.
 */
export async function inSlices(
  log: LogFile,
  places: readonly Location[],
  control: TaskControl = {},
  snapshot?: Snapshot,
): Promise<Location[]> {
  const timeIndex = await log.timeIndex(control);
  const moved: Location[] = [];
  let stretch: SliceRange = { fromByte: 0, toByte: 0, fromLine: 0, toLine: 0 };
  let uri = '';
  for (const { range } of places) {
    const { line } = range.start;
    if (line >= stretch.toLine) {
      stretch = await log.read((source) =>
        cutAround(source, timeIndex, { line, bytes: SLICE_BYTES, lead: 0 }, control.signal),
      );
      const { sum } = await log.read((source) => readSliceText(source, stretch, control.signal));
      const slice = { source: log.uri, ...stretch, sum };
      uri = sliceUri(
        slice,
        titleOf(slice, { whole: false, decoded: true, server: serverNameOf(log, snapshot) }),
      );
    }
    const within = ({ character }: { character: number }): { line: number; character: number } => ({
      line: line - stretch.fromLine,
      character,
    });
    moved.push({ uri, range: { start: within(range.start), end: within(range.end) } });
  }
  return moved;
}
