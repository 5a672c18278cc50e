// What a correlation waits for, and what it leaves for later in a large folder.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { correlate } from '../../../server/src/features/correlate/correlate.ts';
import {
  finishCorrelation,
  type FinishOptions,
} from '../../../server/src/features/correlate/finishCorrelation.ts';
import { hasOrdinarySize } from '../../../server/src/features/correlate/folderSize.ts';
import { needsSessionSearch } from '../../../server/src/features/correlate/namedSession.ts';
import { prepareCorrelation } from '../../../server/src/features/correlate/rowsBefore.ts';
import type { Correlation, PivotHit } from '../../../server/src/protocol/correlation.ts';
import type { Snapshot } from '../../../server/src/workspace/snapshot.ts';
import { FIRST_SESSION } from '../../support/clientLogs.ts';
import { leaderFails } from '../../support/faults.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { table } from '../../support/table.ts';
import { createWorkspace } from '../../support/workspace.ts';

const MB = 1 << 20;

/** Stands for a folder, of whose logs only the sizes matter. */
const folderOf = (logs: readonly object[], otherLogs: readonly object[] = []): Snapshot =>
  ({ logs, otherLogs }) as unknown as Snapshot;
const small = (count: number): object[] => Array.from({ length: count }, () => ({ size: 0 }));
const transactions = (usedBytes: number): object => ({
  size: 64 * MB,
  decoded: { transactions: { usedBytes: () => Promise.resolve(usedBytes) } },
});

table(
  'a folder is small enough to wait for',
  async (folder: Snapshot) => String(await hasOrdinarySize(folder)),
  [
    ['with 30 MB', folderOf([{ size: 20 * MB }], [{ size: 10 * MB }]), 'true'],
    [
      "not with 40 MB, counting other programs' logs",
      folderOf([{ size: 20 * MB }], [{ size: 20 * MB }]),
      'false',
    ],
    ['with 512 tiny files', folderOf(small(500), small(12)), 'true'],
    ['not with more', folderOf(small(500), small(13)), 'false'],
    ['not with 4 MB that are compressed', folderOf([{ size: 4 * MB, compressed: {} }]), 'false'],
    ["not with 4 MB of tcpmon's data", folderOf([{ size: 4 * MB, decoded: { samples: {} } }]), 'false'],
    ['with a transaction log that is mostly zeros', folderOf([transactions(MB)]), 'true'],
    ['not with a full one', folderOf([transactions(40 * MB)]), 'false'],
  ],
);

const searches = async ([level, text, megabytes = 4_000]: [string, string, number?]): Promise<string> =>
  String(
    await needsSessionSearch(
      { level, text } as PivotHit,
      folderOf([{ size: megabytes * MB, dialect: { catalogue: {} } }]),
    ),
  );

table('the finding of a line needs a search of large logs', searches, [
  ['for a warning about a session', ['WARN', `Close of session ${FIRST_SESSION}`], 'true'],
  ['for an error', ['ERROR', `Failed for sessionid:${FIRST_SESSION}`], 'true'],
  ['for an expiry', ['INFO', `Session id = ${FIRST_SESSION} has expired`], 'true'],
  ['not for an ordinary line', ['INFO', `Committing global session ${FIRST_SESSION}`], 'false'],
  ['not for another number', ['WARN', 'Got zxid 0x100000001'], 'false'],
  ['not in small logs', ['WARN', `Close of session ${FIRST_SESSION}`, 1], 'false'],
]);

/** Lists what an answer has, if it does not wait for everything. */
async function partsOf([options, isPrepared]: [FinishOptions, boolean]): Promise<string> {
  const folder = new LogFolder(leaderFails);
  const snapshot = await createWorkspace(folder).snapshot();
  const around = await correlate(snapshot, { uri: folder.uri('zk-1/zookeeper.log'), line: 5 });
  if (isPrepared) await prepareCorrelation(snapshot);
  const { logs, incident, before, membersPending } = await finishCorrelation(around, snapshot, options);
  const parts = [
    logs.some(({ marked }) => marked) && 'marks',
    incident && !membersPending && 'finding',
    before && 'unusual',
  ];
  return parts.filter(Boolean).join(', ');
}

table('an answer has', partsOf, [
  ['its finding by default', [{}, false], 'marks, finding'],
  ['the unusual lines on request', [{ before: true }, false], 'marks, finding, unusual'],
  ['only its marks, if it waits for nothing', [{ waitsFor: 'nothing', before: true }, false], 'marks'],
  ['its finding without waiting, once that is known', [{ waitsFor: 'nothing' }, true], 'marks, finding'],
]);

it('an answer about a chosen finding has that one, and not that of its moment', async () => {
  const folder = new LogFolder(leaderFails);
  const snapshot = await createWorkspace(folder).snapshot();
  const around = (time: string): Promise<Correlation> =>
    correlate(snapshot, { time: `2026-03-02 ${time}`, provisional: false });
  const { incident: finding } = await finishCorrelation(await around('10:02:05'), snapshot);
  const { incident } = await finishCorrelation(await around('10:04:30'), snapshot, { finding });
  assert.equal(incident?.cause.id, 'disk/full');
});
