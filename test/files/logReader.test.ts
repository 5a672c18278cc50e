import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog, type LogFile } from '../../server/src/files/logFile.ts';
import { LogReader } from '../../server/src/files/logReader.ts';
import { generateLog } from '../reading/generatedLog.ts';
import { bundle } from '../support/bundles.ts';
import { LogFolder } from '../support/logFolder.ts';

/** About 700 KB. */
const TEXT = Buffer.from(generateLog({ seed: 8, records: 4_000, disorder: 500 }).bytes).toString();

const logAt = async (uri: string, reader = new LogReader()): Promise<LogFile> => {
  const file = await new LogCatalogue(undefined, reader).find(uri);
  assert.ok(isLog(file));
  return file;
};

for (const [where, script] of [
  ['in threads', bundle('indexer.js')],
  ['on the calling thread, without a script', undefined],
  ['on the calling thread, because the script is missing', '/nowhere/indexer.js'],
] as const) {
  describe(`logs that are read in full ${where}`, () => {
    const reader = new LogReader(script);
    after(() => reader.dispose());

    it('get the same indexes when read concurrently as when read alone', async () => {
      const names = ['a', 'b', 'c', 'd', 'e'];
      const folder = new LogFolder(
        Object.fromEntries(names.map((name, index) => [`${name}.log`, TEXT.slice(index).repeat(8 + index)])),
      );
      const uris = names.map((name) => folder.uri(`${name}.log`));
      const indexes = await Promise.all(uris.map(async (uri) => (await logAt(uri, reader)).timeIndex()));
      assert.deepEqual(indexes, await Promise.all(uris.map(async (uri) => (await logAt(uri)).timeIndex())));
    });

    it('report progress, and stop when they are cancelled', async () => {
      const folder = new LogFolder({ 'zookeeper.log': TEXT.repeat(80) });
      const uri = folder.uri('zookeeper.log');
      const controller = new AbortController();
      const stop = { signal: controller.signal, progress: () => controller.abort(new Error('enough')) };
      // The third waits for one of the others to end.
      const logs = await Promise.all([1, 2, 3].map(() => logAt(uri, reader)));
      await Promise.all(logs.map((log) => assert.rejects(log.timeIndex(stop), /enough/)));
      const reported: number[] = [];
      const log = await logAt(uri, reader);
      assert.ok((await log.timeIndex({ progress: (bytes) => reported.push(bytes) })).range);
      assert.ok(reported.length > 0);
      assert.deepEqual(
        [...reported].sort((a, b) => a - b),
        reported,
      );
    });
  });
}
