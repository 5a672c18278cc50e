import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, renameSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog, type LogFile } from '../../server/src/files/logFile.ts';
import { LogReader } from '../../server/src/files/logReader.ts';
import { type ScannedLog, scanLog } from '../../server/src/passes/scanLog.ts';
import { textSource } from '../../server/src/reading/source/byteSource.ts';
import { type LogFacts, factsInWholeLog } from '../../server/src/workspace/nodes/logFacts.ts';
import { oneOf, seeded } from '../log/random.ts';
import { bundle } from '../support/bundles.ts';
import { bytesRead, cannotCountBytes } from '../support/bytesRead.ts';
import { countedLog } from '../support/countedLog.ts';
import { LogFolder } from '../support/logFolder.ts';

const PEER = 'QuorumPeer[myid=8](plain=10.255.0.141:2181)(secure=disabled)';
const ROLE_CHANGES = [
  ['main:QuorumPeerConfig', 'Reading configuration from: /etc/zookeeper/zoo.cfg'],
  ['main:Environment', 'Server environment:java.version=17.0.15'],
  [`${PEER}:QuorumPeer`, 'LOOKING'],
  [`${PEER}:QuorumPeer`, 'FOLLOWING'],
  [`${PEER}:QuorumPeer`, 'LEADING'],
  [`${PEER}:Follower`, 'Exception when following the leader'],
  [`${PEER}:QuorumPeer`, 'Peer state changed: following - broadcast'],
  ['RecvWorker:9:QuorumCnxManager$RecvWorker', 'Connection broken for id 9, my id = 8, error = '],
] as const;

/** Generates log lines a third of a second apart. One in `oneIn` is a role change. */
function linesOf(seed: number, count: number, oneIn: number, lineEnd = '\n'): string {
  const random = seeded(seed);
  const start = Date.UTC(2023, 9, 24, 10, 32, seed);
  return Array.from({ length: count }, (_, index) => {
    const [source, message] =
      random() * oneIn < 1
        ? oneOf(random, ROLE_CHANGES)
        : [
            'SyncThread:8:FileTxnLog',
            `fsync-ing took ${index} ms ${'x'.repeat(index % 90)}${index % 50 === 0 ? ' - broadcast' : ''}`,
          ];
    const time = new Date(start + index * 333).toISOString().replace('T', ' ').replace('.', ',').slice(0, 23);
    return `${time} [myid:8] - WARN  [${source}@1] - ${message}${lineEnd}`;
  }).join('');
}

const logAt = async (uri: string, reader: LogReader): Promise<LogFile> => {
  const file = await new LogCatalogue(undefined, reader).find(uri);
  assert.ok(isLog(file));
  return file;
};

/** Reads the facts without threads, from the first byte to the last. */
const factsWithoutThreads = async (uri: string): Promise<LogFacts> =>
  factsInWholeLog(await logAt(uri, new LogReader()));

/** The size in bytes of a bundle and of the shared chunks that it loads. */
function codeBytes(entry: string): number {
  const paths = new Set([entry]);
  for (const path of paths)
    for (const [name] of readFileSync(path, 'latin1').matchAll(/(?<=require\("\.\/)shared-\w+\.js/g))
      paths.add(join(dirname(entry), name));
  return [...paths].reduce((sum, path) => sum + statSync(path).size, 0);
}

describe('the server facts of a large log', () => {
  for (const lineEnd of ['\n', '\r\n'])
    it(`are the same when the scan resumes from its last line, with line ending ${JSON.stringify(lineEnd)}`, async () => {
      const text = linesOf(1, 20_000, 20, lineEnd).slice(0, -5);
      const folder = new LogFolder({ 'zookeeper.log': text });
      const { dialect } = await logAt(folder.uri('zookeeper.log'), new LogReader());
      const fullScan = await scanLog.read(textSource(text), dialect);
      const { changes, lost } = fullScan.roles;
      assert.ok(changes.length > 100 && lost.serverIds.length > 30);
      assert.ok(changes.some(({ after }) => after !== undefined));
      let previousScan: ScannedLog | undefined;
      for (const end of [70_001, 900_000]) {
        previousScan = await scanLog.read(textSource(text.slice(0, end)), dialect, {}, previousScan);
        assert.deepEqual(await scanLog.read(textSource(text), dialect, {}, previousScan), fullScan, `${end}`);
      }
      const other = textSource(`${text.slice(0, 5_000)}${linesOf(2, 8_000, 100, lineEnd)}`);
      assert.deepEqual(
        await scanLog.read(other, dialect, {}, previousScan),
        await scanLog.read(other, dialect),
        'another log with the same beginning is read from the start',
      );
    });

  it('are the same when worker threads read them, and the main thread reads almost nothing', async () => {
    const folder = new LogFolder({ 'zookeeper.log': linesOf(2, 70_000, 2_000) });
    const reader = new LogReader(bundle('indexer.js'));
    const log = await logAt(folder.uri('zookeeper.log'), reader);
    const counted = countedLog(log);
    const facts = await factsInWholeLog(counted.log);
    assert.deepEqual(facts, await factsWithoutThreads(folder.uri('zookeeper.log')));
    const counts = [facts.roleChanges.length, facts.lost.serverIds.length, facts.facts.length];
    assert.ok(
      counts.every((count) => count > 1),
      counts.join(),
    );
    assert.ok(log.size > 8e6 && counted.read() < 1e5, `${counted.read()} of ${log.size}`);
    reader.dispose();
  });

  it(
    'are updated after the log grows or is renamed, with only a checksum of its earlier part',
    { skip: cannotCountBytes },
    async () => {
      const folder = new LogFolder({ 'zookeeper.log': linesOf(3, 110_000, 40_000).slice(0, -30) });
      const [path, uri] = [folder.at('zookeeper.log'), folder.uri('zookeeper.log')];
      const reader = new LogReader(bundle('indexer.js'));
      const first = await bytesRead(async () => factsInWholeLog(await logAt(uri, reader)));
      assert.ok(first > statSync(path).size);
      // The first appended line continues the truncated last line.
      appendFileSync(path, `${linesOf(4, 1, 1)}${linesOf(5, 300, 3)}`);
      let facts: LogFacts | undefined;
      const bytesAfterGrowth = await bytesRead(
        async () => (facts = await factsInWholeLog(await logAt(uri, reader))),
      );
      assert.deepEqual(facts, await factsWithoutThreads(uri));
      assert.ok(bytesAfterGrowth - statSync(path).size < 4e6, `${bytesAfterGrowth} bytes`);
      renameSync(path, folder.at('zookeeper.log.1'));
      const rotated = folder.uri('zookeeper.log.1');
      // A new thread reads its own code, which counts as bytes read. Stop the threads so that a new one is
      // sure to start, and subtract the size of the code.
      reader.dispose();
      const bytesAfterRename = await bytesRead(async () => factsInWholeLog(await logAt(rotated, reader)));
      const logBytes = bytesAfterRename - codeBytes(bundle('indexer.js'));
      assert.ok(logBytes - statSync(folder.at('zookeeper.log.1')).size < 2_855_000, `${logBytes} bytes`);
      assert.deepEqual(
        await factsInWholeLog(await logAt(rotated, reader)),
        await factsWithoutThreads(rotated),
      );
      reader.dispose();
    },
  );
});
