import { countedLines } from '../../facts/messages/countedLines.ts';
import { COUNTED, countedId, textOf } from '../../facts/messages/countedMessages.ts';
import type { LogFile } from '../../files/logFile.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The records behind one row of the counted log lines. */
export interface CountedRecords {
  areIn(log: LogFile): boolean;
  /** Returns texts of which each record has one. Empty if they are not known. */
  textsIn(log: LogFile): readonly string[];
  has(log: LogFile, record: LogRecord): boolean;
}

/** Selects the records with the id of a row. Those of servers include what a limit kept out of the count. */
export async function countedRecords(id: string, snapshot: Snapshot): Promise<CountedRecords> {
  const message = COUNTED.find((counted) => counted.id === id.split('/')[0]);
  if (message && 'columns' in message) {
    const { columns, isException, variantOf } = message;
    return {
      areIn: ({ dialect }) => dialect.catalogue !== undefined,
      textsIn: ({ dialect }) => dialect.catalogue?.textsOf(columns).map(({ text }) => text) ?? [],
      has: (_log, record) =>
        columns.some((name) => (isException ? textOf(record).includes(name) : name === record.kind)) &&
        countedId(message, variantOf?.(record)) === id,
    };
  }
  const byUri = new Map<string, Set<number>>();
  if (message)
    for (const part of await snapshot.ensembles())
      for await (const { lines } of countedLines(message, (await findIncidents(part)).cluster))
        for (const { uri, line, variant } of lines)
          if (countedId(message, variant) === id)
            byUri.set(uri, (byUri.get(uri) ?? new Set<number>()).add(line));
  return {
    areIn: ({ uri }) => byUri.has(uri),
    textsIn: () => [],
    has: ({ uri }, record) => hasLineIn(byUri.get(uri), record),
  };
}

export function hasLineIn(lines: ReadonlySet<number> | undefined, { line, endLine }: LogRecord): boolean {
  for (let at = line; lines && at <= endLine; at++) if (lines.has(at)) return true;
  return false;
}
