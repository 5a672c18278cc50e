import { t } from '#translate';
import { canResync, tryFirst } from '../../advice/dataPlan.ts';
import { isServing, periodAt } from '../../facts/cluster.ts';
import type { Message } from '../../facts/messages/messages.ts';
import { fullText } from '../../facts/peers/joinLog.ts';
import { isVersion, lastFullBanner } from '../../facts/setup/banners.ts';
import { standaloneRunOf } from '../../facts/storage/lostWrites.ts';
import { instant } from '../../log/instant.ts';
import { type BugDefinition, lastThrownIn, findMessages, type SearchScope } from './bug.ts';

const LOAD_FAILURE_KINDS = ['database-unreadable', 'start-failed'] as const;
const DEFAULT_BUFFER_BYTES = 0xfffff;

const findLastMessage = async (...search: Parameters<typeof findMessages>): Promise<Message | undefined> =>
  (await findMessages(...search)).at(-1);

/**
 * Finds the error "current epoch is older than the last zxid", if only one server has it. ZOOKEEPER-4269 and
 * ZOOKEEPER-1653 need a process to end within a window of milliseconds. If several servers have the error,
 * their data was restored or copied instead.
 */
async function findOlderEpochError({ cluster, servers, span }: SearchScope): Promise<Message | undefined> {
  const all = [
    ...servers,
    ...cluster.servers.filter(({ node }) => !servers.some((entry) => entry.node === node)),
  ];
  const errors = await findMessages(
    { servers: all, span },
    LOAD_FAILURE_KINDS,
    /is older than the last zxid/,
  );
  const last = errors.at(-1);
  if (!last || errors.some(({ server }) => server !== servers[0])) return undefined;
  // These bugs leave the previous epoch in the file. If the server has used a newer one, the file was
  // replaced.
  const storedEpoch = parseInt(/current epoch, (\w+)/.exec(fullText(last))?.[1] ?? '', 16);
  const hasGoneBack = last.server.periods.some(
    (period) => isServing(period) && period.from < last.at && (period.epoch ?? 0) > storedEpoch,
  );
  return hasGoneBack ? undefined : last;
}

