import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog, type LogFile } from '../../server/src/files/logFile.ts';
import { LogReader } from '../../server/src/files/logReader.ts';
import { alreadyRead, readOnce } from '../../server/src/files/passResults.ts';
import { type PassName, passes as allPasses } from '../../server/src/passes/registry.ts';
import { sessionTable } from '../../server/src/passes/sessionTable.ts';
import { textSource } from '../../server/src/reading/source/byteSource.ts';
import { stepsBackIn } from '../../server/src/workspace/clocks/stepsBack.ts';
import { ArchiveFolder } from '../support/archiveFolder.ts';
import { bundle } from '../support/bundles.ts';
import { LogFolder } from '../support/logFolder.ts';

const MESSAGES = [
  ['CommitProcessor:8:LeaderSessionTracker@104', (id: string) => `Committing global session ${id}`],
  [
    'RequestThrottler:QuorumZooKeeperServer@163',
    (id: string) => `Submitting global closeSession request for session ${id}`,
  ],
  [
    'LearnerHandler-/10.255.0.141:41168:LearnerHandler@714',
    () => '******* GOODBYE /10.255.0.141:41168 ********',
  ],
  ['main:QuorumPeerConfig@136', () => 'Reading configuration from: /etc/zookeeper/zoo.cfg'],
  [
    'WorkerReceiver[myid=8]:FastLeaderElection@389',
    (_: string, index: number) =>
      `Notification: my state:LOOKING; n.sid:9, n.state:LOOKING, n.leader:9, n.round:0x${(index % 90).toString(16)}, n.peerEpoch:0x1, n.zxid:0x100000000, message format version:0x2, n.config version:0x0`,
  ],
] as const;

/** Generates ten records per second, with a clock that is set back by three seconds once. */
function generateText(count: number): string {
  const start = Date.UTC(2023, 9, 24, 10, 32, 31, 666);
  return Array.from({ length: count }, (_, index) => {
    const time = new Date(start + index * 100 - (index > count / 2 ? 3_000 : 0)).toISOString();
    const [source, message] = MESSAGES[index % MESSAGES.length] ?? MESSAGES[0];
    const id = `0x${8 + (index % 2)}00001e0e2${index.toString(16).padStart(5, '0')}`;
    return `${time.replace('T', ' ').replace('.', ',').slice(0, 23)} [myid:8] - INFO  [${source}] - ${message(id, index)}\n`;
  }).join('');
}

async function openLog(uri: string, reader: LogReader): Promise<LogFile> {
  const file = await new LogCatalogue(undefined, reader).find(uri);
  assert.ok(isLog(file));
  return file;
}

describe('a pass over a large log gives the same result in a worker as on the calling thread', () => {
  const text = generateText(40_000);
  const reader = new LogReader(bundle('indexer.js'));
  let log: LogFile;
  before(async () => {
    log = await openLog(new LogFolder({ 'zookeeper.log': text }).uri('zookeeper.log'), reader);
  });
  after(() => reader.dispose());

  for (const name of Object.keys(allPasses) as PassName[])
    it(name, async () => {
      assert.ok(log.search, 'it is large');
      const expected = await allPasses[name].read(textSource(text), log.dialect);
      assert.deepEqual(await log.inThread?.(name), expected);
      assert.equal(alreadyRead(log, name), undefined);
      const result = await readOnce(log, name);
      assert.deepEqual(result, expected);
      assert.equal(alreadyRead(log, name), result);
      assert.equal(await readOnce(log, name), result, 'it is not read again');
    });
});

it('a large log in an archive is read in a worker only if it was extracted to disk', async (t) => {
  const text = generateText(60_000);
  const folder = new ArchiveFolder({ 'zookeeper.log.1.gz': gzipSync(text, { level: 1 }) });
  const reader = new LogReader(bundle('indexer.js'));
  const open = async (hasFolder: boolean): Promise<LogFile> => {
    const catalogue = new LogCatalogue(undefined, reader);
    if (hasFolder) catalogue.bundles.store.useFolder(folder.at('extracted'));
    const file = await catalogue.find(folder.entryUri('zookeeper.log.1.gz', 'zookeeper.log.1'));
    assert.ok(isLog(file));
    return file;
  };
  const [onDisk, inMemory] = [await open(true), await open(false)];
  const expected = await allPasses.scanLog.read(textSource(text), onDisk.dialect);
  const { mock } = t.mock.method(reader, 'run');
  assert.deepEqual(await readOnce(inMemory, 'scanLog'), expected);
  assert.equal(mock.callCount(), 0);
  assert.deepEqual(await readOnce(onDisk, 'scanLog'), expected);
  assert.deepEqual(await mock.calls[0]?.result, expected);
  assert.deepEqual(await onDisk.timeIndex(), await inMemory.timeIndex());
  reader.dispose();
});

it('finds messages, clock steps and sessions in a large log', async () => {
  const folder = new LogFolder({ 'zookeeper.log': generateText(40_000) });
  const log = await openLog(folder.uri('zookeeper.log'), new LogReader());
  const { traces } = await readOnce(log, 'serverMessages');
  const kinds = new Set(traces.map(({ kind, side }) => `${kind} ${side}`));
  assert.ok(traces.length > 5_000 && kinds.size > 2, `${traces.length} of ${[...kinds].join()}`);
  assert.equal((await stepsBackIn(log)).steps.length, 1);
  const sessions = await readOnce(log, 'sessions');
  const counts = [sessions.ids.length, sessions.steps.kind.length];
  assert.ok(
    counts.every((count) => count > 15_000),
    counts.join(),
  );
  assert.equal(sessionTable(sessions).get(0x800001e0e200000n)?.steps[0]?.kind, 'created');
});

it('a log that was rewritten after it was opened is read on the calling thread', async () => {
  const folder = new LogFolder({ 'zookeeper.log': generateText(40_000) });
  const reader = new LogReader(bundle('indexer.js'));
  const log = await openLog(folder.uri('zookeeper.log'), reader);
  folder.write('zookeeper.log', generateText(8));
  assert.ok((await readOnce(log, 'serverMessages')).traces.length < 8);
  reader.dispose();
});

it('a search does not wait for running session passes to finish', async () => {
  const text = generateText(160_000);
  const folder = new LogFolder({ 'a/zookeeper.log': text, 'b/zookeeper.log': text });
  const reader = new LogReader(bundle('indexer.js'));
  const first = await openLog(folder.uri('a/zookeeper.log'), reader);
  const second = await openLog(folder.uri('b/zookeeper.log'), reader);
  let done = 0;
  const reading = [first, second].map(async (log) => {
    await log.inThread?.('sessions');
    done++;
  });
  let matches = 0;
  await first.search?.find([Buffer.from('session 0x800001e0e200000')], (lines) => {
    matches += lines.length;
  });
  assert.equal(matches, 1);
  assert.equal(done, 0, 'it takes a tenth of the time');
  await Promise.all(reading);
  reader.dispose();
});
