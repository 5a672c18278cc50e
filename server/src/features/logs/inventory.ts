import type { InventoryAnswer } from '../../protocol/methods.ts';
import { nodeNames } from '../../workspace/nodes/nodeNames.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** Answers `logLens/inventory` with the number of logs of each format, and the number of servers. */
export function inventory({ logs, otherLogs, ensembleIfBuilt }: Snapshot): InventoryAnswer {
  const counts = new Map<string, { id: string; title: string; count: number }>();
  for (const { recognition } of logs) {
    const { id, title } = recognition.format;
    counts.set(id, { id, title, count: (counts.get(id)?.count ?? 0) + 1 });
  }
  const counted = { formats: [...counts.values()], otherLogs: otherLogs.length };
  return ensembleIfBuilt
    ? { ...counted, nodes: ensembleIfBuilt.members.filter(({ node }) => node.logs.length > 0).length }
    : { ...counted, nodes: new Set(nodeNames(logs).values()).size, membersPending: true };
}
