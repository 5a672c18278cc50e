import { t } from '@vscode/l10n';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { isLog, type LogFile } from '../../files/logFile.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { lineEnd, readBlock } from '../../reading/records/block.ts';
import { readLineByNumber } from '../../reading/records/lineText.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { LineSource } from '../document/view.ts';

/** The number of lines searched upwards for the first line of a record. */
const MAX_ABOVE = 2_000;
/** The number of blocks read to find a line that has moved. */
const MAX_BLOCKS = 64;

/**
 * Updates the line in `params` to its position on disk, since the file may have been rotated or rewritten.
 *
 * `shownIn` returns the lines of an open document. Rejects with {@link CannotAnswer} if the file no longer
 * has the line.
 */
export async function lineOnDisk<Params>(
  snapshot: Snapshot,
  shownIn: (uri: string) => LineSource | undefined,
  params: Params,
  signal?: AbortSignal,
): Promise<Params> {
  const { uri, line } = (params ?? {}) as { uri?: unknown; line?: unknown };
  if (typeof uri !== 'string' || !uri.startsWith('file:') || !Number.isInteger(line)) return params;
  const place = Number(line);
  const source = shownIn(uri);
  const [shown] = source?.lines(place, place + 1) ?? [];
  if (!source || shown === undefined) return params;
  const log = snapshot.findAny(uri);
  if (!log || !isLog(log) || log.decoded || log.quoted) return params;
  const timeIndex = await log.timeIndex(signal ? { signal } : {});
  const lineInFile = await log.read((bytes) => readLineByNumber(bytes, timeIndex, place));
  // Editors show an empty line after the final line break.
  if ((lineInFile ?? '') === shown) return params;
  const moved = await findMovedLine(log, timeIndex, source, place, signal);
  if (moved !== undefined) return { ...params, line: moved };
  throw new CannotAnswer(
    t(
      '{0} has changed on disk, and line {1} is no longer the line shown in the editor. Reload the file and try again, or correlate around a time.',
      snapshot.nameOf(uri),
      place + 1,
    ),
  );
}

/**
 * Finds the nearest line in the file with the text shown at `line`, by searching for the first line of its
 * record.
 */
async function findMovedLine(
  log: LogFile,
  timeIndex: TimeIndex,
  shown: LineSource,
  line: number,
  signal?: AbortSignal,
): Promise<number | undefined> {
  const head = headAbove(log, shown, line);
  if (!head) return undefined;
  const { stamp, text } = head;
  const mayContain = (min: number, max: number): boolean => min <= stamp && stamp <= max;
  let nearest: number | undefined;
  let remaining = MAX_BLOCKS;
  for (const index of blocksWhere(timeIndex, mayContain)) {
    signal?.throwIfAborted();
    if (remaining-- === 0) break;
    const block = await log.read((source) => readBlock(source, log.dialect, timeIndex, index));
    block.stamps.forEach((other, at) => {
      const start = block.starts[at] ?? 0;
      if (other !== stamp) return;
      if (decoder.decode(block.bytes.subarray(start, lineEnd(block.bytes, start))) !== text) return;
      const place = block.firstLine + (block.headerLines[at] ?? 0) + line - head.line;
      if (nearest === undefined || Math.abs(place - line) < Math.abs(nearest - line)) nearest = place;
    });
  }
  return nearest;
}

function headAbove(
  { dialect }: LogFile,
  shown: LineSource,
  line: number,
): { line: number; stamp: number; text: string } | undefined {
  const from = Math.max(0, line - MAX_ABOVE);
  const lines = shown.lines(from, line + 1);
  for (let at = lines.length - 1; at >= 0; at--) {
    const text = lines[at] ?? '';
    const bytes = encoder.encode(text);
    const stamp = dialect.headerFinder(from + at).stampAt(bytes, 0, bytes.length);
    if (Number.isFinite(stamp)) return { line: from + at, stamp, text };
  }
  return undefined;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
