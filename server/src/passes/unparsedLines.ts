import type { Dialect } from '../log/format.ts';
import { joinUnparsed, oneUnparsedLine, type UnparsedLines } from '../log/unparsed.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { eachLine } from '../reading/text/lines.ts';

/** The dated lines of a server log that begin no record, by their writer. */
export interface OtherLayouts {
  readonly unparsed?: UnparsedLines | undefined;
  readonly ofOtherProgram?: UnparsedLines | undefined;
}

/** The bytes `[from, to)` of a record that has several lines, and its 0-based first line. */
export interface ContinuedRecord {
  readonly from: number;
  readonly to: number;
  readonly line: number;
}

/** A few lines of a start script, or of a library with its own logger, are usual. */
const MIN_OTHER_LINES = 10;
const MIN_OTHER_SHARE = 0.2;

/** Examines the continuation lines of a log with so many `records`. Rejects with an I/O error. */
export async function findOtherLayouts(
  source: ByteSource,
  dialect: Dialect,
  continued: readonly ContinuedRecord[],
  records: number,
): Promise<OtherLayouts> {
  const found: Record<'server' | 'other', UnparsedLines | undefined> = {
    server: undefined,
    other: undefined,
  };
  for (const { from, to, line: firstLine } of continued) {
    const finder = dialect.headerFinder(firstLine);
    let line = firstLine - 1;
    await eachLine(
      source,
      (bytes, start, end) => {
        line++;
        if (!Number.isNaN(finder.stampAt(bytes, start, end)) || finder.isFromOtherLog?.(bytes, start, end))
          return;
        const writer = dialect.catalogue?.writerOfHeader(bytes.subarray(start, end));
        if (writer) found[writer] = joinUnparsed(found[writer], oneUnparsedLine(line));
      },
      { from, to },
    );
  }
  const count = found.other?.count ?? 0;
  const areMany = count >= Math.max(MIN_OTHER_LINES, MIN_OTHER_SHARE * (records + count));
  return { ...(found.server && { unparsed: found.server }), ...(areMany && { ofOtherProgram: found.other }) };
}
