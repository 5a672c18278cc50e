import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { buildReport } from '../../../server/src/features/report/report.ts';
import { findUnusual } from '../../../server/src/features/unusual/unusual.ts';
import { incidents } from '../../../server/src/findings/list/incidents.ts';
import type { IncidentsAnswer } from '../../../server/src/protocol/incidents.ts';
import { ensemble, type Files } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { dropsOut, logsWith, syslog } from '../../support/recurringDropouts.ts';
import { transactionLog } from '../../support/transactionLog.ts';
import { snapshotIn } from '../allLogs/support.ts';

/** Lists the incidents before and after Unusual has built the tables of all logs. */
async function aroundUnusual(folder: { readonly path: string }): Promise<[IncidentsAnswer, IncidentsAnswer]> {
  const snapshot = await snapshotIn(folder);
  const before = await incidents(snapshot);
  await findUnusual(snapshot, { findings: [] });
  return [before, await incidents(snapshot)];
}

const timeAfter = (ms: number): string => new Date(36_000_000 + ms).toISOString().slice(11, 23);

const withWarnings = (count: number): Files =>
  ensemble({
    1: Array.from({ length: count }, (_, index) => `${timeAfter(20_000 + index)} WARN Plugin: Sink is slow`),
  });

describe('the table of messages', () => {
  it('changes no answer that was complete', async () => {
    const folder = { path: 'samples/recorded/incident' };
    const [withoutTables, snapshot] = [await incidents(await snapshotIn(folder)), await snapshotIn(folder)];
    await findUnusual(snapshot, { findings: [] });
    assert.ok(withoutTables.patterns.length > 0);
    assert.deepEqual(await incidents(snapshot), withoutTables);
  });

  it('gives the patterns the warnings that its search left out', async () => {
    const [before, after] = await aroundUnusual(new LogFolder(withWarnings(30_000)));
    assert.equal(before.patterns[0]?.atLeast, true);
    assert.deepEqual(
      [after.patterns.map(({ count, atLeast }) => [count, atLeast]), after.omissions],
      [[[30_000, undefined]], undefined],
    );
  });

  it('gives the report those warnings too', async () => {
    const { patterns } = await buildReport(await snapshotIn(new LogFolder(withWarnings(12_000))), {});
    assert.deepEqual(
      patterns.map(({ count, atLeast }) => [count, atLeast]),
      [[12_000, undefined]],
    );
  });

  it('is built unasked beside preallocated transaction logs and compressed logs', async () => {
    const lines = Array.from(
      { length: 20_000 },
      (_, index) => [index / 100, `app[7]: ${'served '.repeat(14)}`] as const,
    );
    const folder = new LogFolder({ ...ensemble(), 'zk-1/messages.gz': gzipSync(syslog(lines)) });
    const transaction = '2026-03-02T10:02:00.000Z 0x4 0x1 0x100000001 delete /locks/a';
    folder.write('zk-1/version-2/log.100000001', transactionLog(transaction, 20 << 20));
    const { unusual } = await buildReport(await snapshotIn(folder), {});
    assert.ok((unusual?.records ?? 0) > lines.length);
  });

  it('does not count the warnings twice that a second log repeats', async () => {
    const files = withWarnings(40);
    const copy = `Using config: /etc/zookeeper/zoo.cfg\n${files['zk-1/zookeeper.log']}`;
    const snapshot = await snapshotIn(new LogFolder({ ...files, 'zk-1/zookeeper.out': copy }));
    await findUnusual(snapshot, { findings: [] });
    assert.equal((await incidents(snapshot)).patterns[0]?.count, 40);
  });

  it('gives In common the rare messages of a log that is too dense to search', async () => {
    const starts = [410, 1_130, 1_420, 2_610, 3_050];
    const noise = Array.from(
      { length: 72_000 },
      (_, index) => [Math.floor(index / 20), `proxy[7]: request ${index} ${'served '.repeat(16)}`] as const,
    );
    const job = starts.map((start) => [start - 30, 'archiver[9]: copying the volume'] as const);
    const [before, after] = await aroundUnusual(
      new LogFolder({
        ...logsWith(starts.map(dropsOut), 3_600),
        'zk-1/messages': syslog([...noise, ...job]),
      }),
    );
    assert.deepEqual(before.recurrences[0]?.inCommon, []);
    assert.match(after.recurrences[0]?.inCommon[0]?.words ?? '', /copying the volume.* before all \d/);
  });
});
