import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, describe, it } from 'node:test';
import { isLog, type LogFile } from '../../server/src/files/logFile.ts';
import { LogReader } from '../../server/src/files/logReader.ts';
import { openLogFile } from '../../server/src/files/openLogFile.ts';
import { readWhole } from '../../server/src/files/readWhole.ts';
import { generateLog } from '../reading/generatedLog.ts';
import { bundle } from '../support/bundles.ts';
import { LogFolder } from '../support/logFolder.ts';

const readers: LogReader[] = [];
after(() => readers.forEach((reader) => reader.dispose()));

const folder = new LogFolder({ 'zookeeper.log': '' });
writeFileSync(folder.at('zookeeper.log'), generateLog({ seed: 91, records: 60_000 }).bytes);

/** Opens the log as a freshly started language server would. */
async function openUnreadLog(): Promise<LogFile & { readonly search: NonNullable<LogFile['search']> }> {
  const reader = new LogReader(bundle('indexer.js'));
  readers.push(reader);
  const log = await openLogFile(folder.uri('zookeeper.log'), reader);
  if (!isLog(log) || !log.search) return assert.fail('a large log');
  return { ...log, search: log.search };
}

describe('reading a large log in full', () => {
  it('indexes ids in the same pass that builds the time index', async () => {
    const log = await openUnreadLog();
    const reported: number[] = [];
    await readWhole(log, { progress: (bytes) => reported.push(bytes) }, { ids: true });
    assert.ok(log.timeIndexIfBuilt?.());
    assert.ok(await log.search.knownIds());
    assert.equal(reported.at(-1), log.size);
    assert.deepEqual(
      reported,
      reported.toSorted((a, b) => a - b),
      'progress never restarts',
    );
  });

  it('builds only the time index if ids are not requested', async () => {
    const [log, other] = [await openUnreadLog(), await openUnreadLog()];
    await readWhole(log, {}, { ids: false });
    assert.equal(await log.search.knownIds(), undefined);
    await readWhole(other, {}, { ids: true });
    assert.deepEqual(log.timeIndexIfBuilt?.(), other.timeIndexIfBuilt?.());
  });

  it('leaves ids to a later search if the log is already indexed', async () => {
    const log = await openUnreadLog();
    await log.timeIndex();
    await readWhole(log, {}, { ids: true });
    assert.equal(await log.search.knownIds(), undefined);
  });
});