/** Bugs that damage data, or prevent a server from loading it. */
export const dataBugs: readonly BugDefinition[] = [
  {
    id: 'ZOOKEEPER-3056',
    since: ['3.5.3'],
    fixedIn: ['3.5.6', '3.6.0'],
    causes: ['data-damaged/no-snapshot'],
    needsVersion: true,
    isAmbiguous: true,
    summary: () => t('After an upgrade from 3.4, a server that never wrote a snapshot cannot start.'),
    doc: {
      signature: '`No snapshot found, but there are log entries`',
      workaround: 'Copy `version-2`, upgrade to 3.5.7 or later, and set `snapshot.trust.empty=true` there',
    },
    signature: (scope) => findLastMessage(scope, LOAD_FAILURE_KINDS, /No snapshot found, but/),
  },
  {
    id: 'ZOOKEEPER-3863',
    fixedIn: ['3.7.0'],
    causes: ['data-damaged/diverged'],
    needsVersion: true,
    summary: () =>
      t('A server in read-only mode also expires the sessions of clients that use other servers.'),
    doc: {
      signature: '`Expiring session` after `Read-only server started`',
      workaround: 'Resync that server. Until the upgrade, leave `readonlymode.enabled` off',
    },
    signature: async ({ servers, span }) =>
      (await findMessages({ servers, span }, ['session-expired'])).find(
        ({ server, at }) => periodAt(server, at)?.role === 'read-only',
      ),
  },
  {
    id: 'ZOOKEEPER-3644',
    since: ['3.5.6'],
    fixedIn: ['3.5.7', '3.6.0'],
    causes: ['data-damaged/logs-ignored'],
    needsVersion: true,
    summary: () =>
      t('With snapshot.trust.empty, a server without a snapshot does not read its transaction logs.'),
    doc: {
      signature: '`This should only be allowed during upgrading`',
      workaround: 'Copy the data at once, and start the earlier data on 3.5.7 or later',
    },
    signature: async (scope) => (await findMessages(scope, ['snapshot-missing']))[0],
  },
  {
    id: 'ZOOKEEPER-3231',
    fixedIn: ['3.6.0'],
    causes: ['data-damaged/snapshot'],
    summary: () => t('A purge counts damaged snapshots among those to keep, and deletes the valid ones.'),
    doc: {
      signature: 'A purge logs `Removing file` for a snapshot, and a later start finds only damaged ones',
      workaround: 'Purge only after the server has written a valid snapshot again',
    },
    async signature(scope) {
      const damaged = await findMessages(scope, ['snapshot-invalid']);
      // A purge keeps at least three snapshots, so the bug needs at least three damaged ones.
      if (new Set(damaged.map(({ fields }) => fields['path'])).size < 3) return undefined;
      const span = { from: instant(scope.cluster.span?.from ?? 0), to: scope.span.to };
      return findLastMessage({ ...scope, span }, ['file-purged'], /snapshot\.[\da-f]/);
    },
  },
  {
    id: 'ZOOKEEPER-2332',
    fixedIn: ['3.9.3'],
    causes: ['data-damaged/transaction-log'],
    summary: () => t('An empty last transaction log, as after a crash or a full disk, stops every start.'),
    doc: {
      signature: '`EOFException` in `FileHeader.deserialize` while the database loads',
      workaround: 'Move the `log.*` file of 0 bytes aside',
    },
    signature: async (scope) =>
      lastThrownIn(
        await findMessages(scope, LOAD_FAILURE_KINDS, /^EOFException/m),
        /\bFileHeader\.deserialize/,
      ),
  },
  {
    id: 'ZOOKEEPER-4269',
    // 3.4 is not affected: from 3.4.6, it marks an unfinished change with the file updatingEpoch.
    since: ['3.5.0'],
    fixedIn: ['3.5.10', '3.6.3', '3.7.1', '3.8.0'],
    causes: ['epoch/files-disagree'],
    isAmbiguous: true,
    summary: () => t('A server that ends while it replaces its currentEpoch file cannot start again.'),
    doc: {
      signature:
        '`The current epoch, …, is older than the last zxid`, with `currentEpoch.tmp` in `version-2`',
      workaround: 'Copy `version-2`, then rename `currentEpoch.tmp` to `currentEpoch`',
    },
    workaround: (_deployment, _servers, usual) =>
      tryFirst(
        t(
          'If version-2 has a file currentEpoch.tmp with a number in it, it is this bug. Then only rename that file to currentEpoch, restart the server, and skip the repair below.',
        ),
        usual,
      ),
    signature: findOlderEpochError,
  },
  {
    id: 'ZOOKEEPER-1653',
    fixedIn: ['3.4.6'],
    causes: ['epoch/files-disagree'],
    needsVersion: true,
    isAmbiguous: true,
    summary: () => t('A server that ends between writing a snapshot and its epoch cannot start again.'),
    doc: { signature: 'The same line', workaround: 'Sync from a healthy quorum' },
    signature: findOlderEpochError,
  },
  {
    id: 'ZOOKEEPER-4846',
    fixedIn: ['3.8.5', '3.9.4'],
    causes: ['data-damaged/missing-acl'],
    summary: () =>
      t('A znode that is created while a snapshot is written can refer to an ACL that is missing later.'),
    doc: {
      signature:
        '`ACL not available for long` or `Failed to fetch acls`. Before 3.6.0, ZOOKEEPER-3306 has the same effect',
      workaround: 'Sync from a healthy quorum. Without one, try a fixed release on a copy before any restore',
    },
    // The fix repairs the reference as the transaction log is replayed.
    workaround: (deployment, servers, usual) =>
      canResync(deployment, servers)
        ? usual
        : tryFirst(
            t(
              'The data may be intact, so try a fixed release first. Run it standalone on a second copy, where no client or server can reach it. If it serves the znodes to keep, upgrade with the data in place, and skip the repair below.',
            ),
            usual,
          ),
    signature: async (scope) =>
      (await findLastMessage(
        scope,
        [...LOAD_FAILURE_KINDS, 'learner-lost-leader', 'critical-thread-died'],
        /Failed to fetch acls/,
      )) ?? findLastMessage(scope, ['acl-missing']),
  },
  {
    id: 'ZOOKEEPER-2960',
    since: ['3.4.11'],
    fixedIn: ['3.4.12'],
    causes: ['disk/directories-swapped'],
    needsVersion: true,
    summary: () =>
      t('Version 3.4.11, which wrote this data, uses dataDir and dataLogDir the wrong way round.'),
    doc: {
      signature:
        'An ensemble member ran 3.4.11, and its next start fails with `Snapshot directory has log files`',
      workaround: 'Move the files to the right directories',
    },
    // What matters is the version that last wrote the data.
    async signature({ servers: [server], span }) {
      const run = server?.periods.findLast(
        ({ role, from }) => from <= span.from && /^(?:following|leading|observing)$/.test(role),
      );
      return server && run && (await lastFullBanner(server, run.from)).findLast(isVersion);
    },
  },
  {
    id: 'ZOOKEEPER-3496',
    fixedIn: ['3.5.7', '3.6.0'],
    causes: ['packet-too-large/quorum', 'packet-too-large/stored'],
    needsVersion: true,
    isAmbiguous: true,
    summary: () =>
      t('A request within jute.maxbuffer can become a transaction above it, which servers cannot read.'),
    doc: {
      signature: '`Unreasonable length` between servers or on disk, of 1 to 2 MB',
      workaround: 'Raise `-Djute.maxbuffer` on all servers',
    },
    async signature(scope) {
      const errors = await findMessages(scope, [...LOAD_FAILURE_KINDS, 'learner-lost-leader']);
      return errors.findLast((error) => {
        const bytes = Number(/Unreasonable length = (\d+)/.exec(fullText(error))?.[1]);
        // The fix allows twice the limit.
        return bytes > DEFAULT_BUFFER_BYTES && bytes <= 2 * DEFAULT_BUFFER_BYTES;
      });
    },
  },
  {
    id: 'ZOOKEEPER-4925',
    since: ['3.9.3'],
    fixedIn: ['3.9.4'],
    causes: ['data-damaged/diverged'],
    needsVersion: true,
    summary: () =>
      t('A follower that caught up and later leads can leave out transactions when it syncs others.'),
    doc: { signature: 'A digest mismatch. The loss itself is not logged', workaround: 'None' },
    signature: async (scope) =>
      (await findMessages(scope, ['digest-mismatch'])).find((line) => !standaloneRunOf(line)),
  },
];
