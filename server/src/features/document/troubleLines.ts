import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import { weight, weightOf } from '../../log/record.ts';
import type { TroubleLines } from '../../protocol/compactView.ts';
import { recordsInDocument } from './recordsInDocument.ts';

/** About the height of an overview ruler in pixels. Marks that would share a pixel are sent once. */
const MAX_MARKS = 1_000;

/**
 * Finds the errors of an open log, and the warnings that its outline lists. Routine warnings would fill the
 * ruler. Rejects with the signal's reason.
 */
export async function troubleLines(
  source: LineSource,
  dialect: Dialect,
  signal?: AbortSignal,
): Promise<TroubleLines> {
  const trouble: TroubleLines = { errors: [], warnings: [] };
  const add = (lines: number[], line: number): void => {
    const previous = lines.at(-1);
    if (previous === undefined || line - previous >= source.lineCount / MAX_MARKS) lines.push(line);
  };
  for await (const records of recordsInDocument(source, dialect, signal)) {
    for (const record of records) {
      if (weight(record) >= weightOf('ERROR')) add(trouble.errors, record.line);
      else if (weight(record) === weightOf('WARN') && (record.landmark ?? record.troubledEndpoints))
        add(trouble.warnings, record.line);
    }
  }
  return trouble;
}
