import assert from 'node:assert/strict';
import { appendFileSync, openSync, truncateSync, writeSync, closeSync } from 'node:fs';
import { describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { eachRecordOfLog } from '../../server/src/files/eachRecordOfLog.ts';
import { isLog, type LogFile } from '../../server/src/files/logFile.ts';
import { LogReader } from '../../server/src/files/logReader.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { chunksOf } from '../../server/src/reading/records/eachRecord.ts';
import { generateLog } from '../reading/generatedLog.ts';
import { ArchiveFolder, zookeeperLines } from '../support/archiveFolder.ts';
import { bundle } from '../support/bundles.ts';

const TEXT = `${zookeeperLines(0, 30)}java.io.IOException: 远程主机强迫关闭了一个现有的连接。\n${zookeeperLines(30, 3_000)}`;

async function logAt(catalogue: LogCatalogue, uri: string): Promise<LogFile> {
  const file = await catalogue.find(uri);
  assert.ok(isLog(file), 'reason' in file ? file.reason : '');
  return file;
}

async function recordsOf(log: LogFile): Promise<LogRecord[]> {
  return log.read(async (source) => {
    const records: LogRecord[] = [];
    for await (const batch of eachRecordOfLog(chunksOf(source), log)) records.push(...batch);
    return records;
  });
}

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

describe('a log in UTF-16', () => {
  const kinds: Readonly<Record<string, Buffer>> = {
    'as PowerShell redirects it': utf16(`\ufeff${TEXT.replaceAll('\n', '\r\n')}`),
    'without a byte order mark': utf16(TEXT),
    'in big-endian order': utf16(`\ufeff${TEXT}`).swap16(),
    'in big-endian order, without a byte order mark': utf16(TEXT).swap16(),
  };
  for (const [kind, bytes] of Object.entries(kinds)) {
    it(`${kind} gives the same records on the same lines as in UTF-8`, async () => {
      const folder = new ArchiveFolder({ 'plain.log': TEXT });
      const catalogue = new LogCatalogue();
      const plain = await logAt(catalogue, folder.uri('plain.log'));
      const log = await logAt(catalogue, folder.write('zookeeper.log', bytes));
      const lines = (records: readonly LogRecord[]): unknown[] =>
        records.map(({ line, endLine, stamp, message, fields }) => [line, endLine, stamp, message, fields]);
      assert.deepEqual(lines(await recordsOf(log)), lines(await recordsOf(plain)));
      assert.equal(log.path, folder.at('zookeeper.log'));
    });
  }

  it('is reread as it grows, without keeping earlier decoded copies in memory', async () => {
    const folder = new ArchiveFolder();
    const catalogue = new LogCatalogue();
    const uri = folder.write('zookeeper.log', utf16(`\ufeff${zookeeperLines(0, 10)}`));
    assert.equal((await recordsOf(await logAt(catalogue, uri))).length, 10);
    const { memory } = catalogue.bundles.store.usage;
    appendFileSync(folder.at('zookeeper.log'), utf16(zookeeperLines(10, 1)));
    assert.equal((await recordsOf(await logAt(catalogue, uri))).length, 11);
    assert.ok(catalogue.bundles.store.usage.memory < 1.5 * memory);
  });
});

describe('a log that was truncated while its process kept writing', () => {
  /** Writes a sparse file: `hole` zero bytes, which use no disk space, followed by `text`. */
  function afterHole(folder: ArchiveFolder, name: string, hole: number, text: Uint8Array): string {
    const uri = folder.write(name, new Uint8Array());
    truncateSync(folder.at(name), hole);
    const file = openSync(folder.at(name), 'a');
    writeSync(file, text);
    closeSync(file);
    return uri;
  }

  it('is read from the end of its leading zero bytes, however many there are', async () => {
    const folder = new ArchiveFolder();
    for (const hole of [1, 60_000, 65_536, 70_001, 3_000_000_000]) {
      const log = await logAt(new LogCatalogue(), afterHole(folder, `${hole}.out`, hole, Buffer.from(TEXT)));
      const records = await recordsOf(log);
      assert.deepEqual(
        [records.length, records[0]?.line, records.at(-1)?.line],
        [3_030, 0, 3_030],
        `${hole}`,
      );
    }
  });

  it('is indexed in threads, also as it grows', async () => {
    const folder = new ArchiveFolder();
    const { bytes } = generateLog({ seed: 17, records: 40_000 });
    const plain = new LogCatalogue(undefined, new LogReader(bundle('indexer.js')));
    const catalogue = new LogCatalogue(undefined, new LogReader(bundle('indexer.js')));
    const plainUri = folder.write('plain.log', bytes);
    const uri = afterHole(folder, 'zookeeper.out', 200_000_001, bytes);
    for (const more of ['', zookeeperLines(0, 50)]) {
      for (const name of ['plain.log', 'zookeeper.out']) appendFileSync(folder.at(name), more);
      const log = await logAt(catalogue, uri);
      assert.ok(log.search);
      assert.deepEqual(await log.timeIndex(), await (await logAt(plain, plainUri)).timeIndex());
    }
  });
});
