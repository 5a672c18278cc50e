import type { DataCopy } from '../../files/znodes/dataCopy.ts';
import { only } from '../../log/lists.ts';
import type { ClientLog } from '../sessions/clientLogs.ts';
import { pickFromSnapshots } from './collectedData.ts';
import { eachOperationOf, type TransactionHistory } from './transactionHistory.ts';

/** Lists the chroots in a client's connect strings, longest first. An empty one stands for no chroot. */
export function chrootsOf({ events }: Pick<ClientLog, 'events'>): string[] {
  const all = events.flatMap(({ connectString }) =>
    connectString === undefined ? [] : (/\/.+/.exec(connectString)?.[0] ?? ''),
  );
  return [...new Set(all)].sort((a, b) => b.length - a.length);
}

/** Lists the full paths that a client may mean. It also logs some with their chroot. */
export function fullPathsOf(path: string, chroots: readonly string[]): string[] {
  const isFull = chroots.length === 0 || chroots.some((chroot) => `${path}/`.startsWith(`${chroot}/`));
  return [
    ...chroots.filter(Boolean).map((chroot) => (path === '/' ? chroot : chroot + path)),
    ...(isFull ? [path] : []),
  ];
}

/** Finds the only znode whose path ends like this one. Rejects with an I/O error. */
export async function findBySuffix(
  suffix: string,
  transactions: TransactionHistory,
  copies: readonly DataCopy[],
): Promise<string | undefined> {
  const matches = (path: string): boolean => path.endsWith(suffix) && !path.startsWith('/zookeeper/');
  const paths = new Set(await pickFromSnapshots(copies, ({ path }) => (matches(path) ? path : undefined)));
  await eachOperationOf(
    transactions,
    (operation) => {
      if (paths.size > 1) return;
      const hasPath = operation.isCreate || operation.isDelete || operation.isWrite;
      for (const path of hasPath ? [operation.path] : operation.deletedPaths)
        if (matches(path)) paths.add(path);
    },
    () => undefined,
  );
  return only([...paths]);
}
