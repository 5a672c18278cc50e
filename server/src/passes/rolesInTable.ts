import type { Dialect } from '../log/format.ts';
import { weightOf } from '../log/record.ts';
import type { TableRow } from './scanTable.ts';
import { MissingLineDetector } from './missingLines.ts';
import type { ProcessBoundary } from './processStart.ts';
import { type CollectedRoleChanges, RoleChangeCollector } from './roleChangeCollector.ts';

/** The role changes in a whole log. */
export interface RolesInTable extends CollectedRoleChanges {
  /** Whether the log was evidently filtered. */
  readonly hasMissingLines: boolean;
  /** Whether any of the server's own messages is below WARN. */
  readonly hasInfoLines: boolean;
}

/**
 * Derives the role changes of a server from the rows of its scan table, given in file order.
 * `boundaries` has the boundary of each process start, by its byte offset.
 */
export function rolesInTable(
  rows: readonly TableRow[],
  boundaries: ReadonlyMap<number, ProcessBoundary>,
  { servers }: Dialect,
): RolesInTable {
  const collector = new RoleChangeCollector();
  const missingLines = new MissingLineDetector();
  for (const row of rows) {
    const change = servers?.roleChange(row);
    const { stamp, line, byteOffset: offset } = row;
    if (change) collector.add({ change, stamp, line, offset, after: undefined, ...boundaries.get(offset) });
    missingLines.add(change, stamp);
  }
  const hasInfoLines = rows.some(({ level }) => weightOf(level) < weightOf('WARN'));
  return { ...collector.finish(), hasMissingLines: missingLines.hasMissingLines, hasInfoLines };
}
