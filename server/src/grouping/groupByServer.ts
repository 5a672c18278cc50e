import { assignFiles, type ServerFile } from './assignFiles.ts';
import { configuredHosts, type Group, groupLogs, type LogWithFacts } from './groups.ts';
import { joinGroups } from './joinGroups.ts';
import { correctWrongIds } from './wrongIds.ts';

/** The facts of logs and files, as plain data that can be sent to a thread. */
export interface GroupingInput {
  readonly logs: readonly LogWithFacts[];
  readonly files: readonly ServerFile[];
}

export interface GroupingResult {
  readonly groups: readonly Group[];
  /** Ids of all servers that a configuration names. */
  readonly configured: readonly number[];
  /** Files that belong to no single server. */
  readonly unowned: readonly ServerFile[];
}

/** Groups the logs and files that belong to the same server. */
export function groupByServer({ logs, files }: GroupingInput): GroupingResult {
  const hosts = configuredHosts([...files, ...logs].flatMap(({ facts }) => facts));
  const byFolder = groupLogs(logs);
  // Files are assigned before and after groups are joined: a file may provide the id by which two groups are
  // joined, and another file may match only the joined group.
  const unassigned = assignFiles(byFolder, files);
  correctWrongIds(byFolder);
  const groups = joinGroups(byFolder, hosts);
  return { groups, configured: [...hosts.keys()], unowned: assignFiles(groups, unassigned) };
}
