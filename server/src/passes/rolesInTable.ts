import type { Dialect } from '../log/format.ts';
import type { Stamp } from '../log/instant.ts';
import { weightOf } from '../log/record.ts';
import type { TableRow } from './messageTable.ts';
import { MissingLineDetector } from './missingLines.ts';
import { type CollectedRoleChanges, RoleChangeCollector } from './roleChangeCollector.ts';

/** The role changes in a whole log. */
export interface RolesInTable extends CollectedRoleChanges {
  /** Whether the log was evidently filtered. */
  readonly hasMissingLines: boolean;
  /** Whether any of the server's own messages is below WARN. */
  readonly hasInfoLines: boolean;
}

/**
 * Derives the role changes of a server from the rows of its message table, given in file order.
 * `stampsBefore` maps the byte offset of each process start to the last timestamp before it.
 */
export function rolesInTable(
  rows: readonly TableRow[],
  stampsBefore: ReadonlyMap<number, Stamp | undefined>,
  { servers }: Dialect,
): RolesInTable {
  const collector = new RoleChangeCollector();
  const missingLines = new MissingLineDetector();
  for (const row of rows) {
    const change = servers?.roleChange(row);
    const { stamp, line, byteOffset: offset } = row;
    if (change) collector.add({ change, stamp, line, offset, after: stampsBefore.get(offset) });
    missingLines.add(change, stamp);
  }
  const hasInfoLines = rows.some(({ level }) => weightOf(level) < weightOf('WARN'));
  return { ...collector.finish(), hasMissingLines: missingLines.hasMissingLines, hasInfoLines };
}
