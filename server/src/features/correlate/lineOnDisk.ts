import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { isLog, type LogFile } from '../../files/logFile.ts';
import { withPlainSpaces } from '../../log/copiedText.ts';
import type { LineSource } from '../../log/lineSource.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import { readBlock } from '../../reading/records/block.ts';
import { readLineByNumber } from '../../reading/records/lineText.ts';
import { lineEnd } from '../../reading/text/lines.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The number of lines searched upwards for the first line of a record. */
const MAX_LINES_ABOVE = 2_000;
/** The number of blocks read to find a line that has moved. */
const MAX_BLOCKS = 64;

/**
 * Updates the line in `params` to its position on disk, since the file may have been rotated or rewritten.
 *
 * `openDocument` returns the lines of an open document. Rejects with {@link CannotAnswer} if the file no
 * longer has the line.
 */
export async function withLineOnDisk<Params>(
  snapshot: Snapshot,
  openDocument: (uri: string) => LineSource | undefined,
  params: Params,
  signal?: AbortSignal,
): Promise<Params> {
  const { uri, line } = (params ?? {}) as { uri?: unknown; line?: unknown };
  if (typeof uri !== 'string' || !uri.startsWith('file:') || !Number.isInteger(line)) return params;
  const lineNumber = Number(line);
  const source = openDocument(uri);
  const [lineInEditor] = source?.lines(lineNumber, lineNumber + 1) ?? [];
  if (!source || lineInEditor === undefined) return params;
  const log = snapshot.findAny(uri);
  // These logs are not read as they are on disk.
  if (!log || !isLog(log) || log.decoded || log.quoted || log.recognition.isRestored) return params;
  const timeIndex = await log.timeIndex(signal ? { signal } : {});
  const lineInFile = await log.read((bytes) => readLineByNumber(bytes, timeIndex, lineNumber));
  // Editors show an empty line after the final line break.
  if (isShownAs(lineInFile ?? '', lineInEditor)) return params;
  const movedLine = await findMovedLine(log, timeIndex, source, lineNumber, signal);
  if (movedLine !== undefined) return { ...params, line: movedLine };
  throw new CannotAnswer(
    t(
      '{0} has changed on disk, and line {1} is no longer the line shown in the editor. Reload the file and try again, or correlate around a time.',
      snapshot.nameOf(uri),
      lineNumber + 1,
    ),
  );
}

/** Whether an editor shows a line of the file as this text. It may have used another encoding, such as GBK. */
function isShownAs(lineInFile: string, text: string): boolean {
  const line = withPlainSpaces(lineInFile);
  // An editor ends the line at a lone carriage return.
  return [line, line.split('\r', 1)[0] ?? ''].some((part) => inAnyEncoding(part) === inAnyEncoding(text));
}

/** After the first other character than ASCII, keeps only digits and punctuation, because GBK reuses the letters' bytes. */
function inAnyEncoding(text: string): string {
  const start = text.search(/\P{ASCII}/u);
  return start < 0 ? text : text.slice(0, start) + text.slice(start).replaceAll(/[^ -?]/g, '');
}

/**
 * Finds the nearest line in the file with the text shown at `line`, by searching for the first line of its
 * record.
 */
async function findMovedLine(
  log: LogFile,
  timeIndex: TimeIndex,
  document: LineSource,
  line: number,
  signal?: AbortSignal,
): Promise<number | undefined> {
  const recordStart = findRecordStart(log, document, line);
  if (!recordStart) return undefined;
  const { stamp, text } = recordStart;
  const mayContain = (min: number, max: number): boolean => min <= stamp && stamp <= max;
  let nearest: number | undefined;
  let remaining = MAX_BLOCKS;
  for (const index of blocksWhere(timeIndex, mayContain)) {
    signal?.throwIfAborted();
    if (remaining-- === 0) break;
    const block = await log.read((source) => readBlock(source, log.dialect, timeIndex, index));
    block.stamps.forEach((other, position) => {
      const start = block.starts[position] ?? 0;
      if (other !== stamp) return;
      const header = decoder.decode(block.bytes.subarray(start, lineEnd(block.bytes, start)));
      if (!isShownAs(header, text)) return;
      const candidate = block.firstLine + (block.headerLines[position] ?? 0) + line - recordStart.line;
      if (nearest === undefined || Math.abs(candidate - line) < Math.abs(nearest - line)) nearest = candidate;
    });
  }
  return nearest;
}

function findRecordStart(
  { dialect }: LogFile,
  document: LineSource,
  line: number,
): { line: number; stamp: number; text: string } | undefined {
  const from = Math.max(0, line - MAX_LINES_ABOVE);
  const lines = document.lines(from, line + 1);
  for (let position = lines.length - 1; position >= 0; position--) {
    const text = lines[position] ?? '';
    const bytes = encoder.encode(text);
    const stamp = dialect.headerFinder(from + position).stampAt(bytes, 0, bytes.length);
    if (Number.isFinite(stamp)) return { line: from + position, stamp, text };
  }
  return undefined;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
