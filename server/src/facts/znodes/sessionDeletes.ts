import type { Cluster } from '../cluster.ts';
import { diagnosedHistory, eachOperationOf, eventOf, type ZnodeEvent } from './transactionHistory.ts';

const MAX_LISTED = 10;

export interface SessionDeletes {
  readonly count: number;
  /** In time order. A recursive deletion ends with its root. */
  readonly latest: readonly (ZnodeEvent & { readonly path: string })[];
}

/** Finds the znodes that a session deleted, except those that it had created itself. Rejects with an I/O error. */
export async function deletesOfSession(id: bigint, cluster: Cluster): Promise<SessionDeletes> {
  const created = new Set<string>();
  const latest: SessionDeletes['latest'][number][] = [];
  let count = 0;
  await eachOperationOf(
    await diagnosedHistory(cluster),
    (operation, log) => {
      if ((!operation.isCreate && !operation.isDelete) || operation.session !== id) return;
      const { path } = operation;
      if (operation.isCreate) created.add(path);
      else if (!created.delete(path)) {
        count++;
        if (latest.push({ ...eventOf(operation, log), path }) > MAX_LISTED) latest.shift();
      }
    },
    () => undefined,
  );
  return { count, latest };
}
